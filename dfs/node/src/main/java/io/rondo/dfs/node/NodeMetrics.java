package io.rondo.dfs.node;

import io.rondo.base.metrics.LastContact;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.copy.NamespaceCopy;
import java.util.Optional;

/** The chunks of a storage node, and its health. A node whose disk is full is healthy: it still serves and deletes. */
record NodeMetrics(ChunkStore store, LastContact leader, NamespaceCopy copy) implements Monitored {
    @Override
    public void read(Readings out) {
        out.gauge("rondo_chunks", "Replicas on this node.", store.chunks());
        out.gauge("rondo_chunk_stored_bytes", "Size of the replicas on this node.", store.bytes());
        out.gauge("rondo_chunks_damaged", "Damaged replicas that are yet to be repaired.", store.damaged());
        out.gauge(
                "rondo_namespace_copy_lag_seconds",
                "Time since this node's copy of the namespace was current.",
                copy.lagMillis() / 1e3);
        out.gauge(
                "rondo_volumes_healthy_ratio",
                "Share of this node's volumes that have not failed.",
                store.healthyShare());
    }

    @Override
    public Optional<String> problem() {
        if (!store.takesChunks()) {
            return Optional.of("All volumes have failed.");
        }
        return leader.isRecent()
                ? Optional.empty()
                : Optional.of("No namespace leader has accepted a report of this node lately.");
    }
}

package io.rondo.dfs.chunk;

import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.ChunkRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Sends a chunk, or several small ones of one slot, to all owners of the slot at the same time. */
public final class ChunkUpload {
    private static final Wire<ChunkRequest> REQUEST = Wire.of(ChunkRequest.class);

    private final List<ChunkRequest.Part> parts;
    private final PendingChunk body;
    private final List<NodeInfo> owners;
    private final UnresponsiveNodes unresponsive;
    private final List<ReplicaUpload> replicas = new ArrayList<>();

    /**
     * @param parts the chunks that the body consists of. The length of a single one is not used, as it may still grow
     * @param table says which nodes get the chunk
     * @param unresponsive gets the nodes that did not answer in time
     * @param idleMillis how long senders wait for more bytes
     */
    ChunkUpload(
            List<ChunkRequest.Part> parts,
            PendingChunk body,
            SlotTable table,
            BulkNetwork network,
            Executor threads,
            UnresponsiveNodes unresponsive,
            long idleMillis) {
        this.parts = parts;
        this.body = body;
        this.owners = table.owners(slot());
        this.unresponsive = unresponsive;
        byte[] request = REQUEST.encode(
                parts.size() == 1
                        ? new ChunkRequest.Put(id(), table.ownersVersion())
                        : new ChunkRequest.PutSeveral(parts, table.ownersVersion()));
        for (NodeInfo node : owners) {
            replicas.add(new ReplicaUpload(node, request, body, network, threads, idleMillis));
        }
    }

    /** The slot that the chunk is sent to. If that fails, {@link ChunkClient#finish} uses another one. */
    public int slot() {
        return id().slot();
    }

    ChunkId id() {
        return parts.get(0).id();
    }

    List<ChunkRequest.Part> parts() {
        return parts;
    }

    List<NodeInfo> owners() {
        return owners;
    }

    /**
     * Waits until every node has stored the chunk or failed. Returns the failures by node id. The body must have ended.
     */
    Map<String, Exception> failures() {
        Map<String, Exception> failures = new LinkedHashMap<>();
        for (ReplicaUpload replica : replicas) {
            replica.failure().ifPresent(failure -> failures.put(replica.node().id(), failure));
        }
        return failures;
    }

    /**
     * Like {@link #failures()}, but after {@code enough} nodes have stored the chunk the others get only {@code
     * timeout} more, and none if all of them were unresponsive before.
     *
     * @param enough how many replicas suffice
     */
    Map<String, Exception> failures(int enough, Duration timeout) {
        ReplicaUpload.settled(replicas, enough).join();
        List<ReplicaUpload> late =
                replicas.stream().filter(ReplicaUpload::isRunning).toList();
        if (!late.stream()
                .allMatch(replica -> unresponsive.contains(replica.node().id()))) {
            ReplicaUpload.settled(replicas, replicas.size())
                    .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        for (ReplicaUpload replica : late) {
            if (replica.isRunning()) {
                unresponsive.add(replica.node().id());
                replica.cancel();
            }
        }
        replicas.stream()
                .filter(replica -> replica.failure().isEmpty())
                .forEach(replica -> unresponsive.remove(replica.node().id()));
        return failures();
    }

    ChunkRef reference() {
        return new ChunkRef(id(), body.length(), body.crc());
    }
}

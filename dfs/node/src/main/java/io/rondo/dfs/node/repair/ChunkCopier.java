package io.rondo.dfs.node.repair;

import io.rondo.base.metrics.Readings;
import io.rondo.base.transfer.BulkSink;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.ChunkRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;
import java.util.zip.CRC32C;

/**
 * Copies a chunk from another node. That node verifies the chunk first, and the copy is compared with the verified
 * checksum, so damage does not spread.
 */
final class ChunkCopier {
    private static final int WINDOW = 4 << 20;

    private final PeerNodes peers;
    private final ChunkStore store;
    private final Throttle throttle;
    private final LongAdder chunks = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    ChunkCopier(PeerNodes peers, ChunkStore store, Throttle throttle) {
        this.peers = peers;
        this.store = store;
        this.throttle = throttle;
    }

    /** @param admission called just before the chunk becomes visible here */
    void copy(ChunkId chunk, NodeInfo from, ChunkStore.Admission admission) throws IOException {
        ChunkRequest.Stored expected = peers.verify(from, chunk);
        BulkSink sink = store.put(chunk, admission);
        boolean done = false;
        try {
            CRC32C crc = new CRC32C();
            byte[] window = new byte[(int) Math.min(WINDOW, expected.length())];
            for (long at = 0; at < expected.length(); at += window.length) {
                int part = (int) Math.min(window.length, expected.length() - at);
                throttle.take(part);
                try (InputStream in = peers.read(from, chunk, at, part)) {
                    if (in.readNBytes(window, 0, part) < part || in.read() >= 0) {
                        throw new IOException("the node " + from.id() + " sent another length than requested");
                    }
                }
                crc.update(window, 0, part);
                sink.accept(ByteBuffer.wrap(window, 0, part));
            }
            if ((int) crc.getValue() != expected.crc()) {
                throw new IOException("the node " + from.id() + " sent a chunk that differs from the one it verified");
            }
            sink.finish();
            done = true;
            chunks.increment();
            bytes.add(expected.length());
        } finally {
            if (!done) {
                sink.abort();
            }
        }
    }

    void read(Readings out) {
        out.counter("rondo_repair_chunks_total", "Replicas copied from other nodes.", chunks.sum());
        out.counter("rondo_repair_bytes_total", "Bytes copied from other nodes.", bytes.sum());
    }
}

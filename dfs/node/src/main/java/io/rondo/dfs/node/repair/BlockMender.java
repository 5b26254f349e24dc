package io.rondo.dfs.node.repair;

import io.rondo.base.checksum.Crc32c;
import io.rondo.base.error.RondoException;
import io.rondo.base.metrics.Readings;
import io.rondo.base.transfer.BulkSink;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the damaged replicas of this node. It takes the checksums from any replica that has them intact, and then
 * each block from any replica in which the block has its checksum, this node's own first. So a chunk survives although
 * all its replicas are damaged, and only the damaged blocks cross the network. For one thread.
 */
final class BlockMender {
    private static final Logger LOG = LoggerFactory.getLogger(BlockMender.class);

    private final PeerNodes peers;
    private final ChunkStore store;
    private final Throttle throttle;
    private final LongAdder mended = new LongAdder();

    /** For each chunk that could not be repaired, the part that no node had. The next try asks for that part first. */
    private final Map<ChunkId, PeerProtocol.Salvage> lacking = new HashMap<>();

    BlockMender(PeerNodes peers, ChunkStore store, Throttle throttle) {
        this.peers = peers;
        this.store = store;
        this.throttle = throttle;
    }

    void mendAll(ReplicaComparison others) {
        List<ChunkId> damaged = store.quarantined();
        lacking.keySet().retainAll(new HashSet<>(damaged));
        for (ChunkId chunk : damaged) {
            try {
                if (!store.has(chunk) && !Thread.currentThread().isInterrupted()) {
                    mend(chunk, others.answering(chunk.slot()));
                }
            } catch (IOException | RondoException e) {
                LOG.debug("{} could not be repaired: {}", chunk, e.toString());
            }
        }
    }

    private void mend(ChunkId chunk, List<NodeInfo> sources) throws IOException {
        if (lacking.containsKey(chunk)) {
            find(lacking.get(chunk), sources);
        }
        ChunkFile.Footer footer = ChunkFile.parseTail(find(new PeerProtocol.Salvage.Tail(chunk), sources));
        BulkSink sink = store.put(chunk, () -> {
            if (!store.isQuarantined(chunk)) {
                throw new IOException("it was deleted meanwhile");
            }
        });
        try {
            long offset = 0;
            for (int crc : footer.blockCrcs()) {
                int length = (int) Math.min(ChunkFile.BLOCK, footer.length() - offset);
                throttle.take(length);
                byte[] block = find(new PeerProtocol.Salvage.Block(chunk, offset, length, crc), sources);
                if (Crc32c.of(block, 0, block.length) != crc) {
                    throw new IOException("a block was damaged on its way");
                }
                sink.accept(ByteBuffer.wrap(block), crc);
                offset += length;
            }
            sink.finish();
        } catch (IOException | RuntimeException e) {
            sink.abort();
            throw e;
        }
        mended.increment();
        LOG.info("has repaired its damaged replica of {}", chunk);
    }

    private byte[] find(PeerProtocol.Salvage part, List<NodeInfo> sources) throws IOException {
        byte[] bytes = store.salvage(part).bytes();
        for (int i = 0; bytes == null && i < sources.size(); i++) {
            bytes = peers.salvage(sources.get(i), part);
        }
        if (bytes == null) {
            lacking.put(part.chunk(), part);
            throw new IOException("no node that answers has " + part);
        }
        return bytes;
    }

    void read(Readings out) {
        out.counter(
                "rondo_repair_mended_total", "Damaged replicas that were rebuilt from intact blocks.", mended.sum());
    }
}

package io.rondo.dfs.node;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.protocol.SlotDigest;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Answers the requests of other nodes and of administrators about this node's chunks. */
final class StorageService {
    private final ChunkStore store;
    private final SlotTableFence fence;
    private final OrderCheckpoint checkpoint;
    private final Runnable scrub;
    private final Function<Duration, Long> sweep;

    /** @param sweep deletes orphans of at least the given age and returns their number */
    StorageService(
            ChunkStore store,
            SlotTableFence fence,
            OrderCheckpoint checkpoint,
            Runnable scrub,
            Function<Duration, Long> sweep) {
        this.sweep = sweep;
        this.store = store;
        this.fence = fence;
        this.checkpoint = checkpoint;
        this.scrub = scrub;
    }

    /** Blocks while it reads from disk. */
    StorageReply answer(StorageRequest request) {
        // Must be read before the chunks: see StateVersion.
        StorageReply.StateVersion stateVersion =
                new StorageReply.StateVersion(fence.table().ownersVersion(), checkpoint.deletedThrough());
        if (request instanceof StorageRequest.GetDigests) {
            return new StorageReply.Digests(stateVersion, SlotDigest.pack(store.digests()));
        }
        if (request instanceof StorageRequest.ListChunks list) {
            return new StorageReply.ChunkIds(stateVersion, list(list.slots()));
        }
        if (request instanceof StorageRequest.HasChunks has) {
            byte[] present = new byte[has.chunks().size()];
            for (int i = 0; i < present.length; i++) {
                present[i] = (byte) (store.has(has.chunks().get(i)) ? 1 : 0);
            }
            return new StorageReply.ChunksPresent(stateVersion, present);
        }
        if (request instanceof StorageRequest.SweepOrphans orphans) {
            return new StorageReply.OrphansSwept(sweep.apply(Duration.ofMillis(orphans.heldMillis())));
        }
        if (request instanceof StorageRequest.GetHighWaterMarks) {
            return highWaterMarks();
        }
        scrub.run();
        return new StorageReply.ScrubStarted();
    }

    private StorageReply highWaterMarks() {
        try {
            return ChunkHighWaterMarks.of(store).with(checkpoint, fence.table());
        } catch (IOException e) {
            throw listingFailed(e);
        }
    }

    private static RondoException listingFailed(IOException e) {
        return new RondoException(ErrorKind.RETRYABLE, "volume-failed", "The chunks cannot be listed: " + e, e);
    }

    private List<ChunkId> list(List<Integer> slots) {
        try {
            return store.listSlots(slots);
        } catch (IOException e) {
            throw listingFailed(e);
        }
    }
}

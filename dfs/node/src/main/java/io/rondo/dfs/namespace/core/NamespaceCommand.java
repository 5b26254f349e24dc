package io.rondo.dfs.namespace.core;

import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.List;

/** The commands of the namespace leader's core. */
public sealed interface NamespaceCommand {
    /** From a client, a storage node or another part of the engine. */
    record ClientRequest(NamespaceRequest request) implements NamespaceCommand {}

    /**
     * From the namespace leader itself, before a request about orphans: the snapshots that leaders' journals refer to.
     */
    record SnapshotsReferenced(List<LeaderSnapshots.Referenced> journals) implements NamespaceCommand {}

    /**
     * From the namespace leader itself: a part of a sealed directory's manifest. Each part is sent when the one before
     * is answered, so that others' records are journaled in between and no append is too large.
     *
     * @param index counted from 0
     * @param parts the number of parts
     * @param bytes as {@link ManifestParts} cuts them
     */
    record ManifestRead(long directory, List<ChunkRef> manifest, int index, int parts, byte[] bytes)
            implements NamespaceCommand {}

    /** From the namespace leader itself: the orphans among the chunks that a storage node wants to delete. */
    record OrphansSeen(List<ChunkId> chunks) implements NamespaceCommand {}

    /**
     * From the namespace leader itself: asks for the next {@link JournalFeed.Update} of a node's copy.
     *
     * @param checkpoint whether to begin a new copy
     */
    record Follow(String node, boolean checkpoint) implements NamespaceCommand {}

    /** From the namespace leader itself: of how many chunks no node has a whole replica. */
    record LostChunksCounted(long chunks) implements NamespaceCommand {}
}

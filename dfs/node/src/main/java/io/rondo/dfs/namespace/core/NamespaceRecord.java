package io.rondo.dfs.namespace.core;

import io.rondo.base.wire.Since;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.List;

/**
 * The records of the namespace leader's journal. Alternatives and components are appended, never reordered.
 *
 * <p>Records that make inodes contain the first number these take, {@code first}, so that it does not depend on skipped
 * records. It is 0 in records of earlier versions, whose inodes take the next free numbers.
 */
public sealed interface NamespaceRecord
        permits NamespaceRecord.SealedPart,
                NamespaceRecord.AttributesSet,
                NamespaceRecord.Unsealed,
                NamespaceRecord.FileCreated,
                NamespaceRecord.GenerationOpened,
                NamespaceRecord.DirectoriesMade,
                NamespaceRecord.ChunksAdded,
                NamespaceRecord.Moved,
                NamespaceRecord.Removed,
                NamespaceRecord.Reserved,
                NamespaceRecord.Prepared,
                NamespaceRecord.Published,
                NamespaceRecord.Finished,
                NamespaceRecord.NodeChanged,
                NamespaceRecord.DeleteOrdersDone,
                NamespaceRecord.ClusterNamed,
                NamespaceRecord.NodeLost,
                NamespaceRecord.NodeForgotten,
                NamespaceRecord.WeightSet,
                NamespaceRecord.FormerOwnerAdded,
                NamespaceRecord.Concatenated,
                NamespaceRecord.HandedOff,
                NamespaceRecord.WritingEnded,
                NamespaceRecord.SafeModeSet,
                NamespaceRecord.QuotaSet,
                NamespaceRecord.SnapshotTaken,
                NamespaceRecord.SnapshotRenamed,
                NamespaceRecord.SnapshotDropped,
                NamespaceRecord.SnapshotDiscarded,
                NamespaceRecord.OrphansFound,
                NamespaceRecord.TailReplaced,
                NamespaceRecord.RequestDone,
                NamespaceRecord.SkippedRemoved,
                NamespaceRecord.ChunksJoined,
                NamespaceRecord.ExportTaken,
                NamespaceRecord.JoinedReleased,
                NamespaceRecord.WriterSeen,
                NamespaceRecord.RemovalContinued,
                NamespaceRecord.OutputListed,
                NamespaceRecord.TermBegun,
                NamespaceRecord.ReplicationSet,
                NamespaceRecord.KeptForReaders {
    record DirectoriesMade(String path, String owner, long time, int mode, long first) implements NamespaceRecord {}

    record FileCreated(
            String request, String path, String owner, int replication, long chunkSize, long time, int mode, long first)
            implements NamespaceRecord {}

    /**
     * @param time 0 in records of earlier versions
     * @param user who has opened the file; null for the engine, and in records of earlier versions
     */
    record GenerationOpened(String request, long inode, long time, String user) implements NamespaceRecord {}

    /**
     * @param nextSnapshot the id of the next snapshot, since earlier ones do not contain these chunks; 0 if there are
     *     none, and in records of earlier versions
     */
    record ChunksAdded(String request, long inode, List<ChunkRef> chunks, long time, boolean last, int nextSnapshot)
            implements NamespaceRecord {}

    record Moved(String request, String from, String to, long time) implements NamespaceRecord {}

    /**
     * @param atOnce how many inodes and chunks this record handles; {@link RemovalContinued} handles the others. 0 in
     *     records of earlier versions, which handled all
     */
    record Removed(String request, String path, long time, int atOnce) implements NamespaceRecord {}

    /** Retains or deletes more chunks of removed directories. */
    record RemovalContinued(int atOnce) implements NamespaceRecord {}

    record Reserved(String transaction, List<Target> outputs, String owner) implements NamespaceRecord {}

    /** @param number as in {@link Transaction.PreparedOutput} */
    record Prepared(
            String transaction,
            String path,
            List<ChunkRef> manifest,
            int files,
            long bytes,
            int directories,
            long number)
            implements NamespaceRecord {
        Prepared(String transaction, String path, List<ChunkRef> manifest, int files, long bytes, int directories) {
            this(transaction, path, manifest, files, bytes, directories, 0);
        }
    }

    /** Follows the last {@link SealedPart} of an output that is to be added to a directory. */
    @Since(4)
    record OutputListed(String transaction, long number) implements NamespaceRecord {}

    /**
     * @param atOnce as in {@link Removed}, if a directory has to be removed for an output
     * @param keepsQuotas whether an output gets the quota of the directory that it replaces. False in records of
     *     earlier versions. A leader of those can skip it, since no record is applied differently under a quota
     */
    record Published(String transaction, long time, long first, int atOnce, boolean keepsQuotas)
            implements NamespaceRecord {
        public Published(String transaction, long time, long first, int atOnce) {
            this(transaction, time, first, atOnce, false);
        }
    }

    record Finished(String transaction) implements NamespaceRecord {}

    /**
     * @param failed the fraction of its volumes that cannot be written
     * @param replication raises the store's, unless an operator has set that; 0 in records of earlier versions
     */
    record NodeChanged(NodeInfo node, double failed, int replication) implements NamespaceRecord {}

    record DeleteOrdersDone(String node, long through) implements NamespaceRecord {}

    record ClusterNamed(String cluster) implements NamespaceRecord {}

    record NodeLost(String node) implements NamespaceRecord {}

    record NodeForgotten(String node) implements NamespaceRecord {}

    /** A negative weight restores the node's own weight. */
    record WeightSet(String node, double weight) implements NamespaceRecord {}

    record FormerOwnerAdded(String node, List<Integer> slots) implements NamespaceRecord {}

    /** @param sparesContents as in the request; never below {@link SealedInodes#LEVEL} */
    record AttributesSet(
            long inode, int mode, String owner, String group, long modified, long accessed, boolean sparesContents)
            implements NamespaceRecord {
        AttributesSet(long inode, int mode, String owner, String group, long modified, long accessed) {
            this(inode, mode, owner, group, modified, accessed, false);
        }
    }

    record Concatenated(String request, long target, List<Long> sources, long time) implements NamespaceRecord {}

    record HandedOff(long table) implements NamespaceRecord {}

    /** Fences the file's writer. */
    record WritingEnded(long inode) implements NamespaceRecord {}

    record SafeModeSet(boolean on) implements NamespaceRecord {}

    /** A negative quota means no limit. */
    record QuotaSet(long directory, long names, long space) implements NamespaceRecord {}

    /** A part of a sealed directory's manifest. The first part replaces all earlier parts. */
    record SealedPart(long directory, int index, byte[] bytes) implements NamespaceRecord {}

    /**
     * Makes an inode for each file of a sealed directory, from the parts before this record.
     *
     * @param keepsNumbers whether these have the numbers of {@link SealedInodes}; never below that class's feature level
     */
    record Unsealed(long directory, long first, boolean keepsNumbers) implements NamespaceRecord {}

    record SnapshotTaken(String request, long directory, String name, long time) implements NamespaceRecord {}

    record SnapshotRenamed(String request, long directory, String name, String to) implements NamespaceRecord {}

    record SnapshotDropped(String request, long directory, String name) implements NamespaceRecord {}

    record SnapshotDiscarded(List<ChunkId> chunks) implements NamespaceRecord {}

    /** Orphans, to be deleted by all nodes. */
    record OrphansFound(List<ChunkId> chunks) implements NamespaceRecord {}

    /** Keeps the first {@code keep} chunks of a file and puts {@code tail} in place of the others. */
    record TailReplaced(String request, long inode, int keep, List<ChunkRef> tail, long time)
            implements NamespaceRecord {}

    /**
     * Replaces all chunks from position {@code from} on by one.
     *
     * @param nextSnapshot as in {@link ChunksAdded}
     */
    record ChunksJoined(String request, long inode, int from, ChunkRef joined, long time, int nextSnapshot)
            implements NamespaceRecord {}

    /** The file's writer is still there, though it has recorded no chunk. */
    record WriterSeen(long inode, long time) implements NamespaceRecord {}

    /** Releases the chunks that were kept for readers until this time. */
    record JoinedReleased(long time) implements NamespaceRecord {}

    /** Marks a request as done by the records before this one. */
    record RequestDone(String request) implements NamespaceRecord {}

    /** Removes the skipped records up to this number, after a person has looked at them. */
    record SkippedRemoved(long through) implements NamespaceRecord {}

    /**
     * Takes a snapshot of the root that also keeps the chunks of all present snapshots, since the export contains
     * these.
     *
     * @param exports the snapshots of earlier exports: chunks that only they contain are not kept. Empty in records of
     *     earlier versions, which kept all
     */
    record ExportTaken(String request, String snapshot, long time, List<Integer> exports) implements NamespaceRecord {}

    /** Precedes the first other record of a term: see {@link TermHistory}. */
    @Since(TermHistory.LEVEL)
    record TermBegun(long id) implements NamespaceRecord {}

    @Since(6)
    record ReplicationSet(int replication) implements NamespaceRecord {}

    /** Empties a file that the next record overwrites, and keeps its chunks for a day. */
    @Since(KeptForReaders.LEVEL)
    record KeptForReaders(long inode, long time) implements NamespaceRecord {
        static final int LEVEL = 8;
    }
}

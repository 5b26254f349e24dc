package io.rondo.dfs.protocol;

import io.rondo.base.leader.Guard;
import io.rondo.base.rpc.Principal;
import io.rondo.base.wire.Since;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.placement.NodeInfo;
import java.util.List;

/**
 * Requests to the namespace leader. {@link ChangingRequests} are sent in a session, so that each takes effect at most
 * once. Many also contain an id made by the client, by which a leader without sessions knows a recent success.
 */
public sealed interface NamespaceRequest
        permits NamespaceRequest.Stat,
                NamespaceRequest.ListDirectory,
                NamespaceRequest.Open,
                NamespaceRequest.MakeDirectories,
                NamespaceRequest.Create,
                NamespaceRequest.Append,
                NamespaceRequest.AddChunks,
                NamespaceRequest.Rename,
                NamespaceRequest.Delete,
                NamespaceRequest.Reserve,
                NamespaceRequest.Prepare,
                NamespaceRequest.Publish,
                NamespaceRequest.Finish,
                NamespaceRequest.GetTable,
                NamespaceRequest.NodeReport,
                NamespaceRequest.DescribeRing,
                NamespaceRequest.SetWeight,
                NamespaceRequest.SetAttributes,
                NamespaceRequest.Concat,
                NamespaceRequest.ForgetNode,
                NamespaceRequest.FindLiveChunks,
                NamespaceRequest.OpenInode,
                NamespaceRequest.IsBeingWritten,
                NamespaceRequest.FenceWriter,
                NamespaceRequest.Replace,
                NamespaceRequest.AsUser,
                NamespaceRequest.CheckAccess,
                NamespaceRequest.SafeMode,
                NamespaceRequest.Summarize,
                NamespaceRequest.SetQuota,
                NamespaceRequest.TakeSnapshot,
                NamespaceRequest.RenameSnapshot,
                NamespaceRequest.DropSnapshot,
                NamespaceRequest.FenceIdleWriters,
                NamespaceRequest.DiscardSnapshot,
                NamespaceRequest.ListSnapshots,
                NamespaceRequest.DeleteOrphans,
                NamespaceRequest.GetTrashInterval,
                NamespaceRequest.ReplaceTail,
                NamespaceRequest.ListSkipped,
                NamespaceRequest.RemoveSkipped,
                NamespaceRequest.JoinChunks,
                NamespaceRequest.Export,
                NamespaceRequest.KeepOpen,
                NamespaceRequest.AsJob,
                NamespaceRequest.GetWriteToken,
                NamespaceRequest.GetTokenKeys,
                NamespaceRequest.SetReplication,
                NamespaceRequest.DiscardChunks {
    record Stat(String path) implements NamespaceRequest {}

    /**
     * Lists the children of a directory, sorted by name, in several replies if there are many. For a file, the file
     * itself.
     *
     * @param after the last name of the previous reply; empty for the first one
     * @param chunks whether to return the files' chunks
     * @param version that of the previous reply, to go on in the directory as it was then; empty for the present one
     */
    record ListDirectory(String path, String after, boolean chunks, String version) implements NamespaceRequest {
        public ListDirectory {
            version = version == null ? "" : version;
        }

        public ListDirectory(String path, String after, boolean chunks) {
            this(path, after, chunks, "");
        }
    }

    /** Returns a file with its chunks. */
    record Open(String path) implements NamespaceRequest {}

    /**
     * Creates a directory and its missing ancestors, all with {@code mode}. The owner may always write to and traverse
     * the new ancestors.
     */
    record MakeDirectories(String path, String owner, int mode, String request) implements NamespaceRequest {
        public MakeDirectories(String request, String path, String owner) {
            this(path, owner, 0755, request);
        }
    }

    /**
     * Creates a file. Missing ancestors are created with the mode of their parent.
     *
     * @param beingRead whether the client is about to read the file that this one overwrites, whose chunks are then kept for a day
     */
    record Create(
            String request,
            String path,
            boolean overwrite,
            String owner,
            int replication,
            long chunkSize,
            int mode,
            boolean beingRead)
            implements NamespaceRequest {
        public Create(
                String request,
                String path,
                boolean overwrite,
                String owner,
                int replication,
                long chunkSize,
                int mode) {
            this(request, path, overwrite, owner, replication, chunkSize, mode, false);
        }

        public Create(String request, String path, boolean overwrite, String owner, int replication, long chunkSize) {
            this(request, path, overwrite, owner, replication, chunkSize, 0644);
        }
    }

    /** Opens a file for appending. Starts a new generation, which fences earlier writers. */
    record Append(String request, String path) implements NamespaceRequest {}

    /** A request of a file's writer, who has opened this generation of it. */
    interface OfWriter {
        long inode();

        long generation();
    }

    /** Adds chunks after the first {@code from} ones, for the writer of a generation. {@code last} ends its writing. */
    record AddChunks(String request, long inode, long generation, int from, List<ChunkRef> chunks, boolean last)
            implements NamespaceRequest, OfWriter {}

    record Rename(String request, String from, String to) implements NamespaceRequest {}

    record Delete(String request, String path, boolean recursive) implements NamespaceRequest {}

    /** @param owner the user who will own the outputs */
    record Reserve(String transaction, List<Target> outputs, String owner) implements NamespaceRequest {
        /** The maximum number of a job's outputs. Each is compared with those of all other jobs. */
        public static final int MAX_OUTPUTS = 1_000;

        public Reserve(String transaction, List<Target> outputs) {
            this(transaction, outputs, "rondo");
        }
    }

    /** An output, whether it may be overwritten as a whole, and else what is kept of it. */
    record Target(String path, boolean overwrite, Kept kept, OutputKind kind) {
        public Target {
            kept = Kept.orNone(kept);
            kind = OutputKind.orDirectory(kind);
        }

        public Target(String path, boolean overwrite, Kept kept) {
            this(path, overwrite, kept, OutputKind.DIRECTORY);
        }

        public Target(String path, boolean overwrite) {
            this(path, overwrite, Kept.NONE);
        }
    }

    /**
     * The store's vote for an output: its manifest and all chunks are durable. {@code directories} counts those within
     * it.
     */
    record Prepare(String transaction, String path, List<ChunkRef> manifest, int files, long bytes, int directories)
            implements NamespaceRequest {
        /** For an output that has only files. */
        public Prepare(String transaction, String path, List<ChunkRef> manifest, int files, long bytes) {
            this(transaction, path, manifest, files, bytes, 0);
        }
    }

    /** @param owner as in {@link Reserve}; that user must still have the right to make the outputs */
    record Publish(String transaction, Guard guard, String owner) implements NamespaceRequest {
        public Publish(String transaction, Guard guard) {
            this(transaction, guard, Principal.ENGINE);
        }
    }

    record Finish(String transaction) implements NamespaceRequest {}

    /** Returns the slot table if it is newer than version {@code known}. */
    record GetTable(long known) implements NamespaceRequest {}

    /**
     * The periodic report of a storage node.
     *
     * @param node the node; its weight is 0 if it accepts no more chunks
     * @param cluster the cluster that its data belongs to; a proposal if it is new
     * @param founded whether its data already belongs to that cluster
     * @param deletedThrough the last delete order that it has executed
     * @param complete the latest table for which it has all chunks of its slots
     * @param misplacedSlots some of the slots that it does not own but has chunks of that an owner lacks
     * @param failed the share of its volumes that have failed, from 0 to 1; its weight is already reduced by it
     * @param promised the latest epoch of a namespace leader that it knows
     * @param journaled the highest {@link NamespaceReply.Orders#journaled} that it knows
     * @param replication its setting
     * @param copyPosition that of the last {@link CopySegment.Mark} in its copy of the namespace; 0 if it has none
     * @param copyTerm the term of that mark
     */
    record NodeReport(
            NodeInfo node,
            String cluster,
            boolean founded,
            long deletedThrough,
            long complete,
            List<Integer> misplacedSlots,
            NodeHealth health,
            double failed,
            long promised,
            long journaled,
            int replication,
            long copyPosition,
            long copyTerm)
            implements NamespaceRequest {
        public NodeReport(
                NodeInfo node,
                String cluster,
                boolean founded,
                long deletedThrough,
                long complete,
                List<Integer> misplacedSlots,
                NodeHealth health,
                double failed,
                long promised,
                long journaled) {
            this(
                    node,
                    cluster,
                    founded,
                    deletedThrough,
                    complete,
                    misplacedSlots,
                    health,
                    failed,
                    promised,
                    journaled,
                    0,
                    0,
                    0);
        }

        public NodeReport(
                NodeInfo node,
                String cluster,
                boolean founded,
                long deletedThrough,
                long complete,
                List<Integer> misplacedSlots,
                NodeHealth health,
                double failed) {
            this(node, cluster, founded, deletedThrough, complete, misplacedSlots, health, failed, 0, 0);
        }
    }

    /**
     * The contents and the state of a node. {@code volumeFailures} says why it accepts no more chunks, or is empty.
     *
     * @param load the load average for each processor of its host; null if it is not known
     * @param version of Rondo; empty until the node has reported
     * @param copyLagMillis the time since its copy of the namespace was last current; null if it keeps no copy
     * @param inventory changes when the node may have lost chunks
     * @param disks those of the volumes that have not failed, each once; empty if the node does not tell
     */
    record NodeHealth(
            long chunks,
            long bytes,
            long freeBytes,
            long missing,
            long damaged,
            String volumeFailures,
            Double load,
            String version,
            Long copyLagMillis,
            long inventory,
            List<Disk> disks) {
        /** A copy is brought up to date every second, and lags if that has failed for this long. */
        public static final long MAX_COPY_LAG_MILLIS = 10_000;

        public NodeHealth {
            version = version == null ? "" : version;
        }

        public NodeHealth(long chunks, long bytes, long freeBytes, long missing, long damaged, String volumeFailures) {
            this(chunks, bytes, freeBytes, missing, damaged, volumeFailures, null, "", null, 0, List.of());
        }

        public boolean copyLags() {
            return copyLagMillis != null && copyLagMillis > MAX_COPY_LAG_MILLIS;
        }
    }

    /**
     * A file system on which a node has a volume.
     *
     * @param id the same for all nodes that share it, and for no others
     * @param full whether the node keeps all that is free in reserve, and so puts no chunk there
     */
    record Disk(String id, long freeBytes, long sizeBytes, boolean full) {}

    /** Returns the state of all storage nodes. */
    record DescribeRing() implements NamespaceRequest {}

    /**
     * Replaces a node's own weight. 0 drains it; a negative value restores its own weight. The value is for all volumes
     * of the node and is reduced for failed ones.
     */
    record SetWeight(String node, double weight) implements NamespaceRequest {}

    /**
     * Changes the attributes of a path. A negative mode or time and an empty name keep the present value.
     *
     * @param sparesContents whether the entries of a sealed directory keep their attributes
     */
    record SetAttributes(
            String path,
            int mode,
            String owner,
            String group,
            long modified,
            long accessed,
            String request,
            boolean sparesContents)
            implements NamespaceRequest {
        public SetAttributes(
                String path, int mode, String owner, String group, long modified, long accessed, String request) {
            this(path, mode, owner, group, modified, accessed, request, false);
        }
    }

    /** Appends files to another and removes them, atomically. */
    record Concat(String request, String target, List<String> sources) implements NamespaceRequest {}

    /** Removes a node that will not come back. */
    record ForgetNode(String node) implements NamespaceRequest {}

    /**
     * Asks which chunks of writer ids are live. Sent by a node that has missed delete orders.
     *
     * @param chunks the chunks in question, so that the reply is not larger than the request: it names no others. If
     *     this is empty, it names all live chunks of the writer ids
     */
    record FindLiveChunks(List<String> writerIds, List<ChunkId> chunks) implements NamespaceRequest {}

    /**
     * Returns a file by its inode, whatever its path is now.
     *
     * @param inside the file's name if the inode is a sealed directory; otherwise empty
     * @param from the first chunk to return, as not all may fit into one reply
     */
    record OpenInode(long inode, String inside, int from) implements NamespaceRequest {
        public OpenInode(long inode, String inside) {
            this(inode, inside, 0);
        }
    }

    /** Whether a file has a writer: {@link NamespaceReply.Done#changed}. */
    record IsBeingWritten(String path) implements NamespaceRequest {}

    /** Fences a file's writer, if there is one. The chunks it has recorded stay. */
    record FenceWriter(String path, String request) implements NamespaceRequest {}

    /** Renames and replaces the target: a file, or an empty directory if {@code from} is a directory. */
    record Replace(String request, String from, String to) implements NamespaceRequest {}

    /**
     * A request of a user, which is subject to permissions. Requests of the engine's own roles come without this and
     * are always permitted.
     */
    record AsUser(UserIdentity user, NamespaceRequest request) implements NamespaceRequest {}

    /**
     * Whether the user may access a path; if it does not exist, whether the user may create it. Answered with {@link
     * NamespaceReply.Done}, or refused with {@code access-denied}.
     *
     * @param permissions the sum of 4 to read, 2 to write and 1 to traverse; or {@link #REMOVE}
     */
    record CheckAccess(String path, int permissions) implements NamespaceRequest {
        /** The right to remove the path with all that is below it. */
        public static final int REMOVE = 8;
    }

    /** Reads or sets safe mode. Answered with {@link NamespaceReply.Done}. */
    record SafeMode(Switch to) implements NamespaceRequest {}

    enum Switch {
        ASK,
        ON,
        OFF
    }

    /** Returns the totals of a path and its subtree. */
    record Summarize(String path) implements NamespaceRequest {}

    /**
     * Sets the quotas of a directory: the number of files and directories, itself included, and the bytes of all
     * replicas. A negative value means no quota.
     */
    record SetQuota(String path, long names, long space, String request) implements NamespaceRequest {}

    /** Takes a snapshot of a directory, which can be read below {@code .snapshot/NAME} in it. */
    record TakeSnapshot(String request, String path, String name) implements NamespaceRequest {}

    record RenameSnapshot(String request, String path, String name, String to) implements NamespaceRequest {}

    record DropSnapshot(String request, String path, String name) implements NamespaceRequest {}

    /**
     * Asks which chunks of writer ids are live, for a node that has listed its chunks before and deletes only listed
     * ones. So a writer id that can get no further chunks has only those live chunks that the namespace leader knows.
     *
     * @param idleMillis writers that have given no sign for this long are fenced first
     * @param chunks as in {@link FindLiveChunks}
     */
    record FenceIdleWriters(List<String> writerIds, long idleMillis, List<ChunkId> chunks)
            implements NamespaceRequest {}

    /** Deletes chunks of a leader's old snapshot. */
    record DiscardSnapshot(List<ChunkId> chunks) implements NamespaceRequest {}

    /**
     * Returns the snapshots of all directories in the order in which they were taken, in several replies if there are
     * many.
     *
     * @param after {@link NamespaceReply.Snapshots#last} of the previous reply; 0 for the first one
     */
    record ListSnapshots(int after) implements NamespaceRequest {
        public ListSnapshots() {
            this(0);
        }
    }

    /**
     * Orders all nodes to delete chunks that a node has found to be orphans by the reply to {@link FenceIdleWriters}.
     * Chunks that the namespace leader knows as live stay.
     */
    record DeleteOrphans(List<ChunkId> chunks) implements NamespaceRequest {}

    /** Returns how long removed files stay in the trash: {@link NamespaceReply.TrashInterval}. */
    record GetTrashInterval() implements NamespaceRequest {}

    /**
     * Truncates a file and ends the writing of this generation's writer. The first {@code keep} chunks stay, followed
     * by {@code tail}: the beginning of the next chunk, or nothing.
     */
    record ReplaceTail(String request, long inode, long generation, int keep, List<ChunkRef> tail)
            implements NamespaceRequest, OfWriter {}

    /** Replaces all chunks from index {@code from} by one with the same bytes, for the writer of a generation. */
    record JoinChunks(String request, long inode, long generation, int from, ChunkRef joined)
            implements NamespaceRequest, OfWriter {}

    /** Says that the writer of a generation is still there. One that gives no sign for a day is fenced. */
    record KeepOpen(long inode, long generation) implements NamespaceRequest, OfWriter {}

    /** Returns the journal records that were left out: {@link NamespaceReply.Skipped}. */
    record ListSkipped() implements NamespaceRequest {}

    /**
     * Removes left-out records from the list, up to a number, and releases the chunks that were kept because of them.
     */
    record RemoveSkipped(long through) implements NamespaceRequest {}

    /**
     * Takes a snapshot of the root, which keeps all chunks including those of earlier snapshots, and stores the state
     * of the namespace leader at that instant: {@link NamespaceReply.Exported}. Takes seconds for a million files.
     */
    record Export(String request, String snapshot) implements NamespaceRequest {}

    /**
     * A request in the name of a job's submitter: to reserve or publish its outputs, or from its tasks, which are
     * served until the job's transaction ends. Only the namespace leader's own process makes this.
     */
    record AsJob(String transaction, AsUser submitter) implements NamespaceRequest {}

    /** Asks for a {@link ChunkToken} to write chunks of an open file, or of the caller's job. */
    record GetWriteToken(String writerId) implements NamespaceRequest {}

    /** Returns the keys with which storage nodes verify chunk tokens: {@link NamespaceReply.TokenKeys}. */
    record GetTokenKeys() implements NamespaceRequest {}

    /** Sets how many replicas each chunk should have. The nodes' settings do not count from then on. */
    @Since(6)
    record SetReplication(int replication) implements NamespaceRequest {}

    /**
     * Deletes the chunks that the writer of a generation has stored in vain, once it can record no more. Chunks that the
     * namespace leader knows as live stay, so the writer may name those whose request had no answer.
     */
    @Since(9)
    record DiscardChunks(long inode, long generation, List<ChunkId> chunks) implements NamespaceRequest, OfWriter {}
}

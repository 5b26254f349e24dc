package io.rondo.dfs.protocol;

import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotMoves;
import io.rondo.dfs.placement.SlotTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Replies of the namespace leader. */
public sealed interface NamespaceReply
        permits NamespaceReply.Sealed,
                NamespaceReply.File,
                NamespaceReply.Done,
                NamespaceReply.Status,
                NamespaceReply.Listing,
                NamespaceReply.Table,
                NamespaceReply.Orders,
                NamespaceReply.Ring,
                NamespaceReply.LiveChunks,
                NamespaceReply.Summary,
                NamespaceReply.Snapshots,
                NamespaceReply.TrashInterval,
                NamespaceReply.Skipped,
                NamespaceReply.Exported,
                NamespaceReply.WithTokens,
                NamespaceReply.TokenKeys {
    record Done(boolean changed) implements NamespaceReply {}

    record Status(Optional<PathStatus> status) implements NamespaceReply {}

    /**
     * @param more whether there are more children after these
     * @param version the same for two replies only if they come from the same set of children
     */
    record Listing(List<File> entries, boolean more, String version) implements NamespaceReply {}

    /** {@code chunks} is empty for a directory, and if they were not requested. */
    record File(PathStatus status, List<ChunkRef> chunks) implements NamespaceReply {}

    /**
     * The path is a sealed directory or in one; {@code manifest} lists its files. {@code inside} is the rest of the
     * path.
     *
     * @param contents the owner, group and times of all entries, the mode of the directories among them, and the
     *     {@linkplain io.rondo.dfs.model.SealedInodes first inode}
     */
    record Sealed(PathStatus directory, List<ChunkRef> manifest, String inside, PathStatus contents)
            implements NamespaceReply {}

    /** @param cluster the id of the cluster */
    record Table(Optional<SlotTable> table, String cluster) implements NamespaceReply {}

    /**
     * Delete orders for a storage node, sorted by number.
     *
     * @param cluster the cluster's permanent id
     * @param table the version of the newest slot table
     * @param lastPurged the last order that is no longer kept. A node that has not executed it asks for the live chunks
     *     of all its writer ids with {@link NamespaceRequest.FindLiveChunks}, and then continues with the next order
     * @param journaled how many records the namespace's journal has had. Nodes report it back, so that a leader notices
     *     an older copy of the journal
     * @param replication the store's
     * @param formerAddress the address from which the node's id reported last, if that was another; else null
     */
    record Orders(
            long epoch,
            String cluster,
            long table,
            long lastPurged,
            List<DeleteOrder> orders,
            long journaled,
            int replication,
            String formerAddress)
            implements NamespaceReply {
        public Orders(
                long epoch, String cluster, long table, long lastPurged, List<DeleteOrder> orders, long journaled) {
            this(epoch, cluster, table, lastPurged, orders, journaled, 0, null);
        }
    }

    /**
     * The store's nodes and the moves of the last change of slot owners.
     *
     * @param skipped the number of journal records that were left out; see {@link NamespaceRequest.ListSkipped}
     * @param lostJournal why the namespace leader refuses reads and changes: its journal is older than what the nodes know;
     *     usually empty
     * @param replication how many replicas each chunk should have; the table has fewer if there are too few nodes
     * @param lostChunks the chunks of files of which no node has a whole replica; null until this leader has counted
     * @param dissenters the ids of the nodes whose reports contradict the journal
     * @param deleting whether a node that reports has delete orders to carry out
     */
    record Ring(
            String cluster,
            SlotTable table,
            List<RingNode> nodes,
            Optional<SlotMoves> lastMoves,
            int skipped,
            String lostJournal,
            int replication,
            Long lostChunks,
            List<String> dissenters,
            boolean deleting)
            implements NamespaceReply {

        public Ring(
                String cluster,
                SlotTable table,
                List<RingNode> nodes,
                Optional<SlotMoves> lastMoves,
                int skipped,
                String lostJournal) {
            this(cluster, table, nodes, lastMoves, skipped, lostJournal, table.replicas(), null);
        }

        public Ring(
                String cluster,
                SlotTable table,
                List<RingNode> nodes,
                Optional<SlotMoves> lastMoves,
                int skipped,
                String lostJournal,
                int replication,
                Long lostChunks) {
            this(cluster, table, nodes, lastMoves, skipped, lostJournal, replication, lostChunks, List.of(), false);
        }

        public boolean hasLostChunks() {
            return lostChunks != null && lostChunks > 0;
        }

        /** The size of all replicas on the nodes that are not lost. */
        public long storedBytes() {
            return healthOfLive().mapToLong(NamespaceRequest.NodeHealth::bytes).sum();
        }

        /** The free space of those nodes. A disk that several share counts once. */
        public long freeBytes() {
            Map<String, Long> disks = new HashMap<>();
            healthOfLive()
                    .flatMap(health -> health.disks().stream())
                    .forEach(disk -> disks.merge(disk.id(), disk.freeBytes(), Math::min));
            long unnamed = healthOfLive()
                    .filter(health -> health.disks().isEmpty())
                    .mapToLong(NamespaceRequest.NodeHealth::freeBytes)
                    .sum();
            return unnamed + disks.values().stream().mapToLong(Long::longValue).sum();
        }

        private Stream<NamespaceRequest.NodeHealth> healthOfLive() {
            return nodes.stream().filter(node -> node.state() != NodeState.LOST).map(RingNode::health);
        }

        /** The replicas that their owners have yet to copy. */
        public long missingReplicas() {
            return healthOfLive()
                    .mapToLong(NamespaceRequest.NodeHealth::missing)
                    .sum();
        }

        /** The replicas that are yet to be mended. */
        public long damagedReplicas() {
            return healthOfLive()
                    .mapToLong(NamespaceRequest.NodeHealth::damaged)
                    .sum();
        }

        /** Whether all chunks are replicated as they should be, as far as the nodes know. */
        public boolean settled() {
            return !table.handingOff()
                    && nodes.stream()
                            .filter(node -> node.state() != NodeState.LOST)
                            .allMatch(node -> node.state() != NodeState.SUSPECT
                                    && node.health().missing() == 0
                                    && (!ownsSlots(node) || node.complete() >= table.ownersVersion()));
        }

        /** The ids of the nodes that do not report, whether or not they count as lost yet. */
        public List<String> silentNodes() {
            return nodes.stream()
                    .filter(node -> node.state() == NodeState.LOST || node.state() == NodeState.SUSPECT)
                    .map(node -> node.node().id())
                    .toList();
        }

        /** Whether any node is given new chunks. */
        public boolean takesChunks() {
            return table.nodes().stream().anyMatch(node -> node.weight() > 0);
        }

        private boolean ownsSlots(RingNode node) {
            return table.nodes().stream()
                    .anyMatch(known -> known.id().equals(node.node().id()) && known.weight() > 0);
        }
    }

    /**
     * A node as it reported itself; its weight in the slot table may differ. {@code sinceReport} is in milliseconds.
     */
    record RingNode(
            NodeInfo node, NodeState state, long sinceReport, long complete, NamespaceRequest.NodeHealth health) {
        /** Whether the present leader has had a report of the node. Until then, its health is all zeros. */
        public boolean hasReported() {
            return !health.equals(new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""));
        }
    }

    /**
     * UP: reports regularly. SUSPECT: has not reported for a while. DRAINING: has weight 0. LOST: is ignored until it
     * reports again. The leader derives the state whenever it is asked.
     *
     * <pre>
     * from                    to            when
     * unknown, SUSPECT, LOST  UP, DRAINING  the node reports; its weight decides
     * UP                      DRAINING      its weight becomes 0, and back when it rises
     * UP, DRAINING            SUSPECT       it has been silent for 3.5 seconds
     * any                     LOST          it has been silent for rondo.dead-after, or another node has its address
     * LOST                    unknown       it is forgotten, as is a SUSPECT one that has been drained
     * </pre>
     */
    enum NodeState {
        UP,
        SUSPECT,
        DRAINING,
        LOST
    }

    /** The live chunks of writer ids, in the order of the request. */
    record LiveChunks(long epoch, List<LiveChunksOfWriter> writerIds) implements NamespaceReply {}

    /**
     * Says that all chunks of a writer id are live, or else which of those in question: {@code chunks}, the manifests,
     * and the chunks of the manifests' files.
     */
    record LiveChunksOfWriter(boolean all, List<ChunkId> chunks, List<ManifestRef> manifests) {}

    /**
     * Orders nodes to delete {@code chunks} and the chunks of the files in {@code manifest}. If {@code transactionOver}
     * is set, all chunks of that transaction are deleted but {@code manifestsToKeep} and the chunks of their files. The
     * manifest itself is deleted by a later order, when all nodes have read it.
     */
    record DeleteOrder(
            long number,
            List<ChunkId> chunks,
            List<ChunkRef> manifest,
            String transactionOver,
            List<ManifestRef> manifestsToKeep) {}

    /** The chunks that contain a manifest. */
    record ManifestRef(List<ChunkRef> chunks) {}

    /**
     * The totals of a subtree, including its root. {@code space} is the bytes of all replicas. A negative quota means
     * none.
     */
    record Summary(long files, long directories, long bytes, long space, long nameQuota, long spaceQuota)
            implements NamespaceReply {}

    /** @param last the number of the last one if there are more after it, else 0 */
    record Snapshots(List<TakenSnapshot> snapshots, int last) implements NamespaceReply {}

    record TakenSnapshot(String directory, String name, long time) {}

    /** 0 if removed files are deleted at once. */
    record TrashInterval(long millis) implements NamespaceReply {}

    /** Journal records that a namespace leader could not apply and left out when its term began. */
    record Skipped(List<SkippedRecord> records) implements NamespaceReply {}

    /** @param record the record as text, shortened */
    record SkippedRecord(long number, String record, String cause) {}

    /**
     * The whole state of the namespace leader at one instant, as a leader's snapshot.
     *
     * @param inline the snapshot, or null if it is large
     * @param reference refers to the stored snapshot if it is large, otherwise null; the client must discard it
     */
    record Exported(byte[] inline, byte[] reference) implements NamespaceReply {}

    /** A reply, and the tokens for the chunks that it names. Only callers with certificates get this. */
    record WithTokens(NamespaceReply reply, List<ChunkToken> tokens) implements NamespaceReply {}

    record TokenKeys(List<ChunkToken.Key> keys) implements NamespaceReply {}
}

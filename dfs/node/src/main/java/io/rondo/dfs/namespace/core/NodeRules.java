package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.namespace.core.NamespaceRecord.ClusterNamed;
import io.rondo.dfs.namespace.core.NamespaceRecord.DeleteOrdersDone;
import io.rondo.dfs.namespace.core.NamespaceRecord.FormerOwnerAdded;
import io.rondo.dfs.namespace.core.NamespaceRecord.HandedOff;
import io.rondo.dfs.namespace.core.NamespaceRecord.JoinedReleased;
import io.rondo.dfs.namespace.core.NamespaceRecord.NodeChanged;
import io.rondo.dfs.namespace.core.NamespaceRecord.NodeForgotten;
import io.rondo.dfs.namespace.core.NamespaceRecord.NodeLost;
import io.rondo.dfs.namespace.core.NamespaceRecord.RemovalContinued;
import io.rondo.dfs.namespace.core.NamespaceRecord.WeightSet;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.NodeState;
import io.rondo.dfs.protocol.NamespaceReply.RingNode;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.NodeReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The life cycle of storage nodes. A node joins by reporting, is lost after a long silence, and joins again by
 * reporting. Each change gives slots other owners. The chunks of a lost node are replicated again, and none is deleted.
 */
final class NodeRules {
    private static final long SUSPECT_MILLIS = 3_500;
    private static final double MAX_WEIGHT = 1_000_000;

    private final NamespaceState state;
    private final long epoch;
    private final long deadAfter;
    private final NodeLiveness liveness = new NodeLiveness();
    /**
     * For each node whose data shows that the journal is lost or an older copy: why. An entry is removed when the
     * node's reports fit the journal again.
     */
    private final Map<String, String> evidence = new TreeMap<>();

    /**
     * When there was last room for the delete orders of removed directories. A node that has not made room after the
     * time in which a silent one is lost is not waited for: it asks later which of its chunks are live.
     */
    private long roomForOrders;

    /** How many records the journal had at the beginning of this term. */
    private long journaledBefore;
    /** How many records the journal had when each node was last answered in this term. */
    private final Map<String, Long> sent = new HashMap<>();

    /** Null until they have been counted in this term. */
    private Long lostChunks;

    NodeRules(NamespaceState state, long epoch, long deadAfterMillis) {
        this.state = state;
        this.epoch = epoch;
        this.deadAfter = deadAfterMillis;
    }

    /** Called when the journal is recovered. */
    void begin() {
        journaledBefore = state.journaled.get();
    }

    CommandResult<NamespaceRecord, NamespaceEffect> report(NodeReport report, long now) {
        liveness.tick(now);
        requireSameCluster(report);
        liveness.keepOnly(state.nodes.known().keySet());
        liveness.update(report);
        sent.keySet().retainAll(state.nodes.known().keySet());
        sent.put(report.node().id(), state.journaled.get());
        if (!lostJournal().isEmpty()) {
            if (state.nodes.cluster().isEmpty()) {
                requireJournal(report); // a new disk must not found a store in the place of the lost one
            }
            return CommandResult.reply(orders(report, 0, List.of()));
        }
        List<NamespaceRecord> records = new ArrayList<>();
        if (state.nodes.cluster().isEmpty()) {
            records.add(new ClusterNamed(report.cluster()));
        }
        loseSilentNodes(report.node(), records);
        if (changed(report)) {
            records.add(new NodeChanged(
                    report.node(), report.failed(), Math.max(state.nodes.replication(), report.replication())));
        } else {
            updateOwners(report, records);
        }
        long deletedThrough = report.deletedThrough();
        if (deletedThrough > state.deleteOrders.executed(report.node().id())
                && deletedThrough >= state.deleteOrders.lastPurged()) {
            records.add(new DeleteOrdersDone(report.node().id(), deletedThrough));
        }
        if (state.chunkRetention.canRelease(now)) {
            records.add(new JoinedReleased(now));
        }
        if (roomForOrders == 0 || !state.deleteOrders.isHalfFull()) {
            roomForOrders = now;
        }
        boolean waited = now < roomForOrders || now - roomForOrders > deadAfter;
        if (state.removedTrees.waiting().size() > 0 && (roomForOrders == now || waited)) {
            records.add(new RemovalContinued(RemovedTrees.BATCH_SIZE));
        }
        boolean behind = deletedThrough < state.deleteOrders.lastPurged();
        return CommandResult.of(
                records,
                List.of(),
                orders(
                        report,
                        state.deleteOrders.lastPurged(),
                        behind ? List.of() : state.deleteOrders.after(deletedThrough)));
    }

    private NamespaceReply.Orders orders(NodeReport report, long lastPurged, List<NamespaceReply.DeleteOrder> orders) {
        String address = state.nodes
                .known()
                .getOrDefault(report.node().id(), report.node())
                .rpc();
        return new NamespaceReply.Orders(
                epoch,
                state.nodes.cluster().isEmpty() ? report.cluster() : state.nodes.cluster(),
                state.nodes.table().version(),
                lastPurged,
                orders,
                state.journaled.get(),
                state.nodes.replication(),
                address.equals(report.node().rpc()) ? null : address);
    }

    private boolean changed(NodeReport report) {
        NodeInfo node = report.node();
        return !node.equals(state.nodes.known().get(node.id()))
                || report.failed() != state.nodes.failed(node.id())
                || state.nodes.raisesReplication(report.replication())
                || state.nodes.isLost(node.id());
    }

    private void requireSameCluster(NodeReport report) {
        String cluster = state.nodes.cluster();
        if (report.founded() && !cluster.isEmpty() && !cluster.equals(report.cluster())) {
            throw RondoException.user(
                    ErrorCode.WRONG_CLUSTER,
                    "The storage directory of the node " + report.node().id() + " belongs to the cluster "
                            + report.cluster() + ", and this is " + cluster
                            + ". Nothing in it was touched. Start the node with another directory, or with its own"
                            + " cluster's rondo.zookeeper. If ZooKeeper's data was lost, run bin/ring restore.");
        }
        if (report.founded() && cluster.isEmpty()) {
            reportLostJournal(report, "belongs to the cluster " + report.cluster() + ", and ZooKeeper knows of none");
        } else if (report.deletedThrough() >= state.deleteOrders.next()) {
            reportLostJournal(report, "has carried out orders that the journal in ZooKeeper does not know");
        } else if (report.promised() > epoch) {
            reportLostJournal(report, "has obeyed a later namespace leader than ZooKeeper knows of");
        } else if (report.journaled() > maxSent(report.node().id())
                || report.copyPosition() > state.journaled.get()
                || state.terms.contradicts(report.copyPosition(), report.copyTerm())) {
            reportLostJournal(report, "knows of later changes than the journal in ZooKeeper has");
        }
        evidence.remove(report.node().id());
    }

    /**
     * The highest number of records that a node can have heard of, if the journal is no older copy. That may have got
     * more records since the beginning of the term than it lacks.
     */
    private long maxSent(String node) {
        return state.nodes.known().containsKey(node) ? sent.getOrDefault(node, journaledBefore) : state.journaled.get();
    }

    private void reportLostJournal(NodeReport report, String how) {
        String node = report.node().id();
        String text = "ZooKeeper's data was lost or is an older copy: the storage node " + node + " " + how
                + ". Nothing is read, changed or deleted. " + NamespaceCore.HOW_TO_RESTORE;
        evidence.keySet().retainAll(state.nodes.known().keySet());
        if (state.nodes.cluster().isEmpty() || state.nodes.known().containsKey(node)) {
            evidence.put(node, text);
        }
        throw RondoException.user(ErrorCode.JOURNAL_LOST, text);
    }

    /** Why the journal cannot be trusted; empty if it can. Unknown nodes count only if the journal has no cluster. */
    String lostJournal() {
        return evidence.entrySet().stream()
                .filter(each ->
                        state.nodes.cluster().isEmpty() || state.nodes.known().containsKey(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    /**
     * Refuses a request that needs the journal if that is lost or an older copy. Requests of a job at its commit are
     * retried.
     */
    void requireJournal(NamespaceRequest request) {
        String reason = lostJournal();
        if (!reason.isEmpty()) {
            throw new RondoException(
                    TransactionRules.isCommitStep(request) ? ErrorKind.RETRYABLE : ErrorKind.USER,
                    ErrorCode.JOURNAL_LOST,
                    reason);
        }
    }

    private void loseSilentNodes(NodeInfo reporting, List<NamespaceRecord> records) {
        for (NodeInfo node : state.nodes.known().values()) {
            boolean other = !node.id().equals(reporting.id());
            boolean replaced = node.rpc().equals(reporting.rpc()) || node.bulk().equals(reporting.bulk());
            if (other
                    && !state.nodes.isLost(node.id())
                    && (replaced || liveness.silentMillis(node.id()) > deadAfter)
                    && records.size() < 2) { // two at most, since each needs a new slot table
                records.add(new NodeLost(node.id()));
            }
        }
    }

    private void updateOwners(NodeReport report, List<NamespaceRecord> records) {
        SlotTable table = state.nodes.table();
        boolean known = table.version() == report.complete();
        List<Integer> misplaced = new ArrayList<>(report.misplacedSlots());
        misplaced.removeIf(slot -> slot < 0
                || slot >= SlotTable.SLOTS
                || table.formerOwners(slot).stream()
                        .anyMatch(node -> node.id().equals(report.node().id())));
        if (!misplaced.isEmpty() && records.isEmpty()) {
            records.add(new FormerOwnerAdded(report.node().id(), misplaced));
        } else if (known && table.handingOff() && records.isEmpty() && allComplete(table)) {
            records.add(new HandedOff(table.version()));
        }
    }

    private boolean allComplete(SlotTable table) {
        List<NodeInfo> taking =
                table.nodes().stream().filter(node -> node.weight() > 0).toList();
        return !taking.isEmpty() && taking.stream().allMatch(node -> liveness.complete(node.id()) >= table.version());
    }

    NamespaceReply describe(long now) {
        liveness.tick(now);
        List<RingNode> nodes = new ArrayList<>();
        for (NodeInfo node : state.nodes.known().values()) {
            nodes.add(new RingNode(
                    node,
                    state(node),
                    liveness.silentMillis(node.id()),
                    liveness.complete(node.id()),
                    liveness.health(node.id())));
        }
        return new NamespaceReply.Ring(
                state.nodes.cluster(),
                state.nodes.table(),
                nodes,
                state.nodes.lastMoves(),
                state.skipped.current().size(),
                lostJournal(),
                state.nodes.replication(),
                lostChunks,
                List.copyOf(evidence.keySet()),
                nodes.stream()
                        .filter(node -> node.state() == NodeState.UP || node.state() == NodeState.DRAINING)
                        .anyMatch(
                                node -> state.deleteOrders.executed(node.node().id()) < state.deleteOrders.next() - 1));
    }

    void setLostChunks(long counted) {
        lostChunks = counted;
    }

    private NodeState state(NodeInfo node) {
        if (state.nodes.isLost(node.id())) {
            return NodeState.LOST;
        }
        if (liveness.silentMillis(node.id()) > SUSPECT_MILLIS) {
            return NodeState.SUSPECT;
        }
        return state.nodes.weight(node) == 0 ? NodeState.DRAINING : NodeState.UP;
    }

    private NodeInfo node(String id) {
        NodeInfo node = state.nodes.known().get(id);
        if (node == null) {
            throw RondoException.user(
                    "no-such-node",
                    "There is no storage node " + id + "; there are "
                            + String.join(", ", state.nodes.known().keySet()) + ".");
        }
        return node;
    }

    CommandResult<NamespaceRecord, NamespaceEffect> setWeight(NamespaceRequest.SetWeight set) {
        NodeInfo node = node(set.node());
        if (Double.isNaN(set.weight()) || set.weight() > MAX_WEIGHT) {
            throw RondoException.user(
                    "bad-weight", "A weight is a number up to " + (long) MAX_WEIGHT + ", not " + set.weight() + ".");
        }
        long others = state.nodes.table().nodes().stream()
                .filter(other -> other.weight() > 0 && !other.id().equals(node.id()))
                .count();
        if (set.weight() == 0 && others < state.nodes.table().replicas()) {
            throw RondoException.user(
                    "too-few-nodes",
                    "Without " + node.id() + " there would be " + others + " nodes for "
                            + state.nodes.table().replicas() + " replicas. Add a node first.");
        }
        return CommandResult.of(
                List.of(new WeightSet(node.id(), set.weight())), List.of(), new NamespaceReply.Done(true));
    }

    CommandResult<NamespaceRecord, NamespaceEffect> forget(NamespaceRequest.ForgetNode forget) {
        NodeInfo node = node(forget.node());
        List<NamespaceRecord> records = new ArrayList<>();
        if (!state.nodes.isLost(node.id())) {
            requireDrainedAndStopped(node);
            records.add(new NodeLost(node.id()));
        }
        records.add(new NodeForgotten(node.id()));
        return CommandResult.of(records, List.of(), new NamespaceReply.Done(true));
    }

    private void requireDrainedAndStopped(NodeInfo node) {
        String obstacle;
        if (state.nodes.weight(node) > 0) {
            obstacle = " still owns chunks. Drain it first, then stop it; or wait until it counts as lost.";
        } else if (state.nodes.table().handingOff()
                || state.nodes.table().nodes().stream().noneMatch(other -> other.weight() > 0)) {
            obstacle = " may have chunks that are still being copied. bin/ring balance waits for them.";
        } else if (state(node) != NodeState.SUSPECT) {
            obstacle = " is drained, but has just reported. Stop it, and repeat this after five seconds.";
        } else {
            return;
        }
        throw RondoException.user("node-not-lost", node.id() + obstacle);
    }
}

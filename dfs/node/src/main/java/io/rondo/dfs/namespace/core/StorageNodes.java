package io.rondo.dfs.namespace.core;

import io.rondo.base.undo.UndoLinkedMap;
import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoSortedMap;
import io.rondo.base.undo.UndoValue;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotMoves;
import io.rondo.dfs.placement.SlotPlanner;
import io.rondo.dfs.placement.SlotTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The storage nodes and the slot table, as far as they are journaled. */
final class StorageNodes {
    /** If more nodes are lost, the first ones are forgotten. A forgotten node that reports joins as a new one. */
    private static final int MAX_LOST = 1_000;

    /** This leader's setting. It counts only for journals of earlier versions, which name no replication. */
    private final int assumedReplication;

    /** The highest setting that a node has reported, or what an operator has set; 0 if the journal names neither. */
    private final UndoValue<Integer> replication;

    private final UndoValue<Boolean> replicationSet;

    /** All nodes, lost or not, as they last described themselves. */
    private final UndoSortedMap<String, NodeInfo> known;

    /** Weights that an operator has set. */
    private final UndoSortedMap<String, Double> weights;
    /** The fraction of each node's volumes that cannot be written, unless 0. */
    private final UndoSortedMap<String, Double> failed;
    /** Lost nodes, in the order in which they were lost. */
    private final UndoLinkedMap<String, Boolean> lost;

    private final UndoValue<SlotTable> table;
    private final UndoValue<Optional<SlotMoves>> lastMoves;
    private final UndoValue<String> cluster;

    StorageNodes(UndoLog log, int replication) {
        this.assumedReplication = replication;
        this.replication = new UndoValue<>(log, 0);
        this.replicationSet = new UndoValue<>(log, false);
        this.known = new UndoSortedMap<>(log);
        this.weights = new UndoSortedMap<>(log);
        this.failed = new UndoSortedMap<>(log);
        this.lost = new UndoLinkedMap<>(log);
        this.table = new UndoValue<>(log, SlotTable.EMPTY);
        this.lastMoves = new UndoValue<>(log, Optional.empty());
        this.cluster = new UndoValue<>(log, "");
    }

    /** The form in which snapshots contain it. */
    record Saved(
            List<NodeInfo> known,
            Map<String, Double> weights,
            List<String> lost,
            SlotTable table,
            String cluster,
            Map<String, Double> failed,
            Optional<SlotMoves> lastMoves,
            int replication,
            boolean replicationSet) {}

    Saved save() {
        return new Saved(
                List.copyOf(known.values()),
                Map.copyOf(weights),
                List.copyOf(lost.keySet()),
                table(),
                cluster(),
                Map.copyOf(failed),
                lastMoves(),
                replication.get(),
                replicationSet.get());
    }

    void restore(Saved saved) {
        known.clear();
        saved.known().forEach(node -> known.put(node.id(), node));
        weights.clear();
        weights.putAll(saved.weights());
        failed.clear();
        failed.putAll(saved.failed());
        lost.clear();
        saved.lost().forEach(node -> lost.put(node, true));
        table.set(saved.table());
        cluster.set(saved.cluster());
        lastMoves.set(saved.lastMoves());
        replication.set(saved.replication());
        replicationSet.set(saved.replicationSet());
    }

    /** How many replicas each chunk should have. */
    int replication() {
        return replication.get() > 0 ? replication.get() : Math.max(assumedReplication, table().replicas());
    }

    /** Whether a node's setting is to be journaled. A setting never lowers the replication. */
    boolean raisesReplication(int setting) {
        return !replicationSet.get() && setting > replication.get();
    }

    void setReplication(int replicas) {
        replication.set(replicas);
        replicationSet.set(true);
        planSlots();
    }

    SlotTable table() {
        return table.get();
    }

    /** Replaces the slot table by a newer one that a node knows. */
    void setTable(SlotTable newest) {
        table.set(newest);
    }

    /**
     * Makes a new slot table of this version. Nodes of the old table that are present keep their slots, at their
     * present addresses; all others are lost. Nodes that are not in the table join when they report.
     */
    void restartFrom(long version, Collection<NodeInfo> present) {
        Map<String, NodeInfo> here = new TreeMap<>();
        present.forEach(node -> here.put(node.id(), node));
        List<NodeInfo> owning = new ArrayList<>();
        for (NodeInfo node : table().nodes()) {
            NodeInfo now = here.get(node.id());
            if (now != null) {
                owning.add(new NodeInfo(now.id(), now.rpc(), now.bulk(), now.host(), now.rack(), node.weight()));
                known.put(now.id(), now);
                lost.remove(now.id());
            }
        }
        List<String> owners = owning.stream().map(NodeInfo::id).toList();
        known.keySet().stream().filter(id -> !owners.contains(id)).forEach(id -> lost.put(id, true));
        SlotTable after = SlotPlanner.plan(table(), owning, table().replicas());
        table.set(new SlotTable(
                version,
                version,
                after.replicas(),
                after.nodes(),
                after.owners(),
                after.formerPlaces(),
                after.former()));
    }

    /** The last change of owners; empty if there was only the first table. */
    Optional<SlotMoves> lastMoves() {
        return lastMoves.get();
    }

    String cluster() {
        return cluster.get();
    }

    Map<String, NodeInfo> known() {
        return known;
    }

    boolean isLost(String node) {
        return lost.containsKey(node);
    }

    /** The fraction of the node's volumes that cannot be written. */
    double failed(String node) {
        return failed.getOrDefault(node, 0.0);
    }

    /**
     * The weight that counts for slots: 0 if the node takes no more chunks, else the one an operator has set, else the
     * node's own. Failed volumes are deducted, since the remaining ones would otherwise get the share of all.
     */
    double weight(NodeInfo node) {
        Double given = weights.get(node.id());
        if (given == null || node.weight() == 0) {
            return node.weight();
        }
        return given * (1 - failed(node.id()));
    }

    void setCluster(String name) {
        cluster.set(name);
    }

    void change(NodeInfo node, double failedPart, int replicas) {
        if (raisesReplication(replicas)) {
            replication.set(replicas);
        }
        known.put(node.id(), node);
        if (failedPart == 0) {
            failed.remove(node.id());
        } else {
            failed.put(node.id(), failedPart);
        }
        lost.remove(node.id());
        planSlots();
    }

    void lose(String node) {
        require(node);
        if (lost.put(node, true) == null) {
            planSlots();
        }
        while (lost.size() > MAX_LOST) {
            forget(lost.keySet().iterator().next());
        }
    }

    private void require(String node) {
        if (!known.containsKey(node)) {
            throw new IllegalStateException("there is no node " + node);
        }
    }

    void forget(String node) {
        known.remove(node);
        weights.remove(node);
        failed.remove(node);
        lost.remove(node);
    }

    void setWeight(String node, double weight) {
        require(node);
        if (weight < 0) {
            weights.remove(node);
        } else {
            weights.put(node, weight);
        }
        planSlots();
    }

    void addFormerOwner(String node, List<Integer> slots) {
        table.set(SlotPlanner.withFormerOwner(table(), node, slots));
    }

    void handedOff(long version) {
        if (table().version() != version) {
            throw new IllegalStateException("the table is of the version " + table().version());
        }
        table.set(SlotPlanner.handedOff(table()));
    }

    private void planSlots() {
        List<NodeInfo> nodes = new ArrayList<>();
        for (NodeInfo node : known.values()) {
            if (!lost.containsKey(node.id())) {
                nodes.add(new NodeInfo(node.id(), node.rpc(), node.bulk(), node.host(), node.rack(), weight(node)));
            }
        }
        SlotTable before = table();
        SlotTable after = SlotPlanner.plan(before, nodes, replication());
        table.set(after);
        if (!before.nodes().isEmpty() && after.ownersVersion() != before.ownersVersion()) {
            lastMoves.set(Optional.of(SlotMoves.between(before, after)));
        }
    }
}

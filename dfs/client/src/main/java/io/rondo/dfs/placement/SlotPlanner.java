package io.rondo.dfs.placement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Plans slot tables. Each node gets exactly its share of places by weight and keeps the places it has, so that a join
 * or a leave moves as little as possible. The places of a node are spread evenly over the slots, as a file's chunks lie
 * in nearby slots; see {@link SlotChooser}. Among nodes that need a place equally, rendezvous hashing decides, so that
 * a node's data is repaired from and to many others.
 *
 * <p>The journal records which nodes joined and left, and a leader that replays it plans the tables again. So the
 * planner's choices are part of the stored format: a different choice needs a new journal record.
 */
public final class SlotPlanner {
    private SlotPlanner() {}

    /**
     * Plans the next table for a set of nodes. If an owner changes, nodes that owned a slot before remain its former
     * owners until {@link #handedOff}. If no node has weight, none can take over data, and each slot keeps its present
     * owners.
     */
    public static SlotTable plan(SlotTable before, List<NodeInfo> nodes, int maxReplicas) {
        List<NodeInfo> sorted = new ArrayList<>(nodes);
        sorted.sort(Comparator.comparing(NodeInfo::id));
        int weighted = (int) sorted.stream().filter(node -> node.weight() > 0).count();
        long version = before.version() + 1;
        if (sorted.isEmpty()) {
            return new SlotTable(version, version, 1, sorted, new byte[0], 0, new byte[0]);
        }
        int replicas = Math.max(1, weighted == 0 ? before.replicas() : Math.min(maxReplicas, weighted));
        SlotTableBuilder builder =
                new SlotTableBuilder(sorted, replicas, keptOwners(before, sorted, replicas, weighted == 0));
        if (weighted > 0) {
            builder.fill();
        }
        boolean same = before.replicas() == replicas && sameOwners(before, sorted, builder);
        FormerOwners former = FormerOwners.after(before, sorted, builder);
        return new SlotTable(
                version,
                same ? before.ownersVersion() : version,
                replicas,
                sorted,
                builder.bytes(),
                former.places(),
                former.bytes());
    }

    /** Returns the table without former owners: the new owners have all chunks. */
    public static SlotTable handedOff(SlotTable table) {
        return new SlotTable(
                table.version() + 1,
                table.ownersVersion(),
                table.replicas(),
                table.nodes(),
                table.owners(),
                0,
                new byte[0]);
    }

    /** Returns the table with a node added as a former owner of some slots: it may have chunks that an owner lacks. */
    public static SlotTable withFormerOwner(SlotTable table, String node, List<Integer> slots) {
        return FormerOwners.with(table, node, slots);
    }

    /**
     * The places of owners that are still present, by their new indexes; -1 for a free place.
     *
     * @param keepWeightless whether nodes without weight keep their slots
     */
    private static int[] keptOwners(SlotTable before, List<NodeInfo> nodes, int replicas, boolean keepWeightless) {
        int[] rows = new int[SlotTable.SLOTS * replicas];
        Arrays.fill(rows, -1);
        if (before.owners().length == 0) {
            return rows;
        }
        int[] indexes = indexes(before.nodes(), nodes);
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            int place = 0;
            for (int old = 0; old < before.replicas() && place < replicas; old++) {
                int owner = SlotTable.at(before.owners(), slot * before.replicas() + old);
                int node = owner == SlotTable.NO_NODE ? -1 : indexes[owner];
                if (node >= 0 && (keepWeightless || nodes.get(node).weight() > 0)) {
                    rows[slot * replicas + place++] = node;
                }
            }
        }
        return rows;
    }

    /** The indexes in {@code to} of the nodes in {@code from}; -1 if a node is missing. */
    static int[] indexes(List<NodeInfo> from, List<NodeInfo> to) {
        Map<String, Integer> places = new HashMap<>();
        for (int i = 0; i < to.size(); i++) {
            places.put(to.get(i).id(), i);
        }
        return from.stream()
                .mapToInt(node -> places.getOrDefault(node.id(), -1))
                .toArray();
    }

    private static boolean sameOwners(SlotTable before, List<NodeInfo> nodes, SlotTableBuilder builder) {
        if (before.owners().length == 0) {
            return false;
        }
        int[] indexes = indexes(nodes, before.nodes());
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            for (int place = 0; place < builder.replicas(); place++) {
                int node = builder.node(slot, place);
                int old = node < 0 ? -1 : indexes[node];
                if (old < 0 || !before.owns(old, slot)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Mixes the bits of a hash, with the last step of SplitMix64. */
    static long mix(long value) {
        long z = value;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}

package io.rondo.dfs.placement;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The places of all slots while a table is planned. Nodes are given by index; -1 is a free place. */
final class SlotTableBuilder {
    /**
     * After this many slots in a row whose owners cannot be spread over racks, the remaining slots are left as they
     * are.
     */
    private static final int MAX_FAILED_SWAPS = 20;
    /** Nodes whose deficit is at most this much below the largest are equal; their hashes decide. */
    private static final double EQUAL_DEFICIT = 0.25;

    /** A place moves from one node to another if their deficits differ by at least this much. */
    private static final double MIN_DIFFERENCE = 0.5;

    private final List<NodeInfo> nodes;
    private final int replicas;
    private final int[] rows;
    private final int[] racks;
    private final long[] hashes;
    /** Whether the owners of a slot must be in more than one rack. False if there is only one rack. */
    private boolean spreadRacks;

    /** The number of places a node may still get; negative if it has too many. */
    private final int[] room;

    private final double[] perSlot;
    /** The number of places that a node should have up to the present slot, minus the number it has. */
    private final double[] deficit;

    /** By rack: slots that were found to have no owner to spare from outside of it, and have not changed since. */
    private final Map<Integer, BitSet> exhausted = new HashMap<>();

    /** @param rows the places that are kept: {@code replicas} for each slot, -1 if free */
    SlotTableBuilder(List<NodeInfo> nodes, int replicas, int[] rows) {
        this.nodes = nodes;
        this.replicas = replicas;
        this.rows = rows;
        this.racks = racks(nodes);
        this.hashes = nodes.stream()
                .mapToLong(node -> SlotPlanner.mix(node.id().hashCode() * 0x9E3779B97F4A7C15L))
                .toArray();
        this.spreadRacks = replicas > 1
                && nodes.stream()
                                .filter(node -> node.weight() > 0)
                                .map(NodeInfo::rack)
                                .distinct()
                                .count()
                        > 1;
        int[] present = NodeShares.counts(rows, nodes.size());
        int[] shares = NodeShares.of(nodes, replicas, present);
        this.room = new int[shares.length];
        this.perSlot = new double[shares.length];
        this.deficit = new double[shares.length];
        for (int i = 0; i < shares.length; i++) {
            room[i] = shares[i] - present[i];
            perSlot[i] = (double) shares[i] / SlotTable.SLOTS;
        }
    }

    private static int[] racks(List<NodeInfo> nodes) {
        List<String> names = nodes.stream().map(NodeInfo::rack).distinct().toList();
        return nodes.stream().mapToInt(node -> names.indexOf(node.rack())).toArray();
    }

    int replicas() {
        return replicas;
    }

    int node(int slot, int place) {
        return rows[slot * replicas + place];
    }

    byte[] bytes() {
        byte[] bytes = new byte[2 * rows.length];
        for (int place = 0; place < rows.length; place++) {
            SlotTable.set(bytes, place, rows[place] < 0 ? SlotTable.NO_NODE : rows[place]);
        }
        return bytes;
    }

    void fill() {
        if (nodes.size() == 1) { // as in each run without a cluster, which waits for this table
            Arrays.fill(rows, 0);
            return;
        }
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            for (int node = 0; node < deficit.length; node++) {
                deficit[node] += perSlot[node];
            }
            for (int place = 0; place < replicas; place++) {
                if (node(slot, place) >= 0) {
                    deficit[node(slot, place)]--;
                }
            }
            fillFree(slot);
            moveSurplus(slot);
        }
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            while (moveAnySurplus(slot)) {
                // until no owner of this slot has too many places
            }
        }
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            int surplus = surplusPlace(slot);
            if (surplus >= 0) {
                clear(slot, surplus);
            }
            for (int place = 0; place < replicas; place++) {
                if (node(slot, place) < 0) {
                    fillByExchange(slot, place);
                }
            }
        }
        if (spreadRacks) {
            spreadOverRacks();
        }
    }

    private void fillFree(int slot) {
        for (int place = 0; place < replicas; place++) {
            if (node(slot, place) < 0) {
                int node = largestDeficit(slot, place, Double.NEGATIVE_INFINITY);
                if (node >= 0) {
                    put(slot, place, node);
                    deficit[node]--;
                }
            }
        }
    }

    /**
     * Moves places of this slot from nodes that have too many to nodes with a larger deficit. From a difference of 1
     * on, a move does not increase the sum of squared deficits; but a threshold of 0.5 spread files most evenly in a
     * test with twenty joins.
     */
    private void moveSurplus(int slot) {
        while (true) {
            int from = surplusPlace(slot);
            int to = from < 0 ? -1 : largestDeficit(slot, from, MIN_DIFFERENCE + deficit[node(slot, from)]);
            if (to < 0) {
                return;
            }
            deficit[node(slot, from)]++;
            put(slot, from, to);
            deficit[to]--;
        }
    }

    private boolean moveAnySurplus(int slot) {
        int from = surplusPlace(slot);
        int to = from < 0 ? -1 : largestDeficit(slot, from, Double.NEGATIVE_INFINITY);
        if (to >= 0) {
            put(slot, from, to);
        }
        return to >= 0;
    }

    private int surplusPlace(int slot) {
        int found = -1;
        for (int place = 0; place < replicas; place++) {
            int node = node(slot, place);
            if (node >= 0 && room[node] < 0 && (found < 0 || deficit[node] < deficit[node(slot, found)])) {
                found = place;
            }
        }
        return found;
    }

    /**
     * The node with room and the largest deficit that may take a place; among nearly equal ones the hash decides. -1 if
     * there is none.
     */
    private int largestDeficit(int slot, int place, double atLeast) {
        double most = Double.NEGATIVE_INFINITY;
        for (int node = 0; node < deficit.length; node++) {
            if (room[node] > 0 && deficit[node] > most && deficit[node] >= atLeast && fits(slot, place, node)) {
                most = deficit[node];
            }
        }
        int best = -1;
        long bestHash = 0;
        for (int node = 0; node < deficit.length && most > Double.NEGATIVE_INFINITY; node++) {
            if (room[node] > 0
                    && deficit[node] >= most - EQUAL_DEFICIT
                    && deficit[node] >= atLeast
                    && fits(slot, place, node)) {
                long hash = SlotPlanner.mix(hashes[node] + slot);
                if (best < 0 || hash > bestHash) {
                    best = node;
                    bestHash = hash;
                }
            }
        }
        return best;
    }

    private void put(int slot, int place, int node) {
        int before = rows[slot * replicas + place];
        if (before >= 0) {
            room[before]++;
        }
        rows[slot * replicas + place] = node;
        changed(slot);
        room[node]--;
    }

    private void clear(int slot, int place) {
        room[node(slot, place)]++;
        rows[slot * replicas + place] = -1;
        changed(slot);
    }

    private void changed(int slot) {
        if (!exhausted.isEmpty()) {
            exhausted.values().forEach(slots -> slots.clear(slot));
        }
    }

    boolean has(int slot, int node) {
        for (int place = 0; place < replicas; place++) {
            if (node(slot, place) == node) {
                return true;
            }
        }
        return false;
    }

    /** Whether a node may take a place: it does not own the slot yet, and the owners are not all in one rack. */
    private boolean fits(int slot, int place, int node) {
        return !has(slot, node) && (!spreadRacks || !isOneRack(slot, place, node));
    }

    /** Whether all owners of a slot would be in one rack if a node took a place. */
    private boolean isOneRack(int slot, int changed, int node) {
        for (int place = 0; place < replicas; place++) {
            int other = place == changed ? node : node(slot, place);
            if (other < 0 || racks[other] != racks[node]) {
                return false;
            }
        }
        return true;
    }

    /**
     * Fills a place that no node with room may take: an owner of another slot takes it, and a node with room takes the
     * place there. If that is impossible, the rack rule is ignored: exact shares matter more than racks.
     */
    private void fillByExchange(int slot, int place) {
        boolean done = exchange(slot, place);
        if (!done && spreadRacks) {
            spreadRacks = false;
            int node = largestDeficit(slot, place, Double.NEGATIVE_INFINITY);
            if (node >= 0) {
                put(slot, place, node);
                done = true;
            } else {
                done = exchange(slot, place);
            }
            spreadRacks = true;
        }
        if (!done) {
            fillWithAnyNode(slot, place);
        }
    }

    private boolean exchange(int slot, int place) {
        return exchange(slot, place, slot + 1, SlotTable.SLOTS) || exchange(slot, place, 0, slot);
    }

    /** The rack of all nodes with room, if the place needs a node of another one; else -1. */
    private int crowdedRack(int slot, int place) {
        int rack = -1;
        for (int node = 0; spreadRacks && node < room.length; node++) {
            if (room[node] > 0) {
                if (!isOneRack(slot, place, node)) {
                    return -1;
                }
                rack = racks[node];
            }
        }
        return rack;
    }

    /** Whether a slot can give away an owner from outside a rack for one within it, and still be in two racks. */
    private boolean canSpare(int slot, int rack) {
        int outside = 0;
        int free = 0;
        for (int place = 0; place < replicas; place++) {
            if (node(slot, place) < 0) {
                free++;
            } else if (racks[node(slot, place)] != rack) {
                outside++;
            }
        }
        return outside > 0 && outside + free > 1;
    }

    /**
     * If one rack has most of the weight, thousands of places search in vain. So slots that cannot help are looked at
     * once.
     */
    private boolean exchange(int slot, int place, int from, int to) {
        int rack = crowdedRack(slot, place);
        BitSet skipped = rack < 0 ? new BitSet() : exhausted.computeIfAbsent(rack, absent -> new BitSet());
        for (int other = skipped.nextClearBit(from); other < to; other = skipped.nextClearBit(other + 1)) {
            if (rack >= 0 && !canSpare(other, rack)) {
                skipped.set(other);
            }
            for (int there = 0; there < replicas; there++) {
                int incoming = node(other, there);
                if (incoming >= 0 && fits(slot, place, incoming)) {
                    int outgoing = largestDeficit(other, there, Double.NEGATIVE_INFINITY);
                    if (outgoing >= 0) {
                        put(other, there, outgoing);
                        put(slot, place, incoming);
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Fills a place whatever the shares are: a missing replica is worse than an uneven share. */
    private void fillWithAnyNode(int slot, int place) {
        int best = -1;
        for (int node = 0; node < room.length; node++) {
            if (nodes.get(node).weight() > 0 && !has(slot, node) && (best < 0 || room[node] > room[best])) {
                best = node;
            }
        }
        if (best >= 0) {
            put(slot, place, best);
        }
    }

    private void spreadOverRacks() {
        int failed = 0;
        for (int slot = 0; slot < SlotTable.SLOTS && failed < MAX_FAILED_SWAPS; slot++) {
            int last = node(slot, replicas - 1);
            if (last >= 0 && isOneRack(slot, replicas - 1, last)) {
                failed = swapWithAnotherRack(slot) ? 0 : failed + 1;
            }
        }
    }

    private boolean swapWithAnotherRack(int slot) {
        for (int i = 1; i < SlotTable.SLOTS; i++) {
            int other = (slot + i) % SlotTable.SLOTS;
            for (int pair = 0; pair < replicas * replicas; pair++) {
                int here = pair / replicas;
                int there = pair % replicas;
                int outgoing = node(slot, here);
                int incoming = node(other, there);
                if (incoming >= 0 && fits(slot, here, incoming) && fits(other, there, outgoing)) {
                    put(slot, here, incoming);
                    put(other, there, outgoing);
                    return true;
                }
            }
        }
        return false;
    }
}

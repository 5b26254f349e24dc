package io.rondo.dfs.placement;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the slots of one file's chunks, one after another, so that each node gets its share of the file. Neighbouring
 * slots alone do not do this: after single joins some of twenty nodes have four places more or less than their share of
 * 160. So the chooser takes, among the next slots, the first one that suits the file's balance. Chunk names contain the
 * slot, so readers need not repeat the choice. The choice depends only on the start, the existing chunks and the table.
 *
 * <p>Not thread-safe.
 */
public final class SlotChooser {
    /**
     * How many slots are compared, for each node of the table. With three replicas each node is in about nine of them.
     */
    private static final int CANDIDATES_PER_NODE = 3;
    /**
     * If a node is this many replicas above or below its share, all slots are compared: with two racks of different
     * weight, long runs of slots may lack some nodes.
     */
    private static final double MAX_IMBALANCE = 1.5;
    /** The first slot whose score is at most this much above the best is taken. */
    private static final double TOLERANCE = 0.25;
    /**
     * An additional tolerance for the first chunk, divided by the chunk's number for later ones. The best slots for a
     * short file are those of heavy nodes, whose share grows fastest; without the tolerance many short files would
     * overload them.
     */
    private static final double FIRST_CHUNK_TOLERANCE = 6;

    private final int start;
    /** The number of chunks in each slot. At most one entry per slot, however often a file is synced. */
    private final Map<Integer, Integer> taken = new HashMap<>();
    /** The slots used in the present round. Cleared when all slots are used. */
    private final BitSet used = new BitSet(SlotTable.SLOTS);
    /** The replicas so far, by the last table; null before the second chunk. */
    private ReplicaCounts counts;

    /**
     * @param start the first chunk's slot
     * @param before the slots of the file's existing chunks
     */
    public SlotChooser(int start, List<Integer> before) {
        this.start = start;
        before.forEach(this::take);
    }

    /** For one of many new files on a table whose shares are known. */
    SlotChooser(int start, ReplicaCounts shares) {
        this.start = start;
        this.counts = new ReplicaCounts(shares);
    }

    /** The slot for the next chunk. Returns the same until {@link #take} is called. */
    public int next(SlotTable table) {
        if (taken.isEmpty()) {
            return start;
        }
        if (counts == null || counts.table().version() != table.version()) {
            counts = new ReplicaCounts(table);
            taken.forEach((slot, chunks) -> {
                for (int i = 0; i < chunks; i++) {
                    counts.add(slot);
                }
            });
        }
        int[] candidates = new int[Math.min(candidateCount(), SlotTable.SLOTS - used.cardinality())];
        double[] scores = new double[candidates.length];
        double best = Double.POSITIVE_INFINITY;
        for (int slot = start, found = 0; found < candidates.length; slot = (slot + 1) % SlotTable.SLOTS) {
            if (!used.get(slot)) {
                candidates[found] = slot;
                scores[found] = counts.score(slot);
                best = Math.min(best, scores[found++]);
            }
        }
        double limit = best + TOLERANCE + FIRST_CHUNK_TOLERANCE / (counts.chunks() + 1);
        int first = 0;
        while (scores[first] > limit) {
            first++;
        }
        return candidates[first];
    }

    private int candidateCount() {
        boolean imbalanced = Math.max(counts.mostAhead(), counts.mostBehind()) > MAX_IMBALANCE;
        return imbalanced
                ? SlotTable.SLOTS
                : Math.max(1, CANDIDATES_PER_NODE * counts.table().nodes().size());
    }

    /** Records the slot of the next chunk. */
    public void take(int slot) {
        taken.merge(slot, 1, Integer::sum);
        used.set(slot);
        if (used.cardinality() == SlotTable.SLOTS) {
            used.clear();
        }
        if (counts != null) {
            counts.add(slot);
        }
    }
}

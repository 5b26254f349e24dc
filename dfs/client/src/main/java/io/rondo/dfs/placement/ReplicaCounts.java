package io.rondo.dfs.placement;

import java.util.stream.IntStream;

/** Counts the replicas of one file on each node of a table, and compares them with the node's share. */
final class ReplicaCounts {
    private final SlotTable table;
    /** How many replicas of a chunk a node gets on average: the places it has in the table over the number of slots. */
    private final double[] perChunk;

    private final int[] replicas;
    private int chunks;

    ReplicaCounts(SlotTable table) {
        this.table = table;
        this.perChunk = new double[table.nodes().size()];
        this.replicas = new int[perChunk.length];
        for (int place = 0; place < table.owners().length / 2; place++) {
            int node = SlotTable.at(table.owners(), place);
            if (node != SlotTable.NO_NODE) {
                perChunk[node] += 1.0 / SlotTable.SLOTS;
            }
        }
    }

    /** Counts another file on the same table, without adding up the nodes' shares again. */
    ReplicaCounts(ReplicaCounts other) {
        this.table = other.table;
        this.perChunk = other.perChunk;
        this.replicas = new int[perChunk.length];
    }

    SlotTable table() {
        return table;
    }

    int chunks() {
        return chunks;
    }

    void add(int slot) {
        chunks++;
        for (int place = 0; place < width(); place++) {
            int node = node(slot, place);
            if (node != SlotTable.NO_NODE) {
                replicas[node]++;
            }
        }
    }

    /**
     * A score for placing the next chunk in a slot; lower is better. It adds up, for the slot's owners, how many
     * replicas they have above their share. This sum is how much the chunk changes the sum of squared distances from
     * all shares. Positive distances are also squared, since otherwise two owners far below their share would outweigh
     * one far above it.
     */
    double score(int slot) {
        double score = 0;
        for (int place = 0; place < width(); place++) {
            int node = node(slot, place);
            if (node != SlotTable.NO_NODE) {
                double distance = replicas[node] - (chunks + 1) * perChunk[node];
                score += distance > 0 ? distance + distance * distance : distance;
            }
        }
        return score;
    }

    /** The largest number of replicas that a node has above its share. */
    double mostAhead() {
        return IntStream.range(0, replicas.length)
                .mapToDouble(node -> replicas[node] - chunks * perChunk[node])
                .max()
                .orElse(0);
    }

    /** The largest number of replicas that a node has below its share. */
    double mostBehind() {
        return IntStream.range(0, replicas.length)
                .mapToDouble(node -> chunks * perChunk[node] - replicas[node])
                .max()
                .orElse(0);
    }

    /** 0 if the table's owners are unknown. */
    private int width() {
        return table.owners().length == 0 ? 0 : table.replicas();
    }

    private int node(int slot, int place) {
        return SlotTable.at(table.owners(), slot * table.replicas() + place);
    }
}

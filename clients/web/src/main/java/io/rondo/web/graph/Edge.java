package io.rondo.web.graph;

/**
 * An edge between two nodes, by their indexes. It leads to the higher one, so there are no cycles.
 *
 * @param labelled whether it needs room for a label
 */
public record Edge(int from, int to, boolean labelled) {
    public Edge {
        if (from < 0 || from >= to) {
            throw new IllegalArgumentException("no edge leads from " + from + " to " + to);
        }
    }
}

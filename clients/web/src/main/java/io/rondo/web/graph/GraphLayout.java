package io.rondo.web.graph;

import java.util.List;
import java.util.Optional;

/**
 * A graph from top to bottom, in pixels. No two boxes or labels overlap. Edges consist of horizontal and vertical
 * lines, which may cross, but touch no other box or label and never run along each other.
 *
 * @param boxes in the order of the nodes
 * @param routes in the order of the edges, without those for which the width has no room
 */
public record GraphLayout(int width, int height, List<Box> boxes, List<Route> routes) {
    /** What a graph needs beside one box, for the edges that pass it. */
    public static final int MIN_MARGIN = (1 + Rows.MIN_LANES) * Slot.CELL;

    public record Box(int x, int y, int width, int height) {}

    public record Point(int x, int y) {}

    /** @param points from the bottom of one box to the top of the other */
    public record Route(Edge edge, List<Point> points, Optional<Box> label) {}

    /**
     * Lays a graph out. Equal arguments give equal layouts.
     *
     * @param heights of the nodes' boxes
     * @param boxWidth is rounded down to a multiple of 16
     * @param maxWidth at least {@link #MIN_MARGIN} more than a box
     */
    public static GraphLayout of(List<Integer> heights, List<Edge> edges, int boxWidth, int maxWidth) {
        if (maxWidth < boxWidth + MIN_MARGIN) {
            throw new IllegalArgumentException("boxes of " + boxWidth + " do not fit into " + maxWidth);
        }
        Rows rows = new Rows(heights.size(), edges, boxWidth / Slot.CELL, maxWidth / Slot.CELL);
        Ordering.cutCrossings(rows.all());
        Placement.place(rows.all(), maxWidth / Slot.CELL);
        return new Routing(heights, edges).layout(rows.all());
    }
}

package io.rondo.web.graph;

import io.rondo.web.graph.Channel.Move;
import io.rondo.web.graph.Channel.Run;
import io.rondo.web.graph.GraphLayout.Box;
import io.rondo.web.graph.GraphLayout.Point;
import io.rondo.web.graph.GraphLayout.Route;
import io.rondo.web.graph.Placement.Wish;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Stacks placed rows from top to bottom, and leads the edges through the channels between them. */
final class Routing {
    private static final int TRACK = 9;

    /** What a channel has below its last track: the room for an arrow's head. */
    private static final int CHANNEL_END = 12;

    private static final int LABEL_HEIGHT = 28;
    private static final int LABEL_MARGIN = 6;

    private final List<Integer> heights;
    private final List<Edge> edges;
    private final Map<Integer, Box> boxes = new TreeMap<>();
    private final Map<Integer, Box> labels = new HashMap<>();
    private final Map<Integer, List<Point>> points = new TreeMap<>();

    /** The top of the next row or channel. */
    private int y;

    Routing(List<Integer> heights, List<Edge> edges) {
        this.heights = heights;
        this.edges = edges;
    }

    GraphLayout layout(List<List<Slot>> rows) {
        for (int i = 0; i < rows.size(); i++) {
            addRow(rows.get(i));
            if (i + 1 < rows.size()) {
                addChannel(rows.get(i), rows.get(i + 1));
            }
        }
        int cells = rows.stream()
                .flatMap(List::stream)
                .mapToInt(slot -> slot.x + slot.filled())
                .max()
                .orElse(0);
        List<Route> routes = new ArrayList<>();
        points.forEach((edge, way) ->
                routes.add(new Route(edges.get(edge), List.copyOf(way), Optional.ofNullable(labels.get(edge)))));
        return new GraphLayout(cells * Slot.CELL, y, List.copyOf(boxes.values()), List.copyOf(routes));
    }

    private void addRow(List<Slot> row) {
        int height = 0;
        for (Slot slot : row) {
            int x = slot.x * Slot.CELL;
            if (slot.isNode()) {
                boxes.put(slot.index, new Box(x, y, slot.filled() * Slot.CELL, heights.get(slot.index)));
                ports(slot, true).forEach((edge, port) -> points.get(edge).add(new Point(port, y)));
                int bottom = y + heights.get(slot.index);
                ports(slot, false)
                        .forEach((edge, port) -> points.put(edge, new ArrayList<>(List.of(new Point(port, bottom)))));
                height = Math.max(height, heights.get(slot.index));
            } else if (slot.kind == Slot.Kind.LABEL) {
                int width = slot.width * Slot.CELL - 2 * LABEL_MARGIN;
                labels.put(slot.index, new Box(x + LABEL_MARGIN, y, width, LABEL_HEIGHT));
                height = Math.max(height, LABEL_HEIGHT);
            }
        }
        y += height;
    }

    private void addChannel(List<Slot> upper, List<Slot> lower) {
        Map<Integer, Integer> exits = new HashMap<>();
        lower.forEach(slot -> exits.putAll(ports(slot, true)));
        List<Move> moves = new ArrayList<>();
        upper.forEach(slot -> ports(slot, false).forEach((edge, x) -> moves.add(new Move(edge, x, exits.get(edge)))));
        int tracks = 0;
        for (Run run : Channel.route(moves)) {
            int level = y + (run.track() + 1) * TRACK;
            List<Point> way = points.get(run.move().edge());
            way.add(new Point(run.move().from(), level));
            way.add(new Point(run.move().to(), level));
            tracks = Math.max(tracks, run.track() + 1);
        }
        y += tracks * TRACK + CHANNEL_END;
    }

    /** Where each edge meets the top or the bottom of a slot, in pixels: at a box, as near to its lane as possible. */
    private static Map<Integer, Integer> ports(Slot slot, boolean top) {
        if (!slot.isNode()) {
            return Map.of(slot.index, slot.x * Slot.CELL);
        }
        List<Slot> lanes = slot.neighbours(top).stream()
                .sorted(Comparator.comparingInt(lane -> lane.x))
                .toList();
        int[] places = Placement.nearest(
                lanes.stream().map(lane -> new Wish(1, lane.x, 1)).toList(), slot.x + 1, slot.x + slot.filled());
        Map<Integer, Integer> ports = new TreeMap<>();
        for (int i = 0; i < places.length; i++) {
            ports.put(lanes.get(i).index, places[i] * Slot.CELL);
        }
        return ports;
    }
}

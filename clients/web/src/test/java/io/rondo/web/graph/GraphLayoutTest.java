package io.rondo.web.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.web.graph.GraphLayout.Box;
import io.rondo.web.graph.GraphLayout.Point;
import io.rondo.web.graph.GraphLayout.Route;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Drondo.seed} and {@code -Drondo.graphs} choose other random graphs, and more. */
@Tag("slow")
class GraphLayoutTest {
    private static final int BOX = 320;
    private static final int WIDE = 1_200;

    /** The least distance between things that must not touch. */
    private static final int GAP = 5;

    @Test
    void nothingOverlapsInRandomGraphs() {
        long first = Long.getLong("rondo.seed", 1);
        for (long seed = first; seed < first + Integer.getInteger("rondo.graphs", 300); seed++) {
            Random random = new Random(seed);
            List<Integer> heights =
                    random.ints(1 + random.nextInt(20), 40, 180).boxed().toList();
            double density = 0.6 * random.nextDouble() * random.nextDouble();
            List<Edge> edges = new ArrayList<>();
            for (int to = 1; to < heights.size(); to++) {
                for (int from = 0; from < to; from++) {
                    if (random.nextDouble() < density) {
                        edges.add(new Edge(from, to, random.nextInt(4) > 0));
                    }
                }
            }
            int box = 16 * (8 + random.nextInt(24));
            int width = box + GraphLayout.MIN_MARGIN + random.nextInt(WIDE);
            GraphLayout layout = GraphLayout.of(heights, edges, box, width);
            assertEquals(heights, layout.boxes().stream().map(Box::height).toList());
            assertEquals(layout, GraphLayout.of(heights, edges, box, width));
            assertClean(layout, width, "seed " + seed);
        }
    }

    @Test
    void aJoinWithBothStrategiesIsWholeOnAPhone() {
        List<Edge> edges = edges(0, 1, 0, 2, 1, 2, 0, 3, 1, 3, 2, 3, 2, 4, 3, 4);
        for (int width : List.of(BOX + GraphLayout.MIN_MARGIN, WIDE)) {
            GraphLayout layout = GraphLayout.of(Collections.nCopies(5, 80), edges, BOX, width);
            assertEquals(edges, layout.routes().stream().map(Route::edge).toList());
            assertClean(layout, width, "width " + width);
        }
    }

    @Test
    void aChainIsStraight() {
        GraphLayout layout = GraphLayout.of(List.of(50, 90, 70), edges(0, 1, 1, 2), BOX, WIDE);
        assertEquals(BOX, layout.width());
        assertEquals(2, lines(layout).size());
    }

    @Test
    void layersAreOrderedSoThatEdgesDoNotCross() {
        List<Line> lines = lines(GraphLayout.of(Collections.nCopies(6, 80), edges(0, 5, 1, 4, 2, 3), BOX, WIDE));
        for (Line one : lines) {
            assertTrue(lines.stream().noneMatch(other -> !one.edge().equals(other.edge()) && one.touches(other)));
        }
    }

    @Test
    void theLargestGraphKeepsItsShortEdgesAndTheWidth() {
        List<Edge> chain = IntStream.range(1, 500)
                .mapToObj(node -> new Edge(node - 1, node, true))
                .toList();
        List<Edge> edges = new ArrayList<>(chain);
        IntStream.range(2, 500).forEach(node -> edges.add(new Edge(0, node, true)));
        GraphLayout layout = GraphLayout.of(Collections.nCopies(500, 80), edges, BOX, WIDE);
        assertTrue(layout.routes().stream().map(Route::edge).toList().containsAll(chain));
        assertClean(layout, WIDE, "a loop over one input");
    }

    private static List<Edge> edges(int... ends) {
        return IntStream.range(0, ends.length / 2)
                .mapToObj(i -> new Edge(ends[2 * i], ends[2 * i + 1], true))
                .toList();
    }

    /** @param index among the straight lines of its edge */
    private record Line(Edge edge, int index, boolean last, Box extent) {
        boolean touches(Line other) {
            return near(extent, other.extent);
        }

        boolean vertical() {
            return extent.width() == 0;
        }

        /** Whether each goes on well beyond the other, on both sides. */
        boolean crosses(Line other) {
            Box down = vertical() ? extent : other.extent;
            Box across = vertical() ? other.extent : extent;
            return vertical() != other.vertical()
                    && down.x() >= across.x() + GAP
                    && down.x() <= across.x() + across.width() - GAP
                    && across.y() >= down.y() + GAP
                    && across.y() <= down.y() + down.height() - GAP;
        }
    }

    private static List<Line> lines(GraphLayout layout) {
        List<Line> lines = new ArrayList<>();
        for (Route route : layout.routes()) {
            for (int i = 1; i < route.points().size(); i++) {
                Point a = route.points().get(i - 1);
                Point b = route.points().get(i);
                assertTrue(a.x() == b.x() ? a.y() < b.y() : a.y() == b.y(), "down or sideways");
                Box extent = new Box(Math.min(a.x(), b.x()), a.y(), Math.abs(a.x() - b.x()), b.y() - a.y());
                lines.add(new Line(route.edge(), i - 1, i == route.points().size() - 1, extent));
            }
        }
        return lines;
    }

    private static boolean near(Box a, Box b) {
        return a.x() < b.x() + b.width() + GAP
                && b.x() < a.x() + a.width() + GAP
                && a.y() < b.y() + b.height() + GAP
                && b.y() < a.y() + a.height() + GAP;
    }

    private static void assertClean(GraphLayout layout, int maxWidth, String what) {
        List<Box> areas = new ArrayList<>(layout.boxes());
        layout.routes().forEach(route -> route.label().ifPresent(areas::add));
        List<Line> lines = lines(layout);
        assertTrue(layout.width() <= maxWidth, what);
        Stream.concat(areas.stream(), lines.stream().map(Line::extent))
                .forEach(box -> assertTrue(
                        Math.min(box.x(), box.y()) >= 0
                                && box.x() + box.width() <= layout.width()
                                && box.y() + box.height() <= layout.height(),
                        what));
        for (int i = 0; i < areas.size(); i++) {
            for (Box other : areas.subList(0, i)) {
                assertFalse(near(areas.get(i), other), what);
            }
        }
        layout.routes().forEach(route -> assertConnects(route, layout, what));
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            for (int area = 0; area < areas.size(); area++) {
                boolean own = (line.index() == 0 && area == line.edge().from())
                        || (line.last() && area == line.edge().to());
                assertTrue(own || !near(line.extent(), areas.get(area)), what);
            }
            for (Line other : lines.subList(0, i)) {
                assertTrue(!line.touches(other) || line.edge().equals(other.edge()) || line.crosses(other), what);
            }
        }
    }

    private static void assertConnects(Route route, GraphLayout layout, String what) {
        Box from = layout.boxes().get(route.edge().from());
        Box to = layout.boxes().get(route.edge().to());
        Point first = route.points().get(0);
        Point last = route.points().get(route.points().size() - 1);
        assertTrue(first.y() == from.y() + from.height() && isWithin(first, from), what);
        assertTrue(last.y() == to.y() && isWithin(last, to), what);
        assertEquals(route.edge().labelled(), route.label().isPresent(), what);
        route.label()
                .ifPresent(label -> assertTrue(
                        route.points().stream().anyMatch(point -> Math.abs(label.x() - point.x()) < 2 * GAP), what));
    }

    private static boolean isWithin(Point point, Box box) {
        return point.x() > box.x() && point.x() < box.x() + box.width();
    }
}

package io.rondo.web.graph;

import io.rondo.web.graph.Slot.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Puts nodes and edges into rows of a limited width. Even rows are the layers of nodes, and odd ones hold labels. An
 * edge has a slot in each row that it passes.
 */
final class Rows {
    /** The lanes that stay free beside the nodes of a layer. */
    static final int MIN_LANES = 5;

    private final int boxWidth;
    private final int maxWidth;
    private final List<List<Slot>> rows = new ArrayList<>();
    private final List<Slot> nodes = new ArrayList<>();
    private final int[] rowOf;
    private final int[] used;

    Rows(int count, List<Edge> edges, int boxWidth, int maxWidth) {
        this.boxWidth = boxWidth;
        this.maxWidth = maxWidth;
        this.rowOf = IntStream.of(layers(count, edges, (maxWidth - MIN_LANES) / width(Kind.NODE)))
                .map(layer -> 2 * layer)
                .toArray();
        this.used = new int[IntStream.of(rowOf).max().orElse(0) + 1];
        for (int row = 0; row < used.length; row++) {
            rows.add(new ArrayList<>());
        }
        for (int node = 0; node < count; node++) {
            nodes.add(add(rowOf[node], Kind.NODE, node));
        }
        IntStream.range(0, edges.size())
                .boxed()
                .sorted(Comparator.comparingInt(
                        i -> rowOf[edges.get(i).to()] - rowOf[edges.get(i).from()]))
                .forEachOrdered(i -> addIfRoom(edges.get(i), i));
    }

    List<List<Slot>> all() {
        return rows;
    }

    /** Each node goes to the first free layer after its inputs, and then sinks if that shortens its edges. */
    private static int[] layers(int count, List<Edge> edges, int columns) {
        List<List<Integer>> inputs = new ArrayList<>();
        List<List<Integer>> outputs = new ArrayList<>();
        for (int node = 0; node < count; node++) {
            inputs.add(new ArrayList<>());
            outputs.add(new ArrayList<>());
        }
        for (Edge edge : edges) {
            inputs.get(edge.to()).add(edge.from());
            outputs.get(edge.from()).add(edge.to());
        }
        int[] layers = new int[count];
        int[] sizes = new int[count];
        for (int node = 0; node < count; node++) {
            int layer = inputs.get(node).stream()
                    .mapToInt(input -> layers[input] + 1)
                    .max()
                    .orElse(0);
            while (sizes[layer] == columns) {
                layer++;
            }
            layers[node] = layer;
            sizes[layer]++;
        }
        for (int node = count - 1; node >= 0; node--) {
            if (outputs.get(node).size() > inputs.get(node).size()) {
                int layer = outputs.get(node).stream()
                        .mapToInt(output -> layers[output] - 1)
                        .min()
                        .orElseThrow();
                sizes[layers[node]]--;
                while (sizes[layer] == columns) {
                    layer--;
                }
                layers[node] = layer;
                sizes[layer]++;
            }
        }
        return layers;
    }

    /** The label goes to the first row that has room for it. */
    private void addIfRoom(Edge edge, int index) {
        Slot last = nodes.get(edge.from());
        Slot target = nodes.get(edge.to());
        int first = rowOf[edge.from()] + 1;
        int end = rowOf[edge.to()];
        int label = IntStream.range(first, end)
                .filter(row -> edge.labelled() && row % 2 == 1 && fits(row, Kind.LABEL))
                .findFirst()
                .orElse(-1);
        int ports = boxWidth - 1;
        if (last.below.size() == ports
                || target.above.size() == ports
                || (edge.labelled() && label < 0)
                || !IntStream.range(first, end).allMatch(row -> fits(row, Kind.LANE))) {
            return;
        }
        for (int row = first; row <= end; row++) {
            Slot next = row == end ? target : add(row, row == label ? Kind.LABEL : Kind.LANE, index);
            last.below.add(next);
            next.above.add(last);
            last = next;
        }
    }

    private int width(Kind kind) {
        return switch (kind) {
            case NODE -> boxWidth + 1;
            case LANE -> 1;
            case LABEL -> 7;
        };
    }

    private boolean fits(int row, Kind kind) {
        return used[row] + width(kind) <= maxWidth;
    }

    private Slot add(int row, Kind kind, int index) {
        Slot slot = new Slot(kind, width(kind), index);
        rows.get(row).add(slot);
        used[row] += slot.width;
        return slot;
    }
}

package io.rondo.web.graph;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Moves the slots of ordered rows sideways, so that edges are straight and boxes are near their neighbours. */
final class Placement {
    private static final int SWEEPS = 5;

    /** The cells by which a graph may be wider than its widest row, for straighter edges. */
    private static final int SLACK = 20;

    /** A box gives way to an edge that would otherwise bend. */
    private static final double STRAIGHT = 1_000;

    /** Something that wants to be at a position, as strongly as its weight says. */
    record Wish(int width, double x, double weight) {}

    /** Neighbours that touch and move as one. Their position is less the widths of all before them. */
    private record Block(int size, double x, double weight) {
        Block with(Block next) {
            double both = weight + next.weight;
            return new Block(size + next.size, (x * weight + next.x * next.weight) / both, both);
        }
    }

    private Placement() {}

    static void place(List<List<Slot>> rows, int maxWidth) {
        int widest = rows.stream().mapToInt(Slot::width).max().orElse(0);
        int width = Math.min(maxWidth, widest + SLACK);
        for (List<Slot> row : rows) {
            row.forEach(slot -> slot.x = (width - slot.width) / 2);
        }
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            boolean down = sweep % 2 == 0;
            for (int i = 0; i < rows.size(); i++) {
                move(rows.get(down ? i : rows.size() - 1 - i), down, sweep == 0, width);
            }
        }
        int left = rows.stream()
                .flatMap(List::stream)
                .mapToInt(slot -> slot.x)
                .min()
                .orElse(0);
        rows.forEach(row -> row.forEach(slot -> slot.x -= left));
    }

    private static void move(List<Slot> row, boolean byUpper, boolean first, int width) {
        int[] places =
                nearest(row.stream().map(slot -> wish(slot, byUpper, first)).toList(), 0, width);
        for (int i = 0; i < places.length; i++) {
            row.get(i).x = places[i];
        }
    }

    /** An edge begins at the middle of its box, and is content with any place along it later. */
    private static Wish wish(Slot slot, boolean byUpper, boolean first) {
        List<Slot> neighbours = slot.neighbours(byUpper);
        if (slot.isNode()) {
            double x = neighbours.stream()
                    .mapToDouble(lane -> lane.x - slot.filled() / 2.0)
                    .average()
                    .orElse(slot.x);
            return new Wish(slot.width, x, 1);
        }
        Slot other = neighbours.get(0);
        if (!other.isNode()) {
            return new Wish(slot.width, other.x, STRAIGHT);
        }
        int x = first
                ? other.x + other.filled() / 2
                : Math.max(other.x + 1, Math.min(other.x + other.filled() - 1, slot.x));
        return new Wish(slot.width, x, 1);
    }

    /**
     * The positions, in this order and without overlap, that are nearest to the wishes by least squares. The algorithm
     * is that of pooling adjacent violators.
     */
    static int[] nearest(List<Wish> wishes, int from, int to) {
        Deque<Block> blocks = new ArrayDeque<>();
        int total = 0;
        for (Wish wish : wishes) {
            Block block = new Block(1, wish.x() - total, wish.weight());
            while (!blocks.isEmpty() && blocks.getLast().x() > block.x()) {
                block = blocks.removeLast().with(block);
            }
            blocks.addLast(block);
            total += wish.width();
        }
        int[] places = new int[wishes.size()];
        int next = 0;
        int before = 0;
        for (Block block : blocks) {
            int x = Math.max(from, Math.min(to - total, (int) Math.round(block.x())));
            for (int end = next + block.size(); next < end; next++) {
                places[next] = x + before;
                before += wishes.get(next).width();
            }
        }
        return places;
    }
}

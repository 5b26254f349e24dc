package io.rondo.web.graph;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The gap between two rows, in which edges move sideways on tracks. No two enter at one place, and no two leave at one. */
final class Channel {
    /** An edge's way from one horizontal position to another, in pixels. */
    record Move(int edge, int from, int to) {
        boolean meets(Move other) {
            return Math.min(from, to) <= Math.max(other.from, other.to)
                    && Math.min(other.from, other.to) <= Math.max(from, to);
        }
    }

    /** @param track counts from the top */
    record Run(Move move, int track) {}

    private final Map<Integer, Move> byStart = new HashMap<>();
    private final Set<Move> begun = new HashSet<>();
    private final List<Run> runs = new ArrayList<>();

    /** Of moves in one direction, the foremost is on top, so that they do not cross. */
    private Channel(List<Move> moves) {
        List<Move> sideways = moves.stream()
                .filter(move -> move.from() != move.to())
                .sorted(Comparator.comparingInt(move -> move.from() < move.to() ? -move.from() - 1 : move.from()))
                .toList();
        sideways.forEach(move -> byStart.put(move.from(), move));
        sideways.forEach(this::addWithThoseInTheWay);
    }

    /** The runs of each edge come in their order. An edge that goes straight down has none. */
    static List<Run> route(List<Move> moves) {
        return new Channel(moves).runs;
    }

    /**
     * An edge can turn down only below the track on which the one that enters there has left. If edges wait for each
     * other in a circle, the first steps aside by half a cell, where no other runs.
     */
    private void addWithThoseInTheWay(Move first) {
        List<Move> chain = new ArrayList<>();
        Move next = first;
        while (next != null && begun.add(next)) {
            chain.add(next);
            next = byStart.get(next.to());
        }
        if (chain.size() > 1 && first.equals(next)) {
            int aside = first.from() + Slot.CELL / 2;
            add(new Move(first.edge(), first.from(), aside));
            chain.set(0, new Move(first.edge(), aside, first.to()));
        }
        for (int i = chain.size() - 1; i >= 0; i--) {
            add(chain.get(i));
        }
    }

    private void add(Move move) {
        int track = runs.stream()
                .filter(run -> run.move().meets(move))
                .mapToInt(run -> run.track() + 1)
                .max()
                .orElse(0);
        runs.add(new Run(move, track));
    }
}

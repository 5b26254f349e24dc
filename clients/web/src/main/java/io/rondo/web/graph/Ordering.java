package io.rondo.web.graph;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Orders each row by the mean places of its neighbours, down and up in turn, and keeps the best order that it meets. */
final class Ordering {
    private static final int SWEEPS = 8;

    private Ordering() {}

    static void cutCrossings(List<List<Slot>> rows) {
        rows.forEach(Ordering::number);
        List<List<Slot>> best = rows;
        long fewest = Long.MAX_VALUE;
        for (int sweep = 0; sweep < SWEEPS && fewest > 0; sweep++) {
            boolean down = sweep % 2 == 0;
            for (int i = 1; i < rows.size(); i++) {
                sort(rows.get(down ? i : rows.size() - 1 - i), down);
            }
            long crossings = rows.stream().mapToLong(Ordering::crossingsBelow).sum();
            if (crossings < fewest) {
                fewest = crossings;
                best = rows.stream().map(List::copyOf).toList();
            }
        }
        for (int i = 0; i < rows.size(); i++) {
            rows.set(i, best.get(i));
        }
    }

    /** A slot without neighbours keeps its place. */
    private static void sort(List<Slot> row, boolean byUpper) {
        Map<Slot, Double> means = new HashMap<>();
        for (Slot slot : row) {
            slot.neighbours(byUpper).stream()
                    .mapToInt(other -> other.x)
                    .average()
                    .ifPresent(mean -> means.put(slot, mean));
        }
        var sorted = row.stream()
                .filter(means::containsKey)
                .sorted(Comparator.comparing(means::get))
                .toList()
                .iterator();
        row.replaceAll(slot -> means.containsKey(slot) ? sorted.next() : slot);
        number(row);
    }

    private static void number(List<Slot> row) {
        for (int i = 0; i < row.size(); i++) {
            row.get(i).x = i;
        }
    }

    private static long crossingsBelow(List<Slot> row) {
        int[] ends = row.stream()
                .flatMapToInt(slot -> slot.below.stream().mapToInt(end -> end.x).sorted())
                .toArray();
        long crossings = 0;
        for (int left = 0; left < ends.length; left++) {
            for (int right = left + 1; right < ends.length; right++) {
                crossings += ends[left] > ends[right] ? 1 : 0;
            }
        }
        return crossings;
    }
}

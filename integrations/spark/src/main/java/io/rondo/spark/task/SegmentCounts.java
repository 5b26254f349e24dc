package io.rondo.spark.task;

import io.rondo.engine.executed.segment.MapOutput;
import java.util.ArrayList;
import java.util.List;

/**
 * How many segments that are not empty an attempt has given to Spark's shuffle, and how many it has got from it.
 *
 * @param sent for each shuffle that its stage sends
 */
public record SegmentCounts(List<Integer> sent, List<Received> received) {
    /** @param index of the segments in the map outputs of that stage */
    public record Received(int stage, int index, int segments) {}

    /** @param partitions of each shuffle in the output */
    static List<Integer> sentIn(MapOutput output, List<Integer> partitions) {
        List<Integer> sent = new ArrayList<>();
        int first = 0;
        for (int count : partitions) {
            sent.add((int) output.segments().subList(first, first + count).stream()
                    .filter(segment -> !segment.isEmpty())
                    .count());
            first += count;
        }
        return sent;
    }
}

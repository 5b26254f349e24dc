package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.StageProfile.Spread;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Collects one quantity of a stage's tasks. */
final class SpreadBuilder {
    private static final int MAX_PEAKS = 64;

    private final LongStream.Builder values = LongStream.builder();
    private final int tasksPerPeak;
    private final long[] peaks;

    SpreadBuilder(int tasks) {
        tasksPerPeak = Math.max(1, (tasks + MAX_PEAKS - 1) / MAX_PEAKS);
        peaks = new long[(tasks + tasksPerPeak - 1) / tasksPerPeak];
    }

    void add(int task, long value) {
        values.add(value);
        peaks[task / tasksPerPeak] = Math.max(peaks[task / tasksPerPeak], value);
    }

    Spread build() {
        long[] sorted = values.build().sorted().toArray();
        return new Spread(
                Arrays.stream(sorted).sum(),
                quantile(sorted, 0),
                quantile(sorted, 0.5),
                quantile(sorted, 0.95),
                quantile(sorted, 1),
                tasksPerPeak,
                Arrays.stream(peaks).boxed().toList());
    }

    /** By nearest rank, so the median of two values is the lower one; 0 without values. */
    static long quantile(long[] sorted, double share) {
        return sorted.length == 0 ? 0 : sorted[Math.max(0, (int) Math.ceil(share * sorted.length) - 1)];
    }
}

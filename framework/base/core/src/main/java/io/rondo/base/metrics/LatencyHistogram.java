package io.rondo.base.metrics;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.stream.IntStream;

/** Counts durations in fixed buckets, without a lock. Thread-safe. */
public final class LatencyHistogram {
    /** The upper bounds in seconds, inclusive. They fit both a write to ZooKeeper and a task. */
    public static final List<Double> BOUNDS = List.of(
            0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1.0, 3.0, 10.0, 30.0, 100.0, 300.0, 1000.0, Double.POSITIVE_INFINITY);

    private final AtomicLongArray counts = new AtomicLongArray(BOUNDS.size());
    private final DoubleAdder sum = new DoubleAdder();

    public void add(long nanos) {
        double seconds = nanos / 1e9;
        int bucket = 0;
        while (seconds > BOUNDS.get(bucket)) {
            bucket++;
        }
        counts.incrementAndGet(bucket);
        sum.add(seconds);
    }

    double seconds() {
        return sum.sum();
    }

    List<Long> counts() {
        return IntStream.range(0, counts.length()).mapToObj(counts::get).toList();
    }
}

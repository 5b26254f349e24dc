package io.rondo.benchmarks;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One run of a command with its children.
 *
 * @param cpuSeconds user and system time at the last sample
 * @param peakBytes the largest sum of resident memory in one sample
 * @param scratchBytes the largest use of disk space, including the output
 * @param outputBytes the size of the output
 * @param figures results that the command printed, by name and unit, in their order; more is better
 */
record Measurement(
        double wallSeconds,
        double cpuSeconds,
        long peakBytes,
        long scratchBytes,
        long outputBytes,
        Map<String, Double> figures) {
    Measurement {
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
    }

    Measurement withOutputBytes(long bytes) {
        return new Measurement(wallSeconds, cpuSeconds, peakBytes, scratchBytes, bytes, figures);
    }
}

package io.rondo.engine.executed.operator;

import io.rondo.engine.data.shuffle.KeyRanges;
import java.util.Arrays;
import java.util.List;

/** The parts of the size of a join's table, which tasks report to the planning task. Their sum is its memory. */
public enum TableWeight {
    /** Counts against the limit for broadcasts, and against the heap. */
    CONTENT(0),

    /** Counts against the heap alone. */
    HEAP_ONLY(1);

    private final int keyLength;

    TableWeight(int keyLength) {
        this.keyLength = keyLength;
    }

    /** The key under which a task emits this part. */
    byte[] key() {
        return new byte[keyLength];
    }

    /** Adds up this part of all reports. */
    public double sum(List<KeyRanges.Sample> reports) {
        return reports.stream()
                .filter(report -> Arrays.equals(report.key(), key()))
                .mapToDouble(KeyRanges.Sample::weight)
                .sum();
    }
}

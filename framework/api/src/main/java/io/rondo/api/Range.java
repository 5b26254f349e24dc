package io.rondo.api;

import io.rondo.api.io.Source;
import io.rondo.plan.format.RangeSource;

/** Numbers, for programs that generate or compute; see {@link #of}. */
public record Range(long records, int tasks) {
    public Range {
        if (records < 0 || tasks < 1) {
            throw new IllegalPlan(
                    "Range.of(" + records + ", " + tasks + "): records must be 0 or more, tasks 1 or more.");
        }
    }

    /**
     * The numbers from 0 (inclusive) to {@code records} (exclusive) as keys, without values.
     *
     * @param records 0 or more
     * @param tasks how many tasks share them, 1 or more
     * @throws IllegalPlan if a number is too small
     */
    public static Source<Long, Void, ?> of(long records, int tasks) {
        Range range = new Range(records, tasks);
        return new RangeSource(range.records(), range.tasks());
    }
}

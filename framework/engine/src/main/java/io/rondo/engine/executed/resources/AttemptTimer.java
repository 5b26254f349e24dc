package io.rondo.engine.executed.resources;

import io.rondo.engine.recorded.CounterNames;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Measures how an attempt spends its time, so that people see what slows a job down. For one thread.
 *
 * <p>Work in large pieces (a spill, a fetch, the writing of a buffer) is measured by {@link #switchTo}. Work on single
 * records, inside of other work, is measured by {@link #spent} and {@link #addSample} for one record in {@link #SAMPLE}
 * only, so that the measurement itself takes no noticeable time.
 */
public final class AttemptTimer {
    /** One record in this many is measured; a power of two. */
    public static final int SAMPLE = 64;

    /** Kinds of work. */
    public enum Work {
        /** Reading input and splitting it into records. */
        READING,
        USER_CODE,
        /** Folding, sorting and encoding records for the shuffle. */
        SORTING,
        /** Writing segments to scratch files. */
        SPILLING,
        FETCHING,
        MERGING,
        /** Formatting and storing the output. */
        WRITING
    }

    private final long[] nanos = new long[Work.values().length];
    private Work current = Work.USER_CODE;
    private final LongSupplier nanoTime;
    private long since;
    private long spills;
    private long spilledBytes;
    private long spilledSortRecords;

    public AttemptTimer() {
        this(System::nanoTime);
    }

    AttemptTimer(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.since = nanoTime.getAsLong();
    }

    /** Discards the time since the last call. */
    public void restart() {
        since = nanoTime.getAsLong();
    }

    /** Counts the time from now on as this work. Returns the previous work, to switch back to. */
    public Work switchTo(Work next) {
        lap();
        Work before = current;
        current = next;
        return before;
    }

    /** Nanoseconds that were counted as the current work so far, without samples of other work. */
    public long spent() {
        lap();
        return nanos[current.ordinal()];
    }

    /**
     * Moves the time since {@code before}, times {@link #SAMPLE}, from the current work to the sampled work.
     *
     * @param before what {@link #spent} returned at the start of the sampled work
     */
    public void addSample(Work work, long before) {
        long part = SAMPLE * (spent() - before);
        nanos[current.ordinal()] -= part;
        nanos[work.ordinal()] += part;
    }

    /** The nanoseconds that were counted as a kind of work so far. */
    public long nanosOf(Work work) {
        lap();
        return nanos[work.ordinal()];
    }

    /** Counts a scratch file that was written because memory was too small. */
    public void spilled(long bytes) {
        spills++;
        spilledBytes += bytes;
    }

    /** The same for a file of sorted records. */
    public void spilledSorted(long bytes, long records) {
        spilled(bytes);
        spilledSortRecords += records;
    }

    private void lap() {
        long now = nanoTime.getAsLong();
        nanos[current.ordinal()] += now - since;
        since = now;
    }

    /** Adds {@code rondo.<stage>-<work>-ms} for each kind of work that took a millisecond, and the spills. */
    public void count(String stage, Map<String, Long> counters) {
        lap();
        if (spills > 0) {
            counters.put(CounterNames.SPILLS, spills);
            counters.put(CounterNames.SPILLED_BYTES, spilledBytes);
        }
        if (spilledSortRecords > 0) {
            counters.put(CounterNames.SPILLED_SORT_RECORDS, spilledSortRecords);
        }
        for (Work work : Work.values()) {
            long millis = nanos[work.ordinal()] / 1_000_000;
            if (millis > 0) { // may be negative, since samples are estimates
                counters.put(counter(stage, work), millis);
            }
        }
    }

    private static String counter(String stage, Work work) {
        return "rondo." + stage + "-" + work.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-ms";
    }
}

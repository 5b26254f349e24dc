package io.rondo.engine.planned.job;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.engine.recorded.InputSplit;
import java.util.List;

/**
 * Decides how many reduces a job gets if its program does not say.
 *
 * @param given the number if the submitter sets one, else 0
 * @param slots tasks that run at once, as far as the submitter knows
 * @param taskMemory the bytes that each of them has for tables, sorts and buffers; 0 if that is not known
 * @param smallestHeap of the processes that may run them; 0 if they are alike, or that is not known
 */
public record ReducerCount(int given, int slots, long taskMemory, long smallestHeap) {
    /** For less input than this, a second reduce costs more than it saves. */
    static final long MIN_BYTES = 32 << 20;

    /** A reduce with more input than this would take too long to repeat. */
    private static final long MAX_BYTES = 640 << 20;

    private static final int MAX = 10_000;

    /** Rows take about this many times the bytes of their text while they are sorted. */
    private static final double GROWTH_IN_MEMORY = 2.5;

    /** A sort gains nothing from more memory than this, and misses the processor's caches more often. */
    private static final long MAX_SORT_MEMORY = 256 << 20;

    /** A task that has less spills, since the output would otherwise have many tiny files. */
    private static final long MIN_SORT_MEMORY = 64 << 20;

    /** With more partitions, each map has only a few rows for each. */
    private static final int MAX_TO_FIT = 1_000;

    /** A worker hardly runs more tasks at once than can have this much memory each. */
    private static final long MIN_TASK_MEMORY = 24 << 20;

    public ReducerCount(int given, int slots) {
        this(given, slots, 0);
    }

    public ReducerCount(int given, int slots, long taskMemory) {
        this(given, slots, taskMemory, 0);
    }

    /** As {@code rondo.reducers} says, for one worker that has this machine and this heap to itself. */
    public static ReducerCount of(Settings settings) {
        int given = settings.number(SettingKey.SLOTS);
        int slots = given > 0 ? given : Runtime.getRuntime().availableProcessors();
        long memory = settings.bytes(SettingKey.WORKER_MEMORY);
        memory = memory > 0 ? memory : (long) (Runtime.getRuntime().maxMemory() * JobLimits.DATA_SHARE_OF_HEAP);
        return new ReducerCount(settings.number(SettingKey.REDUCERS), slots, memory / slots);
    }

    /** The slots that the memory lets work at once. Maps for the others would only give each reducer more runs to merge. */
    int busySlots() {
        return taskMemory == 0 ? slots : (int) Math.min(slots, Math.max(2, slots * taskMemory / MIN_TASK_MEMORY));
    }

    /**
     * The number for a shuffle.
     *
     * @param bytes of the inputs that lead to it
     * @param work the same as {@link InputWork} counts it
     * @param sorted the part of that work that it must sort; each partition of this is to fit into a task's memory
     */
    int orFor(long bytes, long work, long sorted) {
        long toFit = Math.min(
                MAX_TO_FIT, pieces((long) (sorted * GROWTH_IN_MEMORY), Math.min(MAX_SORT_MEMORY, sortMemory())));
        long wanted = toFit > slots
                ? pieces(toFit, slots) * slots
                : Math.max(toFit, Math.min(slots, pieces(work, MIN_BYTES)));
        return given > 0 ? given : (int) Math.max(forBytes(bytes), wanted);
    }

    /** The most that a shuffle gets if it turns out larger than its input. */
    int atMost(int usual, long work) {
        return given > 0 ? given : (int) Math.max(usual, Math.min(busySlots(), work / MapTasks.MIN_WORK));
    }

    private long sortMemory() {
        return Math.max(MIN_SORT_MEMORY, taskMemory * 3 / 4);
    }

    /**
     * Whether the senders should sort in place of so few receivers. These would leave most slots idle, or write the rows
     * a second time, as sorted runs.
     */
    boolean areTooFewToSort(int partitions, long sorted) {
        return 2L * partitions <= Math.min(slots, sorted / MIN_BYTES)
                || sorted / partitions > (taskMemory > 0 ? taskMemory * 3 / 4 : MIN_SORT_MEMORY);
    }

    /** The size of an input. */
    static long bytes(List<InputSplit> input) {
        return input.stream().mapToLong(InputSplit::length).sum();
    }

    /** One for little input; one for each slot if each has enough input; for much input a multiple of the slots. */
    int forBytes(long bytes) {
        long worthwhile = Math.min(slots, pieces(bytes, MIN_BYTES));
        long rounds = pieces(pieces(bytes, MAX_BYTES), slots);
        return (int) Math.min(MAX, rounds > 1 ? rounds * slots : Math.max(worthwhile, pieces(bytes, MAX_BYTES)));
    }

    private static long pieces(long whole, long each) {
        return whole == 0 ? 1 : (whole - 1) / each + 1;
    }
}

package io.rondo.engine.executed.resources;

import io.rondo.engine.planned.physical.Buffers;
import io.rondo.engine.planned.stage.JobLevel;
import java.nio.file.Path;

/**
 * The memory and the scratch directory of one attempt.
 *
 * @param memoryBytes the attempt's equal part of the worker's memory; sizes of tables and merges follow from it
 * @param scratch the directory for data that does not fit into memory
 * @param share the budget for tables and for segments in memory
 * @param foldArena the bytes of keys that are folded in memory
 * @param fanIn how many segments are merged at once
 * @param splitBytes the length of the attempt's split; 0 if it has none
 * @param level the job's {@link JobLevel}, which is the format of its map outputs
 */
public record DataSettings(
        long memoryBytes,
        Path scratch,
        WorkerMemory.Share share,
        int foldArena,
        int fanIn,
        long splitBytes,
        int level) {
    public DataSettings(long memoryBytes, Path scratch, WorkerMemory.Share share, int foldArena, int fanIn) {
        this(memoryBytes, scratch, share, foldArena, fanIn, 0, JobLevel.CURRENT);
    }

    /** Open segments take up to a quarter of the memory. With the default heap that is enough for all maps of 10 GB. */
    public DataSettings(long memoryBytes, Path scratch, WorkerMemory.Share share) {
        this(memoryBytes, scratch, share, MIN_ARENA, (int)
                Math.max(MIN_OPEN_SEGMENTS, Math.min(MAX_OPEN_SEGMENTS, memoryBytes / 4 / OPEN_SEGMENT)));
    }

    private static final int MIN_ARENA = 256 << 10;

    /** Is sorted within the cache, and touches little fresh memory. */
    private static final int FIRST_SORT_ARENA = 4 << 20;

    /** Holds the records of a split of the default size, so that they are sorted once and need no merge. */
    private static final int MAX_SORT_ARENA = 80 << 20;

    /** Arenas for larger splits have few sizes, since attempts pass on those of equal size. */
    private static final int ARENA_STEP = 8 << 20;
    /** Memory of an open segment in a merge: a block and the read-ahead. */
    private static final int OPEN_SEGMENT = 256 << 10;

    /** With more open files, seeking between them costs more than a second pass. */
    private static final int MAX_OPEN_SEGMENTS = 256;

    private static final int MIN_OPEN_SEGMENTS = 16;

    /**
     * With the job's sizes for all that decides in which order values are folded, so that any worker writes the same
     * bytes.
     */
    public DataSettings fixedBy(Buffers sizes) {
        return new DataSettings(
                memoryBytes,
                scratch,
                share,
                Math.max(MIN_ARENA, sizes.foldBuffer()),
                sizes.mergeWidth(),
                splitBytes,
                level);
    }

    /** For an attempt that reads a split of this length. */
    public DataSettings forSplitOf(long bytes) {
        return new DataSettings(memoryBytes, scratch, share, foldArena, fanIn, bytes, level);
    }

    public DataSettings atLevel(int ofJob) {
        return new DataSettings(memoryBytes, scratch, share, foldArena, fanIn, splitBytes, ofJob);
    }

    /** For one of the shuffles that a task sends. Two may have a whole arena each. */
    public DataSettings sharedBy(int shuffles) {
        return new DataSettings(
                memoryBytes / shuffles,
                scratch,
                share,
                Math.max(MIN_ARENA, foldArena / ((shuffles + 1) / 2)),
                fanIn,
                splitBytes,
                level);
    }

    /** The bytes of records that can be sorted in memory in any case. */
    public int sortArena() {
        return Math.min(FIRST_SORT_ARENA, largestSortArena());
    }

    /** The same if the {@link #share} grants more. A larger split, such as a block of HDFS, gets its own size if it fits. */
    public int largestSortArena() {
        long ofSplit = (splitBytes + splitBytes / 16 + ARENA_STEP - 1) / ARENA_STEP * ARENA_STEP;
        if (ofSplit > MAX_SORT_ARENA && ofSplit <= Math.min(2 * MAX_SORT_ARENA, memoryBytes / 2)) {
            return (int) ofSplit;
        }
        return (int) Math.max(MIN_ARENA, Math.min(MAX_SORT_ARENA, memoryBytes / 4));
    }

    /**
     * Memory of a buffer: the arena, its index or table, and the arrays for sorting. With the smallest records they
     * take up to five times the arena.
     */
    public static long bufferMemory(int arena) {
        return 5L * arena;
    }

    /** Memory of a merge with as many open segments as allowed. */
    public long mergeMemory() {
        return (long) fanIn() * OPEN_SEGMENT;
    }
}

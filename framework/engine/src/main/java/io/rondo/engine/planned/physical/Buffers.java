package io.rondo.engine.planned.physical;

/**
 * The sizes in memory that affect a task's bytes, and so are fixed at submission.
 *
 * @param broadcastLimit the largest side of a join that is sent to every task, in bytes of its table
 * @param foldBuffer the bytes of keys that a task folds in memory before it sends them; it decides which values meet first
 * @param buckets of a hashed shuffle, over all its partitions
 */
public record Buffers(long broadcastLimit, int foldBuffer, int buckets) {
    /** Enough for a job of a few gigabytes. With more buckets, a sender's chunks get shorter. */
    public static final int USUAL_BUCKETS = 128;

    /** Each process reads a side to filter by its keys, so it may be only this many times the limit for broadcasts. */
    private static final int FILTERING_SIDE = 4;

    /** Whether the keys of a join's side of this many bytes may filter the other side. */
    public boolean mayFilter(long bytes) {
        return broadcastLimit > 0 && bytes / FILTERING_SIDE <= broadcastLimit;
    }
}

package io.rondo.engine.planned.physical;

/**
 * The sizes in memory that affect a task's bytes, and so are fixed at submission.
 *
 * @param broadcastLimit the largest side of a join that is sent to every task, in bytes of its table
 * @param foldBuffer the bytes of keys that a task folds in memory before it sends them; it decides which values meet first
 * @param buckets of a hashed shuffle, over all its partitions
 * @param smallestHeap of the processes that may get a broadcast; 0 if they are alike, or that is not known
 */
public record Buffers(long broadcastLimit, int foldBuffer, int buckets, long smallestHeap) {
    /** Enough for a job of a few gigabytes. With more buckets, a sender's chunks get shorter. */
    public static final int USUAL_BUCKETS = 128;

    /** Each process reads a side to filter by its keys, so it may be only this many times the limit for broadcasts. */
    private static final int FILTERING_SIDE = 4;

    /** The tables of a job's joins may together take a third of a task process's heap. */
    private static final int HEAP_DIVISOR = 3;

    /**
     * The memory that the table of one broadcast may take.
     *
     * @param joins those of the job that may be broadcast
     * @param ownHeap of the process that asks
     */
    public long heapForTable(long joins, long ownHeap) {
        return (smallestHeap > 0 ? Math.min(smallestHeap, ownHeap) : ownHeap) / HEAP_DIVISOR / Math.max(1, joins);
    }

    /** Whether the keys of a join's side of this many bytes may filter the other side. */
    public boolean mayFilter(long bytes) {
        return broadcastLimit > 0 && bytes / FILTERING_SIDE <= broadcastLimit;
    }
}

package io.rondo.engine.executed.table;

/** The threads that build one table: that of the task which began it, and those of the tasks that wait for it. */
public interface ParallelWork {
    /** Only the calling thread. */
    ParallelWork ALONE = (count, step, work) -> {
        for (int from = 0; from < count; from += step) {
            work.run(from, Math.min(count, from + step));
        }
    };

    /** Work on a range of indexes. Other ranges may be worked on at the same time. */
    interface Work {
        void run(int from, int to);
    }

    /** Cuts the indexes below {@code count} into ranges of {@code step}, and returns when all are done. */
    void forRanges(int count, int step, Work work);
}

package io.rondo.jobmaster.server.core;

/**
 * Decides, for one poll, which tasks may pass a job that waits for a worker's memory. Durations are unknown, so the rule
 * goes by the <em>earlier</em> attempts, which ran there when the job began to wait. A task passes in two cases:
 *
 * <ul>
 *   <li>It fits beside the waiting job and all later attempts, so it cannot keep the job out once the earlier ones end.
 *   <li>The earlier attempts keep the job out anyway, and none of them is of the task's own job.
 * </ul>
 *
 * The second case ends with the earlier attempts. So the job waits for those, and for at most one further round of tasks.
 */
final class Backfill {
    private final Job waiting;
    private final long neededBytes;
    private final HeapLoad earlier;
    private final HeapLoad later;

    /** @param since the worker's poll at which the job began to wait */
    Backfill(Job waiting, long neededBytes, HeapLoad heaps, long since) {
        this.waiting = waiting;
        this.neededBytes = neededBytes;
        this.earlier = heaps.only(attempt -> attempt.sequence() < since);
        this.later = heaps.only(attempt -> attempt.sequence() >= since);
    }

    Job waiting() {
        return waiting;
    }

    /** Whether one more task of a job may start. */
    boolean admits(Job job) {
        return later.costOf(job, false) + neededBytes <= later.free()
                || (neededBytes > earlier.free() && !earlier.includes(job));
    }

    /** Counts tasks that were chosen in this poll. */
    void add(Job job, int tasks) {
        later.add(job, tasks);
    }
}

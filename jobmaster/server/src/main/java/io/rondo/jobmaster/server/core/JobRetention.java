package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Decides how long finished jobs stay in memory: until they are in the history. If that cannot be written, the last
 * jobs are kept, with no more tasks together than one job may have.
 *
 * @param jobs the limit from the settings; the next job to end is already counted
 */
record JobRetention(int jobs) {
    /**
     * How long a job stays in memory at least, so that waiting clients get its result from there, and writing the
     * history does not slow down commits.
     */
    private static final long MIN_RETENTION_MILLIS = 60_000;

    private static final int MAX_WRITES = 32;

    /**
     * Finished jobs that are due for the history. If memory is half full, these are all.
     *
     * @param over finished jobs, the first to end first
     * @param scarce whether the jobs take much memory, however few they are
     */
    List<Job> due(Collection<Job> over, boolean scarce, long now) {
        boolean halfFull = scarce || over.size() >= Math.max(1, jobs / 2) || tasks(over) > JobSubmission.MAX_TASKS / 2;
        return over.stream()
                .filter(job -> halfFull || retentionOver(job, now))
                .limit(MAX_WRITES)
                .toList();
    }

    private static boolean retentionOver(Job job, long now) {
        return Math.abs(now - job.current().finished()) >= MIN_RETENTION_MILLIS; // the clock may have been set back
    }

    /** @param over finished jobs, the first to end first */
    List<Job> toForget(Collection<Job> over) {
        long tasks = tasks(over);
        List<Job> forgotten = new ArrayList<>();
        for (Job job : over) {
            if (over.size() - forgotten.size() < jobs && tasks <= JobSubmission.MAX_TASKS) {
                break;
            }
            forgotten.add(job);
            tasks -= tasks(job);
        }
        return forgotten;
    }

    private static long tasks(Collection<Job> jobs) {
        return jobs.stream().mapToLong(JobRetention::tasks).sum();
    }

    private static long tasks(Job job) {
        return Arrays.stream(job.stageNumbers())
                .mapToLong(stage -> job.tasks(stage).count(Condition.TRIED))
                .sum();
    }
}

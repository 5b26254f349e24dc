package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits jobs by the memory that they take. If a master ran out of memory, so would the next one, which restores the
 * same jobs, and nobody could kill them.
 *
 * <p>Running jobs may take half of the heap, or up to three quarters if the number of their tasks needs that. With the
 * jobs that are ending or over they may take four fifths.
 */
final class JobMemory {
    /** What a task is expected to take before it has run. */
    private static final long TASK_BYTES = 270;

    /** What a task with one attempt, the engine's counters and a manifest takes at most. */
    private static final long MAX_PLAIN_TASK_BYTES = 400;

    /** A job without stages and text. */
    private static final long JOB_BYTES = 3_000;

    private static final long STAGE_BYTES = 400;

    /** An entry in the lists of stages that a stage reads and awaits, or in those of its description. */
    private static final long EDGE_BYTES = 40;

    /** A submitter's own jobs count an eighth more, so that one person's flood leaves room for the jobs of others. */
    private static final long OWN_DIVISOR = 8;

    private final long heapBytes;

    /** The bytes of submissions by job, since each tick needs them. */
    private final Map<String, Long> submissions = new HashMap<>();

    /** @param heapBytes the most memory that the master can use */
    JobMemory(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    /**
     * Throws USER {@code job-too-large} if the job would not fit alone, and RETRYABLE {@code too-many-jobs} if it would
     * take more than half of the heap together with others.
     *
     * @param active the unfinished jobs
     */
    void requireRoom(Collection<Job> active, JobSubmission next) {
        long bytes = JOB_BYTES + ofSubmission(next) + TASK_BYTES * tasks(next);
        if (bytes > heapBytes / 4 * 3) {
            throw RondoException.user(
                    "job-too-large",
                    "The master has no memory for a job of " + tasks(next) + " tasks. Use fewer tasks, " + advice());
        }
        for (Job job : active) {
            long taken = withoutTasks(job) + Math.max(ofTasks(job), TASK_BYTES * tasks(job.submission()));
            bytes += next.user().equals(job.submission().user()) ? taken + taken / OWN_DIVISOR : taken;
        }
        if (bytes > heapBytes / 2 && !active.isEmpty()) {
            throw RondoException.retryable(
                    "too-many-jobs",
                    "The master has no memory for another job: " + active.size()
                            + " are running or waiting. Submit it again when some have ended, " + advice());
        }
    }

    /** Fails the largest running job if the unfinished jobs take too much. */
    List<JobRecord> failLargest(Collection<Job> active, long now) {
        List<Job> running =
                active.stream().filter(job -> job.state() == JobState.RUNNING).toList();
        long plain = running.stream()
                .mapToLong(job -> withoutTasks(job) + MAX_PLAIN_TASK_BYTES * tasks(job.submission()))
                .sum();
        long limit = Math.max(heapBytes / 2, Math.min(plain, heapBytes / 4 * 3));
        return total(running) > limit || isFull(total(active)) && isWorthFreeing(running)
                ? largest(running)
                        .map(job -> JobLifecycle.abort(job, failure(job), now))
                        .orElse(List.of())
                : List.of();
    }

    /** Whether finished jobs should go to the history at once. */
    boolean isScarce(JobMasterState state) {
        return total(state.active()) + total(state.over()) > heapBytes / 4;
    }

    /** The finished job that cannot wait for the history, since running jobs need its memory. */
    Optional<Job> toForget(JobMasterState state) {
        return !state.active().isEmpty()
                        && isFull(total(state.active()) + total(state.over()))
                        && isWorthFreeing(state.over())
                ? largest(state.over())
                : Optional.empty();
    }

    /** Called when a job has left the memory. */
    void forget(String job) {
        submissions.remove(job);
    }

    /** While a large job ends, giving up small ones would free next to nothing. */
    private boolean isWorthFreeing(Collection<Job> jobs) {
        return total(jobs) > heapBytes / 20;
    }

    private boolean isFull(long bytes) {
        return bytes > heapBytes / 5 * 4;
    }

    private Failure failure(Job job) {
        String message = "The master has no memory left, and this job takes most: " + (bytes(job) >> 20)
                + " MiB for its tasks with their counters and failed attempts. Use fewer tasks or counters, "
                + advice();
        return new Failure(ErrorKind.RESOURCE.name(), "job-too-large", message, "", "", "", "");
    }

    private String advice() {
        return "or give the masters more than " + (heapBytes >> 20) + " MiB with RONDO_HEAP_MB.";
    }

    private Optional<Job> largest(Collection<Job> jobs) {
        return jobs.stream().max(Comparator.comparingLong(this::bytes));
    }

    private long total(Collection<Job> jobs) {
        return jobs.stream().mapToLong(this::bytes).sum();
    }

    private long bytes(Job job) {
        return withoutTasks(job) + ofTasks(job);
    }

    private long withoutTasks(Job job) {
        return JOB_BYTES + submissions.computeIfAbsent(job.id(), id -> ofSubmission(job.submission()));
    }

    private static long ofTasks(Job job) {
        return job.stages().bytes() + job.outputTasks().bytes();
    }

    private static long tasks(JobSubmission job) {
        return (long) job.mapTasks() + job.reduceTasks();
    }

    private static long ofSubmission(JobSubmission job) {
        return SubmissionRules.textBytes(job)
                + job.stages().stream()
                        .mapToLong(stage -> STAGE_BYTES
                                + EDGE_BYTES
                                        * (stage.reads().size()
                                                + stage.awaits().size()
                                                + stage.described().feeds().size()
                                                + stage.described().steps().size()))
                        .sum();
    }
}

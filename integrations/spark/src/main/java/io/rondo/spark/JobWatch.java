package io.rondo.spark;

import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** What a job's thread and its clients tell each other: the status, and the wish to kill it. Thread-safe. */
final class JobWatch {
    private final String job;
    private final JobSubmission submission;
    private final long submitted = System.currentTimeMillis();
    private final CountDownLatch killed = new CountDownLatch(1);
    private long version;
    private JobStatus status;
    private volatile String killReason;

    JobWatch(String job, JobSubmission submission) {
        this.job = job;
        this.submission = submission;
        show(JobState.RESERVING, new ChosenAttempts(), null);
    }

    /** For a job that has ended before it began. */
    JobWatch(JobSubmission submission, JobStatus end) {
        this.job = end.job();
        this.submission = submission;
        this.status = end;
    }

    String job() {
        return job;
    }

    /** @param failure null unless the job fails */
    void show(JobState state, ChosenAttempts attempts, Failure failure) {
        show(state, attempts, failure, "");
    }

    void showBlocked(ChosenAttempts attempts, String note) {
        show(JobState.COMMITTING, attempts, null, note);
    }

    private synchronized void show(JobState state, ChosenAttempts attempts, Failure failure, String note) {
        List<StageSpec> stages = submission.stages();
        status = new JobStatus(
                job,
                version++,
                submission.name(),
                submission.user(),
                state,
                submitted,
                state.isFinal() ? System.currentTimeMillis() : 0,
                progress(
                        stages.stream()
                                .filter(stage -> stage.kind() == StageKind.MAP)
                                .toList(),
                        attempts),
                progress(
                        stages.stream()
                                .filter(stage -> stage.kind() != StageKind.MAP)
                                .toList(),
                        attempts),
                failure,
                note,
                attempts.counters(),
                stages.stream()
                        .map(stage -> new StageStatus(
                                StageKind.nameOf(stage.number()),
                                stage.steps(),
                                progress(List.of(stage), attempts),
                                attempts.skipped(stage)))
                        .toList());
        notifyAll();
    }

    /** Only Spark's own pages know the tasks that run. */
    private static StageProgress progress(List<StageSpec> stages, ChosenAttempts attempts) {
        int tasks = stages.stream().mapToInt(attempts::tasks).sum();
        int done =
                stages.stream().mapToInt(stage -> attempts.done(stage.number())).sum();
        return new StageProgress(tasks, 0, done, tasks == 0 ? 1 : (double) done / tasks);
    }

    synchronized JobStatus await(long known, long millis) throws InterruptedException {
        if (status.version() <= known && millis > 0) {
            wait(millis);
        }
        return status;
    }

    synchronized boolean ended() {
        return status.state().isFinal();
    }

    void kill(String reason) {
        killReason = reason;
        killed.countDown();
    }

    /** Returns whether the job is to be killed. */
    boolean awaitKill(long millis) throws InterruptedException {
        return killed.await(millis, TimeUnit.MILLISECONDS);
    }

    /** Throws a CancellationException with the reason if the job is to be killed. */
    void checkKilled() {
        if (killReason != null) {
            throw new CancellationException(killReason);
        }
    }
}

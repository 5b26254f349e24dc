package io.rondo.mapreduce.client;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.client.engine.Engine;
import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobPriority;
import org.apache.hadoop.mapreduce.JobStatus.State;

/**
 * A job that this process has submitted. A thread waits for its changes, so Hadoop's clients, which poll, can do that
 * often and at no cost to the master. Thread-safe.
 */
public final class FollowedJob {
    private static final long WATCH_MILLIS = 1_000;
    private static final long ABORT_SECONDS = 60;

    private final Engine engine;
    private final String rondoId;
    private final JobID id;
    private final String name;
    private final Path file;
    private final Runnable cleaning;
    private final CountDownLatch unwatched = new CountDownLatch(1);
    private volatile JobStatus latest;
    private volatile RuntimeException lost;

    /** @param cleaning runs when the job has ended, before anybody is told */
    FollowedJob(Engine engine, String rondoId, JobID id, String name, Path file, Runnable cleaning) {
        this.engine = engine;
        this.rondoId = rondoId;
        this.id = id;
        this.name = name;
        this.file = file;
        this.cleaning = cleaning;
    }

    void follow() {
        new DaemonThreads("hadoop-job").newThread(this::watch).start();
    }

    private void watch() {
        try {
            JobStatus status = engine.watch(rondoId, -1, 0);
            while (!status.state().isFinal()) {
                latest = status;
                status = engine.watch(rondoId, status.version(), WATCH_MILLIS);
            }
            cleaning.run();
            if (status.state() == JobState.FAILED && Sessions.launcher() != null) {
                Sessions.launcher().failures().accept(FailureText.of(status));
            }
            latest = status;
        } catch (RuntimeException e) { // the engine has tried for minutes
            lost = e;
        } finally {
            unwatched.countDown();
        }
    }

    public JobID id() {
        return id;
    }

    public String rondoId() {
        return rondoId;
    }

    boolean hasEnded() {
        JobStatus status = latest;
        return status != null && status.state().isFinal();
    }

    /** The latest status that the engine has given. */
    public JobStatus status() throws IOException {
        if (lost != null) {
            throw new IOException(
                    "The state of " + id + " is not known: " + lost.getMessage() + " It may still run: bin/jobs wait "
                            + rondoId + " waits for it.",
                    lost);
        }
        JobStatus status = latest;
        if (status != null) {
            return status;
        }
        status = MasterCalls.ask(() -> engine.watch(rondoId, -1, 0));
        return status.state().isFinal() ? awaitEnd() : status;
    }

    ReportedStatus reported() throws IOException {
        return new ReportedStatus(id, name, file.toString(), status());
    }

    /** Does not throw, since Hadoop would then delete the files of this job, which runs. Its next question will. */
    org.apache.hadoop.mapreduce.JobStatus firstReported() {
        try {
            return reported();
        } catch (IOException e) {
            return new org.apache.hadoop.mapreduce.JobStatus(
                    id, 0, 0, 0, 0, State.PREP, JobPriority.DEFAULT, "", name, file.toString(), rondoId);
        }
    }

    public JobStatus awaitEnd() throws IOException {
        try {
            unwatched.await();
        } catch (InterruptedException e) {
            throw interrupted();
        }
        return status();
    }

    /** Waits some time for the job's end, since Hadoop's programs go on to remove its files. */
    public JobStatus kill(String reason) throws IOException {
        if (!hasEnded()) {
            MasterCalls.ask(() -> {
                engine.kill(rondoId, reason);
                return null;
            });
            try {
                unwatched.await(ABORT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
        return status();
    }

    private IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("The wait for " + id + " was interrupted.");
    }
}

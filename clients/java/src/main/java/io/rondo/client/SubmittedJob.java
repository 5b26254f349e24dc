package io.rondo.client;

import io.rondo.base.error.RondoException;
import io.rondo.client.engine.Engine;
import io.rondo.engine.recorded.CountedNotices;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Follows a job by long polls. They run on the client's threads, so that a wait can end while the cluster is silent.
 */
record SubmittedJob(Connection connection, String id) implements Job {
    private static final long POLL_MILLIS = 1_000;

    /** Even the shortest wait gives the engine so long for one answer, since the job may have ended long ago. */
    private static final long ANSWER_MILLIS = 5_000;

    @Override
    public Progress progress() throws JobFailed, InterruptedException {
        return Progress.of(statusAfter(0, Long.MAX_VALUE));
    }

    @Override
    public JobResult await() throws JobFailed, InterruptedException {
        return await(ChronoUnit.FOREVER.getDuration());
    }

    @Override
    public JobResult await(Duration atMost) throws JobFailed, InterruptedException {
        long millis = Math.max(0, TimeUnit.MILLISECONDS.convert(atMost));
        JobStatus status = statusAfter(millis, Math.max(millis, ANSWER_MILLIS));
        if (!status.state().isFinal()) {
            throw timedOut(millis);
        }
        connection.release(id);
        if (status.state() != JobState.SUCCEEDED) {
            throw JobFailed.of(status);
        }
        CountedNotices.give(status.counters());
        return new JobResult(id, status.counters());
    }

    private JobFailed timedOut(long millis) {
        return new JobFailed(
                JobFailed.Reason.TIMED_OUT,
                "timed-out",
                id,
                id + " has not ended within " + millis + " ms. It goes on: wait again, or kill it.",
                null);
    }

    private JobStatus statusAfter(long millis, long timeout) throws JobFailed, InterruptedException {
        Engine engine = connection.engine();
        FutureTask<JobStatus> polling = new FutureTask<>(() -> poll(engine, millis));
        connection.execute(polling);
        try {
            return polling.get(timeout, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw timedOut(millis);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RondoException known) {
                throw JobFailed.of(id, known);
            }
            throw new IllegalStateException(id + " cannot be followed: " + e.getCause(), e);
        } finally {
            polling.cancel(true);
        }
    }

    private JobStatus poll(Engine engine, long millis) {
        long start = System.nanoTime();
        JobStatus status = engine.watch(id, -1, 0);
        for (long left = millis; left > 0 && !status.state().isFinal(); ) {
            status = engine.watch(id, status.version(), Math.min(left, POLL_MILLIS));
            left = millis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        }
        return status;
    }

    @Override
    public Job onProgress(Consumer<Progress> listener) {
        Objects.requireNonNull(listener, "listener");
        connection.listeners().add(id, listener);
        return this;
    }

    @Override
    public void kill(String reason) {
        connection.engine().kill(id, reason);
    }

    @Override
    public String toString() {
        return id;
    }
}

package io.rondo.client;

import io.rondo.api.DoNotImplement;
import java.time.Duration;
import java.util.function.Consumer;

/** A submitted job. Thread-safe. It holds nothing that must be released. */
@DoNotImplement
public interface Job {
    /** The id for {@link Rondo#attach} and {@code bin/jobs}. */
    String id();

    /**
     * Asks how far the job is now.
     *
     * @throws JobFailed if the job is unknown or the cluster does not answer
     */
    Progress progress() throws JobFailed, InterruptedException;

    /**
     * Calls back now and at changes, on a thread of the client, until the job has ended or the client is closed. The
     * last call may come after {@link #await} has returned. What the listener throws is logged. A client's
     * listeners share 64 threads, so one should not block for long.
     */
    Job onProgress(Consumer<Progress> listener);

    /**
     * Waits for the end. If the thread is interrupted, the job goes on.
     *
     * @throws JobFailed if the job failed or was killed, or if the cluster has not answered for five minutes
     */
    JobResult await() throws JobFailed, InterruptedException;

    /** Waits for the job's end for a limited time. Then it throws with {@link JobFailed.Reason#TIMED_OUT}, and the job goes on. */
    JobResult await(Duration atMost) throws JobFailed, InterruptedException;

    /**
     * Asks for an abort. A job that has decided to commit succeeds all the same; {@link #await} says which it was.
     *
     * @throws io.rondo.base.error.RondoException if the job is unknown or another user's, or if the cluster does not
     *     answer
     */
    void kill(String reason);
}

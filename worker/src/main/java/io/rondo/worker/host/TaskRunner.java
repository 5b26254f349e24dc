package io.rondo.worker.host;

import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.log.LogSink;
import java.io.IOException;

/** Runs attempts of users' code, in this process or in others. Thread-safe. */
public interface TaskRunner extends AutoCloseable {
    /**
     * Runs a map or reduce and returns its outcome; never throws. A cancelled attempt returns soon, even if its code
     * still runs; its report is ignored.
     *
     * @param log gets what the attempt prints
     */
    Report run(Assignment assignment, JobSubmission submission, RunningAttempt attempt, LogSink log);

    /** Announces {@link #forget} without blocking, so that the next job can wait for what this one leaves. */
    default void ended(String job) {}

    /** Releases the code and processes of a job that is over. Its attempts must have been cancelled. */
    void forget(String job) throws IOException;

    /** Stops everything at once. */
    @Override
    void close();
}

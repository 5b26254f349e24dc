package io.rondo.client;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.Optional;

/** A job has not succeeded. The message is what {@code bin/submit} prints: why, and what to do. If it advises an option, a last line names the method for it. */
public final class JobFailed extends Exception {
    private static final long serialVersionUID = 1L;

    /** What has become of the job. */
    public enum Reason {
        /** The request was wrong, and has changed nothing. */
        REFUSED,
        /** The job has failed, and has no output. */
        FAILED,
        /** The job was killed, and has no output. */
        KILLED,
        /** The time to wait is up. The job goes on. */
        TIMED_OUT,
        /** The engine gave no answer. The job may go on. */
        UNAVAILABLE
    }

    private final Reason reason;
    private final String code;
    private final String job;

    JobFailed(Reason reason, String code, String job, String message, RuntimeException cause) {
        super(OptionMethods.addedTo(message), cause);
        this.reason = reason;
        this.code = code;
        this.job = job;
    }

    static JobFailed of(JobStatus end) {
        return new JobFailed(
                end.state() == JobState.KILLED ? Reason.KILLED : Reason.FAILED,
                end.failure() == null ? "failed" : end.failure().code(),
                end.job(),
                FailureText.of(end),
                null);
    }

    static JobFailed of(IllegalPlan e) {
        return new JobFailed(Reason.REFUSED, "plan-illegal", null, "The job cannot run: " + e.getMessage(), e);
    }

    /** The engine's calls report an interrupt as a failure, and leave the thread interrupted. */
    static JobFailed of(String job, RondoException e) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException(e.getMessage());
        }
        return new JobFailed(
                e.kind() == ErrorKind.USER ? Reason.REFUSED : Reason.UNAVAILABLE, e.code(), job, e.getMessage(), e);
    }

    /** What has become of the job. */
    public Reason reason() {
        return reason;
    }

    /** A name of the error that never changes, such as {@code output-exists}. */
    public String code() {
        return code;
    }

    /** The job's id; empty if it got none. */
    public Optional<String> job() {
        return Optional.ofNullable(job);
    }
}

package io.rondo.client;

import io.rondo.api.DoNotImplement;

/** A job that is not submitted yet. Immutable; it may be submitted any number of times. */
@DoNotImplement
public interface Submission extends JobOptions<Submission> {
    /**
     * Defines the program, checks its inputs and outputs, and hands the job over. On a cluster it goes on if this
     * process ends.
     *
     * @throws JobFailed if the job is refused or the cluster does not answer
     */
    Job submit() throws JobFailed, InterruptedException;
}

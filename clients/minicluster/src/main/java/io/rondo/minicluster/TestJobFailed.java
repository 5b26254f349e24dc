package io.rondo.minicluster;

import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;

/** A job that was to succeed failed or was killed. The message is what {@code bin/submit} prints. */
public final class TestJobFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient JobStatus status;

    public TestJobFailed(JobStatus status) {
        super(FailureText.of(status));
        this.status = status;
    }

    public JobStatus status() {
        return status;
    }
}

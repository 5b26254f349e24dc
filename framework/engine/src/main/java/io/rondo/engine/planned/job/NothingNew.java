package io.rondo.engine.planned.job;

/** Ends the planning of a job whose incremental inputs have nothing new. Such a run has succeeded, without a job. */
public final class NothingNew extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String jobName;

    NothingNew(String jobName, String message) {
        super(message, null, false, false);
        this.jobName = jobName;
    }

    public String jobName() {
        return jobName;
    }
}

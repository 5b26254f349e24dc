package io.rondo.spark.shared;

/** Carries the failure of an attempt to the driver. */
public final class TaskFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final byte[] failure;

    /** @param message for Spark's logs and pages */
    public TaskFailed(String message, byte[] failure) {
        super(message, null, true, false);
        this.failure = failure;
    }

    /** As the job's status has it, encoded. */
    public byte[] failure() {
        return failure;
    }
}

package io.rondo.spark.shared;

/** Carries the failure of an attempt to the driver. */
public final class TaskFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final byte[] failure;
    private final boolean sharesObjects;

    /** @param message for Spark's logs and pages */
    public TaskFailed(String message, byte[] failure, boolean sharesObjects) {
        super(message, null, true, false);
        this.failure = failure;
        this.sharesObjects = sharesObjects;
    }

    /** Whether one of the causes is the failure of an attempt in whose executor the program has shared objects. */
    public static boolean leftSharedObjects(Throwable thrown) {
        return thrown != null
                && (thrown instanceof TaskFailed task ? task.sharesObjects : leftSharedObjects(thrown.getCause()));
    }

    /** As the job's status has it, encoded. */
    public byte[] failure() {
        return failure;
    }
}

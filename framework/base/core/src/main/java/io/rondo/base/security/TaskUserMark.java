package io.rondo.base.security;

/** Tells a job's process that it runs under an id from {@code rondo.task-users}, which has no account and is reused. */
public final class TaskUserMark {
    private static final String PROPERTY = "io.rondo.task-user";

    /** The JVM's option that sets the mark. */
    public static final String FLAG = "-D" + PROPERTY + "=true";

    /** Why such a job is refused an output in a local directory. */
    public static final String NO_LOCAL_OUTPUTS =
            "Jobs of this cluster run as changing system users, who cannot own files on a shared disk. Write to rondo:"
                    + " or hdfs:, and copy the result with bin/fs -get.";

    private TaskUserMark() {}

    public static boolean isSet() {
        return Boolean.getBoolean(PROPERTY);
    }
}

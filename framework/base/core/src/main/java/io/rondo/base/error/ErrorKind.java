package io.rondo.base.error;

/** The kind of a failure. It alone decides whether a call is retried. */
public enum ErrorKind {
    /** The caller's input or code is wrong. The call is not retried. */
    USER,
    /** A temporary condition. The same call may succeed later or on another host. */
    RETRYABLE,
    /** This process ran out of memory, disk space or another resource. The work is retried elsewhere. */
    RESOURCE,
    /** A bug in Rondo, or damaged data. It is reported. */
    INTERNAL
}

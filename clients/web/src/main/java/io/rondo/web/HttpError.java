package io.rondo.web;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;

/** A refused request: the HTTP status, the exception that WebHDFS names for it, and a sentence for users. */
final class HttpError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String exception;

    HttpError(int status, String exception, String message) {
        super(message, null, false, false);
        this.status = status;
        this.exception = exception;
    }

    static HttpError badRequest(String message) {
        return new HttpError(400, "IllegalArgumentException", message);
    }

    static HttpError missing(String message) {
        return new HttpError(404, "FileNotFoundException", message);
    }

    static HttpError of(RondoException e) {
        return switch (ErrorCode.of(e.code())) {
            case NO_SUCH_PATH, NO_SUCH_JOB, IS_A_DIRECTORY -> missing(e.getMessage());
            case NOT_A_DIRECTORY -> new HttpError(403, "ParentNotDirectoryException", e.getMessage());
            case ACCESS_DENIED -> new HttpError(403, "AccessControlException", e.getMessage());
            case BAD_PATH, BAD_FILTER -> badRequest(e.getMessage());
            default -> new HttpError(e.kind() == ErrorKind.RETRYABLE ? 503 : 500, "IOException", e.getMessage());
        };
    }

    int status() {
        return status;
    }

    /** The exception's name without its package. */
    String exception() {
        return exception;
    }

    /** The exception's name with its package. */
    String javaClass() {
        return switch (exception) {
            case "IllegalArgumentException", "UnsupportedOperationException" -> "java.lang." + exception;
            case "ParentNotDirectoryException" -> "org.apache.hadoop.fs." + exception;
            case "AccessControlException" -> "org.apache.hadoop.security." + exception;
            case "SecurityException" -> "java.lang." + exception;
            default -> "java.io." + exception;
        };
    }
}

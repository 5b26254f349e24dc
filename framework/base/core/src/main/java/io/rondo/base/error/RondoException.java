package io.rondo.base.error;

import java.util.Objects;

/**
 * The exception that daemons and clients throw. RPC transmits its kind, code and message, but no stack trace.
 *
 * <p>A message says what was wrong, where, and what to do. A code is for programs and never changes. It is in lower
 * case with hyphens, such as {@code not-leader} or {@code output-exists}.
 */
public final class RondoException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorKind kind;
    private final String code;

    public RondoException(ErrorKind kind, String code, String message) {
        this(kind, code, message, null);
    }

    public RondoException(ErrorKind kind, String code, String message, Throwable cause) {
        super(Objects.requireNonNull(message, "message"), cause);
        this.kind = Objects.requireNonNull(kind, "kind");
        this.code = Objects.requireNonNull(code, "code");
    }

    public RondoException(ErrorKind kind, ErrorCode code, String message) {
        this(kind, code.text(), message, null);
    }

    public RondoException(ErrorKind kind, ErrorCode code, String message, Throwable cause) {
        this(kind, code.text(), message, cause);
    }

    public static RondoException user(ErrorCode code, String message) {
        return user(code.text(), message);
    }

    public static RondoException retryable(ErrorCode code, String message) {
        return retryable(code.text(), message);
    }

    public static RondoException user(String code, String message) {
        return new RondoException(ErrorKind.USER, code, message);
    }

    public static RondoException user(String code, String message, Throwable cause) {
        return new RondoException(ErrorKind.USER, code, message, cause);
    }

    public static RondoException retryable(String code, String message) {
        return new RondoException(ErrorKind.RETRYABLE, code, message);
    }

    public ErrorKind kind() {
        return kind;
    }

    public String code() {
        return code;
    }

    public boolean is(ErrorCode other) {
        return code.equals(other.text());
    }
}

package io.rondo.base.wire;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;

/** Thrown for bytes that cannot be decoded, and for types that cannot be encoded. */
public final class WireException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean newer;

    WireException(String message) {
        this(message, false);
    }

    private WireException(String message, boolean newer) {
        super(message);
        this.newer = newer;
    }

    /** Creates the exception for bytes with something that only a later version knows. */
    static WireException newer(String message) {
        return new WireException(message, true);
    }

    WireException(String message, Throwable cause) {
        super(message, cause);
        this.newer = cause instanceof WireException inner && inner.newer;
    }

    /**
     * Returns the error for the sender of the bytes: USER {@code wrong-version} if a later version could read them,
     * else {@code bad-message}.
     */
    public RondoException refusal() {
        String code = newer ? "wrong-version" : "bad-message";
        String message = newer
                ? "A message of a later version of Rondo cannot be read by this one: " + getMessage()
                        + ". Use the same version on both sides: see docs/operate/upgrade.md."
                : "A message cannot be read: " + getMessage() + ".";
        return new RondoException(ErrorKind.USER, code, message, this);
    }
}

package io.rondo.engine.executed.io;

/** A record's directory exceeds a limit. The message is complete: the record's types play no part. */
public final class RefusedDirectory extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    RefusedDirectory(String message) {
        super(message);
    }
}

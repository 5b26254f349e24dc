package io.rondo.engine.executed.local;

/** Names the row or the key at which a function has thrown. It is added to that exception as a suppressed one. */
final class FailedAt extends Exception {
    private static final long serialVersionUID = 1L;

    FailedAt(String where) {
        super(where, null, false, false);
    }
}

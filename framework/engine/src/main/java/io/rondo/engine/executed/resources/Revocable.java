package io.rondo.engine.executed.resources;

/** Data in memory that can move to a scratch file at any time, without a change to what its reader gets. */
public interface Revocable {
    /**
     * Moves the data to a file, and releases its memory before it returns. Any thread may call it, also after the data's
     * end. A failure to write is not the caller's: the data then stays in memory, or its reader gets the failure.
     */
    void revoke();
}

package io.rondo.engine.planned.io;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The ledger in a database, which can hold a run's record and decision, and tell when the run has died. It removes keys atomically. */
public interface ServerLedger extends RunLedger {
    /** The database's URL without parameters. */
    String address();

    /** A digest of the database's user and schema. Runs recover only those with the same scope. */
    String scope();

    /**
     * Atomically gives a key a value if it has the expected one, and returns whether it has the new value now.
     *
     * @param expected empty for a key that is absent
     */
    boolean compareAndSet(String key, Optional<String> expected, String value) throws IOException;

    /**
     * Holds a named lock until {@link #unlock}, or until the connection ends. A ledger holds one lock at a time. Returns
     * false if the server has no such locks, or no connection to spare.
     */
    boolean lock(String name);

    void unlock();

    /** Whether a lock that was held so long ago is free, although the server has been up all that time. */
    boolean isReleased(String name, Duration since) throws IOException;
}

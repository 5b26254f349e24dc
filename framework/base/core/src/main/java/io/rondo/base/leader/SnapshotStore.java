package io.rondo.base.leader;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Stores large snapshots outside ZooKeeper. Rondo's store implements it. */
public interface SnapshotStore {
    /**
     * Begins a snapshot.
     *
     * @param epoch of the leader that stores the snapshot; it shows later whether that leader's journal may still
     *     refer to the snapshot
     */
    Output create(String role, long epoch);

    /** Opens a snapshot. The caller closes the stream. */
    InputStream open(byte[] reference) throws IOException;

    /** Deletes a snapshot that no journal refers to any more. Idempotent. */
    void discard(byte[] reference);

    /** A snapshot that is being written. If it is closed without {@link #finish}, nothing is stored. */
    abstract class Output extends OutputStream {
        /** Makes the snapshot durable. Returns a reference of at most 16 KiB. */
        public abstract byte[] finish() throws IOException;
    }
}

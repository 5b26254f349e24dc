package io.rondo.base.leader;

import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A role's journal, opened by the leader of one term: the last snapshot and all batches after it. Several appends may
 * be in flight. They are written in the order of their calls, and if one fails, no later one is written. A failed append
 * may or may not have been written, so the term ends. The caller appends nothing while an append with conditions is in
 * flight.
 */
public interface Journal {
    /** Reads the whole journal. Called once, before the first append. */
    Recovered recover();

    /** The content of the journal. {@code snapshot} is null if there is none; the caller closes it. */
    record Recovered(InputStream snapshot, List<byte[]> batches) {}

    /** Appends one batch of at most 48 KiB. Completes when the batch is durable. */
    CompletableFuture<Outcome> append(byte[] batch, Guard guard);

    /** The outcome of an append that did not end the term. */
    enum Outcome {
        DURABLE,
        /** A condition of the guard did not hold; nothing was written. */
        REFUSED
    }

    /** Returns the number of batches after the snapshot that are known to be written. */
    int tailLength();

    /** Returns how many batches are known to be written since the journal's beginning. */
    long end();

    /**
     * Stores a new snapshot, reads it back, and then replaces the last snapshot and the batches before {@code end} by
     * it. Appends may go on meanwhile. Blocks. After a failure the journal may be unchanged or compacted.
     */
    void compact(SnapshotContent snapshot, long end);

    /** Returns the cluster's feature level. It is fixed for a term: raising the level ends the term. */
    int level();

    /** Returns true if no other process can lead yet, so that reads may be answered. */
    boolean leaseHolds();
}

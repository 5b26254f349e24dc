package io.rondo.coordination;

import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.metrics.Monitored;
import java.util.List;
import java.util.Optional;

/**
 * A process's session with the coordination service. {@code ZooKeeperCoordination} uses ZooKeeper; {@code
 * MemoryCoordination} works inside one JVM. Both pass the same contract tests.
 */
public interface Coordination extends AutoCloseable {
    /**
     * Stands for election. The listener's methods are called one at a time, on a separate thread.
     *
     * @param advertised the address that other processes get for redirects to the leader
     */
    Candidacy campaign(Role role, String advertised, SnapshotStore snapshots, TermListener listener);

    /** A candidate. Closing it withdraws the candidate and ends its term, if it leads. */
    interface Candidacy extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Called when the terms of this process begin and end. Each end is reported once, before the next beginning. A
     * term that has ended never resumes.
     */
    interface TermListener {
        void granted(Term term);

        void ended(Term term);
    }

    /** Returns the leader and its epoch, as far as they are known here. This is a hint for redirects, not a proof. */
    Optional<LeaderHint> leader(Role role);

    record LeaderHint(String advertised, long epoch) {}

    /**
     * Returns the stored snapshots that the role's journal refers to; empty if it has no journal yet. Blocks.
     *
     * <p>The answer stays valid: of all snapshots that were stored in terms before its epoch, the journal will never
     * refer to any other.
     */
    Optional<ReferredSnapshots> referredSnapshots(Role role);

    /**
     * References to snapshots.
     *
     * @param epoch that had begun when the journal was read
     */
    record ReferredSnapshots(long epoch, List<byte[]> references) {}

    /**
     * Ends the role's current term. The epochs of later terms are above {@code above} and above the returned epoch,
     * which no leader has. Blocks.
     */
    long raiseEpoch(Role role, long above);

    /**
     * Ends the role's current term, and replaces its journal by this snapshot. For a journal that was lost or
     * restored from an old copy. Blocks.
     *
     * @param snapshot was stored and read back; {@link StoredSnapshot#NONE} makes the journal empty
     */
    void replaceJournal(Role role, StoredSnapshot snapshot);

    Membership membership();

    /** Returns the cluster's finalised feature level; 0 if no process has ever led. Blocks. */
    int level();

    /**
     * Finalises a feature level. The terms of the leaders end, and the next leaders may write all records of the
     * level. This cannot be undone. Idempotent. Throws USER {@code wrong-version} if a member does not support the
     * level, or if a higher one is finalised. Blocks.
     */
    void finalise(int level);

    /** Returns the value of a write-once cell, if it was written. The read sees all earlier writes. */
    Optional<byte[]> readOnce(String cell);

    /** Deletes a write-once cell whose job is over. */
    void forgetOnce(String cell);

    /** The metrics and health of this session; none if it needs no network. */
    default List<Monitored> monitored() {
        return List.of();
    }

    @Override
    void close();
}

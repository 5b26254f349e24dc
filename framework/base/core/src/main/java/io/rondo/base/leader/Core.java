package io.rondo.base.leader;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A pure, single-threaded state machine that turns commands into records, effects and a reply. {@code decide} changes
 * nothing; only {@code apply} changes the state, both live and in recovery. An implementation uses no I/O, clock,
 * thread or logger.
 *
 * @param <C> commands
 * @param <R> records, which are journaled in the format of {@code io.rondo.base.wire}
 * @param <E> effects: work outside the core, which may run twice
 */
public interface Core<C, R, E> {
    CommandResult<R, E> decide(C command, long nowMillis);

    /**
     * Changes the state by a record. Throws if the record does not fit the state. A call of {@link #rollback} follows
     * if this throws or the decision is not kept, else one of {@link #commit}.
     */
    void apply(R record);

    /** Keeps the changes since the last commit. */
    void commit();

    /** Undoes the changes since the last commit. */
    void rollback();

    /**
     * Notes a journal record that could not be applied in recovery, so that it is reported and can be removed. The
     * state goes on without this record, and without later records that depend on it.
     *
     * @param cause why the record could not be applied
     */
    void setAside(R record, String cause);

    /**
     * Returns the command that an effect means, if the core sends it to itself. It is decided at once, so that its
     * records share a journal entry with those of its cause. If it or the cause is guarded, the effect runs like any
     * other.
     */
    default Optional<C> followUp(E effect) {
        return Optional.empty();
    }

    /**
     * Returns what later copies of a request are answered, if the first got this reply in a client's session. Refusals
     * are kept without the core.
     */
    default KeptReply keep(Object reply) {
        return KeptReply.unknown();
    }

    /** Decodes a reply that {@link #keep} has encoded. */
    default Object recall(byte[] reply) {
        throw new IllegalStateException("this core keeps no replies");
    }

    /**
     * Remembers the current state, in constant time. The result later tests a read that was just answered: true means
     * that the remembered state gives the same reply, so the read need not wait for the changes since. False is always
     * safe.
     */
    default Predicate<C> unchangedReads() {
        return command -> false;
    }

    /** Returns the effects that a new leader must run again after recovery. They follow from the state alone. */
    List<E> resume(long nowMillis);

    /** Returns the current state, with the records that were set aside. Takes no time, however large the state is. */
    SnapshotPages capture();

    /** Whether a snapshot should soon replace the records that were applied since the last {@link #capture}. */
    default boolean wantsSnapshot() {
        return false;
    }

    /** Replaces the state by that of a snapshot. */
    void restore(Iterator<byte[]> pages);

    /** Replaces the state by that of a snapshot in the format before {@link SnapshotPages}. */
    void restoreUnpaged(byte[] snapshot);
}

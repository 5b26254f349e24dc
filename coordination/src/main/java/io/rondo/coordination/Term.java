package io.rondo.coordination;

import io.rondo.base.leader.Journal;

/**
 * One uninterrupted leadership. Every write of the leader checks the term's epoch. It begins in doubt.
 *
 * <pre>
 * from      to        when
 * in doubt  deciding  the connection is up, and ZooKeeper has confirmed the epoch: see {@link #mayDecide}
 * deciding  in doubt  the connection is suspended, or the lease runs out before it is renewed
 * either    over      the leader resigns, its session or candidacy ends, or the epoch or the feature level changes
 * </pre>
 */
public interface Term {
    Role role();

    long epoch();

    /**
     * Returns true while the term lasts, the connection is not suspended, and the lease holds. While it returns
     * false, the leader must neither decide nor answer reads.
     */
    boolean mayDecide();

    /** Returns true when the term has ended for good. */
    boolean isOver();

    /** Returns the role's journal, for the leader of this term only. */
    Journal journal();

    /** Ends the term, for instance because the loop hangs or has failed. Idempotent. */
    void resign(String reason);
}

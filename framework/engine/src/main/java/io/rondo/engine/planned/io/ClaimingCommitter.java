package io.rondo.engine.planned.io;

import io.rondo.api.io.Committer;

/** A committer whose reservation describes its job, so that the job can be settled if its cluster loses it. */
public interface ClaimingCommitter extends Committer {
    /** @param claim one line of ASCII, which {@link PendingTables#claim} returns until the job ends; may be empty */
    void reserve(String claim) throws Exception;

    @Override
    default void reserve() throws Exception {
        reserve("");
    }
}

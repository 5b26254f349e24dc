package io.rondo.engine.planned.io;

import java.io.IOException;

/** What a job has left in one target, read from that target alone, for when the job's decision is lost. */
public interface PendingCommit {
    /** How far the job has come in the target. */
    enum Progress {
        /** The job has written no row there. Preparing such a target leaves no trace. */
        EMPTY,
        /** Nothing is there that could be published. */
        RESERVED,
        /** All is ready for publication, so the job may have committed. */
        PREPARED,
        /** What the job wrote is gone, and the target does not show whether it was published. */
        UNCLEAR,
        /** Publication has begun, so the job has committed. */
        COMMITTED
    }

    Progress progress() throws IOException;

    /** Publishes what was prepared, without its receipt. Can be repeated. */
    void publish() throws IOException;

    /** Removes what is not published, and frees the target. Can be repeated. */
    void abandon() throws IOException;
}

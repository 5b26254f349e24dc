package io.rondo.engine.planned.io;

import io.rondo.api.io.Split;

/** A split that names something of its submitter's session, and so differs in each run although its rows do not. */
public interface SessionSplit extends Split {
    /** The split by which runs are compared. */
    Split withoutSession();
}

package io.rondo.engine.executed.connector;

import java.io.IOException;

/** A dead run's sink has lost what it had prepared, so no further call can publish it. A recovery gives the run up. */
public final class OutputLost extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param cause says in a sentence what is gone */
    public OutputLost(IOException cause) {
        super(cause.getMessage(), cause);
    }
}

package io.rondo.engine.planned.io;

import io.rondo.api.IllegalPlan;

/**
 * A database, catalog or storage refuses a request, or is not as the job has left it. The program may be right, but
 * repeating the request cannot help, so this ends a job as any {@link IllegalPlan} does. The message says what is wrong
 * and what to do.
 */
public final class ConnectorRefusal extends IllegalPlan {
    private static final long serialVersionUID = 1L;

    public ConnectorRefusal(String message) {
        super(message);
    }

    public ConnectorRefusal(String message, Throwable cause) {
        super(message, cause);
    }
}

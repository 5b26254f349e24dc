package io.rondo.engine.planned.io;

import io.rondo.api.IllegalPlan;
import java.util.concurrent.Callable;

/**
 * A database, catalog or storage refuses a request, or is not as the job has left it. The program may be right, but
 * repeating the request cannot help, so this ends a job as any {@link IllegalPlan} does. The message says what is wrong
 * and what to do.
 *
 * <p>The calls that submit a job, and {@code LocalJobRunner}, throw a plain IllegalPlan, since released tests may expect
 * exactly that class.
 */
public final class ConnectorRefusal extends IllegalPlan {
    private static final long serialVersionUID = 1L;

    public ConnectorRefusal(String message) {
        super(message);
    }

    public ConnectorRefusal(String message, Throwable cause) {
        super(message, cause);
    }

    /** Does the work of a source or sink for a job that does not exist yet. */
    public static <T> T atSubmission(Callable<T> work) throws Exception {
        try {
            return work.call();
        } catch (ConnectorRefusal e) {
            throw e.asIllegalPlan();
        }
    }

    /** With the same message, cause and stack trace. */
    public IllegalPlan asIllegalPlan() {
        IllegalPlan same = new IllegalPlan(getMessage(), getCause());
        same.setStackTrace(getStackTrace());
        return same;
    }
}

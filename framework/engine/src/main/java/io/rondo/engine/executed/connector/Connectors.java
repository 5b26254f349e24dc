package io.rondo.engine.executed.connector;

import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.base.log.Warnings;
import java.util.concurrent.Callable;

/** The engine's timeout and log, for integrations that are built without the daemons' libraries. */
public final class Connectors {
    private Connectors() {}

    /** Waits for another system under the caller's own time limit, so that the task does not count as hung. */
    public static <T> T waiting(Callable<T> call) throws Exception {
        BoundedWait wait = new BoundedWait();
        try (wait) {
            return call.call();
        }
    }

    /** Tells the user of something that fails the job only under {@code --fail-on-warning}. */
    public static void warn(String message) {
        Warnings.give(message);
    }
}

package io.rondo.base.lifecycle;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wraps work for a scheduled executor, which silently stops repeating work that throws. */
public final class RepeatedTask {
    private static final Logger LOG = LoggerFactory.getLogger(RepeatedTask.class);

    private RepeatedTask() {}

    /** Returns work that logs exceptions and errors, even an OutOfMemoryError, instead of throwing them. */
    public static Runnable loggingFailures(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                // No error, as it also happens when a process ends.
                LOG.info("repeated work failed; it will run again", e);
            } catch (Error e) {
                LOG.error("repeated work failed; it will run again", e);
            }
        };
    }
}

package io.rondo.commit.run;

import org.slf4j.LoggerFactory;

/** Hears that a committed output cannot be published yet, and passes the time until the next try. */
public interface BlockedPublication {
    /** Warns, and gives up only when the thread is interrupted. */
    BlockedPublication LOGGED = (note, millis) -> {
        LoggerFactory.getLogger(BlockedPublication.class).warn("{}", note);
        Thread.sleep(millis);
        return true;
    };

    /** Returns false to leave the rest to a recovery. */
    boolean awaitRetry(String note, long millis) throws InterruptedException;
}

package io.rondo.base.log;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** The wait of a starting daemon for something that may start later. It is logged at once, and then each minute. */
public final class StartupWait {
    private static final Backoff PAUSES =
            Backoff.linear(Duration.ofMillis(100), Duration.ofMillis(10), Duration.ofSeconds(1));
    private static final long REMINDER_NANOS = Duration.ofMinutes(1).toNanos();

    private final Logger log;
    private final String awaited;
    private final long start = System.nanoTime();
    private long toldAt;
    private boolean told;

    /** @param awaited follows "Waiting for" */
    public StartupWait(Logger log, String awaited) {
        this.log = log;
        this.awaited = awaited;
    }

    /** Notes why the wait goes on. */
    public void continues(String why) {
        if (!told) {
            log.info("Waiting for {}: {}", awaited, why);
        } else if (System.nanoTime() - toldAt >= REMINDER_NANOS) {
            log.warn("Still waiting for {} after {} s: {}", awaited, seconds(), why);
        } else {
            return;
        }
        told = true;
        toldAt = System.nanoTime();
    }

    /** Repeats an attempt while it throws RETRYABLE errors, unless the thread is interrupted. */
    public <T> T retrying(Supplier<T> attempt) {
        for (int tries = 1; ; tries++) {
            try {
                T result = attempt.get();
                if (told) {
                    log.info("The wait for {} is over after {} s", awaited, seconds());
                }
                return result;
            } catch (RondoException e) {
                if (e.kind() != ErrorKind.RETRYABLE || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                continues(e.getMessage());
                LockSupport.parkNanos(PAUSES.nanos(tries));
            }
        }
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
    }
}

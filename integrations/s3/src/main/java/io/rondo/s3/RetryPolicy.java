package io.rondo.s3;

import io.rondo.base.time.Backoff;
import java.io.InterruptedIOException;
import java.time.Duration;

/** The pauses between the tries of one request. */
final class RetryPolicy {
    static final Duration AT_FIRST = Duration.ofSeconds(2);
    static final Duration LONGEST = Duration.ofMinutes(2);
    private static final Backoff PAUSES = Backoff.exponential(Duration.ofMillis(40), 1.5, Duration.ofSeconds(5))
            .withJitter(0.5);

    private long firstFailure;
    private int failures;

    /** Counted from the first failure, since a try may rightly take long. */
    boolean hasLasted(Duration time) {
        return failures > 0 && System.nanoTime() - firstFailure >= time.toNanos();
    }

    void pause() throws InterruptedIOException {
        if (failures++ == 0) {
            firstFailure = System.nanoTime();
        }
        try {
            Thread.sleep(PAUSES.millis(failures));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a bucket");
        }
    }
}

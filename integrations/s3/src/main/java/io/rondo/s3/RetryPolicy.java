package io.rondo.s3;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** The pauses between the tries of one request. */
final class RetryPolicy {
    static final Duration AT_FIRST = Duration.ofSeconds(2);
    static final Duration LONGEST = Duration.ofMinutes(2);
    private static final long LONGEST_PAUSE_MILLIS = 5000;

    private long firstFailure;
    private long pauseMillis = 40;
    private boolean repeated;

    /** Counted from the first failure, since a try may rightly take long. */
    boolean hasLasted(Duration time) {
        return repeated && System.nanoTime() - firstFailure >= time.toNanos();
    }

    /** Of a random length, so that throttled tasks do not return together. */
    void pause() throws InterruptedIOException {
        if (!repeated) {
            repeated = true;
            firstFailure = System.nanoTime();
        }
        try {
            Thread.sleep(ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a bucket");
        }
        pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, pauseMillis * 3 / 2);
    }
}

package io.rondo.s3;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** The pauses between the tries of one request. */
final class Patience {
    static final Duration AT_FIRST = Duration.ofSeconds(2);
    static final Duration LONGEST = Duration.ofMinutes(2);
    private static final long LONGEST_PAUSE_MILLIS = 5000;

    private final long start = System.nanoTime();
    private long pauseMillis = 40;
    private boolean repeated;

    /** False after the first try, which may have been slow for reasons of its own. */
    boolean hasLasted(Duration time) {
        return repeated && System.nanoTime() - start >= time.toNanos();
    }

    /** Of a random length, so that throttled tasks do not return together. */
    void pause() throws InterruptedIOException {
        try {
            Thread.sleep(ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a bucket");
        }
        repeated = true;
        pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, pauseMillis * 3 / 2);
    }
}

package io.rondo.base.time;

import java.util.concurrent.TimeUnit;

/**
 * Pauses after failures. Each pause is twice as long as the one before, up to a maximum. After a minute without
 * failure the pauses are short again. Thread-safe.
 */
public final class Backoff {
    public static final long FIRST_MILLIS = 100;
    public static final long MAX_MILLIS = 10_000;
    private static final long RESET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private long pause = FIRST_MILLIS;
    private long last;

    public Backoff(Clock clock) {
        this.clock = clock;
        this.last = clock.nanos();
    }

    /** Called after a failure. Returns how long to wait before the next try. */
    public synchronized long nextMillis() {
        long now = clock.nanos();
        if (now - last > RESET_NANOS) {
            pause = FIRST_MILLIS;
        }
        last = now;
        long next = pause;
        pause = Math.min(MAX_MILLIS, 2 * pause);
        return next;
    }
}

package io.rondo.base.time;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The pauses between tries, which grow with the number of failures up to a limit. Immutable. */
public final class Backoff {
    private final long firstNanos;
    private final double factor;
    private final long stepNanos;
    private final long longestNanos;
    private final double jitter;

    private Backoff(long firstNanos, double factor, long stepNanos, long longestNanos, double jitter) {
        this.firstNanos = firstNanos;
        this.factor = factor;
        this.stepNanos = stepNanos;
        this.longestNanos = longestNanos;
        this.jitter = jitter;
    }

    public static Backoff doubling(Duration first, Duration longest) {
        return exponential(first, 2, longest);
    }

    public static Backoff exponential(Duration first, double factor, Duration longest) {
        return new Backoff(first.toNanos(), factor, 0, longest.toNanos(), 0);
    }

    public static Backoff linear(Duration first, Duration step, Duration longest) {
        return new Backoff(first.toNanos(), 1, step.toNanos(), longest.toNanos(), 0);
    }

    /** Shortens each pause at random by up to this share, so that those who failed together do not return together. */
    public Backoff withJitter(double share) {
        return new Backoff(firstNanos, factor, stepNanos, longestNanos, share);
    }

    /** The pause after this many failures in a row; 0 before the first. */
    public long nanos(int failures) {
        if (failures < 1) {
            return 0;
        }
        double earlier = failures - 1.0;
        double pause = Math.min((double) longestNanos, firstNanos * Math.pow(factor, earlier) + stepNanos * earlier);
        return (long)
                (jitter == 0
                        ? pause
                        : pause * (1 - jitter * ThreadLocalRandom.current().nextDouble()));
    }

    public long millis(int failures) {
        return TimeUnit.NANOSECONDS.toMillis(nanos(failures));
    }

    /** Counts the failures of work that is never given up, and forgets them after a minute without any. Thread-safe. */
    public static final class Streak {
        private static final Backoff PAUSES = doubling(Duration.ofMillis(100), Duration.ofSeconds(10));
        private static final long RESET_NANOS = TimeUnit.MINUTES.toNanos(1);

        private final Clock clock;
        private int failures;
        private long last;

        public Streak(Clock clock) {
            this.clock = clock;
        }

        /** Called after a failure. Returns how long to wait before the next try. */
        public synchronized long nextMillis() {
            long now = clock.nanos();
            failures = now - last > RESET_NANOS ? 1 : failures + 1;
            last = now;
            return PAUSES.millis(failures);
        }
    }
}

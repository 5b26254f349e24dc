package io.rondo.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for what happens in other threads or processes. */
public final class Conditions {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(1);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private Conditions() {}

    /** A wait with a limit of its own, for a condition that would also come true for a wrong reason, only later. */
    public record Wait(Duration limit, Duration pause) {
        /** Returns a wait with another pause between its checks. */
        public Wait everyMillis(long millis) {
            return new Wait(limit, Duration.ofMillis(millis));
        }

        public void until(String what, Callable<Boolean> holds) {
            long start = System.nanoTime();
            poll(
                    () -> what + " within " + limit.toSeconds() + " s",
                    holds,
                    pause,
                    () -> System.nanoTime() - start > limit.toNanos());
        }
    }

    public static Wait within(Duration limit) {
        return new Wait(limit, PAUSE);
    }

    /** The test's timeout ends this wait. */
    public static void until(String what, Callable<Boolean> holds) {
        until(() -> what, holds);
    }

    /** For a description that includes the last state. */
    public static void until(Supplier<String> what, Callable<Boolean> holds) {
        poll(what, holds, PAUSE, Thread.currentThread()::isInterrupted);
    }

    /** The first pauses are shorter, since most conditions hold almost at once. */
    private static void poll(Supplier<String> what, Callable<Boolean> holds, Duration pause, BooleanSupplier tooLate) {
        try {
            for (long nanos = FIRST_PAUSE.toNanos(); !holds.call(); nanos = Math.min(2 * nanos, pause.toNanos())) {
                if (tooLate.getAsBoolean()) {
                    throw new AssertionError("It did not happen that " + what.get());
                }
                LockSupport.parkNanos(nanos);
            }
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError("It cannot be checked that " + what.get(), e);
        }
    }
}

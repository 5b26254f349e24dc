package io.rondo.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for what happens in other threads or processes. */
public final class Conditions {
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
                    what + " within " + limit.toSeconds() + " s",
                    holds,
                    pause,
                    () -> System.nanoTime() - start > limit.toNanos());
        }
    }

    public static Wait within(Duration limit) {
        return new Wait(limit, PAUSE);
    }

    /** The test's timeout ends this wait. */
    public static void until(String what, BooleanSupplier holds) {
        poll(what, holds::getAsBoolean, PAUSE, Thread.currentThread()::isInterrupted);
    }

    private static void poll(String what, Callable<Boolean> holds, Duration pause, BooleanSupplier tooLate) {
        try {
            while (!holds.call()) {
                if (tooLate.getAsBoolean()) {
                    throw new AssertionError("It did not happen that " + what);
                }
                LockSupport.parkNanos(pause.toNanos());
            }
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError("It cannot be checked that " + what, e);
        }
    }
}

package io.rondo.testing;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for what happens in other threads or processes. The test's timeout ends the wait. */
public final class Conditions {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private Conditions() {}

    public static void until(String what, BooleanSupplier holds) {
        while (!holds.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("It did not happen that " + what);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}

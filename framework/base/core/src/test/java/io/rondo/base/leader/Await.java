package io.rondo.base.leader;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for a condition, and fails after a timeout. */
public final class Await {
    static final int SECONDS = 30;

    private Await() {}

    public static void until(String description, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, () -> "timed out waiting for: " + description);
            Thread.onSpinWait();
        }
    }
}

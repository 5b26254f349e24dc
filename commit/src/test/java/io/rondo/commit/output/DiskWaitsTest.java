package io.rondo.commit.output;

import static io.rondo.commit.output.DiskWaits.AT_ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DiskWaitsTest {
    private static DiskWaits afterTheFirstSteps() throws IOException {
        DiskWaits waits = new DiskWaits();
        Thread caller = Thread.currentThread();
        for (int i = 0; i < AT_ONCE; i++) {
            waits.start(() -> assertSame(caller, Thread.currentThread()));
        }
        return waits;
    }

    @Test
    void laterStepsWaitTogetherAndAllAreAwaited() throws IOException {
        Phaser together = new Phaser(AT_ONCE);
        AtomicInteger ended = new AtomicInteger();
        try (DiskWaits waits = afterTheFirstSteps()) {
            for (int i = 0; i < 3 * AT_ONCE; i++) {
                waits.start(() -> {
                    together.arriveAndAwaitAdvance();
                    ended.incrementAndGet();
                });
            }
            waits.await();
        }
        assertEquals(3 * AT_ONCE, ended.get());
    }

    @Test
    void aStepRunsEvenIfTheWaitForAThreadIsInterrupted() throws Exception {
        Phaser disk = new Phaser(1);
        CountDownLatch ran = new CountDownLatch(1);
        try (DiskWaits waits = afterTheFirstSteps()) {
            for (int i = 0; i < AT_ONCE; i++) {
                waits.start(() -> disk.awaitAdvance(0));
            }
            Thread.currentThread().interrupt();
            assertThrows(InterruptedIOException.class, () -> waits.start(ran::countDown));
            assertTrue(Thread.interrupted());
            disk.arrive();
            assertThrows(InterruptedIOException.class, waits::await, "even if a program has caught it");
        }
        ran.await();
    }

    @Test
    void aFailureOnAnotherThreadIsThrown() throws IOException {
        IOException lost = new IOException("a lost write");
        try (DiskWaits waits = afterTheFirstSteps()) {
            assertSame(lost, assertThrows(IOException.class, () -> {
                waits.start(() -> {
                    throw lost;
                });
                waits.await();
            }));
            assertSame(lost, assertThrows(IOException.class, waits::await), "even if a program has caught it");
        }
    }
}

package io.rondo.worker.commit;

import static io.rondo.worker.commit.DiskWaits.AT_ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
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

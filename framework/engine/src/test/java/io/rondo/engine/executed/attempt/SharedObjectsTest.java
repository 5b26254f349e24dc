package io.rondo.engine.executed.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Flushable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedObjectsTest {
    private final SharedObjects shared = new SharedObjects();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<String> never = new CompletableFuture<>();

    @AfterEach
    void end() {
        never.complete("late");
        threads.shutdown();
        shared.close();
    }

    /** Its function ignores interrupts, as the read of a socket does. */
    private AttemptState stuckAt(String name) throws InterruptedException {
        AttemptState stuck = new AttemptState();
        CountDownLatch making = new CountDownLatch(1);
        var unused = threads.submit(() -> shared.get(
                name,
                () -> {
                    making.countDown();
                    return never.join();
                },
                stuck));
        making.await();
        return stuck;
    }

    @Test
    void aStuckFunctionHoldsUpNeitherAnotherNameNorTheNextAttempt() throws Exception {
        AttemptState stuck = stuckAt("model");
        assertEquals("other", shared.get("table", () -> "other"));

        Future<String> retry = threads.submit(() -> shared.get("model", () -> "anew"));
        stuck.cancel();
        assertEquals("anew", retry.get());
    }

    @Test
    void aWaitingTaskMovesOnlyWhileTheMakerDoes() throws Exception {
        AttemptState maker = stuckAt("model");
        AttemptState waiter = new AttemptState();
        Future<String> waiting = threads.submit(() -> shared.get("model", () -> "second", waiter));
        while (waiter.steps() < 1) {
            Thread.onSpinWait();
        }
        maker.checkCancelled();
        while (waiter.steps() < 2) {
            Thread.onSpinWait();
        }
        never.complete("first");
        assertEquals("first", waiting.get());
        assertEquals(2, waiter.steps());
    }

    @Test
    void twoFunctionsThatAskForEachOtherFail() {
        Phaser both = new Phaser(2);
        Future<String> one = threads.submit(() -> ask("a", "b", both));
        Future<String> other = threads.submit(() -> ask("b", "a", both));
        assertTrue(assertThrows(ExecutionException.class, one::get).getMessage().contains("that same object"));
        assertTrue(
                assertThrows(ExecutionException.class, other::get).getMessage().contains("that same object"));
    }

    private String ask(String name, String then, Phaser both) throws InterruptedException {
        return shared.get(name, () -> {
            if (both.getPhase() == 0) {
                both.arriveAndAwaitAdvance();
            }
            return ask(then, name, both);
        });
    }

    @Test
    void aSharedBufferIsFlushed() throws Exception {
        shared.<Flushable, IOException>get("log", () -> () -> {
            throw new IOException("full");
        });
        assertEquals("full", assertThrows(IOException.class, shared::flush).getMessage());
    }
}

package io.rondo.base.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BoundedExecutorTest {
    private final ThreadPoolExecutor pool =
            (ThreadPoolExecutor) Executors.newCachedThreadPool(new DaemonThreads("bounded"));
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @AfterEach
    void close() {
        pool.shutdownNow();
    }

    @Test
    void aBurstTakesNoMoreThreadsThanTheLimit() {
        BoundedExecutor three = new BoundedExecutor(pool, 3);
        List<CompletableFuture<Void>> tasks = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            tasks.add(CompletableFuture.runAsync(gate::join, three));
        }
        gate.complete(null);
        tasks.forEach(CompletableFuture::join);
        assertEquals(3, pool.getLargestPoolSize());
    }

    @Test
    void aTaskThatFailsOrIsInterruptedDoesNotHarmTheNext() {
        BoundedExecutor one = new BoundedExecutor(pool, 1);
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        one.execute(() -> {
            gate.join();
            Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> reported.complete(e));
            Thread.currentThread().interrupt();
            throw new AssertionError("first");
        });
        CompletableFuture<Boolean> interrupted = CompletableFuture.supplyAsync(Thread::interrupted, one);
        gate.complete(null);
        assertFalse(interrupted.join());
        assertEquals("first", reported.join().getMessage());
    }

    @Test
    void shuttingThePoolDownDropsWaitingTasksAndRefusesNewOnes() throws InterruptedException {
        BoundedExecutor one = new BoundedExecutor(pool, 1);
        one.execute(gate::join);
        CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> {}, one);
        pool.shutdownNow();
        assertThrows(RejectedExecutionException.class, () -> one.execute(() -> {}));
        gate.complete(null);
        assertTrue(pool.awaitTermination(1, TimeUnit.MINUTES));
        assertFalse(waiting.isDone());
    }
}

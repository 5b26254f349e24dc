package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PerJobExecutorTest {
    private final PerJobExecutor queues = new PerJobExecutor("test", 2);
    private final List<String> done = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private final CompletableFuture<Void> last = new CompletableFuture<>();

    @AfterEach
    void close() {
        queues.close();
    }

    @Test
    void workOfOneJobRunsInOrderAndJobsDoNotWaitForEachOther() throws Exception {
        queues.run("a", () -> {
            gate.join();
            done.add("a1");
        });
        queues.run("a", () -> done.add("a2"));
        queues.run("a", () -> last.complete(null));
        queues.run("b", () -> {
            done.add("b1");
            gate.complete(null);
        });
        last.get();
        assertEquals(List.of("b1", "a1", "a2"), done);
    }

    @Test
    void jobsWaitTheirTurnIfAllThreadsAreTaken() throws Exception {
        Set<Thread> used = ConcurrentHashMap.newKeySet();
        CountDownLatch all = new CountDownLatch(100);
        for (int job = 0; job < 100; job++) {
            queues.run("j" + job, () -> {
                gate.join();
                used.add(Thread.currentThread());
                all.countDown();
            });
        }
        gate.complete(null);

        all.await();
        assertEquals(2, used.size());
    }

    @Test
    void workContinuesAfterAFailure() throws Exception {
        queues.run("a", () -> {
            throw new IllegalStateException("expected by the test");
        });
        queues.run("a", () -> {
            throw new OutOfMemoryError("expected by the test");
        });
        queues.run("a", () -> last.complete(null));
        last.get();
    }
}

package io.rondo.base.lifecycle;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepeatedTaskTest {
    @Test
    void failingWorkIsRepeated() throws InterruptedException {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        CountDownLatch runs = new CountDownLatch(3);
        Runnable work = () -> {
            runs.countDown();
            throw new OutOfMemoryError("simulated");
        };
        executor.scheduleWithFixedDelay(RepeatedTask.loggingFailures(work), 0, 1, TimeUnit.MILLISECONDS);
        runs.await();
        executor.shutdownNow();
    }
}

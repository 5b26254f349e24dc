package io.rondo.spark;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.util.ShutdownHookManager;

/**
 * Orders what happens after a signal. Spark and Hadoop's file systems stop in Hadoop's shutdown hooks, while the
 * command kills its jobs in a hook of its own and then halts. The jobs need both to clean up, and Spark must remove its
 * files before the halt.
 */
final class ShutdownOrder implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 25;

    private final ShutdownHookManager hooks = ShutdownHookManager.get();
    private final CountDownLatch jobsEnded = new CountDownLatch(1);
    private final CountDownLatch sparkEnded = new CountDownLatch(1);

    ShutdownOrder() {
        hooks.addShutdownHook(() -> await(jobsEnded), Short.MAX_VALUE); // the highest priority runs first
        hooks.addShutdownHook(sparkEnded::countDown, 0);
    }

    /** Lets Spark's hooks run, and waits for them if the process is ending. */
    @Override
    public void close() {
        jobsEnded.countDown();
        if (hooks.isShutdownInProgress()) {
            await(sparkEnded);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

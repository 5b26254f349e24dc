package io.rondo.engine.data.disk;

import io.rondo.base.lifecycle.BoundedExecutor;
import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Lets another thread wait for the disk, one step at a time. A failure stays, since Linux reports a lost write only to
 * the first force after it. For one thread.
 */
final class BackgroundStep {
    private static final int MAX_THREADS = 64;
    private static final Executor THREADS =
            new BoundedExecutor(Executors.newCachedThreadPool(new DaemonThreads("output-disk")), MAX_THREADS);

    interface Step {
        void run() throws IOException;
    }

    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    boolean isIdle() {
        return last.isDone();
    }

    /** Waits for the step before. */
    void start(Step step) throws IOException {
        await();
        last = CompletableFuture.runAsync(
                () -> {
                    try {
                        step.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                THREADS);
    }

    void await() throws IOException {
        try {
            last.join();
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            throw new IOException(cause.getMessage() == null ? cause.toString() : cause.getMessage(), cause);
        }
    }
}

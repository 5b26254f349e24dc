package io.rondo.base.lifecycle;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * Runs a limited number of tasks at once in a cached pool; the others wait in their order. A fixed pool would start all
 * its threads before it reused one. Tasks must not wait for later ones. Shutting the pool down drops those that wait.
 */
public final class BoundedExecutor implements Executor {
    private final ExecutorService pool;
    private final int maxRunning;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int running;

    public BoundedExecutor(ExecutorService pool, int maxRunning) {
        this.pool = pool;
        this.maxRunning = maxRunning;
    }

    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            if (running >= maxRunning && !pool.isShutdown()) {
                waiting.add(task);
                return;
            }
            running++;
        }
        try {
            pool.execute(() -> runFrom(task));
        } catch (RuntimeException | Error notStarted) {
            synchronized (this) {
                running--;
            }
            throw notStarted;
        }
    }

    private void runFrom(Runnable first) {
        for (Runnable task = first; task != null; task = next()) {
            try {
                task.run();
            } catch (Throwable e) { // the thread has to go on, for those that wait
                Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            }
            Thread.interrupted(); // it was meant for that task
        }
    }

    private synchronized Runnable next() {
        Runnable task = pool.isShutdown() ? null : waiting.poll();
        if (task == null) {
            running--;
        }
        return task;
    }
}

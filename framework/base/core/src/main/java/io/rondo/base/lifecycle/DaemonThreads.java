package io.rondo.base.lifecycle;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates named daemon threads, so that no thread of Rondo keeps a process alive. */
public final class DaemonThreads implements ThreadFactory {
    private static final long STOP_MILLIS = 5_000;

    private final String name;
    private final AtomicInteger count = new AtomicInteger();

    public DaemonThreads(String name) {
        this.name = name;
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "rondo-" + name + "-" + count.incrementAndGet());
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(DaemonThreads::uncaught);
        return thread;
    }

    /** A thread without which its master or worker cannot go on. Whatever ends it is a {@linkplain Crashes crash}. */
    public Thread newVitalThread(Runnable loop) {
        Thread thread = newThread(loop);
        thread.setUncaughtExceptionHandler((ended, failure) -> {
            Crashes.threadDied(ended, failure);
            uncaught(ended, failure);
        });
        return thread;
    }

    /** A pool replaces its threads, and a heap that tasks have filled may end an idle one. Any other error is a crash. */
    private static void uncaught(Thread thread, Throwable failure) {
        if (failure instanceof Error && !(failure instanceof OutOfMemoryError)) {
            Crashes.threadDied(thread, failure);
        }
        thread.getThreadGroup().uncaughtException(thread, failure);
    }

    /**
     * An executor for rare work that may block. It runs this many tasks at once, and the others in their order, so none
     * may wait for a later one. It needs no closing, since its threads end when nothing waits.
     */
    public Executor atMost(int threads) {
        var pool =
                new ThreadPoolExecutor(threads, threads, 1, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), this);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Interrupts the executors' threads, and waits up to five seconds for each executor to end. */
    public static void stop(ExecutorService... executors) {
        for (ExecutorService executor : executors) {
            executor.shutdownNow();
        }
        try {
            for (ExecutorService executor : executors) {
                executor.awaitTermination(STOP_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Interrupts a thread, and waits up to five seconds for it to end. */
    public static void stop(Thread thread) {
        thread.interrupt();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

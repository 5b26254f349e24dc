package io.rondo.worker;

import io.rondo.base.lifecycle.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The threads of a worker's attempts, which its slots bound. None is used again after a job has ended, since what that
 * job's code has left in a {@link ThreadLocal} would keep all of its classes. Work that a poll starts while the worker
 * closes is discarded.
 */
final class AttemptThreads implements Executor, AutoCloseable {
    private final DaemonThreads factory = new DaemonThreads("attempt");

    /** Pools that take no more work, and may still have some. */
    private final List<ExecutorService> retired = new ArrayList<>();

    private ExecutorService pool = Executors.newCachedThreadPool(factory);

    @Override
    public synchronized void execute(Runnable work) {
        if (!pool.isShutdown()) {
            pool.execute(work);
        }
    }

    /** Ends the idle threads, and each of the others after its present work. */
    synchronized void renew() {
        if (!pool.isShutdown()) {
            pool.shutdown();
            retired.removeIf(ExecutorService::isTerminated);
            retired.add(pool);
            pool = Executors.newCachedThreadPool(factory);
        }
    }

    /** Interrupts all work. */
    @Override
    public synchronized void close() {
        pool.shutdownNow();
        retired.forEach(ExecutorService::shutdownNow);
    }
}

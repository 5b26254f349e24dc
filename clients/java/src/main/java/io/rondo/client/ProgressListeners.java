package io.rondo.client;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.BoundedExecutor;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.client.engine.Engine;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a client's listeners how far their jobs are. They take turns on a limited number of threads, with one long poll
 * in each turn. The polls get shorter when listeners outnumber threads, so that a round still takes about a second.
 */
final class ProgressListeners implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressListeners.class);
    private static final int MAX_THREADS = 64;
    private static final long ROUND_MILLIS = 1_000;

    private final Engine engine;
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("progress"));
    private final Executor turns = new BoundedExecutor(threads, MAX_THREADS);
    private final AtomicInteger listeners = new AtomicInteger();

    ProgressListeners(Engine engine) {
        this.engine = engine;
    }

    void add(String job, Consumer<Progress> listener) {
        listeners.incrementAndGet();
        enqueue(new Follower(job, listener));
    }

    private synchronized void enqueue(Follower follower) {
        if (!threads.isShutdown()) {
            turns.execute(() -> takeTurn(follower));
        }
    }

    private void takeTurn(Follower follower) {
        boolean goesOn = false;
        try {
            goesOn = follower.poll(ROUND_MILLIS * MAX_THREADS / Math.max(MAX_THREADS, listeners.get()))
                    && !Thread.currentThread().isInterrupted();
        } finally {
            if (goesOn) {
                enqueue(follower);
            } else {
                listeners.decrementAndGet();
            }
        }
    }

    /** Interrupts the listeners that run, and calls no others. */
    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }

    private final class Follower {
        private final String job;
        private final Consumer<Progress> listener;
        private long known = -1;
        private Progress last;

        Follower(String job, Consumer<Progress> listener) {
            this.job = job;
            this.listener = listener;
        }

        /** Returns whether more news may come. */
        boolean poll(long millis) {
            try {
                JobStatus status = engine.watch(job, known, millis);
                known = status.version();
                Progress now = Progress.of(status);
                if (!now.equals(last)) {
                    tell(now);
                }
                last = now;
                return !now.ended();
            } catch (RondoException e) {
                if (e.kind() == ErrorKind.RETRYABLE) {
                    return true;
                }
                LOG.warn("The progress of {} cannot be followed: {}", job, e.getMessage());
                return false;
            }
        }

        private void tell(Progress progress) {
            try {
                listener.accept(progress);
            } catch (RuntimeException e) {
                LOG.warn("A listener of {} has failed", job, e);
            }
        }
    }
}

package io.rondo.commit.output;

import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs many steps that wait for a disk beside each other. A sync takes milliseconds however little was written, and a
 * disk serves many as quickly as one. For one thread.
 */
public final class DiskWaits implements AutoCloseable {
    /** This many run at once. The first as many run on the caller's thread, so that a usual job starts no other. */
    static final int AT_ONCE = 32;

    /** Makes something durable, and depends on no other step. */
    public interface Step {
        void run() throws IOException;
    }

    private final Semaphore free = new Semaphore(AT_ONCE);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private long started;

    /** Null until it is needed. */
    private ExecutorService threads;

    /** For requests to a server, of which even a few take too long one after the other. */
    static DiskWaits ofRequests() {
        DiskWaits waits = new DiskWaits();
        waits.started = AT_ONCE - 1;
        return waits;
    }

    /** Starts a step when a thread is free. Its failure is thrown by this call or a later one, or by {@link #await}. */
    public void start(Step step) throws IOException {
        if (started++ < AT_ONCE) {
            runHere(step);
            return;
        } else if (threads == null) {
            threads = Executors.newFixedThreadPool(AT_ONCE, new DaemonThreads("disk-wait"));
        }
        try {
            acquire(1);
        } catch (InterruptedIOException e) {
            failure.compareAndSet(null, e); // since nobody will await the step
            threads.execute(() -> take(step)); // it may have a file to close
            throw e;
        }
        threads.execute(() -> {
            try {
                take(step);
            } finally {
                free.release();
            }
        });
        throwFailure();
    }

    /** Runs a step on this thread. Its failure is thrown now, and again by {@link #await}. */
    public void runHere(Step step) throws IOException {
        take(step);
        throwFailure();
    }

    private void take(Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
        }
    }

    /** Waits until all steps have ended, and throws the first failure. */
    public void await() throws IOException {
        acquire(AT_ONCE);
        free.release(AT_ONCE);
        throwFailure();
    }

    private void acquire(int count) throws InterruptedIOException {
        try {
            if (!free.tryAcquire(count)) {
                free.acquire(count);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while files were being made durable");
        }
    }

    private void throwFailure() throws IOException {
        Throwable first = failure.get();
        if (first instanceof IOException e) {
            throw e;
        } else if (first instanceof RuntimeException e) {
            throw e;
        } else if (first instanceof Error e) {
            throw e;
        }
    }

    /** Lets the steps that have been started end by themselves, since they close files. */
    @Override
    public void close() {
        if (threads != null) {
            threads.shutdown();
        }
    }
}

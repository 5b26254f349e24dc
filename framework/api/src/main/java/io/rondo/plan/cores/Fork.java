package io.rondo.plan.cores;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Work that was offered to {@link IdleCores}. It runs at most once. Its public methods are for the thread that forked it.
 *
 * <pre>
 * offered → running → done   a lent thread takes it
 * offered → done             the owner withdraws it, or runs it in {@link #join}
 * </pre>
 */
public final class Fork<T> {
    /** Nobody tells the owner if offered work finds no thread after all. */
    private static final long BEGINNING_NANOS = 1_000_000;

    private final IdleCores cores;

    // This object's monitor guards the following fields.
    private IdleCores.Work<T> offered;
    private Thread runner;
    private T result;
    private Throwable failure;
    private boolean signalled;

    Fork(IdleCores cores, IdleCores.Work<T> work) {
        this.cores = cores;
        this.offered = work;
    }

    void runUnlessTaken() {
        IdleCores.Work<T> work = take(Thread.currentThread());
        if (work != null) {
            try {
                end(work.call(), null);
            } catch (Throwable e) {
                end(null, e);
            }
        }
    }

    private synchronized IdleCores.Work<T> take(Thread by) {
        IdleCores.Work<T> work = offered;
        if (work != null) {
            offered = null;
            runner = by;
        }
        return work;
    }

    private synchronized void end(T value, Throwable thrown) {
        result = value;
        failure = thrown;
        runner = null;
        notifyAll();
    }

    /** Takes the work back. Returns false if a thread has begun it. */
    public boolean withdraw() {
        if (take(null) == null) {
            return false;
        }
        cores.dequeue(this);
        return true;
    }

    /** The same, unless a free thread is about to begin it. */
    public boolean withdrawIfStuck() {
        return !cores.hasThreadFor(this) && withdraw();
    }

    public synchronized boolean isDone() {
        return offered == null && runner == null;
    }

    /**
     * Returns the result, or throws what the work has thrown. It never returns while the work runs: an interrupt is passed
     * on to the work's thread, and stays set.
     */
    public T join() throws IOException {
        cores.dequeue(this);
        runUnlessTaken();
        awaitEnd();
        synchronized (this) {
            if (failure != null) {
                throw rethrow(failure);
            }
            return result;
        }
    }

    /** Makes sure that the work no longer runs, and ignores its outcome. */
    public void cancel() {
        if (!withdraw()) {
            awaitEnd();
        }
    }

    private synchronized void awaitEnd() {
        boolean interrupted = false;
        while (runner != null) {
            try {
                await(TimeUnit.MINUTES.toNanos(1));
            } catch (InterruptedException e) {
                interrupted = true;
                interrupt();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits at most so long for the work to end, or to {@link #signal}. It may return earlier. */
    public synchronized void await(long nanos) throws InterruptedException {
        try {
            if (!isDone() && !signalled) {
                cores.awaited = runner;
                TimeUnit.NANOSECONDS.timedWait(this, runner == null ? Math.min(nanos, BEGINNING_NANOS) : nanos);
            }
        } finally {
            signalled = false;
            cores.awaited = null;
        }
    }

    /** Ends the owner's present or next {@link #await}. For any thread. */
    public synchronized void signal() {
        signalled = true;
        notifyAll();
    }

    /** Interrupts the work if it runs. */
    public synchronized void interrupt() {
        if (runner != null) {
            runner.interrupt();
        }
    }

    /** Throws any failure unchanged, so that work can pass on the checked exceptions of user code. */
    @SuppressWarnings("unchecked")
    public static <E extends Throwable> RuntimeException rethrow(Throwable failure) throws E {
        throw (E) failure;
    }
}

package io.rondo.engine.executed.morsel;

import io.rondo.plan.cores.Fork;
import java.util.concurrent.CancellationException;

/**
 * Bounds the memory of the morsels and results that wait. A thread that adds results beyond the limit waits until there
 * is room, or until its own have been passed on. Those of the oldest morsel are passed on first, so its thread always
 * goes on. This object's monitor guards the sum and the results of all morsels.
 */
final class Backlog {
    private final long limit;
    private long bytes;
    private volatile boolean cancelled;

    Backlog(long limit) {
        this.limit = limit;
    }

    long limit() {
        return limit;
    }

    /** Further input may take only half of the memory, so that results have room. */
    synchronized boolean takesInput() {
        return bytes <= limit / 2;
    }

    synchronized void add(Morsel morsel) {
        bytes += morsel.bytes;
    }

    synchronized void remove(Morsel morsel) {
        bytes -= morsel.bytes;
        notifyAll();
    }

    /**
     * Hands results to the task's thread, and may wait.
     *
     * @param untilPassedOn whether to wait for that even if there is room
     */
    synchronized void publish(Morsel morsel, ResultBlock block, boolean untilPassedOn) {
        morsel.results.add(block);
        bytes += block.bytes();
        Fork<?> fork = morsel.fork;
        if (fork != null) { // otherwise the task's thread has yet to look at the morsel
            fork.signal();
        }
        boolean interrupted = false;
        while (!cancelled && (untilPassedOn || bytes > limit) && !morsel.results.isEmpty()) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        checkCancelled();
    }

    /** Null if no results of the morsel wait. */
    synchronized ResultBlock firstResults(Morsel morsel) {
        return morsel.results.peek();
    }

    synchronized void removeFirstResults(Morsel morsel) {
        bytes -= morsel.results.remove().bytes();
        notifyAll();
    }

    synchronized void cancel() {
        cancelled = true;
        notifyAll();
    }

    void checkCancelled() {
        if (cancelled) {
            throw new CancellationException("the attempt has ended");
        }
    }
}

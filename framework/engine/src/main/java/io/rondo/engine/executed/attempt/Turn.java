package io.rondo.engine.executed.attempt;

import io.rondo.base.lifecycle.BoundedWait;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * An attempt's right to use the static scratch objects of its classes. One attempt has it at a time, of all jobs that have the same class
 * loader. For one thread.
 */
public final class Turn implements AutoCloseable {
    private static final Map<ClassLoader, Queue> QUEUES = Collections.synchronizedMap(new WeakHashMap<>());

    private static final class Queue {
        final Semaphore free = new Semaphore(1, true);

        /** Null while it is free. Only the thread that has the permit sets it. */
        volatile Turn holder;
    }

    /** Null if the attempt uses no such object. */
    private final Queue queue;

    private final AttemptState attempt;
    private final Thread thread = Thread.currentThread();

    /** @param needed false for a turn that never waits */
    public Turn(boolean needed, ClassLoader classes, AttemptState attempt) {
        this.queue = needed ? QUEUES.computeIfAbsent(classes, first -> new Queue()) : null;
        this.attempt = attempt;
    }

    /** Waits for it. The attempt makes progress as long as the holder does, so it meets its timeout if that one is stuck. */
    public void take() throws InterruptedException {
        if (queue == null || queue.holder == this) {
            return;
        }
        long seen = -1;
        while (!queue.free.tryAcquire(100, TimeUnit.MILLISECONDS)) {
            Turn holder = queue.holder;
            long steps = holder == null ? -1 : holder.attempt.steps();
            if (attempt.cancelled() || holder == null || steps != seen || BoundedWait.occupies(holder.thread)) {
                attempt.checkCancelled(); // which counts as a step
            }
            seen = steps;
        }
        queue.holder = this;
    }

    /** Returns whether the attempt had it. */
    boolean giveUp() {
        boolean had = queue != null && queue.holder == this;
        if (had) {
            queue.holder = null;
            queue.free.release();
        }
        return had;
    }

    @Override
    public void close() {
        giveUp();
    }
}

package io.rondo.base.rpc.grpc;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** Runs the tasks of a call on the thread that waits for its reply, so that no other thread has to be woken. */
final class CallerThreadExecutor implements Executor {
    private final Thread caller = Thread.currentThread();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        LockSupport.unpark(caller);
    }

    /**
     * Runs tasks until the future is done. Called by the thread that created this executor. An interrupt is restored
     * at the end.
     */
    void runUntil(Future<?> done) {
        boolean interrupted = false;
        while (!done.isDone()) {
            Runnable task = tasks.poll();
            if (task != null) {
                task.run();
            } else {
                LockSupport.park(this);
                interrupted |= Thread.interrupted();
            }
        }
        if (interrupted) {
            caller.interrupt();
        }
    }
}

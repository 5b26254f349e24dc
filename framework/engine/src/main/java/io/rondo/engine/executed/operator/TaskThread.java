package io.rondo.engine.executed.operator;

/**
 * The thread that makes this object. Only it may use a task's emitters and counters, as on a cluster, and only until its step has
 * ended. A refusal is kept, since user code may have caught it.
 */
public final class TaskThread {
    /** Null after the end, so that one comparison checks both rules. Another thread is refused whichever value it sees. */
    private Thread thread = Thread.currentThread();

    /** Null until the end. Guarded by this object's monitor, so that each refusal is either kept before the end or passed on. */
    private Runnable refuseLate;

    private volatile IllegalStateException refusal;

    /** @throws IllegalStateException in any other thread */
    public void require() {
        if (Thread.currentThread() != thread) {
            refuse();
        }
    }

    private synchronized void refuse() {
        if (refuseLate != null) {
            refuseLate.run();
        }
        IllegalStateException refused =
                new IllegalStateException("The thread " + Thread.currentThread().getName()
                        + " emits or counts, and only the task's own may. Let other threads hand their results to it.");
        refusal = refusal == null ? refused : refusal;
        throw refused;
    }

    /** From now on the host refuses every call. Throws an earlier refusal. */
    synchronized void end(TaskHost host) {
        thread = null;
        refuseLate = host::refuseLateRecord;
        check();
    }

    /** Throws the first refusal, if there is one. */
    public void check() {
        if (refusal != null) {
            throw refusal;
        }
    }
}

package io.rondo.engine.executed.operator;

/**
 * The thread that makes this object. Only it may use a task's emitters and counters, as on a cluster. A refusal is kept,
 * since user code may have caught it.
 */
public final class TaskThread {
    private final Thread thread = Thread.currentThread();
    private volatile IllegalStateException refusal;

    /** @throws IllegalStateException in any other thread */
    public void require() {
        if (Thread.currentThread() != thread) {
            IllegalStateException refused = new IllegalStateException(
                    "The thread " + Thread.currentThread().getName()
                            + " emits or counts, and only the task's own may. Let other threads hand their results to it.");
            refusal = refusal == null ? refused : refusal;
            throw refused;
        }
    }

    /** Throws the first refusal, if there is one. */
    public void check() {
        if (refusal != null) {
            throw refusal;
        }
    }
}

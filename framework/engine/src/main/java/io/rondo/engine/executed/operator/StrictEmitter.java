package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;

/**
 * The emitter that user code gets. It keeps the first failure and refuses all records after it, since
 * a part of the record may have been written; the failure fails the run even if user code caught it.
 */
public final class StrictEmitter<K, V> implements Emitter<K, V> {
    private final Emitter<K, V> out;
    private final TaskThread thread = new TaskThread();
    /** True while a record is being written, and after a failure. */
    private boolean writing;

    private volatile Throwable failure;

    public StrictEmitter(Emitter<K, V> out) {
        this.out = out;
    }

    @Override
    public void emit(K key, V value) {
        check();
        try {
            thread.require();
            if (writing) {
                throw new IllegalStateException("emit was called again while it was writing a record."
                        + " Emit from map, reduce, setup or cleanup.");
            }
            writing = true;
            out.emit(key, value);
            writing = false;
        } catch (Throwable e) {
            failure = failure == null ? e : failure;
            throw e;
        }
    }

    /** Throws the first failure unchanged, if there is one. */
    public void check() {
        if (failure != null) {
            throw Unchecked.rethrow(failure);
        }
    }

    /** From now on the host refuses all records. Throws an earlier failure. */
    void end(TaskHost host) {
        thread.end(host);
        check();
    }
}

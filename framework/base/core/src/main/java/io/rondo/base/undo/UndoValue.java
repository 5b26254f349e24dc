package io.rondo.base.undo;

/**
 * A variable whose changes can be undone. Its values must be immutable. The log keeps only the value of the last
 * commit, however often the variable changes.
 */
public final class UndoValue<T> {
    private final UndoLog log;
    private T value;

    public UndoValue(UndoLog log, T first) {
        this.log = log;
        this.value = first;
    }

    public T get() {
        return value;
    }

    public void set(T next) {
        T before = value;
        log.addOnce(this, () -> value = before);
        value = next;
    }
}

package io.rondo.engine.executed.local;

import io.rondo.api.codec.ByteView;
import java.util.Arrays;

/**
 * A key or value that user code may use for a limited time. A {@link ByteView} is replaced by a view of a copy, which
 * is overwritten afterwards, so that code that keeps a view too long fails at once.
 */
public final class BorrowedView<T> {
    private final T value;
    private final byte[] bytes;

    private BorrowedView(T value, byte[] bytes) {
        this.value = value;
        this.bytes = bytes;
    }

    @SuppressWarnings("unchecked")
    public static <T> BorrowedView<T> of(T value) {
        if (value instanceof ByteView view) {
            byte[] copy = view.copy();
            return new BorrowedView<>((T) new ByteView(copy), copy);
        }
        return new BorrowedView<>(value, new byte[0]);
    }

    public T value() {
        return value;
    }

    /** Ends the time of use: the bytes of a view become {@code ###}. */
    public void end() {
        Arrays.fill(bytes, (byte) '#');
    }
}

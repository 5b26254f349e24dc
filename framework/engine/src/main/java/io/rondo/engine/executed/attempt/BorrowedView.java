package io.rondo.engine.executed.attempt;

import io.rondo.api.codec.ByteView;
import java.util.Arrays;
import java.util.Iterator;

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

    /** The values of a group, each of which is valid until the next is asked for. */
    public static final class Values<V> implements Iterable<V> {
        private final Iterable<V> all;
        private BorrowedView<V> last = of(null);

        public Values(Iterable<V> all) {
            this.all = all;
        }

        @Override
        public Iterator<V> iterator() {
            Iterator<V> values = all.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    end();
                    return values.hasNext();
                }

                @Override
                public V next() {
                    end();
                    last = of(values.next());
                    return last.value();
                }
            };
        }

        /** Ends the time of use of the last value. */
        public void end() {
            last.end();
        }
    }

    /** Ends the time of use: the bytes of a view become {@code ###}. */
    public void end() {
        Arrays.fill(bytes, (byte) '#');
    }
}

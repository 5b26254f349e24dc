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

    /** User code that takes a key and its value, or its values. */
    public interface Borrower<K, V> {
        void accept(K key, V value) throws Exception;
    }

    /** Lends a record for one call. */
    public static <K, V> void lend(K key, V value, Borrower<K, V> code) throws Exception {
        BorrowedView<K> lentKey = of(key);
        BorrowedView<V> lentValue = of(value);
        code.accept(lentKey.value, lentValue.value);
        lentKey.end();
        lentValue.end();
    }

    /** Lends a group for one call, and each of its values until the next is asked for. */
    public static <K, V> void lendGroup(K key, Iterable<V> values, Borrower<K, Iterable<V>> code) throws Exception {
        Values<V> lent = new Values<>(values);
        lend(key, lent, code);
        lent.last.end();
    }

    public T value() {
        return value;
    }

    private static final class Values<V> implements Iterable<V> {
        private final Iterable<V> all;
        private BorrowedView<V> last = of(null);

        Values(Iterable<V> all) {
            this.all = all;
        }

        @Override
        public Iterator<V> iterator() {
            Iterator<V> values = all.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    last.end();
                    return values.hasNext();
                }

                @Override
                public V next() {
                    last.end();
                    last = of(values.next());
                    return last.value();
                }
            };
        }
    }

    /** Ends the time of use: the bytes of a view become {@code ###}. */
    public void end() {
        Arrays.fill(bytes, (byte) '#');
    }
}

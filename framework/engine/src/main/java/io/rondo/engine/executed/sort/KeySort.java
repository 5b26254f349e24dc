package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.EncodedOrder;
import java.util.Optional;
import java.util.stream.IntStream;

/** Sorts pointers to encoded keys. Equal keys keep their order. For one thread. */
public interface KeySort {
    /** The keys by pointer. Several threads may read them during a sort. */
    interface Keys {
        byte[] bytes();

        int offset(int pointer);

        int length(int pointer);

        /** The bytes of the key and of what is written with it. */
        default int recordLength(int pointer) {
            return length(pointer);
        }
    }

    /** @param order empty for that of the keys' bytes */
    static KeySort of(Keys keys, Optional<EncodedOrder> order) {
        return order.isPresent() ? new ComparingSort(keys, order.get()) : new PointerSort(keys);
    }

    /** The first rows of a column of keys, in the order of their bytes. */
    static int[] inOrder(Column keys, int count) {
        int[] rows = IntStream.range(0, count).toArray();
        new PointerSort(new RowOrder.Spans(keys)).sort(rows, 0, count);
        return rows;
    }

    /** Sorts {@code pointers[from..to)} in place. */
    void sort(int[] pointers, int from, int to);

    /**
     * Begins to sort the first pointers, and may leave to {@link #finish} the work that reads keys out of their order.
     */
    default void begin(int[] pointers, int size) {
        sort(pointers, 0, size);
    }

    /** Goes on from the pointers that have their places until at least {@code wanted} have, and returns how many have. */
    default int finish(int placed, int wanted, int size) {
        return size;
    }

    /** Gives up the arrays that it keeps between sorts. */
    default void release() {}
}

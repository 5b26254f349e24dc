package io.rondo.engine.executed.sort;

import io.rondo.engine.data.codec.EncodedOrder;
import java.util.Optional;

/** Sorts pointers to encoded keys. Equal keys keep their order. For one thread. */
public interface KeySort {
    /** The keys by pointer. */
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

    /** Sorts {@code pointers[from..to)} in place. */
    void sort(int[] pointers, int from, int to);

/** Gives up the arrays that it keeps between sorts. */
default void release() {}
}

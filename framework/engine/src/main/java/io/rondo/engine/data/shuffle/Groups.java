package io.rondo.engine.data.shuffle;

import java.io.IOException;

/** The groups of a partition, in the order of their encoded keys. For one thread. */
public interface Groups<K, V> {
    /** Moves to the next group and skips the remaining values of this one. Returns false after the last. */
    boolean nextGroup() throws IOException;

    /** The key of the group's first record. A view is valid until the next group. */
    K key();

    /** The group's values, which can be iterated over once. A view is valid until the next value is asked for. */
    Iterable<V> values();

    /** The exception for a second iterator over a group's values. */
    static IllegalStateException iteratedTwice() {
        return new IllegalStateException(
                "the values of a group can be iterated over once, since they are streamed and not"
                        + " kept. Keep what is needed again.");
    }
}

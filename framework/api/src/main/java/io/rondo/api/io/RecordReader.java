package io.rondo.api.io;

import java.io.Closeable;

/** The records of a file's slice or a source's split, in their order. For one thread. */
public interface RecordReader<K, V> extends Closeable {
    /** Goes on to the next record; called before the first one too. Returns false if there is none. */
    boolean next() throws Exception;

    /** The key of the current record, valid until {@link #next} is called. */
    K key();

    /** The value of the current record, valid until {@link #next} is called. */
    V value();

    /**
     * The byte of the file at which the current record begins, for messages and progress. In a compressed file, the
     * number of compressed bytes that have been read. -1 if there is no such number.
     */
    default long offset() {
        return -1;
    }

    /** The part of a source's split that has been read, from 0 to 1, for progress and to find slow tasks. */
    default double fraction() {
        return 0;
    }
}

package io.rondo.engine.executed.sort;

import io.rondo.engine.executed.segment.MapOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Holds an attempt's records until they are written as a spill. */
interface RecordBuffer<K, V> {
    /**
     * Adds a record. Returns false if there is no room; after {@link #clear} there is room for any record. If it
     * returns false, or a codec, accessor, fold or partitioner throws, the buffer is unchanged.
     */
    boolean add(K key, V value);

    boolean isEmpty();

    /** Upper bound of the spill's encoded size, in bytes. */
    long encodedBound();

    /** Writes all records, sorted by partition and key. */
    List<MapOutput.Segment> write(OutputStream out) throws IOException;

    void clear();

    /** Called after the last use. */
    default void release() {}
}

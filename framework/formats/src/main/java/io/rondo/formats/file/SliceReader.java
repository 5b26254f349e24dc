package io.rondo.formats.file;

import io.rondo.api.io.RecordReader;

/** The reader within a {@link CheckedReader}. It may throw any exception for bad data. */
public interface SliceReader<K, V> extends RecordReader<K, V> {
    /** Where it is reading, for messages, such as "row 7". */
    String place();
}

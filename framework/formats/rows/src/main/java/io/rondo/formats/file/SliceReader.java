package io.rondo.formats.file;

import io.rondo.api.io.RecordReader;
import java.io.IOException;

/** The reader within a {@link CheckedReader}. It may throw any exception for bad data. */
public interface SliceReader<K, V> extends RecordReader<K, V> {
    /** Where it is reading, for messages, such as "row 7". */
    String place();

    @Override
    boolean next() throws IOException;
}

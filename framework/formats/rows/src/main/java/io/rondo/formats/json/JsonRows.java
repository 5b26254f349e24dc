package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonParser;
import io.rondo.engine.data.batch.Column;
import java.io.Closeable;
import java.io.IOException;

/** Finds the objects that are rows, batch by batch, and remembers where those of the batch are. */
abstract class JsonRows implements Closeable {
    interface ObjectReader {
        /**
         * Reads the object whose start is the current token. It reads to the object's end even if it then throws a
         * BadValue. It may be called again for the same row.
         */
        void read(JsonParser parser, int row) throws IOException;
    }

    /** By row: the key, the offset in the file, and the line within the slice. */
    final long[] positions = new long[Column.BATCH_ROWS];

    final long[] offsets = new long[Column.BATCH_ROWS];
    final long[] lines = new long[Column.BATCH_ROWS];

    /** Begins a batch; false at the end. It throws for what concerns the whole file, whose place is then row 0. */
    abstract boolean nextBatch() throws IOException;

    /** Reads a row; false if the batch has ended. After a BadValue it can go on with the next row. */
    abstract boolean next(int row, ObjectReader reader) throws IOException;

    /** Null if the row is only the place of a failure. */
    abstract String text(int row);

    /** The lines that have been passed. */
    abstract long linesRead();
}

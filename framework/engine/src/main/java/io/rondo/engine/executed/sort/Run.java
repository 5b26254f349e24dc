package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.executed.table.FlatRows;
import java.io.Closeable;
import java.io.IOException;

/** Batches of {@link FlatRows}, one after the other. For one thread. */
public interface Run extends Closeable {
    /**
     * A sorted batch ends with the row that takes its texts beyond this many bytes, or when it is full. Sorts and merges
     * both keep to this, so their batches end at the same rows.
     */
    int BATCH_BYTES = 192 << 10;

    /** Moves to the next batch, and returns its number of rows: 0 after the last. */
    int next() throws IOException;

    /** The batch, from row 0 on. Valid until the next. */
    Column[] columns();

    @Override
    default void close() throws IOException {}

    /** The bytes of a row's texts. */
    static long textBytes(Column[] columns, int row) {
        long bytes = 0;
        for (Column column : columns) {
            bytes += column == null || column.packed == null ? 0 : column.length(row);
        }
        return bytes;
    }
}

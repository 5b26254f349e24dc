package io.rondo.engine.executed.sort;

import io.rondo.engine.executed.table.SpareArrays;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;

/**
 * Rows in memory, in the order of their keys. Only the rows' numbers are sorted. The columns stay where they are, and
 * each batch gathers its values from them, in loops so short that the processor waits for many cache misses at once.
 */
final class SortedRun implements Run {
    private final ColumnBuffer rows;
    private final RowOrder order;
    private final Column[] batch;
    private final int[] listed = new int[Column.BATCH_ROWS];
    private int given;
private boolean closed;

    @SuppressWarnings("unused") // see Column.readAhead
    private long touched;

    SortedRun(ColumnBuffer rows, Codec<?> keys) {
        this.rows = rows;
        this.order = rows.size() == 0 ? null : new RowOrder(rows.columns()[FlatRows.KEYS], rows.size(), keys);
        this.batch = new Column[rows.columns().length];
        for (int i = 0; i < batch.length; i++) {
            if (rows.columns()[i] != null) {
                batch[i] = rows.columns()[i].alike(Column.BATCH_ROWS);
                batch[i].packed = rows.columns()[i].packed;
            }
        }
    }

    @Override
    public int next() {
        int count = Math.min(Column.BATCH_ROWS, rows.size() - given);
        if (count == 0) {
            return 0;
        }
        order.list(given, count, listed);
        long bytes = 0;
        for (int i = 0; i < batch.length; i++) {
            if (batch[i] != null) {
                batch[i].copy(rows.columns()[i], listed, Column.ALL_ROWS, count);
                bytes += batch[i].packed == null ? 0 : textBytes(batch[i], count);
            }
        }
        count = bytes > BATCH_BYTES ? rowsThatFit() : count;
        for (Column column : batch) {
            touched += column == null || column.packed == null ? 0 : readAhead(column, count);
        }
        given += count;
        return count;
    }

    private static long textBytes(Column texts, int count) {
        long bytes = 0;
        for (int row = 0; row < count; row++) {
            bytes += texts.length(row);
        }
        return bytes;
    }

    private int rowsThatFit() {
        int count = 0;
        for (long bytes = 0; bytes <= BATCH_BYTES; count++) {
            bytes += Run.textBytes(batch, count);
        }
        return count;
    }

    /** Brings the beginning, the middle and the end of each text into the cache. */
    private static long readAhead(Column texts, int count) {
        texts.packed.ensure(1);
        byte[] bytes = texts.packed.bytes;
        long sum = 0;
        for (int row = 0; row < count; row++) {
            int start = texts.start(row);
            sum += bytes[start] + bytes[start + (texts.length(row) >> 1)] + bytes[start + texts.length(row)];
        }
        return sum;
    }

    @Override
    public Column[] columns() {
        return batch;
    }

    /** Leaves the arrays of the rows to later sorts. */
    @Override
    public void close() {
        if (order != null && !closed) {
            closed = true;
            given = rows.size();
            order.release();
            for (Column column : rows.columns()) {
                if (column != null) {
                    SpareArrays.offer(column.numbers, column.packed == null ? null : column.packed.bytes);
                }
            }
        }
    }
}

package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.SpareArrays;
import io.rondo.engine.executed.table.Texts;
import io.rondo.plan.bytes.ByteOutput;
import java.util.BitSet;

/**
 * Rows in memory, in the order of their keys. Only the rows' numbers are sorted. The columns stay where they are, and
 * each batch gathers its values from them, in loops so short that the processor waits for many cache misses at once.
 */
final class SortedRun extends ComputedRun {
    private final ColumnBuffer rows;
    private final RowOrder order;

    /** The columns whose texts are {@linkplain Texts#inline inlined}. */
    private final BitSet inlined = new BitSet();

    private final int[] listed = new int[Column.BATCH_ROWS];
    private int given;
    private boolean closed;

    SortedRun(ColumnBuffer rows, Codec<?> keys) {
        super(rows.columns().length);
        this.rows = rows;
        this.order = rows.size() == 0 ? null : new RowOrder(rows.columns()[FlatRows.KEYS], rows.size(), keys);
        for (int i = FlatRows.KEYS + 1; i < rows.columns().length; i++) {
            Column column = rows.columns()[i];
            inlined.set(i, column != null && column.packed != null && Texts.inline(column, rows.size()));
        }
    }

    @Override
    int fill(Column[] batch) {
        int count = Math.min(Column.BATCH_ROWS, rows.size() - given);
        if (count == 0) {
            return 0;
        }
        order.list(given, count, listed);
        long bytes = 0;
        for (int i = 0; i < batch.length; i++) {
            if (rows.columns()[i] != null) {
                batch[i] = batch[i] != null ? batch[i] : rows.columns()[i].alike(Column.BATCH_ROWS);
                gather(batch, i, count);
                bytes += batch[i].packed == null ? 0 : textBytes(batch[i], count);
            }
        }
        count = bytes > BATCH_BYTES ? rowsThatFit(batch) : count;
        for (int i = 0; i < batch.length; i++) {
            if (i == FlatRows.KEYS && order.sharesKeys()) {
                copySharedKeys(batch[i], count);
            } else if (batch[i] != null && batch[i].packed != null && !inlined.get(i)) {
                batch[i].packed.position = 0;
                Texts.copy(rows.columns()[i].packed.bytes, batch[i].numbers, 0, count, batch[i].packed);
            }
        }
        given += count;
        return count;
    }

    /** Copies each key once, so that equal keys still have the same span. */
    private void copySharedKeys(Column keys, int count) {
        byte[] all = rows.columns()[FlatRows.KEYS].packed.bytes;
        ByteOutput out = keys.packed;
        out.position = 0;
        for (int row = 0; row < count; ) {
            long span = keys.numbers[row];
            int start = out.position;
            out.write(all, keys.start(row), keys.length(row));
            for (; row < count && keys.numbers[row] == span; row++) {
                keys.numbers[row] = Column.span(start, out.position);
            }
        }
    }

    private void gather(Column[] batch, int column, int count) {
        if (column == FlatRows.KEYS && order.sharesKeys()) {
            order.listKeys(given, count, batch[column].numbers);
            return;
        }
        batch[column].copy(rows.columns()[column], listed, Column.ALL_ROWS, count);
        if (inlined.get(column)) {
            Texts.expand(batch[column], count);
        }
    }

    private static long textBytes(Column texts, int count) {
        long bytes = 0;
        for (int row = 0; row < count; row++) {
            bytes += texts.length(row);
        }
        return bytes;
    }

    private static int rowsThatFit(Column[] batch) {
        int count = 0;
        for (long bytes = 0; bytes <= BATCH_BYTES; count++) {
            bytes += Run.textBytes(batch, count);
        }
        return count;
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

package io.rondo.iceberg.read;

import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;

/** Some rows of a file. A column is decoded when it is first asked for, and only for the rows that are left. */
public final class StoredBatch {
    private final BatchReader reader;
    private final RowType<?> type;
    private final Column[] columns;
    final int[] rows = new int[Column.BATCH_ROWS];
    int count;

    StoredBatch(BatchReader reader, RowType<?> type) {
        this.reader = reader;
        this.type = type;
        this.columns = new Column[type.fields().size()];
        BitSet all = new BitSet();
        all.set(0, columns.length);
        reader.select(all);
    }

    /** Returns false at the end. */
    boolean next() throws IOException {
        Arrays.fill(columns, null);
        count = reader.nextBatch(rows);
        return count >= 0;
    }

    /** Begins with the numbers of {@link #count} rows. Nobody may change it. */
    public int[] rows() {
        return rows;
    }

    public int count() {
        return count;
    }

    public Column column(int index) throws IOException {
        if (columns[index] == null) {
            columns[index] = reader.column(index, rows, count);
        }
        return columns[index];
    }

    public Object value(int column, int row) throws IOException {
        return column(column).get(row, type.classOf(column));
    }

    /** A row's number in its file. */
    public int position(int row) {
        return Math.toIntExact(reader.key(row));
    }
}

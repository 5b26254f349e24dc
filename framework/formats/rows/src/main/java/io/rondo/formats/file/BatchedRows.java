package io.rondo.formats.file;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.batch.BatchReader;
import io.rondo.plan.batch.Column;
import java.io.IOException;
import java.util.BitSet;

/**
 * Offers the batches of a format to the engine, as they are or record by record, and reports failures as
 * {@link WatchedFile} tells them apart. A file of no bytes has no rows.
 */
final class BatchedRows<R> implements RecordReader<Long, R>, BatchReader {
    private final RowInput<R> input;
    private final RowType<R> type;
    private final InputFile file;
    private final WatchedFile watched;
    private final FileSlice slice;
    private final boolean[] primitive;
    private BitSet selected = new BitSet();
    private SliceBatches batches;

    /** The failure in the row after the batch, which is thrown when the rows before it have been read. */
    private BadRow pending;

    /** The row of the current record, or the last one of the batch; -1 if there is none. */
    private int current = -1;

    private long lastOffset;
    private Records records;

    BatchedRows(RowInput<R> input, String format, InputFile file, FileSlice slice) {
        this.input = input;
        this.type = input.type;
        this.file = file;
        this.watched = new WatchedFile(format, file, slice);
        this.slice = slice;
        lastOffset = slice.start();
        primitive = new boolean[type.fields().size()];
        for (int field = 0; field < primitive.length; field++) {
            primitive[field] = type.fields().get(field).type() instanceof ScalarType scalar && !scalar.nullable();
        }
        selected.set(0, primitive.length);
    }

    @Override
    public Class<?> rowClass() {
        return type.javaClass();
    }

    @Override
    public void select(BitSet components) {
        selected = (BitSet) components.clone();
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        if (pending != null) {
            throw failure(pending);
        } else if (slice.fileLength() == 0) {
            return -1;
        }
        lastOffset = offset();
        current = -1;
        int count;
        try {
            if (batches == null) {
                batches = input.batches(watched, slice, type.withDefaults(DirectoryColumns.of(slice.uri())));
                batches.select(selected);
            }
            count = batches.nextBatch(rows);
        } catch (BadRow e) {
            pending = e;
            for (count = 0; count < e.row(); count++) {
                rows[count] = count;
            }
        } catch (IOException | RuntimeException | StackOverflowError e) { // a file may nest without end
            throw failure(new BadRow(0, e));
        }
        watched.throwStorageFailure();
        current = count > 0 ? rows[count - 1] : -1;
        return count;
    }

    @Override
    public Column column(int component, int[] rows, int count) throws IOException {
        BadRow bad = decode(component, rows, count);
        if (bad != null) {
            throw failure(bad);
        }
        return batches.column(component);
    }

    /** Returns the failure of the first bad row, or null. */
    private BadRow decode(int field, int[] rows, int count) {
        BadRow bad = null;
        try {
            batches.decode(field, rows, count);
        } catch (BadRow e) {
            bad = e;
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return new BadRow(count == 0 ? 0 : rows[0], e);
        }
        boolean[] nulls = primitive[field] ? batches.column(field).nulls : null;
        if (nulls != null) {
            int end = bad == null ? Column.BATCH_ROWS : bad.row();
            for (int i = 0; i < count && rows[i] < end; i++) {
                if (nulls[rows[i]]) {
                    return new BadRow(rows[i], type.missing(field));
                }
            }
        }
        return bad;
    }

    private IOException failure(BadRow bad) throws IOException {
        watched.throwStorageFailure();
        return watched.unreadable(bad.getCause(), batches == null ? null : batches.place(bad.row()));
    }

    @Override
    public IOException refusal(int row, Throwable cause) {
        return watched.unreadable(type.refusal(cause), batches.place(row));
    }

    @Override
    public long key(int row) {
        return batches.key(row);
    }

    @Override
    public long offset(int row) {
        return batches.offset(row);
    }

    @Override
    public boolean next() throws IOException {
        if (records == null) {
            records = new Records();
        }
        return records.next();
    }

    @Override
    public Long key() {
        return batches.key(current);
    }

    @Override
    public R value() {
        return records.record;
    }

    @Override
    public long offset() {
        return current < 0 ? lastOffset : batches.offset(current);
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (batches != null) {
                batches.close();
            }
        }
    }

    /** Makes a record of each row. A batch ends before its first bad row, in whichever column that is bad. */
    private final class Records {
        private final int[] rows = new int[Column.BATCH_ROWS];
        private final Column[] columns = new Column[primitive.length];
        private final Class<?>[] classes = new Class<?>[primitive.length];
        private final Object[] values = new Object[primitive.length];
        private int count;
        private int done;
        private R record;

        Records() {
            for (int field = 0; field < classes.length; field++) {
                classes[field] = type.classOf(field);
            }
        }

        boolean next() throws IOException {
            while (done >= count) {
                done = 0;
                count = nextBatch(rows);
                if (count < 0) {
                    return false;
                }
                decodeAll();
            }
            int row = rows[done++];
            current = row;
            for (int field = 0; field < values.length; field++) {
                values[field] = columns[field].get(row, classes[field]);
            }
            try {
                record = type.create(values);
            } catch (BadValue e) {
                throw failure(new BadRow(row, e));
            }
            return true;
        }

        private void decodeAll() {
            for (int field = 0; field < columns.length && count > 0; field++) {
                BadRow bad = decode(field, rows, count);
                if (bad != null) {
                    pending = bad;
                    while (count > 0 && rows[count - 1] >= bad.row()) {
                        count--;
                    }
                }
                columns[field] = count > 0 ? batches.column(field) : null;
            }
        }
    }
}

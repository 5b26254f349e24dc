package io.rondo.formats.file;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.SkippingReader;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.util.BitSet;
import java.util.Set;

/**
 * Offers the batches of a format to the engine, as they are or record by record, and reports failures as
 * {@link WatchedFile} tells them apart. A file of no bytes has no rows.
 *
 * <p>Each batch is checked whole before it is offered, so that its bad rows do not depend on what the steps ask for. A
 * column that cannot make a row bad is decoded only when it is asked for.
 */
final class BatchedRows<R> implements RecordReader<Long, R>, BatchReader, RejectingReader, SkippingReader {
    private final RowInput<R> input;
    private final String format;
    private final RowType<R> type;
    private final InputFile file;
    private final WatchedFile watched;
    private final FileSlice slice;
    private final boolean[] primitive;
    private final RowProblems problems = new RowProblems();
    private BitSet selected = new BitSet();
    private SliceBatches batches;
    private boolean begun;

    /** The failure in the row after the batch, which is thrown when the rows before it have been read. */
    private BadRow pending;

    /** The row of the current record, or the last one of the batch; -1 if there is none. */
    private int current = -1;

    private long lastOffset;
    private Records records;

    /** Null if a bad row fails the job. */
    private Rejects rejects;

    private boolean advisesRejects;

    /** The fields that were decoded to check the batch. */
    private final BitSet checked = new BitSet();

    /** The rows of the batch as the caller has got them. */
    private int[] listed;

    private int listedCount;
    private long rowsRead;
    private Ranges ranges = Ranges.ALL;

    BatchedRows(RowInput<R> input, String format, InputFile file, FileSlice slice) {
        this.input = input;
        this.format = format;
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

    /** A column holds no Optional, and a batch no null row. With another class, the engine asks for records. */
    @Override
    public Class<?> rowClass() {
        return type.converts() || hasNullRows() ? Object.class : type.javaClass();
    }

    private boolean hasNullRows() {
        try {
            return input.allowsNullRows() && slice.fileLength() > 0 && opened().hasNullRows();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return false; // the first batch meets the failure again, and reports it
        }
    }

    @Override
    public void select(BitSet components) {
        selected = (BitSet) components.clone();
    }

    @Override
    public void skipOutside(Ranges accepted) {
        ranges = input.skips() ? accepted : Ranges.ALL;
    }

    @Override
    public long skippedRows() throws IOException {
        try {
            return ranges.isAll() || slice.fileLength() == 0 ? 0 : opened().skippedRows();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            watched.throwStorageFailure();
            throw watched.unreadable(e, null);
        }
    }

    @Override
    public Set<String> checkedColumns() {
        return batches == null ? Set.of() : batches.checkedColumns();
    }

    @Override
    public void setAside(Rejects taker) {
        rejects = taker;
    }

    @Override
    public void adviseRejects() {
        advisesRejects = true;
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
            if (!begun) {
                begin();
            }
            count = batches.nextBatch(rows);
        } catch (BadRow e) {
            pending = e;
            for (count = 0; count < e.row(); count++) {
                rows[count] = count;
            }
        } catch (IOException | RuntimeException | StackOverflowError e) { // a file may nest without end
            throw failure(BadRow.somewhereFrom(0, e));
        }
        watched.throwStorageFailure();
        if (count >= 0) {
            count = rejects == null ? endAtFirstBad(rows, count) : sift(rows, count);
            rowsRead += count;
        }
        listed = rows;
        listedCount = count;
        current = count > 0 ? rows[count - 1] : -1;
        return count;
    }

    private SliceBatches opened() throws IOException {
        if (batches == null) {
            batches = input.batches(watched, slice, type.withDefaults(DirectoryColumns.of(slice.uri())));
            batches.skipOutside(ranges);
        }
        return batches;
    }

    private void begin() throws IOException {
        if (rejects != null && type.runsCode()) {
            selected.set(0, primitive.length); // for the constructor
        }
        opened().reportTo(problems);
        begun = true;
        batches.select(selected);
        rowsRead += batches.skippedRows();
    }

    private int endAtFirstBad(int[] rows, int count) {
        int left = endAt(problems.takeFirst(), rows, count);
        checked.clear();
        for (int field = 0; field < primitive.length && left > 0; field++) {
            if (batches.mayBeBad(field)) {
                left = endAt(firstBad(field, rows, left), rows, left);
                checked.set(field);
            }
        }
        return left;
    }

    /** Ends the batch before a bad row, if there is one, and returns the number of rows that are left. */
    private int endAt(BadRow bad, int[] rows, int count) {
        int left = count;
        if (bad != null) {
            pending = BadRow.earlier(bad, pending);
            while (left > 0 && rows[left - 1] >= bad.row()) {
                left--;
            }
        }
        return left;
    }

    /** Sets the bad rows of the batch aside, and returns the number of rows that are left. */
    private int sift(int[] rows, int count) throws IOException {
        boolean constructs = type.runsCode();
        int left = withoutBad(rows, count);
        checked.clear();
        for (int field = 0; field < primitive.length && left > 0; field++) {
            if (constructs || batches.mayBeBad(field)) {
                BadRow fatal = decode(field, rows, left);
                if (fatal != null) {
                    throw failure(fatal);
                }
                checked.set(field);
            }
        }
        if (constructs) {
            left = withoutBad(rows, left);
            construct(rows, left);
        }
        left = withoutBad(rows, left);
        problems.drainTo(this::reject);
        return left;
    }

    /** Finds the rows that the record's constructor refuses. */
    private void construct(int[] rows, int count) {
        Object[] values = new Object[primitive.length];
        for (int i = 0; i < count; i++) {
            if (batches.isNull(rows[i])) {
                continue;
            }
            for (int field = 0; field < values.length; field++) {
                values[field] = batches.column(field).get(rows[i], type.classOf(field));
            }
            try {
                var unused = type.create(values);
            } catch (BadValue e) {
                problems.add(rows[i], e);
            }
        }
    }

    private int withoutBad(int[] rows, int count) throws IOException {
        if (problems.isEmpty()) {
            return count;
        }
        watched.throwStorageFailure(); // a library may have taken it for bad data
        BadRow ambiguous = problems.firstAmbiguous();
        if (ambiguous != null) {
            throw failure(ambiguous);
        }
        return problems.removeFrom(rows, count);
    }

    private void reject(int row, BadValue problem) {
        rowsRead++;
        String column = problem.column().isEmpty() ? null : problem.column();
        // A reject carries no advice, so it gets the words for the user of a command if no author has declared a
        // record.
        String reason = GeneratedClass.of(type.javaClass()).isPresent()
                ? Advice.forCommand(problem.problem(), Advice.of(problem))
                : problem.problem();
        rejects.add(batches.key(row), batches.line(row), batches.text(row), column, reason);
    }

    @Override
    public Column column(int component, int[] rows, int count) throws IOException {
        BadRow bad = firstBad(component, rows, count);
        if (bad != null) {
            throw failure(bad);
        }
        return batches.column(component);
    }

    /** Decodes a field, and returns the failure of its first bad row, or null. */
    private BadRow firstBad(int field, int[] rows, int count) {
        if (checked.get(field)) {
            return null;
        }
        BadRow fatal = decode(field, rows, count);
        return BadRow.earlier(problems.takeFirst(), fatal);
    }

    /** Adds the field's bad rows to the problems. Returns the failure at which the reader has stopped, or null. */
    private BadRow decode(int field, int[] rows, int count) {
        BadRow fatal = null;
        try {
            if (selected.get(field)) {
                batches.decode(field, rows, count);
            } else {
                batches.check(field, rows, count);
            }
        } catch (BadRow e) {
            fatal = e;
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return BadRow.somewhereFrom(count == 0 ? 0 : rows[0], e);
        }
        boolean[] nulls = primitive[field] ? batches.column(field).nulls : null;
        if (nulls != null) {
            int end = fatal == null ? Column.BATCH_ROWS : fatal.row();
            for (int i = 0; i < count && rows[i] < end; i++) {
                if (nulls[rows[i]]) {
                    problems.add(rows[i], type.missing(field));
                }
            }
        }
        return fatal;
    }

    private IOException failure(BadRow bad) throws IOException {
        watched.throwStorageFailure();
        if (batches == null) {
            return watched.unreadable(bad.getCause(), null);
        }
        return new BadRowReport(watched, slice, this::readerOf).of(bad, batches, advisesRejects);
    }

    /** A reader of another slice that fails where this one would. It leaves the file open. */
    private BatchedRows<R> readerOf(FileSlice another) {
        BatchedRows<R> reader = new BatchedRows<>(input, format, watched, another);
        reader.advisesRejects = advisesRejects;
        reader.rejects = rejects == null ? null : (key, line, text, column, reason) -> {};
        return reader;
    }

    @Override
    public IOException refusal(int row, Throwable cause) {
        try {
            return failure(BadRow.alone(row, type.refusal(cause)));
        } catch (IOException earlier) {
            return earlier;
        }
    }

    @Override
    public long lineOf(long key) {
        return batches.line(rowOf(key));
    }

    @Override
    public String nameOfLine(long line) {
        return batches.nameOfLine(line);
    }

    @Override
    public String textOf(long key) {
        return batches.text(rowOf(key));
    }

    /** A binary search, since keys ascend with the rows. */
    private int rowOf(long key) {
        int low = 0;
        for (int high = listedCount - 1; low < high; ) {
            int middle = (low + high) >>> 1;
            if (batches.key(listed[middle]) < key) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return listed[low];
    }

    @Override
    public long lines() {
        return batches == null ? 0 : batches.lines();
    }

    @Override
    public long rows() {
        return rowsRead;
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
            if (batches.isNull(row)) {
                record = null;
                return true;
            }
            for (int field = 0; field < values.length; field++) {
                values[field] = columns[field].get(row, classes[field]);
            }
            try {
                record = type.create(values);
            } catch (BadValue e) {
                throw failure(BadRow.alone(row, e));
            }
            return true;
        }

        private void decodeAll() {
            for (int field = 0; field < columns.length && count > 0; field++) {
                count = endAt(firstBad(field, rows, count), rows, count);
                columns[field] = count > 0 ? batches.column(field) : null;
            }
        }
    }
}

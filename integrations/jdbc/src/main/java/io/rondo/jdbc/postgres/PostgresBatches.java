package io.rondo.jdbc.postgres;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.recorded.reject.RejectingSource;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.RangeScan;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.RowStream;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.read.TableReader;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Reads a large range of PostgreSQL into columns. It gives the keys, the values and the failures of a {@link TableReader}. */
final class PostgresBatches<R> implements RecordReader<Long, R>, BatchReader, RejectingSource.Reader {
    private static final int MIN_ROWS = 10_000;
    private static final int BATCH_BYTES = 1 << 20;
    private static final SourceColumn ABSENT =
            new SourceColumn(PostgresRawValues.INSTANCE, "", "NULL::text", "text", Types.VARCHAR, 0);

    /** The types of a key's column that the record lacks. */
    private record KeyTypes(Long whole, String other) {}

    private final String name;
    private final RangeScan scan;
    private final RowType<R> type;
    private final RowStream stream;

    /** One for each component, and then for the rest of the key. */
    private final List<CopiedColumn> columns = new ArrayList<>();

    private final List<CopiedColumn> key = new ArrayList<>();
    private final byte[][] tuples = new byte[Column.BATCH_ROWS][];
    private final int[] offsets = new int[Column.BATCH_ROWS];

    /** The failure in the row after the batch. */
    private RuntimeException pending;

    /** Null if a bad row fails the job, and after the last row. */
    private RejectingSource.Rejects rejects;

    /** The places that the batch's good rows had among those fetched. Only set if the batch had bad rows. */
    private final int[] places = new int[Column.BATCH_ROWS];

    private int fetched;
    private long rowsBefore;
    private int count;
    private int current;
    private R value;

    /** Only a table's name is taken, since the driver does not look for its own escapes in the query of a COPY. */
    static boolean suits(RangeScan scan, RowType<?> type) {
        return scan.range().rows() >= MIN_ROWS
                && scan.range().edges().isEmpty()
                && Relation.isName(scan.table())
                && type.javaClass().isRecord()
                && !type.fields().isEmpty()
                && !type.converts()
                && !type.runsCode();
    }

    PostgresBatches(RangeScan scan, RowType<R> type) throws Exception {
        this.name = scan.table() + " of " + scan.database().url() + ", split " + scan.range();
        this.scan = scan;
        this.type = type;
        this.stream = new RowStream(scan, session -> scan.begin(session, this::query));
        stream.open();
    }

    private RowStream.Query query(Relation relation) throws SQLException {
        columns.clear();
        key.clear();
        List<SourceColumn> ofKey = relation.columns(scan.range().order().key());
        List<SourceColumn> all = relation.columns();
        List<SourceColumn> ordering = new ArrayList<>(ofKey);
        for (int position : TableReader.positions(type, all)) {
            ColumnType wanted = type.fields().get(columns.size()).type();
            SourceColumn source = position < 0 ? ABSENT : all.get(position).readAs(wanted);
            columns.add(new CopiedColumn(source, wanted));
            ordering.add(source);
        }
        ofKey.forEach(source -> key.add(columnOfKey(source)));
        List<Clause> selected =
                columns.stream().map(column -> Clause.of(column.selected())).toList();
        return new CopiedRows(scan.select(relation, selected, ordering).text(), ordering);
    }

    private CopiedColumn columnOfKey(SourceColumn source) {
        boolean whole = scan.range().order().whole();
        for (CopiedColumn column : columns) {
            if (column.holds(source, whole)) {
                return column;
            }
        }
        var added = new CopiedColumn(
                source, RowType.of(KeyTypes.class).fields().get(whole ? 0 : 1).type());
        columns.add(added);
        return added;
    }

    @Override
    public void setAside(RejectingSource.Rejects badRows) {
        rejects = badRows;
    }

    /** Returns false at the end. */
    private boolean fill() throws Exception {
        while (pending == null && fetch()) {
            decode();
            if (pending != null && rejects != null) {
                pending = null;
                keepGoodRows();
                decode();
            }
            if (count > 0) {
                return true;
            }
        }
        if (pending != null) {
            throw pending;
        } else if (rejects != null) {
            rejects.end(rowsBefore);
            rejects = null;
        }
        return false;
    }

    private boolean fetch() throws Exception {
        rowsBefore += fetched;
        count = 0;
        current = 0;
        Object[] raw = new Object[1];
        for (long bytes = 0; count < tuples.length && bytes < BATCH_BYTES && stream.next(raw); count++) {
            tuples[count] = (byte[]) raw[0];
            bytes += tuples[count].length;
        }
        fetched = count;
        Arrays.fill(tuples, count, tuples.length, null);
        return count > 0;
    }

    /** Ends the batch before its first bad row. */
    private void decode() {
        Arrays.fill(offsets, Short.BYTES);
        columns.forEach(column -> column.scan(tuples, offsets, count));
        for (int i = 0; i < columns.size(); i++) {
            decode(i);
        }
    }

    private void keepGoodRows() {
        count = 0;
        for (int row = 0; row < fetched; row++) {
            try {
                check(row);
                places[count] = row;
                tuples[count++] = tuples[row];
            } catch (BadValue e) {
                rejects.add(textOf(row), e.column(), e.problem());
            }
        }
    }

    private void check(int row) {
        for (int i = 0; i < type.fields().size(); i++) {
            if (columns.get(i).value(tuples[row], row) == null
                    && !type.fields().get(i).type().nullable()) {
                throw type.missing(i);
            }
        }
    }

    private String textOf(int row) {
        return SourceColumn.shownRow(
                type.fields().stream().map(RowType.Field::name).toList(),
                columns.stream()
                        .map(column -> column.valueOrRaw(tuples[row], row))
                        .toList());
    }

    private void decode(int index) {
        CopiedColumn column = columns.get(index);
        boolean isKey = scan.range().order().whole() && key.contains(column);
        boolean isField = index < type.fields().size();
        if (!isField && !isKey) {
            return; // it only names bad rows
        }
        try {
            column.decode(tuples, count);
        } catch (BadValue e) {
            endAt(column.badRow(), e);
        }
        boolean[] nulls = isKey || !type.fields().get(index).type().nullable() ? column.decoded().nulls : null;
        for (int row = 0; nulls != null && row < count; row++) {
            if (nulls[row]) {
                endAt(
                        row,
                        isKey
                                ? new BadValue("it has come since the job began, when all keys were whole numbers")
                                : type.missing(index));
            }
        }
    }

    private void endAt(int row, BadValue problem) {
        count = row;
        pending = new IllegalPlan(
                RangeScan.rowName(rowsBefore + row + 1, keyOf(row)) + " cannot be read: " + problem.getMessage() + ".",
                problem);
    }

    private List<Object> keyOf(int row) {
        try {
            return key.stream().map(column -> column.value(tuples[row], row)).toList();
        } catch (BadValue inKey) {
            return List.of();
        }
    }

    @Override
    public Class<?> rowClass() {
        return type.javaClass();
    }

    /** All are decoded, which is their check. */
    @Override
    public void select(BitSet components) {}

    @Override
    public int nextBatch(int[] rows) {
        boolean more = ConnectorFailure.calling(name, this::fill);
        System.arraycopy(Column.ALL_ROWS, 0, rows, 0, count);
        return more ? count : -1;
    }

    @Override
    public Column column(int component, int[] rows, int listed) {
        return columns.get(component).decoded();
    }

    @Override
    public IOException refusal(int row, Throwable cause) {
        return new IOException(type.refusal(cause));
    }

    @Override
    public boolean next() throws Exception {
        if (++current >= count && !fill()) {
            return false;
        }
        Object[] values = new Object[type.fields().size()];
        Arrays.setAll(values, field -> columns.get(field).decoded().get(current, type.classOf(field)));
        value = type.create(values);
        return true;
    }

    @Override
    public Long key() {
        return key(current);
    }

    @Override
    public long key(int row) {
        return scan.range().order().whole() ? key.get(0).decoded().numbers[row] : scan.position(offset(row));
    }

    @Override
    public R value() {
        return value;
    }

    @Override
    public long offset() {
        return offset(current);
    }

    @Override
    public long offset(int row) {
        return rowsBefore + (rejects != null && count < fetched ? places[row] : row);
    }

    @Override
    public double fraction() {
        return Math.min(1, (double) rowsBefore / scan.range().rows());
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}

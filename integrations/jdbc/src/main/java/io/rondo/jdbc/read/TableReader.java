package io.rondo.jdbc.read;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.recorded.reject.RejectingSource;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Reads a range as records, in the order of its key. A fetched row has the key, then the record's columns, and at the
 * {@link Range.Edges} its identity and whether it has the first and the last value.
 */
public final class TableReader<R> implements RecordReader<Long, R>, RejectingSource.Reader {
    private final RowType<R> type;
    private final Range range;
    private final RangeScan scan;
    private final List<SourceColumn> fetched = new ArrayList<>();
    private final List<Integer> fields = new ArrayList<>();
    private final List<ValueReader> readers = new ArrayList<>();
    private final Map<Long, Integer> seen;
    private final Map<Long, Integer> taken;
    private final int keyColumns;
    private final Object[] values;
    private final Object[] row;
    private final RowStream rows;

    /** Null if a bad row fails the job, and after the last row. */
    private RejectingSource.Rejects rejects;

    private long read;
    private long key;
    private R value;

    TableReader(RangeScan scan, RowType<R> type) throws Exception {

        this.type = type;
        this.range = scan.range();
        this.scan = scan;
        this.keyColumns = range.order().key().size();
        this.values = new Object[type.fields().size()];
        this.seen = Ties.counted(range.edges().map(Range.Edges::seen).orElse(List.of()));
        this.taken = Ties.counted(range.edges().map(Range.Edges::taken).orElse(List.of()));
        this.rows = new RowStream(scan, session -> scan.begin(session, this::query));
        rows.open();
        this.row = new Object[fetched.size()];
    }

    /** The place of each component among the columns, or -1. Throws an {@link IllegalPlan} if one is missing. */
    public static int[] positions(RowType<?> type, List<SourceColumn> columns) {
        try {
            return type.positionsIn(columns.stream().map(SourceColumn::name).toList());
        } catch (BadValue e) {
            throw new IllegalPlan(e.getMessage() + ".", e);
        }
    }

    private RowStream.Query query(Relation relation) throws SQLException {
        fetched.clear();
        fields.clear();
        readers.clear();
        fetched.addAll(relation.columns(range.order().key()));
        List<Clause> selected = new ArrayList<>();
        fetched.forEach(column -> selected.add(Clause.of(column.selected())));
        List<SourceColumn> all = relation.columnsFor(type);
        int[] positions = positions(type, all);
        for (int field = 0; field < positions.length; field++) {
            if (positions[field] >= 0) {
                SourceColumn column = all.get(positions[field])
                        .readAs(type.fields().get(field).type());
                fetched.add(column);
                fields.add(field);
                readers.add(new ValueReader(column, type.fields().get(field).type()));
                selected.add(Clause.of(column.selectedValue()));
            }
        }
        List<SourceColumn> ordering = List.copyOf(fetched);
        if (range.edges().isPresent()) {
            Range.Edges edges = range.edges().get();
            for (SourceColumn column : relation.columns(edges.identity())) {
                fetched.add(column);
                selected.add(Clause.of(column.selected()));
            }
            for (Clause edge : List.of(edges.first(), edges.last())) {
                fetched.add(new SourceColumn(relation.reading().values(), "", "", "", Types.INTEGER, 1));
                selected.add(Clause.of("CASE WHEN ").plus(edge).plus(" THEN 1 END"));
            }
        }
        return new FetchedRows(scan.select(relation, selected, ordering), List.copyOf(fetched));
    }

    @Override
    public void setAside(RejectingSource.Rejects badRows) {
        rejects = badRows;
    }

    @Override
    public boolean next() throws Exception {
        while (rows.next(row)) {
            if ((range.edges().isEmpty() || isNew()) && convert()) {
                return true;
            }
        }
        if (rejects != null) {
            rejects.end(read);
            rejects = null;
        }
        return false;
    }

    /** Makes the fetched row the current record, or returns false if it has set the row aside. */
    private boolean convert() {
        key = range.order().whole() ? whole(row[0]) : scan.position(read);
        read++;
        try {
            for (int i = 0; i < readers.size(); i++) {
                values[fields.get(i)] = readers.get(i).read(row[keyColumns + i]);
            }
            value = type.create(values);
        } catch (BadValue e) {
            if (rejects == null) {
                throw new IllegalPlan(rowName() + " cannot be read: " + e.getMessage() + ".", e);
            }
            int end = keyColumns + readers.size();
            List<String> names = fetched.subList(keyColumns, end).stream()
                    .map(SourceColumn::name)
                    .toList();
            rejects.add(
                    SourceColumn.shownRow(names, Arrays.asList(row).subList(keyColumns, end)), e.column(), e.problem());
            return false;
        }
        return true;
    }

    private boolean isNew() {
        int flags = row.length - 2;
        boolean first = row[flags] != null;
        boolean last = row[flags + 1] != null;
        if (!first && !last) {
            return true;
        }
        long hash = RowHash.of(0, row, keyColumns + readers.size(), flags);
        return !(first && Ties.remove(seen, hash)) && (!last || Ties.remove(taken, hash));
    }

    private long whole(Object raw) {
        try {
            return raw instanceof Long number ? number : new BigDecimal(String.valueOf(raw)).longValueExact();
        } catch (NumberFormatException | ArithmeticException e) {
            throw new ConnectorRefusal(
                    rowName() + " has come since the job began, when all keys were whole numbers.", e);
        }
    }

    private String rowName() {
        return RangeScan.rowName(read, Arrays.asList(row).subList(0, keyColumns));
    }

    @Override
    public Long key() {
        return key;
    }

    @Override
    public R value() {
        return value;
    }

    @Override
    public double fraction() {
        return Math.min(1, (double) read / Math.max(1, range.rows()));
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}

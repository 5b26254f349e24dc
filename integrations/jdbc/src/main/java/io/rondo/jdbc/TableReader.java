package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.planned.io.ConnectorRefusal;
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
import java.util.stream.Collectors;

/**
 * Reads a range as records, in the order of its key. A fetched row has the key, then the record's columns, and at the
 * {@link RowRange.Edges} its identity and whether it has the first and the last value.
 */
final class TableReader<R> implements RecordReader<Long, R> {
    /** A record's key that is only a position has the number of its range above these bits. */
    private static final int ROW_BITS = 40;

    private final Database database;
    private final String table;
    private final RowType<R> type;
    private final RowRange range;
    private final List<SourceColumn> fetched = new ArrayList<>();
    private final List<Integer> fields = new ArrayList<>();
    private final List<ValueReader> readers = new ArrayList<>();
    private final Map<Long, Integer> seen;
    private final Map<Long, Integer> taken;
    private final int keyColumns;
    private final Object[] values;
    private final Object[] row;
    private final RowStream rows;
    private long read;
    private long key;
    private R value;

    TableReader(Database database, String table, RowType<R> type, RowRange range) throws Exception {
        this.database = database;
        this.table = table;
        this.type = type;
        this.range = range;
        this.keyColumns = range.order().key().size();
        this.values = new Object[type.fields().size()];
        this.seen = Ties.counted(range.edges().map(RowRange.Edges::seen).orElse(List.of()));
        this.taken = Ties.counted(range.edges().map(RowRange.Edges::taken).orElse(List.of()));
        this.rows = new RowStream(database, this::begin);
        try {
            rows.open();
        } catch (Exception e) {
            try (rows) {
                throw e;
            }
        }
        this.row = new Object[fetched.size()];
    }

    /** The place of each component among the columns, or -1. Throws an {@link IllegalPlan} if one is missing. */
    static int[] positions(RowType<?> type, List<SourceColumn> columns) {
        try {
            return type.positionsIn(columns.stream().map(SourceColumn::name).toList());
        } catch (BadValue e) {
            throw new IllegalPlan(e.getMessage() + ".", e);
        }
    }

    private RowStream.Query begin(Session session) throws SQLException {
        boolean inSnapshot = Snapshot.begin(session, database, range.snapshot());
        Relation relation = new Relation(session, table);
        Clause query = query(relation);
        relation.lock(range.where());
        Rewrites.check(session, inSnapshot);
        return new RowStream.Query(query, List.copyOf(fetched), empty -> check(relation, inSnapshot, empty));
    }

    private void check(Relation relation, boolean inSnapshot, boolean empty) throws SQLException {
        Rewrites.check(relation.session(), inSnapshot); // a function locks its tables only when it runs
        boolean lost = empty && hasLostRows(relation);
        RowSecurity security = RowSecurity.of(relation);
        if (lost || security.bindsUser()) { // the policies may have changed since the submission
            security.check(lost);
        }
        if (lost && (!inSnapshot || relation.isTable())) { // a query's rows may also depend on the clock
            throw new ConnectorRefusal("All rows that this task was to read have gone since the job was submitted, as"
                    + " when a table is truncated for a reload. Run the job again.");
        }
    }

    /**
     * Whether an empty range shows that the table was emptied. The first range of a whole table had rows, and a reload
     * with new keys leaves it empty. Updates may move all rows out of an increment.
     */
    private boolean hasLostRows(Relation relation) throws SQLException {
        return range.rows() > 0 && ((range.number() == 0 && range.edges().isEmpty()) || !relation.has(Clause.ALWAYS));
    }

    private Clause query(Relation relation) throws SQLException {
        fetched.clear();
        fields.clear();
        readers.clear();
        fetched.addAll(relation.columns(range.order().key()));
        List<Clause> selected = new ArrayList<>();
        fetched.forEach(column -> selected.add(Clause.of(column.selected())));
        List<SourceColumn> all = relation.columns();
        int[] positions = positions(type, all);
        for (int field = 0; field < positions.length; field++) {
            if (positions[field] >= 0) {
                SourceColumn column = all.get(positions[field]);
                fetched.add(column);
                fields.add(field);
                readers.add(new ValueReader(column, type.fields().get(field).type()));
                selected.add(Clause.of(column.selectedValue()));
            }
        }
        String order = order(relation.session().dialect());
        if (range.edges().isPresent()) {
            RowRange.Edges edges = range.edges().get();
            for (SourceColumn column : relation.columns(edges.identity())) {
                fetched.add(column);
                selected.add(Clause.of(column.selected()));
            }
            for (Clause edge : List.of(edges.first(), edges.last())) {
                fetched.add(new SourceColumn(relation.session().dialect(), "", "", "", Types.INTEGER, 1));
                selected.add(Clause.of("CASE WHEN ").plus(edge).plus(" THEN 1 END"));
            }
        }
        // Without aliases, ORDER BY would take a name for the selected column, which may be cast.
        for (int i = 0; i < selected.size(); i++) {
            selected.set(i, selected.get(i).plus(" AS rondo_" + i));
        }
        return relation.select(selected.isEmpty() ? Clause.of("1") : Clause.list(selected), range.where())
                .plus(order);
    }

    /** Rows with equal keys are ordered by their values, so that each attempt gets them in the same order. */
    private String order(Dialect dialect) {
        if (keyColumns == 0) {
            return "";
        }
        List<String> terms = new ArrayList<>();
        fetched.subList(0, keyColumns).forEach(column -> terms.add(column.sql()));
        for (SourceColumn column : range.order().unique() ? List.<SourceColumn>of() : fetched) {
            switch (dialect) {
                case POSTGRES -> terms.add(column.sql() + "::text COLLATE \"C\"");
                case MARIADB -> terms.add("SHA2(" + column.sql() + ", 256)"); // MySQL 9.6 has no MD5
                case SQLITE -> terms.add(column.sql() + " COLLATE BINARY");
                case OTHER -> {}
            }
        }
        return " ORDER BY " + String.join(", ", terms);
    }

    @Override
    public boolean next() throws Exception {
        do {
            if (!rows.next(row)) {
                return false;
            }
        } while (range.edges().isPresent() && !isNew());
        key = range.order().whole() ? whole(row[0]) : (long) range.number() << ROW_BITS | read;
        read++;
        try {
            for (int i = 0; i < readers.size(); i++) {
                values[fields.get(i)] = readers.get(i).read(row[keyColumns + i]);
            }
            value = type.create(values);
        } catch (BadValue e) {
            throw new IllegalPlan(rowName() + " cannot be read: " + e.getMessage() + ".", e);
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
        return keyColumns == 0
                ? "Row " + read
                : "The row with the key "
                        + Arrays.stream(row, 0, keyColumns)
                                .map(SourceColumn::shown)
                                .collect(Collectors.joining(", "));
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

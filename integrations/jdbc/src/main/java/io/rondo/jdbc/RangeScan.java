package io.rondo.jdbc;

import io.rondo.engine.planned.io.ConnectorRefusal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The transaction and the statement by which a task reads its range. */
record RangeScan(Database database, String table, RowRange range) {
    /** A record's key that is only a position has the number of its range above these bits. */
    private static final int ROW_BITS = 40;

    interface Selection {
        RowStream.Query of(Relation relation) throws SQLException;
    }

    RowStream.Begun begin(Session session, Selection selection) throws SQLException {
        boolean inSnapshot = Snapshot.begin(session, database, range.snapshot());
        Relation relation = new Relation(session, table);
        RowStream.Query query = selection.of(relation);
        relation.lock(range.where());
        Rewrites.check(session, inSnapshot);
        return new RowStream.Begun(query, empty -> check(relation, inSnapshot, empty));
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

    /** @param ordering the columns of the key, and then those of the record */
    Clause select(Relation relation, List<Clause> selected, List<SourceColumn> ordering) throws SQLException {
        // Without aliases, ORDER BY would take a name for the selected column, which may be cast.
        List<Clause> named = IntStream.range(0, selected.size())
                .mapToObj(i -> selected.get(i).plus(" AS rondo_" + i))
                .toList();
        return relation.select(named.isEmpty() ? Clause.of("1") : Clause.list(named), range.where())
                .plus(order(relation, ordering));
    }

    /** Rows with equal keys are ordered by their values, so that each attempt gets them in the same order. */
    private String order(Relation relation, List<SourceColumn> fetched) throws SQLException {
        int keyColumns = range.order().key().size();
        if (keyColumns == 0) {
            return "";
        }
        List<String> terms = new ArrayList<>();
        fetched.subList(0, keyColumns).forEach(column -> terms.add(column.sql()));
        // An index of InnoDB ends with the primary key, so this order needs no sort, for which a row may be too large.
        List<String> primary =
                database.dialect() == Dialect.MARIADB && !range.order().unique() ? relation.primaryKey() : List.of();
        terms.addAll(primary);
        for (SourceColumn column : range.order().unique() || !primary.isEmpty() ? List.<SourceColumn>of() : fetched) {
            switch (database.dialect()) {
                case POSTGRES -> terms.add(column.sql() + "::text COLLATE \"C\"");
                case MARIADB -> terms.add("SHA2(" + column.sql() + ", 256)"); // MySQL 9.6 has no MD5
                case SQLITE -> terms.add(column.sql() + " COLLATE BINARY");
                case OTHER -> {}
            }
        }
        return " ORDER BY " + String.join(", ", terms);
    }

    long position(long rowsBefore) {
        return (long) range.number() << ROW_BITS | rowsBefore;
    }

    static String rowName(long number, List<?> key) {
        return key.isEmpty()
                ? "Row " + number
                : "The row with the key "
                        + key.stream().map(SourceColumn::shown).collect(Collectors.joining(", "));
    }
}

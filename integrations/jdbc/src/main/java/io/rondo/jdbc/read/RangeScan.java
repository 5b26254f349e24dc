package io.rondo.jdbc.read;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Moment;
import io.rondo.jdbc.connection.Session;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The transaction and the statement by which a task reads its range. */
public record RangeScan(Database database, String table, Range range) {
    /** A record's key that is only a position has the number of its range above these bits. */
    private static final int ROW_BITS = 40;

    public interface Selection {
        RowStream.Query of(Relation relation) throws SQLException;
    }

    /** The planner reads only samples, and a lent transaction might have to fetch the rest of their rows. */
    Optional<Moment> moment() {
        return HeldResources.plan().isPresent()
                        && database.limits().connections() > 1
                        && Reading.of(database.dialect()).drainsQueries()
                ? Optional.empty()
                : Moment.find(database, range.snapshot(), table);
    }

    public RowStream.Begun begin(Session session, Selection selection) throws SQLException {
        Reading reading = Reading.of(session.dialect());
        boolean inSnapshot = reading.begin(session, database, range.snapshot());
        Relation relation = new Relation(session, table);
        RowStream.Query query = selection.of(relation);
        reading.lock(relation, range.where());
        reading.checkRewrites(session, inSnapshot);
        return new RowStream.Begun(query, empty -> check(relation, inSnapshot, empty));
    }

    private void check(Relation relation, boolean inSnapshot, boolean empty) throws SQLException {
        relation.reading()
                .checkRewrites(relation.session(), inSnapshot); // a function locks its tables only when it runs
        boolean lost = empty && hasLostRows(relation);
        lost &= !relation.reading().checkHiddenRowsAgain(relation, lost);
        if (lost
                && (!inSnapshot
                        || relation.catalog().isTable(relation))) { // a query's rows may also depend on the clock
            throw new ConnectorRefusal("All rows that this task was to read have gone since the job was submitted, as"
                    + " when a table is truncated for a reload. Run the job again.");
        }
        if (!inSnapshot) {
            relation.reading().requireUnchanged(relation, range);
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
    public Clause select(Relation relation, List<Clause> selected, List<SourceColumn> ordering) throws SQLException {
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
        // An order that the index has needs no sort, for which a row may be too large.
        List<String> primary =
                relation.reading().indexesHavePrimaryKey() && !range.order().unique()
                        ? relation.primaryKey()
                        : List.of();
        terms.addAll(primary);
        for (SourceColumn column : range.order().unique() || !primary.isEmpty() ? List.<SourceColumn>of() : fetched) {
            relation.reading().exactOrder(column).ifPresent(terms::add);
        }
        return " ORDER BY " + String.join(", ", terms);
    }

    public long position(long rowsBefore) {
        return (long) range.number() << ROW_BITS | rowsBefore;
    }

    public static String rowName(long number, List<?> key) {
        return key.isEmpty()
                ? "Row " + number
                : "The row with the key "
                        + key.stream().map(SourceColumn::shown).collect(Collectors.joining(", "));
    }
}

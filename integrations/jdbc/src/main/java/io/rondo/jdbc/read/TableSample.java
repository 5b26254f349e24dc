package io.rondo.jdbc.read;

import java.sql.SQLException;
import java.util.Optional;

/**
 * The rows from which a table's size and the bounds of its ranges are found: some of a large table if the database can sample it, or else all.
 *
 * @param oneIn how many rows of the table each stands for
 */
public record TableSample(Relation relation, Clause where, long rows, long oneIn) {
    /** A smaller sample says little, as when most pages are empty. */
    private static final int MIN_ROWS = 500;

    public static TableSample of(Relation table) throws SQLException {
        Optional<TableSample> sample = table.isNamed() ? table.catalog().sample(table) : Optional.empty();
        return sample.isPresent() && sample.get().rows >= MIN_ROWS ? sample.get() : counted(table, Clause.ALWAYS, 1);
    }

    public static TableSample counted(Relation relation, Clause where, long oneIn) throws SQLException {
        return new TableSample(relation, where, relation.count(where), oneIn);
    }

    public long rowsOfTable() {
        return rows * oneIn;
    }
}

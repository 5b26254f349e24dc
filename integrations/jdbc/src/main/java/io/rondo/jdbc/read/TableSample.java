package io.rondo.jdbc.read;

import java.sql.SQLException;

/**
 * The rows from which a table's size and the bounds of its ranges are found: some pages of a large table if the database can sample them, or else all.
 *
 * @param oneIn how many rows of the table each stands for
 */
public record TableSample(Relation relation, long rows, long oneIn) {
    private static final int PAGES = 500;

    public static TableSample of(Relation table) throws SQLException {
        long oneIn = table.catalog().sampledPages(table) / PAGES;
        if (oneIn > 1) {
            var sample = new Relation(
                    table.session(), table.sql() + " TABLESAMPLE SYSTEM (100.0 / " + oneIn + ") REPEATABLE (0)");
            long rows = sample.count(Clause.ALWAYS);
            if (rows >= PAGES) { // else most pages are empty, and the sample says little
                return new TableSample(sample, rows, oneIn);
            }
        }
        return new TableSample(table, table.count(Clause.ALWAYS), 1);
    }

    public long rowsOfTable() {
        return rows * oneIn;
    }
}

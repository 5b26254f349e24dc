package io.rondo.jdbc;

import java.sql.SQLException;

/**
 * The rows from which a table's size and the bounds of its ranges are found: some pages of a large table of PostgreSQL, or else all.
 *
 * @param oneIn how many rows of the table each stands for
 */
record TableSample(Relation relation, long rows, long oneIn) {
    private static final int PAGES = 500;

    static TableSample of(Relation table) throws SQLException {
        long oneIn = pages(table) / PAGES;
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

    private static long pages(Relation table) throws SQLException {
        if (table.session().dialect() != Dialect.POSTGRES || !table.isNamed()) {
            return 0;
        }
        return table.session()
                .query(
                        row -> row.getLong(1),
                        "SELECT max(pg_relation_size(oid)) / current_setting('block_size')::int FROM pg_class"
                                + " WHERE oid = to_regclass(?) AND relkind = 'r' AND NOT relhassubclass",
                        table.sql())
                .get(0);
    }

    long rowsOfTable() {
        return rows * oneIn;
    }
}

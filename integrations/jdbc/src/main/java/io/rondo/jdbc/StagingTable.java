package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.sql.SQLException;
import java.util.List;

/**
 * The table in which all attempts of a job leave their rows for one target, each row with the number of its attempt. It
 * has the types of the target's columns and none of its constraints, so attempts never wait for each other.
 */
record StagingTable(String name, Table<?> target) {
    /** What one attempt has staged. */
    record Receipt(String table, long attempt, long rows) {
        static Receipt parse(String text) {
            String[] words = text.split(" ", 3);
            return new Receipt(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]));
        }

        String text() {
            return table + " " + attempt + " " + rows;
        }
    }

    /**
     * Creates the table. It also runs EXPLAIN on the later copy, to fail early if the user may not insert these
     * columns.
     */
    void create(Session session) throws SQLException {
        String columns = Table.Column.list(target.columns(session));
        session.execute("CREATE TABLE IF NOT EXISTS " + name + " AS SELECT 0::bigint AS rondo_attempt, " + columns
                + " FROM " + target.name() + " WITH NO DATA");
        session.execute("EXPLAIN " + copyStatement(columns));
    }

    private String copyStatement(String columns) {
        return "INSERT INTO " + target.name() + " (" + columns + ") SELECT " + columns + " FROM " + name;
    }

    /** Takes the attempt's number, and a value for each column. */
    String insertStatement(List<Table.Column> columns) {
        return "INSERT INTO " + name + " (rondo_attempt, " + Table.Column.list(columns) + ") VALUES (?"
                + ", ?".repeat(columns.size()) + ")";
    }

    /**
     * Copies the rows of the chosen attempts. They are counted here, since a trigger of the target may send them
     * elsewhere.
     *
     * @param receipts of this table and others
     */
    void copy(Session session, List<String> receipts) throws SQLException {
        List<Receipt> own = receipts.stream()
                .map(Receipt::parse)
                .filter(receipt -> receipt.table.equals(name))
                .toList();
        long[] attempts = own.stream().mapToLong(Receipt::attempt).toArray();
        long written = own.stream().mapToLong(Receipt::rows).sum();
        String chosen = " WHERE rondo_attempt IN (SELECT unnest(?))";
        long found = session.query(row -> row.getLong(1), "SELECT count(*) FROM " + name + chosen, attempts)
                .get(0);
        if (found != written) {
            throw new IllegalPlan("The staging table " + name + " has " + found + " of the " + written
                    + " rows that tasks wrote. It was changed, or the database has lost data.");
        }
        session.execute(copyStatement(Table.Column.list(target.columns(session))) + chosen, attempts);
    }

    void drop(Session session) throws SQLException {
        session.execute("DROP TABLE IF EXISTS " + name);
    }
}

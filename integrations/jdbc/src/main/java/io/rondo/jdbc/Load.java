package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The rows of the chosen attempts on their way from a staging table into its target. Statements call them
 * {@code rondo_new}, and the target's rows {@code rondo_old}.
 *
 * <p>An upsert updates and then inserts. The databases' own forms would check constraints on rows that are never
 * inserted, and MariaDB's would update a row that matches in any unique index, not only in the key.
 */
final class Load {
    private final Server server;
    private final StagingTable staging;
    private final Change change;
    private final Map<String, SqlType> types;
    private final List<String> columns;
    private final String chosen;
    private final long rows;

    /** @param receipts of this table and others */
    Load(Server server, StagingTable staging, Change change, List<String> receipts) throws SQLException {
        this.server = server;
        this.staging = staging;
        this.change = change;
        this.types = server.stagedColumns(staging.name());
        this.columns = types.keySet().stream().map(server::quoted).toList();
        List<StagingTable.Receipt> own = receipts.stream()
                .filter(line -> line.startsWith(staging.name() + " "))
                .map(StagingTable.Receipt::parse)
                .toList();
        this.rows = own.stream().mapToLong(StagingTable.Receipt::rows).sum();
        this.chosen = own.stream()
                .map(receipt -> Long.toString(receipt.attempt()))
                .collect(Collectors.joining(", ", own.isEmpty() ? "rondo_attempt IN (-1" : "rondo_attempt IN (", ")"));
    }

    String table() {
        return staging.table();
    }

    String stagingName() {
        return staging.name();
    }

    Change change() {
        return change;
    }

    long rows() {
        return rows;
    }

    /** The staged columns, by their bare names. */
    Map<String, SqlType> types() {
        return types;
    }

    String columnList() {
        return String.join(", ", columns);
    }

    boolean appends() {
        return change.replaced().isEmpty() && change.key().isEmpty();
    }

    /** A query for the rows. */
    String select() throws SQLException {
        return "SELECT " + columnList() + " FROM " + server.stagedRows(staging.name()) + " WHERE " + chosen;
    }

    /** The rows as an item of FROM. */
    String source() throws SQLException {
        return "(" + select() + ") AS rondo_new";
    }

    /** Has the database check names, types and rights. */
    void explain() throws SQLException {
        checkRows();
        if (!change.replaced().isEmpty()) {
            server.run("EXPLAIN " + delete());
        }
        for (String statement : change.key().isEmpty() ? List.of(insert(source())) : server.upsert(this, source())) {
            server.run("EXPLAIN " + statement);
        }
    }

    /** The database would convert values from their staged types without a word. */
    void requireSameTypes() throws SQLException {
        if (change.definition().isEmpty() || server.exists(table())) {
            server.requireTransactional(table());
            Map<String, SqlType> present = server.columns(table());
            types.forEach((column, type) -> {
                if (present.containsKey(column) && !type.holdsAs(present.get(column))) {
                    throw new IllegalPlan("The column " + column + " of " + table() + " has changed from " + type
                            + " to " + present.get(column) + " while the job ran. Run it again.");
                }
            });
        }
    }

    /** Checks what the mode demands of the rows, and no constraint would notice. */
    void checkRows() throws SQLException {
        if (appends() || change.replaced().equals(WriteMode.ALL_ROWS)) {
            return;
        }
        String source = server.comparable(this);
        if (change.key().isEmpty()) {
            if (server.hasMovingLiteral(condition(), source)) {
                throw WriteMode.readsClock(change.replaced());
            }
            refuseAny(
                    columns,
                    source + " WHERE " + condition() + " IS NOT TRUE",
                    "A row for %s does not meet the condition of replaceWhere: %s."
                            + " Filter such rows out, or widen the condition.");
            return;
        }
        refuseAny(
                change.key(),
                source + " WHERE " + each(change.key(), column -> column + " IS NULL", " OR "),
                "A row for %s has a null in its key: %s. Filter such rows out, or give them a key.");
        refuseAny(
                change.key(),
                source + " GROUP BY " + String.join(", ", change.key()) + " HAVING count(*) > 1",
                "Several rows for %s have the same key, as the database compares it: %s."
                        + " Group the rows by their key, so that one is left of each.");
    }

    private void refuseAny(List<String> shown, String from, String message) throws SQLException {
        String query = "SELECT " + String.join(", ", shown) + " FROM " + from + " LIMIT 1";
        for (List<String> row : server.rows(query)) {
            StringBuilder values = new StringBuilder();
            for (int i = 0; i < shown.size(); i++) {
                values.append(i == 0 ? "" : ", ").append(shown.get(i)).append(" = ");
                values.append(row.get(i) == null ? "null" : ExactValues.shown(row.get(i)));
            }
            throw new IllegalPlan(message.formatted(table(), values));
        }
    }

    void requireAllRows() throws SQLException {
        long found = server.number("SELECT count(*) FROM " + server.stagedRows(staging.name()) + " WHERE " + chosen);
        if (found != rows) {
            throw new IllegalPlan("The staging table " + staging.name() + " has " + found + " of the " + rows
                    + " rows that tasks wrote. It was changed, or the database has lost data.");
        }
    }

    /** The line ends a comment that the condition may end with. */
    private String condition() {
        return "(" + change.replaced() + "\n)";
    }

    private String delete() {
        return "DELETE FROM " + table() + " WHERE " + condition();
    }

    /** Evidence: as many rows are deleted as met the condition, unless nothing can keep a row from it. */
    void deleteOldRows() throws SQLException {
        if (change.replaced().isEmpty()) {
            return;
        }
        if (staging.mode().allowsSkippedRows() || !server.mayDivert(table())) {
            server.run(delete());
            return;
        }
        String count = "SELECT count(*) FROM " + table() + " WHERE " + condition();
        long old = server.number(count);
        long before = server.rowsChanged();
        long missing = new Written(server.run(delete()), 0, before).missing(old, server);
        // Other transactions may have deleted some of the rows, and added others.
        long kept = missing == 0 ? 0 : Math.min(missing, server.number(count));
        if (kept > 0 && server.run(delete()) < kept && server.number(count) > 0) {
            throw skipped("kept " + kept + " of the " + old + " rows that the job replaces");
        }
    }

    /** Evidence: the staging table has as many rows as the receipts say, and the database has {@link Written} each. */
    void writeNewRows() throws SQLException {
        Written written;
        if (change.key().isEmpty()) {
            long before = server.rowsChanged();
            written = new Written(server.run(insert(source())), 0, before);
            if (written.changed() != rows) {
                requireAllRows();
            }
        } else {
            requireAllRows();
            written = server.runUpsert(this);
        }
        long missing = staging.mode().allowsSkippedRows() ? 0 : written.missing(rows, server);
        if (missing > 0) {
            throw skipped("skipped " + missing + " of the job's " + rows + " rows");
        }
    }

    private IllegalPlan skipped(String what) {
        return new IllegalPlan("The table " + table() + " has " + what + ". Look at its triggers, rules, policies and"
                + " conflict clauses. If that is intended, write with WriteMode.allowingSkippedRows().");
    }

    /** How many of the new rows have an old one with which they meet a condition. */
    long countPresent(String source, String condition) throws SQLException {
        return server.number("SELECT count(*) FROM " + source + " WHERE EXISTS (SELECT 1 FROM " + table()
                + " AS rondo_old WHERE " + condition + server.latestRows() + ")");
    }

    /**
     * The condition under which an upsert leaves an old row as it is.
     *
     * @param equal the format of a comparison of two values that may be null
     * @param sums as in {@link #assignments}
     */
    String changesNothing(String equal, boolean sums) {
        return each(
                updatedColumns(),
                column -> String.format(equal, "rondo_old." + column, newValue(column, sums)),
                " AND ");
    }

    String insert(String source) {
        return "INSERT INTO " + table() + " (" + columnList() + ") SELECT " + columnList() + " FROM " + source;
    }

    /** The second half of an upsert. */
    String insertMissing(String source) {
        return insert(source) + " WHERE NOT EXISTS (SELECT 1 FROM " + table() + " AS rondo_old WHERE " + sameKey()
                + ")";
    }

    String sameKey() {
        return each(change.key(), column -> "rondo_old." + column + " = rondo_new." + column, " AND ");
    }

    /**
     * What an upsert sets; empty if all columns are in the key.
     *
     * @param owner what stands before the columns that are set
     * @param sums whether the statement is to do the adding
     */
    String assignments(String owner, boolean sums) {
        return each(updatedColumns(), column -> owner + column + " = " + newValue(column, sums), ", ");
    }

    List<String> updatedColumns() {
        return columns.stream().filter(column -> !change.key().contains(column)).toList();
    }

    private String newValue(String column, boolean sums) {
        return sums && change.added().contains(column)
                ? "COALESCE(rondo_old.%1$s + rondo_new.%1$s, rondo_old.%1$s, rondo_new.%1$s)".formatted(column)
                : "rondo_new." + column;
    }

    static String each(List<String> items, UnaryOperator<String> text, String separator) {
        return items.stream().map(text).collect(Collectors.joining(separator));
    }
}

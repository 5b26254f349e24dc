package io.rondo.jdbc.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.recorded.Advice;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.sql.SqlType;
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
public final class Load {
    private static final String UNMARKED = StagingTable.MARKED + " IS NOT TRUE";

    private final Server server;
    private final StagingTable staging;
    private final Change change;
    private final Map<String, SqlType> types;
    private final List<String> columns;
    private final String chosen;
    private final long staged;

    /** Negative until they are counted. */
    private long rows = -1;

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
        this.staged = own.stream().mapToLong(StagingTable.Receipt::rows).sum();
        this.chosen = own.stream()
                .map(receipt -> Long.toString(receipt.attempt()))
                .collect(Collectors.joining(", ", own.isEmpty() ? "rondo_attempt IN (-1" : "rondo_attempt IN (", ")"));
    }

    public String table() {
        return staging.table();
    }

    public String stagingName() {
        return staging.name();
    }

    public Change change() {
        return change;
    }

    /** How many rows the {@link #source} has. */
    public long rows() throws SQLException {
        if (rows < 0) {
            rows = change.writesAllRows() ? staged : server.number("SELECT count(*) FROM " + source());
        }
        return rows;
    }

    /** The staged columns, by their bare names. */
    public Map<String, SqlType> types() {
        return types;
    }

    public String columnList() {
        return String.join(", ", columns);
    }

    public boolean appends() {
        return change.replaced().isEmpty() && change.key().isEmpty();
    }

    private String allRows() throws SQLException {
        return server.stagedRows(staging.name()) + " WHERE " + chosen;
    }

    /** A query for the rows of which the job has no newer version, with their marks if they have any. */
    public String newest() throws SQLException {
        String select = "SELECT " + columnList() + (change.deletesMarked() ? ", " + StagingTable.MARKED : "");
        return change.version().isEmpty()
                ? select + " FROM " + allRows()
                : select + " FROM (" + select + ", rank() OVER (PARTITION BY " + String.join(", ", change.key())
                        + " ORDER BY " + change.version() + " DESC) AS rondo_rank FROM " + allRows()
                        + ") AS rondo_ranked WHERE rondo_rank = 1";
    }

    /** A query for the rows that are written. */
    public String select() throws SQLException {
        return newest() + (change.deletesMarked() ? " AND " + UNMARKED : "");
    }

    /** The condition under which a staged row is not written, if rows have no versions. */
    public String isLeftOut() {
        return "NOT (" + chosen + (change.deletesMarked() ? " AND " + UNMARKED : "") + ")";
    }

    private String marked() throws SQLException {
        return "(" + newest() + " AND " + StagingTable.MARKED + " IS TRUE) AS rondo_new";
    }

    /** The rows as an item of FROM. */
    public String source() throws SQLException {
        return "(" + select() + ") AS rondo_new";
    }

    /** Has the database check names, types and rights. */
    void explain() throws SQLException {
        checkRows();
        if (deletes()) {
            server.run("EXPLAIN " + delete());
        }
        for (String statement : change.key().isEmpty() ? List.of(insert(source())) : server.upsert(this, source())) {
            server.run("EXPLAIN " + statement);
        }
    }

    /** The database would convert values from their staged types without a word. */
    void requireSameTypes() throws SQLException {
        if (change.alterations().isEmpty() && (change.definition().isEmpty() || server.exists(table()))) {
            server.requireTransactional(table());
            Map<String, SqlType> present = server.columns(table());
            types.forEach((column, type) -> {
                if (present.containsKey(column)
                        && !type.holdsAs(present.get(column))
                        && !wasCheckedToFit(present.get(column), type)) {
                    throw new ConnectorRefusal("The column " + column + " of " + table() + " has changed from " + type
                            + " to " + present.get(column) + " while the job ran. Run it again.");
                }
            });
        }
    }

    /** Whether a mirror's {@link Migration} has found that the staged values fit the column. */
    private boolean wasCheckedToFit(SqlType column, SqlType type) {
        return staging.mode().mirrors()
                && SizeLimit.of(server, column, type)
                        .filter(limit -> limit.roomy().holdsAs(type))
                        .isPresent();
    }

    /** Checks what the mode demands of the rows, and no constraint would notice. */
    void checkRows() throws SQLException {
        if (appends() || change.replaced().equals(LoadRules.ALL_ROWS)) {
            return;
        }
        String source = server.comparable(this);
        if (change.key().isEmpty()) {
            if (server.hasMovingLiteral(condition(), source)) {
                throw LoadRules.readsClock(change.replaced());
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
        if (!change.version().isEmpty()) {
            refuseAny(
                    change.key(),
                    allRows() + " AND " + change.version() + " IS NULL",
                    "A row for %s has no version: %s. Filter such rows out, or give them one.");
        }
        // A copy deletes the key "bob" and writes "Bob", which the database may take for the same.
        int mayBeWritten = staging.mode().copies() ? 1 : 0;
        refuseAny(
                change.key(),
                source + " GROUP BY " + String.join(", ", change.key()) + " HAVING count(*) > 1"
                        + (change.deletesMarked()
                                ? " AND count(CASE WHEN " + UNMARKED + " THEN 1 END) > " + mayBeWritten
                                : ""),
                "Several rows for %s have the same key" + (change.version().isEmpty() ? "" : " and version")
                        + ", as the database compares it: %s."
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

    public void requireAllRows() throws SQLException {
        long found = server.number("SELECT count(*) FROM " + allRows());
        if (found != staged) {
            throw new ConnectorRefusal("The staging table " + staging.name() + " has " + found + " of the " + staged
                    + " rows that tasks wrote. It was changed, or the database has lost data.");
        }
    }

    /** The line ends a comment that the condition may end with. */
    private String condition() {
        return "(" + change.replaced() + "\n)";
    }

    private boolean deletes() {
        return !change.replaced().isEmpty() || change.deletesMarked();
    }

    private String delete() throws SQLException {
        return change.deletesMarked()
                ? server.deleteSuperseded(this, marked())
                : "DELETE FROM " + table() + " WHERE " + condition();
    }

    /** The condition must mean what it meant when the new rows were checked against it, in UTC. */
    void deleteOldRows() throws SQLException {
        if (SessionZone.mayAffect(change.replaced(), types)) {
            SessionZone.UTC.set(server.session);
            runDelete();
            SessionZone.USER.set(server.session);
        } else if (deletes()) {
            runDelete();
        }
    }

    /** Evidence: as many rows are deleted as met the condition, unless nothing can keep a row from it. */
    private void runDelete() throws SQLException {
        if (staging.mode().allowsSkippedRows() || !server.mayDivert(table())) {
            server.runDelete(this, delete());
            return;
        }
        String count = "SELECT count(*) FROM "
                + (change.deletesMarked()
                        ? marked() + " JOIN " + table() + " AS rondo_old ON " + supersedes()
                        : table() + " WHERE " + condition());
        long old = server.number(count);
        long before = server.rowsChanged();
        long missing = new Written(server.run(delete()), 0, before).missing(old, server);
        // Other transactions may have deleted some of the rows, and added others.
        long kept = missing == 0 ? 0 : Math.min(missing, server.number(count));
        if (kept > 0 && server.run(delete()) < kept && server.number(count) > 0) {
            throw skipped("kept " + kept + " of the " + old + " rows that the job "
                    + (change.deletesMarked() ? "deletes" : "replaces"));
        }
    }

    /** Evidence: the staging table has as many rows as the receipts say, and the database has {@link Written} each. */
    void writeNewRows() throws SQLException {
        if (server.renameStaging(this)) {
            return;
        }
        Written written;
        if (change.key().isEmpty()) {
            long before = server.rowsChanged();
            written = new Written(server.runInsert(this, insert(source())), 0, before);
            if (written.changed() != staged) {
                requireAllRows();
            }
        } else {
            requireAllRows();
            written = server.runUpsert(this);
        }
        long missing = staging.mode().allowsSkippedRows() ? 0 : written.missing(rows(), server);
        if (missing > 0) {
            throw skipped("skipped " + missing + " of the job's " + rows() + " rows");
        }
        server.advanceSequences(this);
    }

    private ConnectorRefusal skipped(String what) {
        var advice = new Advice(" If that is intended, write with WriteMode.allowingSkippedRows().", "");
        return advice.on(new ConnectorRefusal("The table " + table() + " has " + what
                + ". Look at its triggers, rules, policies and" + " conflict clauses." + advice));
    }

    /** How many of the new rows have an old one with which they meet a condition. */
    public long countPresent(String source, String condition) throws SQLException {
        return server.number("SELECT count(*) FROM " + source + " WHERE EXISTS (SELECT 1 FROM " + table()
                + " AS rondo_old WHERE " + condition + server.latestRows() + ")");
    }

    /**
     * The condition under which an upsert leaves an old row as it is.
     *
     * @param equal the format of a comparison of two values that may be null
     * @param sums as in {@link #assignments}
     */
    public String changesNothing(String equal, boolean sums) {
        String same = each(
                updatedColumns(),
                column -> String.format(equal, "rondo_old." + column, newValue(column, sums)),
                " AND ");
        return change.version().isEmpty() ? same : "(" + same + " OR " + oldIsNewer() + ")";
    }

    private String oldIsNewer() {
        return "rondo_old." + change.version() + " > rondo_new." + change.version();
    }

    /** The condition under which a new row replaces or deletes an old one. Null is older than any version. */
    public String supersedes() {
        return sameKey() + (change.version().isEmpty() ? "" : " AND (" + oldIsNewer() + ") IS NOT TRUE");
    }

    /** An identity column takes the job's values, as it does with COPY. */
    public String insert(String source) {
        String written = String.join(", ", writtenColumns());
        return "INSERT INTO " + table() + " (" + written + ")"
                + server.identityOverride() + " SELECT " + written
                + " FROM " + source;
    }

    private List<String> writtenColumns() {
        return columns.stream()
                .filter(column -> !change.generated().contains(column))
                .toList();
    }

    /** The second half of an upsert. */
    public String insertMissing(String source) {
        return insert(source) + " WHERE NOT EXISTS (SELECT 1 FROM " + table() + " AS rondo_old WHERE " + sameKey()
                + ")";
    }

    public String sameKey() {
        return each(change.key(), column -> "rondo_old." + column + " = rondo_new." + column, " AND ");
    }

    /**
     * What an upsert sets; empty if all columns are in the key.
     *
     * @param owner what stands before the columns that are set
     * @param sums whether the statement is to do the adding
     */
    public String assignments(String owner, boolean sums) {
        return each(updatedColumns(), column -> owner + column + " = " + newValue(column, sums), ", ");
    }

    List<String> updatedColumns() {
        return writtenColumns().stream()
                .filter(column -> !change.key().contains(column))
                .toList();
    }

    private String newValue(String column, boolean sums) {
        return sums && change.added().contains(column)
                ? "COALESCE(rondo_old.%1$s + rondo_new.%1$s, rondo_old.%1$s, rondo_new.%1$s)".formatted(column)
                : "rondo_new." + column;
    }

    public static String each(List<String> items, UnaryOperator<String> text, String separator) {
        return items.stream().map(text).collect(Collectors.joining(separator));
    }
}

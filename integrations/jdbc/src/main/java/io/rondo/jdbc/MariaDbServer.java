package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.row.ColumnType;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes to MariaDB or MySQL. A statement that creates or drops a table commits the transaction, and with that frees the
 * marker. So calls exclude each other by a named lock, which lasts as long as their session.
 */
final class MariaDbServer extends Server {
    private static final String PART = "(`(?:[^`]|``)+`|\"(?:[^\"]|\"\")+\"|[^\\s.`\"]+)";
    private static final Pattern NAME = Pattern.compile("\\s*(?:" + PART + "\\s*\\.\\s*)?" + PART + "\\s*");

    private static final int NO_SUCH_SESSION = 1094;
    private static final int DATABASE_DENIED = 1044;
    private static final int COMMAND_DENIED = 1142;
    private static final int WAIT_SECONDS = 30;
    private static final int POLL_MILLIS = 10;

    /** A value is cut or missing, a trigger signals, a generated column is set, or the table cannot be changed. */
    private static final Set<Integer> REFUSALS = Set.of(1265, 1364, 1366, 1644, 1906, 3105, 3819, 1288, 1471);

    private static final Pattern ENGINE = Pattern.compile("(?m)^\\) ENGINE=(\\w+)");

    /** Some servers demand a primary key of every table. */
    private static final String OWN_COLUMNS = "rondo_row BIGINT AUTO_INCREMENT PRIMARY KEY, rondo_attempt BIGINT";

    /** A server may hide a table's triggers from a user without that privilege. */
    private static final String SHOWS_TRIGGERS = """
            tables t, (SELECT grantee, privilege_type, '%' AS pattern FROM information_schema.user_privileges
              UNION ALL SELECT grantee, privilege_type, table_schema FROM information_schema.schema_privileges) p
            WHERE privilege_type = 'TRIGGER' AND REPLACE(grantee, '''', '') = CURRENT_USER()
              AND t.table_schema LIKE pattern AND t.table_schema = ? AND t.table_name = ?""";

    private static final String BEFORE_ROW = "action_timing = 'BEFORE'";

    private final boolean isMariaDb;
    private String lock;
    private boolean hadSnapshotIsolation;

    /** Without these modes, values that do not fit would be cut, 0 would draw a new id, and '' might become null. */
    MariaDbServer(Session session, JdbcUrl url, String job) throws SQLException {
        super(session, url, job);
        this.isMariaDb =
                session.connection().getMetaData().getDatabaseProductVersion().contains("MariaDB");
        run("SET @rondo_sql_mode = @@sql_mode, sql_mode = CONCAT(REPLACE(@@sql_mode, 'EMPTY_STRING_IS_NULL', ''),"
                + " ',STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,NO_ENGINE_SUBSTITUTION')");
    }

    @Override
    boolean isRefusal(SQLException e) {
        return REFUSALS.contains(e.getErrorCode());
    }

    @Override
    List<String> grantsFor(SQLException failure, Map<String, List<String>> targets) throws SQLException {
        return failure.getErrorCode() == COMMAND_DENIED || failure.getErrorCode() == DATABASE_DENIED
                ? Grants.inMariaDb(this, url, targets)
                : List.of();
    }

    /**
     * At this level a statement locks the rows and gaps that it has searched, so writers of one key take turns. With
     * snapshot isolation, it would instead fail on a row that has changed since the transaction's first query.
     */
    private void isolate() throws SQLException {
        if (isOn("innodb_snapshot_isolation")) {
            run("SET innodb_snapshot_isolation = OFF");
            hadSnapshotIsolation = true;
        }
        run("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
    }

    /** False also if the server has no such variable. */
    private boolean isOn(String variable) throws SQLException {
        return rows("SHOW VARIABLES LIKE '" + variable + "'").contains(List.of(variable, "ON"));
    }

    @Override
    void begin() throws SQLException {
        SessionZone.UTC.set(session); // a load leaves it in another
        isolate();
        run("START TRANSACTION");
    }

    /** Asks the catalog, since the driver would log a query that fails. */
    @Override
    boolean exists(String table) throws SQLException {
        return isListed("tables WHERE table_schema = ? AND table_name = ?", table);
    }

    /** @param rows a table of the catalog, with a condition that takes a schema and a name */
    private boolean isListed(String rows, String table) throws SQLException {
        return !session.texts("SELECT 1 FROM information_schema." + rows, schemaAndName(table))
                .isEmpty();
    }

    /** The parameters by which the catalog finds a table. */
    Object[] schemaAndName(String table) throws SQLException {
        QualifiedName name = resolve(table);
        return new Object[] {name.schema(), name.table()};
    }

    @Override
    QualifiedName resolve(String table) throws SQLException {
        Matcher name = NAME.matcher(table);
        if (!name.matches()) {
            throw new IllegalPlan(table + " is not the name of a table. Pass it through Jdbc.quoted.");
        }
        return new QualifiedName(
                name.group(1) == null ? session.texts("SELECT DATABASE()").get(0) : SqlWords.name(name.group(1)),
                SqlWords.name(name.group(2)));
    }

    @Override
    Map<String, SqlType> columns(String table) throws SQLException {
        Map<String, SqlType> columns = new LinkedHashMap<>();
        for (List<String> row : rows("SHOW COLUMNS FROM " + table)) {
            columns.put(row.get(0), SqlType.of(row.get(1).replaceAll(" */\\*.*\\*/$", ""), false));
        }
        return columns;
    }

    @Override
    String declare(ColumnType type, int keyColumns) {
        return MariaDbValues.declare(type, keyColumns, exactCollation("utf8mb4"));
    }

    /** The collation by which only equal texts are equal. Outside utf8mb4, MySQL's ignores spaces at the end. */
    String exactCollation(String charset) {
        return charset + (isMariaDb ? "_nopad_bin" : charset.equals("utf8mb4") ? "_0900_bin" : "_bin");
    }

    /** Whether a plugin gives the server this type. */
    boolean hasType(String type) throws SQLException {
        return !session.texts(
                        "SELECT 1 FROM information_schema.plugins WHERE plugin_type = 'DATA TYPE' AND plugin_name = ?",
                        type)
                .isEmpty();
    }

    @Override
    List<String> generatedColumns(String table) throws SQLException {
        return MariaDbColumn.names(new Relation(session, table), MariaDbColumn::isGenerated);
    }

    @Override
    List<String> requiredColumns(String table) throws SQLException {
        return rows("SHOW COLUMNS FROM " + table + " WHERE `Null` = 'NO' AND `Key` <> 'PRI'").stream()
                .map(row -> row.get(0))
                .toList();
    }

    /** @param condition on a row of the catalog's triggers */
    boolean mayHaveTrigger(String table, String condition) throws SQLException {
        return !isListed(SHOWS_TRIGGERS, table)
                || isListed(
                        "triggers WHERE " + condition + " AND event_object_schema = ? AND event_object_table = ?",
                        table);
    }

    /** A TIMESTAMP may take a null for the current time. */
    @Override
    List<String> refusingNull(String table) throws SQLException {
        if (mayHaveTrigger(table, BEFORE_ROW)) {
            return List.of();
        }
        return rows("SHOW COLUMNS FROM " + table
                        + " WHERE `Null` = 'NO' AND Extra NOT LIKE '%auto_increment%' AND Type NOT LIKE 'timestamp%'")
                .stream()
                .map(row -> row.get(0))
                .toList();
    }

    /** A quote that the server has escaped with a backslash is doubled instead, as {@link SqlWords} expects. */
    @Override
    List<String> checks(String table) throws SQLException {
        String definition = rows("SHOW CREATE TABLE " + table).get(0).get(1);
        List<String> checks = SqlWords.checks(definition.replaceAll("(?<!\\\\)((?:\\\\\\\\)*+)\\\\'", "$1''"));
        return checks.isEmpty() || mayHaveTrigger(table, BEFORE_ROW) ? List.of() : checks;
    }

    @Override
    String collation(String table, String column) throws SQLException {
        return rows("SHOW FULL COLUMNS FROM " + table).stream()
                .filter(row -> row.get(0).equals(column) && row.get(2) != null)
                .map(row -> " COLLATE " + row.get(2))
                .collect(Collectors.joining());
    }

    /** MODIFY drops what it does not repeat, such as a default or a collation. */
    @Override
    String alteration(String table, String column, Optional<String> type, boolean relaxed) throws SQLException {
        String present = columns(table).get(column).text();
        Matcher line = Pattern.compile("(?md)^ +[`\"]?" + Pattern.quote(column.replace("`", "``")) + "[`\"]? "
                        + Pattern.quote(present) + "(.*?),?$")
                .matcher(rows("SHOW CREATE TABLE " + table).get(0).get(1));
        String attributes = line.find() ? line.group(1) : "";
        if (type.filter(text -> text.contains(" COLLATE ")).isPresent()) {
            attributes = attributes.replaceFirst("^( CHARACTER SET \\w+)?( COLLATE \\w+)?", "");
        }
        return "ALTER TABLE " + table + " MODIFY " + quoted(column) + " " + type.orElse(present)
                + (relaxed ? attributes.replaceFirst(" NOT NULL", " NULL") : attributes);
    }

    @Override
    void requireTransactional(String table) throws SQLException {
        Matcher engine =
                ENGINE.matcher(rows("SHOW CREATE TABLE " + table).get(0).get(1));
        if (!engine.find()) {
            throw new ConnectorRefusal(table + " is a view, or its engine is hidden, so it may not have transactions."
                    + " Write to a table of InnoDB.");
        }
        if (!session.texts("SELECT transactions FROM information_schema.engines WHERE engine = ?", engine.group(1))
                .contains("YES")) {
            throw new ConnectorRefusal("The table " + table + " has the engine " + engine.group(1)
                    + ", which cannot undo" + " half a load. Run ALTER TABLE " + table + " ENGINE = InnoDB.");
        }
    }

    /** Markers stay in the URL's database, so that one dump has them together with their rows. */
    @Override
    String staging(String name) throws SQLException {
        return url.ownSchema().isEmpty() || exists(name)
                ? name
                : quoted(url.ownSchema().get()) + "." + name;
    }

    @Override
    void createStaging(String name, String table, String declarations) throws SQLException {
        run("CREATE TABLE IF NOT EXISTS " + staging(name) + " (" + OWN_COLUMNS + ", " + declarations
                + ") ENGINE = InnoDB");
    }

    /** The outer join lets all columns be null. */
    @Override
    void createStaging(String name, String table, List<String> columns, Optional<String> mark) throws SQLException {
        run("CREATE TABLE IF NOT EXISTS " + staging(name) + " (" + OWN_COLUMNS
                + mark.map(", "::concat).orElse("") + ") ENGINE = InnoDB SELECT "
                + Load.each(columns, column -> "rondo_old." + column, ", ") + " FROM (SELECT 1) AS rondo_new LEFT JOIN "
                + table + " AS rondo_old ON 1 = 0 LIMIT 0");
    }

    @Override
    boolean dropStaging(String name) throws SQLException {
        String staging = staging(name);
        try {
            run("DROP TABLE IF EXISTS " + staging);
        } catch (ConnectorRefusal e) {
            if (!(e.getCause() instanceof SQLException cause) || cause.getErrorCode() != COMMAND_DENIED) {
                throw e;
            } else if (exists(staging)) {
                run("DELETE FROM " + staging);
                return false;
            }
        }
        return true;
    }

    @Override
    UnaryOperator<Object> encoder(SqlType column, ColumnType component) {
        return MariaDbValues.encoder(column, component);
    }

    @Override
    Batch newBatch(String staging, List<StagingTable.Column> columns) {
        return new InsertBatch(staging, StagingTable.names(columns));
    }

    @Override
    void createMarkerTable(List<String> targets) throws SQLException {
        run("CREATE TABLE IF NOT EXISTS rondo_commits (id VARCHAR(64) PRIMARY KEY, job TEXT NOT NULL,"
                + " state VARCHAR(16) NOT NULL, latest_call BIGINT NOT NULL, receipts LONGTEXT, ended DATETIME)"
                + " ENGINE = InnoDB");
    }

    @Override
    void takeOver(Marker marker, long call) throws SQLException {
        marker.createStore();
        String holder = holder(marker.id);
        marker.requireNoLaterCall(call);
        endSession(holder);
        if (!rows("SELECT GET_LOCK('" + marker.id + "', " + WAIT_SECONDS + ")")
                .get(0)
                .contains("1")) {
            throw new SQLException("Another call still holds the commit of " + job + ".");
        }
        lock = marker.id;
        marker.requireNoLaterCall(call);
        if (canPrepare()) {
            for (Branch branch : prepared(marker.id)) {
                run("XA ROLLBACK " + xid(branch));
            }
        }
        transaction(() -> marker.claim(call));
    }

    private String holder(String marker) throws SQLException {
        return rows("SELECT IS_USED_LOCK('" + marker + "')").get(0).get(0);
    }

    /** Waits for its end, since only then does a session let go of the transaction that it has prepared. */
    private void endSession(String id) throws SQLException {
        if (id == null) {
            return;
        }
        try {
            run("KILL " + id);
        } catch (SQLException e) {
            if (e.getErrorCode() != NO_SUCH_SESSION) {
                throw e;
            }
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        while (number("SELECT count(*) FROM information_schema.processlist WHERE id = " + id) > 0) {
            if (System.nanoTime() - end > 0) {
                throw new SQLException("The session " + id + " of an earlier call is still rolling back.");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    /** The table cannot be created or altered within the loading transaction, so this is the last moment. */
    @Override
    void afterChecks(Load load) throws SQLException {
        if (!load.change().definition().isEmpty() && !exists(load.table())) {
            run("CREATE TABLE IF NOT EXISTS " + load.table() + " ("
                    + load.change().definition() + ") ENGINE = InnoDB");
        }
        alter(load.table(), load.change().alterations());
    }

    @Override
    void enter(Load load) {}

    @Override
    long runDelete(Load load, String statement) throws SQLException {
        return new SelfReferences(this, load).delete(statement);
    }

    @Override
    long runInsert(Load load, String statement) throws SQLException {
        return new SelfReferences(this, load).insert(statement);
    }

    /** The staged rows have no index on the key, so they must lead the join. */
    @Override
    List<String> upsert(Load load, String source) {
        String assignments = load.assignments("rondo_old.", true);
        return assignments.isEmpty()
                ? List.of(load.insertMissing(source))
                : List.of(
                        "UPDATE " + source + " STRAIGHT_JOIN " + load.table() + " AS rondo_old ON " + load.supersedes()
                                + " SET " + assignments,
                        load.insertMissing(source));
    }

    @Override
    String deleteSuperseded(Load load, String source) {
        return "DELETE rondo_old FROM " + source + " STRAIGHT_JOIN " + load.table() + " AS rondo_old ON "
                + load.supersedes();
    }

    /** With {@code useAffectedRows}, an update does not count the rows that it leaves as they are. */
    @Override
    Written runUpsert(Load load) throws SQLException {
        return runUpsert(load, load.source(), load.sameKey());
    }

    @Override
    String latestRows() {
        return " LOCK IN SHARE MODE";
    }

    /** Views are refused, and there are no rules or policies. */
    @Override
    boolean mayDivert(String table) {
        return false;
    }

    @Override
    long rowsChanged() throws SQLException {
        return rows("SHOW SESSION STATUS WHERE Variable_name IN ('Handler_write', 'Handler_update', 'Handler_delete')")
                .stream()
                .mapToLong(row -> Long.parseLong(row.get(1)))
                .sum();
    }

    /**
     * MySQL lists prepared transactions only to administrators. MariaDB before 10.5 rolls them back with their session,
     * and Galera has none.
     */
    @Override
    boolean canPrepare() throws SQLException {
        DatabaseMetaData about = session.connection().getMetaData();
        return about.getDatabaseProductName().equals("MariaDB")
                && about.getDatabaseMajorVersion() * 100 + about.getDatabaseMinorVersion() >= 1005
                && !isOn("wsrep_on");
    }

    @Override
    boolean prepare(Branch branch, Work work) throws SQLException {
        isolate();
        run("XA START " + xid(branch));
        try {
            work.run();
            run("XA END " + xid(branch));
        } catch (SQLException | RuntimeException e) {
            quietly("XA END " + xid(branch));
            quietly("XA ROLLBACK " + xid(branch));
            throw e;
        }
        lock = null; // it stays, and shows the next call which session has the transaction
        run("XA PREPARE " + xid(branch));
        return true;
    }

    @Override
    boolean isPrepared(Branch branch) throws SQLException {
        return prepared(branch.marker()).contains(branch);
    }

    @Override
    void commit(Branch branch) throws SQLException {
        String holder = holder(branch.marker());
        if (isPrepared(branch)) {
            endSession(holder);
            run("XA COMMIT " + xid(branch));
        }
    }

    private List<Branch> prepared(String marker) throws SQLException {
        return rows("XA RECOVER").stream()
                .filter(row -> row.get(0).equals(Integer.toString(Branch.FORMAT))
                        && row.get(3).startsWith(marker))
                .map(row -> new Branch(
                        marker, HexFormat.fromHexDigitsToLong(row.get(3).substring(marker.length()))))
                .toList();
    }

    private static String xid(Branch branch) {
        return "'" + branch.marker() + "', '" + HexFormat.of().toHexDigits(branch.call()) + "', " + Branch.FORMAT;
    }

    @Override
    public void close() {
        if (lock != null) {
            quietly("DO RELEASE_LOCK('" + lock + "')");
        }
        if (hadSnapshotIsolation) {
            quietly("SET innodb_snapshot_isolation = ON");
        }
        quietly("SET sql_mode = @rondo_sql_mode, @rondo_sql_mode = NULL");
    }
}

package io.rondo.jdbc.mariadb;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.row.ColumnType;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.sql.QualifiedName;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.sql.SqlWords;
import io.rondo.jdbc.write.Batch;
import io.rondo.jdbc.write.Branch;
import io.rondo.jdbc.write.DeclaredTypes;
import io.rondo.jdbc.write.ExactTimes;
import io.rondo.jdbc.write.Grants;
import io.rondo.jdbc.write.InsertBatch;
import io.rondo.jdbc.write.Load;
import io.rondo.jdbc.write.Marker;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.StagingTable;
import io.rondo.jdbc.write.TableMarker;
import io.rondo.jdbc.write.Written;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.HashMap;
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
    private static final int STATEMENT_VALUES = 4096;
    private static final String PART = "(`(?:[^`]|``)+`|\"(?:[^\"]|\"\")+\"|[^\\s.`\"]+)";
    private static final Pattern NAME = Pattern.compile("\\s*(?:" + PART + "\\s*\\.\\s*)?" + PART + "\\s*");

    private static final int NO_SUCH_SESSION = 1094;
    private static final int DATABASE_DENIED = 1044;
    static final int COMMAND_DENIED = 1142;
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

    /** The codes for a value that it has changed, some of which even its strict mode lets pass. */
    private static final Set<Integer> CHANGED_VALUE = Set.of(1264, 1265, 1292, 1366, 1406);

    /** The character set of MariaDB and MySQL that holds the text of all others. */
    private static final String UNICODE = "utf8mb4";

    /** Both MariaDB and MySQL have these types, and take their values as they were read. */
    private static final Pattern OF_BOTH = Pattern.compile("(tiny|small|medium|big)?int|decimal|float|double|bit"
            + "|(var)?(char|binary)|(tiny|medium|long)?(text|blob)|enum|set|json|date|time|datetime|timestamp|year");

    private static final TableMarker.Syntax MARKER_SYNTAX = new TableMarker.Syntax(
            " ON DUPLICATE KEY UPDATE id = id", " FOR UPDATE", "receipts", "?", TableMarker.Syntax.WEEK_AGO);

    private final boolean isMariaDb;

    /** The SQL that names each staging table which has been found. */
    private final Map<String, String> stagingTables = new HashMap<>();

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
    public boolean isRefusal(SQLException e) {
        return REFUSALS.contains(e.getErrorCode());
    }

    @Override
    public long clockMillis() throws SQLException {
        return number("SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) DIV 1000");
    }

    /** All that are needed, since the catalog does not show a user the rights of its roles. */
    @Override
    public List<String> grantsFor(SQLException failure, Map<String, List<String>> targets) throws SQLException {
        if (failure.getErrorCode() != COMMAND_DENIED && failure.getErrorCode() != DATABASE_DENIED) {
            return List.of();
        }
        String account = session.texts("SELECT CURRENT_USER()").get(0);
        int at = account.lastIndexOf('@');
        String user = quoted(account.substring(0, at)) + "@" + quoted(account.substring(at + 1));
        String home = resolve(TableMarker.TABLE).schema();
        List<String> onOwnTables = List.of("SELECT", "INSERT", "UPDATE", "DELETE", "CREATE", "DROP");
        List<String> grants = new ArrayList<>(List.of(Grants.statement(onOwnTables, quoted(home) + ".*", user)));
        url.ownSchema().ifPresent(schema -> grants.add(Grants.statement(onOwnTables, quoted(schema) + ".*", user)));
        for (Map.Entry<String, List<String>> target : targets.entrySet()) {
            QualifiedName name = resolve(target.getKey());
            if (url.ownSchema().isEmpty()) { // its rows are staged beside it
                grants.add(Grants.statement(onOwnTables, quoted(name.schema()) + ".*", user));
            }
            if (!name.schema().equals(home)) {
                List<String> rights = new ArrayList<>(target.getValue());
                rights.addAll(rights.contains("SELECT") ? List.of("CREATE") : List.of("SELECT", "CREATE"));
                grants.add(Grants.statement(rights, quoted(name.schema()) + "." + quoted(name.table()), user));
            }
        }
        return grants.stream().distinct().toList();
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
    public void begin() throws SQLException {
        SessionZone.UTC.set(session); // a load leaves it in another
        isolate();
        run("START TRANSACTION");
    }

    /** Asks the catalog, since the driver would log a query that fails. */
    @Override
    public boolean exists(String table) throws SQLException {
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
    public QualifiedName resolve(String table) throws SQLException {
        Matcher name = NAME.matcher(table);
        if (!name.matches()) {
            throw new IllegalPlan(table + " is not the name of a table. Pass it through Jdbc.quoted.");
        }
        return new QualifiedName(
                name.group(1) == null ? session.texts("SELECT DATABASE()").get(0) : SqlWords.name(name.group(1)),
                SqlWords.name(name.group(2)));
    }

    @Override
    public Map<String, SqlType> columns(String table) throws SQLException {
        Map<String, SqlType> columns = new LinkedHashMap<>();
        for (List<String> row : rows("SHOW COLUMNS FROM " + table)) {
            columns.put(row.get(0), SqlType.of(row.get(1).replaceAll(" */\\*.*\\*/$", ""), false));
        }
        return columns;
    }

    @Override
    public String declare(ColumnType type, int keyColumns) {
        return MariaDbValues.declare(type, keyColumns, exactCollation("utf8mb4"));
    }

    @Override
    public Optional<String> declare(DeclaredTypes.Declared declared, String usual, boolean inKey) throws SQLException {
        SqlType type = declared.type();
        if (!OF_BOTH.matcher(type.kind()).matches()) {
            return hasType(type.text()) ? Optional.of(type.text()) : Optional.empty();
        } else if (type.kind().equals("timestamp")) { // an older server would make a bare one follow the clock
            return Optional.of(type + (inKey ? " DEFAULT CURRENT_" + type : " NULL"));
        }
        String charset = declared.charset();
        return Optional.of(type
                + (charset.equals(Catalog.DeclaredType.NO_CHARSET)
                        ? ""
                        : " CHARACTER SET " + charset + " COLLATE " + exactCollation(charset)));
    }

    @Override
    public boolean hasWholeSeconds() {
        return true;
    }

    @Override
    public String isFiner(String quoted, SqlType column) {
        return "MICROSECOND(" + quoted + ") % 1e" + (ExactTimes.MICRO_DIGITS - Math.max(0, column.size())) + " <> 0";
    }

    /** Without a collation, the values would be staged in the database's character set. */
    @Override
    public Optional<String> mirroredType(String table, String column, SqlType type, boolean grown, String charset)
            throws SQLException {
        if (charset.equals(UNICODE) && collation(table, column).matches(" COLLATE (?!utf8mb4|binary).*")) {
            return Optional.of(type + " COLLATE " + exactCollation(UNICODE));
        }
        return grown ? Optional.of(type + collation(table, column)) : Optional.empty();
    }

    @Override
    public List<String> addedByServer(String table) throws SQLException {
        return MariaDbColumn.names(new Relation(session, table), MariaDbColumn::isServersKey);
    }

    @Override
    public boolean isBinary(String table, StagingTable.Column column) {
        return column.type().kind().matches("(var)?binary|(tiny|medium|long)?blob");
    }

    /** The collation by which only equal texts are equal. Outside utf8mb4, MySQL's ignores spaces at the end. */
    private String exactCollation(String charset) {
        return charset + (isMariaDb ? "_nopad_bin" : charset.equals("utf8mb4") ? "_0900_bin" : "_bin");
    }

    /** Whether a plugin gives the server this type. */
    private boolean hasType(String type) throws SQLException {
        return !session.texts(
                        "SELECT 1 FROM information_schema.plugins WHERE plugin_type = 'DATA TYPE' AND plugin_name = ?",
                        type)
                .isEmpty();
    }

    @Override
    public List<String> generatedColumns(String table) throws SQLException {
        return MariaDbColumn.names(new Relation(session, table), MariaDbColumn::isGenerated);
    }

    @Override
    public List<String> requiredColumns(String table) throws SQLException {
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
    public List<String> refusingNull(String table) throws SQLException {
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
    public List<String> checks(String table) throws SQLException {
        String definition = rows("SHOW CREATE TABLE " + table).get(0).get(1);
        List<String> checks = SqlWords.checks(definition.replaceAll("(?<!\\\\)((?:\\\\\\\\)*+)\\\\'", "$1''"));
        return checks.isEmpty() || mayHaveTrigger(table, BEFORE_ROW) ? List.of() : checks;
    }

    @Override
    public String collation(String table, String column) throws SQLException {
        return rows("SHOW FULL COLUMNS FROM " + table).stream()
                .filter(row -> row.get(0).equals(column) && row.get(2) != null)
                .map(row -> " COLLATE " + row.get(2))
                .collect(Collectors.joining());
    }

    /** MODIFY drops what it does not repeat, such as a default or a collation. */
    @Override
    public String alteration(String table, String column, Optional<String> type, boolean relaxed) throws SQLException {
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
    public void requireTransactional(String table) throws SQLException {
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

    /** Where it has been created. Markers stay in the URL's database, so that one dump has them together with their rows. */
    @Override
    public String staging(String name) throws SQLException {
        if (!stagingTables.containsKey(name)) {
            List<String> found = exists(name)
                    ? List.of(name)
                    : session
                            .texts("SELECT table_schema FROM information_schema.tables WHERE table_name = ?", name)
                            .stream()
                            .map(schema -> quoted(schema) + "." + name)
                            .toList();
            if (found.isEmpty()) {
                return name;
            }
            stagingTables.put(name, found.get(0));
        }
        return stagingTables.get(name);
    }

    @Override
    public void createStaging(String name, String table, String declarations) throws SQLException {
        createBeside(table, name, " (" + OWN_COLUMNS + ", " + declarations + ") ENGINE = InnoDB");
    }

    /** The outer join lets all columns be null. */
    @Override
    public void createStaging(String name, String table, List<String> columns, Optional<String> mark)
            throws SQLException {
        createBeside(
                table,
                name,
                " (" + OWN_COLUMNS
                        + mark.map(", "::concat).orElse("") + ") ENGINE = InnoDB SELECT "
                        + Load.each(columns, column -> "rondo_old." + column, ", ")
                        + " FROM (SELECT 1) AS rondo_new LEFT JOIN "
                        + table + " AS rondo_old ON 1 = 0 LIMIT 0");
    }

    /** Only those who may read a whole database can read a new table there, and they can read the target too. */
    private void createBeside(String table, String name, String definition) throws SQLException {
        String schema = url.ownSchema().isPresent()
                ? url.ownSchema().get()
                : resolve(table).schema();
        String present = staging(name);
        run("CREATE TABLE IF NOT EXISTS " + (exists(present) ? present : quoted(schema) + "." + name) + definition);
    }

    @Override
    public boolean dropStaging(String name) throws SQLException {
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
    public UnaryOperator<Object> encoder(SqlType column, ColumnType component) {
        return MariaDbValues.encoder(column, component);
    }

    @Override
    public String stagedOrder(String name) {
        return "rondo_row";
    }

    @Override
    public boolean hasChangedValue(SQLWarning warning) {
        return CHANGED_VALUE.contains(warning.getErrorCode());
    }

    @Override
    public String withoutStaging(String message, String name) {
        return message.replaceAll("`[^`]*`\\.`" + name + "`\\.", "");
    }

    @Override
    public Batch newBatch(String staging, List<StagingTable.Column> columns) {
        return new InsertBatch(staging, StagingTable.names(columns), STATEMENT_VALUES);
    }

    @Override
    public TableMarker.Syntax markerSyntax() {
        return MARKER_SYNTAX;
    }

    @Override
    public void createMarkerTable(List<String> targets) throws SQLException {
        run("CREATE TABLE IF NOT EXISTS rondo_commits (id VARCHAR(64) PRIMARY KEY, job TEXT NOT NULL,"
                + " state VARCHAR(16) NOT NULL, latest_call BIGINT NOT NULL, receipts LONGTEXT, ended DATETIME)"
                + " ENGINE = InnoDB");
    }

    @Override
    public void takeOver(Marker marker, long call) throws SQLException {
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
    public void afterChecks(Load load) throws SQLException {
        if (!load.change().definition().isEmpty() && !exists(load.table())) {
            run("CREATE TABLE IF NOT EXISTS " + load.table() + " ("
                    + load.change().definition() + ") ENGINE = InnoDB");
        }
        alter(load.table(), load.change().alterations());
    }

    @Override
    public void enter(Load load) {}

    @Override
    public long runDelete(Load load, String statement) throws SQLException {
        return new SelfReferences(this, load).delete(statement);
    }

    @Override
    public long runInsert(Load load, String statement) throws SQLException {
        return new SelfReferences(this, load).insert(statement);
    }

    /** The staged rows have no index on the key, so they must lead the join. */
    @Override
    public List<String> upsert(Load load, String source) {
        String assignments = load.assignments("rondo_old.", true);
        return assignments.isEmpty()
                ? List.of(load.insertMissing(source))
                : List.of(
                        "UPDATE " + source + " STRAIGHT_JOIN " + load.table() + " AS rondo_old ON " + load.supersedes()
                                + " SET " + assignments,
                        load.insertMissing(source));
    }

    @Override
    public String deleteSuperseded(Load load, String source) {
        return "DELETE rondo_old FROM " + source + " STRAIGHT_JOIN " + load.table() + " AS rondo_old ON "
                + load.supersedes();
    }

    /** With {@code useAffectedRows}, an update does not count the rows that it leaves as they are. */
    @Override
    public Written runUpsert(Load load) throws SQLException {
        return runUpsert(load, load.source(), load.sameKey());
    }

    @Override
    public String latestRows() {
        return " LOCK IN SHARE MODE";
    }

    /** Views are refused, and there are no rules or policies. */
    @Override
    public boolean mayDivert(String table) {
        return false;
    }

    @Override
    public long rowsChanged() throws SQLException {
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
    public boolean canPrepare() throws SQLException {
        DatabaseMetaData about = session.connection().getMetaData();
        return about.getDatabaseProductName().equals("MariaDB")
                && about.getDatabaseMajorVersion() * 100 + about.getDatabaseMinorVersion() >= 1005
                && !isOn("wsrep_on");
    }

    @Override
    public boolean prepare(Branch branch, Work work) throws SQLException {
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
    public boolean isPrepared(Branch branch) throws SQLException {
        return prepared(branch.marker()).contains(branch);
    }

    @Override
    public void commit(Branch branch) throws SQLException {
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

package io.rondo.jdbc.sqlite;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.sql.QualifiedName;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.sql.SqlWords;
import io.rondo.jdbc.write.Batch;
import io.rondo.jdbc.write.DeclaredTypes;
import io.rondo.jdbc.write.ExactValues;
import io.rondo.jdbc.write.InsertBatch;
import io.rondo.jdbc.write.Load;
import io.rondo.jdbc.write.LoadRules;
import io.rondo.jdbc.write.Marker;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.StagingTable;
import io.rondo.jdbc.write.TableMarker;
import io.rondo.jdbc.write.Written;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Writes to SQLite. A file has one writer at a time, who may have to wait for all readers. So the staging tables are in
 * a file of their own beside the database, and tasks can read the one while they fill the other.
 */
final class SqliteServer extends Server {
    private static final String STAGING = "rondo_staging";
    private static final int BUSY_MILLIS = 30_000;

    /** A longer statement is slow to compile, and its copies of the values outgrow the processor's cache. */
    private static final int STATEMENT_VALUES = 256;

    /** Each page is a system call. */
    private static final int STAGING_PAGE_BYTES = 1 << 15;

    /** The codes of bad SQL, a read-only file, a value that is too long, a constraint, and a wrong type. */
    private static final Set<Integer> REFUSALS = Set.of(1, 8, 18, 19, 20);

    private static final int CONSTRAINT = 19;
    private static final String INDEXED_COLUMNS = "SELECT name FROM pragma_table_info(?) WHERE pk"
            + " UNION SELECT c.name FROM pragma_index_list(?) i, pragma_index_info(i.name) c WHERE c.name NOT NULL";

    private static final TableMarker.Syntax MARKER_SYNTAX =
            new TableMarker.Syntax("", "", "receipts", "?", "datetime('now', '-7 days')");

    /** The writers of one process queue for a staging file. SQLite would let them sleep while the file is free. */
    private static final List<Lock> TURNS =
            Stream.<Lock>generate(() -> new ReentrantLock(true)).limit(64).toList();

    private final Path file;
    private final Path stagingFile;

    /** The loads whose targets the current transaction has created. */
    private final Set<Load> creating = new HashSet<>();

    private boolean attached;
    private long brokenReferences = -1;

    SqliteServer(Session session, JdbcUrl url, String job) throws SQLException {
        super(session, url, job);
        run("PRAGMA busy_timeout = " + Math.max(BUSY_MILLIS, number("PRAGMA busy_timeout")));
        String path = rows("PRAGMA database_list").get(0).get(2);
        if (path == null || path.isEmpty()) {
            throw new IllegalPlan("A database in memory ends with its connection. Name a file: jdbc:sqlite:shop.db.");
        }
        this.file = Path.of(path);
        this.stagingFile = Path.of(path + "-rondo-" + UUID.nameUUIDFromBytes(job.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public boolean isRefusal(SQLException e) {
        return REFUSALS.contains(e.getErrorCode());
    }

    @Override
    public boolean isViolation(SQLException e) {
        return e.getErrorCode() == CONSTRAINT;
    }

    @Override
    public long clockMillis() {
        return System.currentTimeMillis();
    }

    /** A transaction that has read cannot wait for its turn to write, so it takes its turn first. */
    @Override
    public void begin() throws SQLException {
        creating.clear();
        run("BEGIN IMMEDIATE");
    }

    /** Only a commit checks deferred keys. The database may have broken references from before. */
    @Override
    public void checkDeferred() throws SQLException {
        if (brokenReferences >= 0 && countBrokenReferences() > brokenReferences) {
            throw new ConnectorRefusal("The job's rows break a deferred foreign key.");
        }
    }

    private long countBrokenReferences() throws SQLException {
        return number("SELECT count(*) FROM pragma_foreign_key_check");
    }

    @Override
    public void rehearse(Work work) throws SQLException {
        boolean defers = number("PRAGMA foreign_keys") == 1
                && number("SELECT count(*) FROM sqlite_master WHERE type = 'table' AND sql LIKE '%DEFERRED%'") > 0;
        super.rehearse(() -> {
            brokenReferences = defers ? countBrokenReferences() : -1;
            work.run();
        });
    }

    @Override
    public boolean exists(String table) throws SQLException {
        try {
            run("SELECT 1 FROM " + table + " WHERE 0");
            return true;
        } catch (ConnectorRefusal e) {
            if (e.getMessage().contains("no such table")) {
                return false;
            }
            throw e;
        }
    }

    /** A table that is made from a query shows the affinities of its columns, which are all that SQLite knows. */
    @Override
    public Map<String, SqlType> columns(String table) throws SQLException {
        run("CREATE TEMP TABLE rondo_shape AS SELECT * FROM " + table + " WHERE 0");
        Map<String, SqlType> columns = new LinkedHashMap<>();
        for (List<String> row : rows("PRAGMA temp.table_info(rondo_shape)")) {
            columns.put(row.get(1), SqlType.of(row.get(2), false));
        }
        run("DROP TABLE temp.rondo_shape");
        return columns;
    }

    static String bareName(String table) {
        List<String> words = SqlWords.of(table);
        return SqlWords.name(words.get(words.size() - 1));
    }

    @Override
    public List<String> generatedColumns(String table) throws SQLException {
        return session.texts("SELECT name FROM pragma_table_xinfo(?) WHERE hidden > 1", bareName(table));
    }

    /** An INTEGER PRIMARY KEY takes a null for the next number, and a conflict clause may take it for the default. */
    @Override
    public List<String> refusingNull(String table) throws SQLException {
        String name = bareName(table);
        return session.texts(
                "SELECT name FROM pragma_table_info(?) WHERE [notnull] AND NOT (pk AND type LIKE 'integer') AND NOT EXISTS"
                        + " (SELECT 1 FROM sqlite_master WHERE tbl_name = ? COLLATE NOCASE AND (type = 'trigger' OR sql LIKE '%ON CONFLICT%'))",
                name, name);
    }

    /** A staging table lacks the target's collations, and a trigger may skip a row. */
    @Override
    public List<String> checks(String table) throws SQLException {
        return SqlWords.checks(String.join(
                "",
                session.texts(
                        "SELECT sql FROM sqlite_master t WHERE type = 'table' AND name = ? COLLATE NOCASE AND sql NOT LIKE '%COLLATE%'"
                                + " AND NOT EXISTS (SELECT 1 FROM sqlite_master WHERE tbl_name = t.name COLLATE NOCASE AND type = 'trigger')",
                        bareName(table))));
    }

    /** Case counts in no name. */
    @Override
    public QualifiedName resolve(String table) {
        List<String> words = SqlWords.of(table.toLowerCase(Locale.ROOT));
        return new QualifiedName(
                words.size() > 2 ? SqlWords.name(words.get(0)) : "main", SqlWords.name(words.get(words.size() - 1)));
    }

    @Override
    public String declare(ColumnType type, int keyColumns) {
        return SqliteValues.declare(type);
    }

    @Override
    public Optional<String> declare(DeclaredTypes.Declared declared, String usual, boolean inKey) {
        return affinity(declared.type().text()).equals(affinity(usual))
                ? Optional.of(declared.type().toString())
                : Optional.empty();
    }

    /** A decimal that may have too many digits is staged as text. It stays text only if one has. */
    @Override
    public String fitted(String table, RowType.Field field, String declared, String staged) throws SQLException {
        if (!(field.type() instanceof ScalarType decimal)
                || decimal.kind() != ScalarType.Kind.DECIMAL
                || !declared.equals("TEXT")) {
            return declared;
        }
        String column = quoted(field.name());
        if (rows("SELECT 1 FROM " + staged + " WHERE NOT " + SqliteValues.isKeptAsNumber(column) + " LIMIT 1")
                .isEmpty()) {
            return SqliteValues.declareNumber(decimal);
        }
        Connectors.notice("The new column " + field.name() + " of " + table
                + " is TEXT, since SQLite's numbers keep only " + ExactValues.DOUBLE_DIGITS
                + " digits. SQL compares its values as text. For a column of numbers, round them.");
        return declared;
    }

    @Override
    public String isFiner(String quoted, SqlType column) {
        return "NOT " + SqliteValues.isKeptAsNumber(quoted);
    }

    /** SQLite's rule for how a column converts values. One whose values do not fit its type needs another affinity. */
    private static String affinity(String type) {
        return Stream.of("int", "char|clob|text", "blob", "real|floa|doub")
                .filter(words -> type.matches("(?i).*(" + words + ").*"))
                .findFirst()
                .orElse("");
    }

    @Override
    public boolean hasWidths() {
        return false;
    }

    @Override
    public boolean takesTextForNumber(SqlType column, ColumnType component) {
        return column.name().matches("int|real")
                && component instanceof ScalarType scalar
                && scalar.kind() == ScalarType.Kind.STRING;
    }

    /** No column can change its type, so a new one takes its values and its name. */
    @Override
    public List<String> alterations(String table, String column, Optional<String> type, boolean relaxed)
            throws SQLException {
        if (type.isEmpty()) {
            return super.alterations(table, column, type, relaxed);
        }
        String name = bareName(table);
        if (session.texts(INDEXED_COLUMNS, name, name).contains(column)) {
            throw new IllegalPlan("The column " + column + " of " + table
                    + " holds numbers, but the source needs text, and SQLite cannot change"
                    + " the type of a column in a key or an index. Drop the index, or run DROP TABLE " + table
                    + " to have it copied anew.");
        }
        String alter = "ALTER TABLE " + table;
        return List.of(
                alter + " ADD COLUMN rondo_retyped " + type.get(),
                "UPDATE " + table + " SET rondo_retyped = " + SqliteValues.asText(quoted(column)),
                alter + " DROP COLUMN " + quoted(column),
                alter + " RENAME COLUMN rondo_retyped TO " + quoted(column));
    }

    /** A BLOB has the affinity of a column without a type. */
    @Override
    public boolean isBinary(String table, StagingTable.Column column) throws SQLException {
        return column.type().name().isEmpty()
                && Clause.of("PRAGMA table_info(" + table + ")")
                        .query(
                                session,
                                row -> quoted(row.getString("name")).equals(column.quoted())
                                        && row.getString("type").equalsIgnoreCase("blob"))
                        .contains(true);
    }

    @Override
    public String staging(String name) throws SQLException {
        if (!attached) {
            if (!Files.exists(stagingFile)) {
                throw new ConnectorRefusal(
                        "The staging file " + stagingFile + " is missing. The job has ended, or its tasks"
                                + " do not all see one database: give an absolute path, on a disk that all workers share.");
            }
            // The mode keeps a late call from making the file anew.
            session.execute("ATTACH ? AS " + STAGING, stagingFile.toUri() + "?mode=rw");
            attached = true;
        }
        return STAGING + "." + name;
    }

    private String createStagingTable(String name) throws SQLException {
        try {
            if (!Files.exists(stagingFile)) {
                createStagingFile();
            }
        } catch (IOException e) {
            throw new SQLException("The staging file " + stagingFile + " cannot be created: " + e.getMessage(), e);
        }
        String table = staging(name);
        run("PRAGMA " + STAGING + ".page_size = " + STAGING_PAGE_BYTES);
        return "CREATE TABLE IF NOT EXISTS " + table;
    }

    /** Those who may not read the database may not open this file either, not even while it is empty. */
    private void createStagingFile() throws IOException {
        if (Files.getFileAttributeView(file, PosixFileAttributeView.class) == null) {
            Files.createFile(stagingFile);
            return;
        }
        PosixFileAttributes database = Files.readAttributes(file, PosixFileAttributes.class);
        Files.createFile(
                stagingFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        String mode = PosixFilePermissions.toString(database.permissions());
        try {
            Files.getFileAttributeView(stagingFile, PosixFileAttributeView.class)
                    .setGroup(database.group());
        } catch (FileSystemException notInThatGroup) {
            mode = mode.substring(0, 3) + mode.substring(6).repeat(2); // the file's group gets what all others have
        }
        Files.setPosixFilePermissions(stagingFile, PosixFilePermissions.fromString(mode));
    }

    @Override
    public void createStaging(String name, String table, String declarations) throws SQLException {
        run(createStagingTable(name) + " (rondo_attempt INTEGER, " + declarations + ")");
    }

    @Override
    public void createStaging(String name, String table, List<String> columns, Optional<String> mark)
            throws SQLException {
        run(createStagingTable(name) + " AS SELECT 0 AS rondo_attempt, " + String.join(", ", columns) + " FROM " + table
                + " WHERE 0");
        addMark(name, mark);
    }

    @Override
    public boolean dropStaging(String name) throws SQLException {
        try {
            Files.deleteIfExists(Path.of(stagingFile + "-journal"));
            Files.deleteIfExists(stagingFile);
            return true;
        } catch (IOException e) {
            throw new SQLException("The staging file " + stagingFile + " cannot be removed: " + e.getMessage(), e);
        }
    }

    @Override
    public UnaryOperator<Object> encoder(SqlType column, ColumnType component) {
        return SqliteValues.encoder(column, component);
    }

    @Override
    public String stagedOrder(String name) {
        return "_rowid_";
    }

    /** Commits are slow, and an immediate transaction would lock the database too. */
    @Override
    public void insertStaged(Work inserts) throws SQLException {
        Lock turn = TURNS.get(Math.floorMod(stagingFile.hashCode(), TURNS.size()));
        turn.lock();
        try {
            run("BEGIN");
            orRollBack(() -> {
                inserts.run();
                run("COMMIT");
            });
        } finally {
            turn.unlock();
        }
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
        run("CREATE TABLE IF NOT EXISTS rondo_commits (id TEXT PRIMARY KEY, job TEXT NOT NULL, state TEXT NOT NULL,"
                + " latest_call INTEGER NOT NULL, receipts TEXT, ended TEXT)");
    }

    /** No session can end another, so this waits for an earlier call's transaction, or for the end of its process. */
    @Override
    public void takeOver(Marker marker, long call) throws SQLException {
        marker.createStore();
        transaction(() -> marker.claim(call));
    }

    /** Staging tables lack collations, and a compound query has those of its first part. */
    @Override
    public String comparable(Load load) throws SQLException {
        return exists(load.table()) && load.change().alterations().isEmpty()
                ? "(SELECT " + load.columnList()
                        + (load.change().deletesMarked() ? ", 0 AS " + StagingTable.MARKED : "") + " FROM "
                        + load.table() + " WHERE 0 UNION ALL " + load.newest()
                        + " LIMIT -1 OFFSET 0) AS rondo_new" // the offset keeps the parts from being queried one by one
                : super.comparable(load);
    }

    @Override
    public void enter(Load load) throws SQLException {
        if (!load.change().definition().isEmpty() && !exists(load.table())) {
            run("CREATE TABLE " + load.table() + " (" + load.change().definition() + ")");
            creating.add(load);
        }
        alter(load.table(), load.change().alterations());
    }

    /** A table that the job creates has no constraints but NOT NULL and its key, and those take only a query. */
    @Override
    public boolean provesAccepted(List<Load> loads) throws SQLException {
        for (Load load : loads) {
            boolean onlyInserts = load.appends() || load.change().replaced().equals(LoadRules.ALL_ROWS);
            if (!creating.contains(load) || !onlyInserts || !hasStagedTypes(load) || !fitsNewTable(load)) {
                return false;
            }
        }
        return true;
    }

    /** A {@linkplain #fitted fitted} column counts too, unless it is in the key: as texts, 1.5 and 1.50 differ. */
    private boolean hasStagedTypes(Load load) throws SQLException {
        Map<String, SqlType> created = columns(load.table());
        List<String> key = keyOf(bareName(load.table()));
        return created.keySet().equals(load.types().keySet())
                && created.entrySet().stream()
                        .allMatch(
                                column -> column.getValue().equals(load.types().get(column.getKey()))
                                        || (column.getValue().name().equals("num") && !key.contains(column.getKey())));
    }

    private List<String> keyOf(String table) throws SQLException {
        return session.texts("SELECT name FROM pragma_table_info(?) WHERE pk", table);
    }

    /** Evidence: the staging table has as many rows as the receipts say, and as many of them meet the constraints. */
    private boolean fitsNewTable(Load load) throws SQLException {
        String table = bareName(load.table());
        StringBuilder fits = new StringBuilder("CASE WHEN 0 THEN NULL");
        for (String column : session.texts("SELECT name FROM pragma_table_info(?) WHERE [notnull]", table)) {
            fits.append(" WHEN " + quoted(column) + " IS NULL THEN NULL");
        }
        // Such a key may be the row's own number.
        for (String column :
                session.texts("SELECT name FROM pragma_table_info(?) WHERE pk AND type LIKE 'integer'", table)) {
            fits.append(" WHEN typeof(" + quoted(column) + ") <> 'integer' THEN NULL");
        }
        List<String> counts = rows("SELECT count(*), count(" + fits + " ELSE 1 END) FROM " + load.source())
                .get(0);
        String key = Load.each(keyOf(table), this::quoted, ", ");
        return counts.stream().allMatch(Long.toString(load.rows())::equals)
                && (key.isEmpty()
                        || rows("SELECT 1 FROM " + load.source() + " GROUP BY " + key + " HAVING count(*) > 1 LIMIT 1")
                                .isEmpty());
    }

    @Override
    public List<String> upsert(Load load, String source) {
        String assignments = load.assignments("", false);
        return assignments.isEmpty()
                ? List.of(load.insertMissing(source))
                : List.of(
                        "UPDATE " + load.table() + " AS rondo_old SET " + assignments + " FROM " + source + " WHERE "
                                + load.supersedes(),
                        load.insertMissing(source));
    }

    @Override
    public String deleteSuperseded(Load load, String source) {
        List<String> key = load.change().key();
        return "DELETE FROM " + load.table() + " WHERE (" + String.join(", ", key) + ") IN (SELECT "
                + Load.each(key, column -> "rondo_old." + column, ", ") + " FROM " + source + " JOIN " + load.table()
                + " AS rondo_old ON " + load.supersedes() + ")";
    }

    /** SQLite adds decimals and large whole numbers as doubles, so the sums are made here, in a copy of the rows. */
    @Override
    public Written runUpsert(Load load) throws SQLException {
        String settled = load.sameKey() + " AND " + load.changesNothing("%s IS %s COLLATE BINARY", false);
        if (load.change().added().isEmpty()) {
            return runUpsert(load, load.source(), settled);
        }
        run("CREATE TEMP TABLE rondo_sums AS " + load.select());
        for (Map.Entry<String, SqlType> column : load.types().entrySet()) {
            if (load.change().added().contains(quoted(column.getKey()))) {
                addOldValues(load, quoted(column.getKey()), column.getValue());
            }
        }
        Written written = runUpsert(load, "rondo_sums AS rondo_new", settled);
        run("DROP TABLE temp.rondo_sums");
        return written;
    }

    @Override
    public boolean mayDivert(String table) throws SQLException {
        return number("SELECT count(*) FROM sqlite_master WHERE type = 'trigger'") > 0;
    }

    @Override
    public long rowsChanged() throws SQLException {
        return number("SELECT total_changes()");
    }

    private void addOldValues(Load load, String column, SqlType type) throws SQLException {
        try (Statement select = session.connection().createStatement();
                PreparedStatement update = session.connection()
                        .prepareStatement("UPDATE rondo_sums SET " + column + " = ? WHERE rowid = ?")) {
            ResultSet pairs = select.executeQuery("SELECT rondo_new.rowid, rondo_old." + column + ", rondo_new."
                    + column + " FROM rondo_sums AS rondo_new CROSS JOIN " + load.table() + " AS rondo_old ON "
                    + load.sameKey());
            long previous = 0;
            while (pairs.next()) {
                if (pairs.getLong(1) == previous) {
                    throw new ConnectorRefusal("The table " + load.table() + " has several rows with one key, so it is"
                            + " unclear which to add to. Remove the duplicates.");
                }
                previous = pairs.getLong(1);
                update.setObject(1, SqliteValues.sum(pairs.getObject(2), pairs.getObject(3), type));
                update.setLong(2, previous);
                update.execute();
            }
        } catch (BadValue e) {
            throw new IllegalPlan(
                    "A sum for " + load.table() + " cannot be written: "
                            + e.in(column).getMessage() + ".",
                    e);
        }
    }

    @Override
    public void close() {
        if (attached) {
            quietly("DETACH " + STAGING);
        }
    }
}

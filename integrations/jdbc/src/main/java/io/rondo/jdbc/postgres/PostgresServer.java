package io.rondo.jdbc.postgres;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.formats.row.ColumnType;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.sql.QualifiedName;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.sql.SqlWords;
import io.rondo.jdbc.write.Batch;
import io.rondo.jdbc.write.Branch;
import io.rondo.jdbc.write.DeclaredTypes;
import io.rondo.jdbc.write.Load;
import io.rondo.jdbc.write.Marker;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.StagingTable;
import io.rondo.jdbc.write.TableMarker;
import io.rondo.jdbc.write.Written;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes to PostgreSQL. Settings and locks last for one transaction, so a pooler may give each to another connection.
 *
 * <p>A publication of all tables, or of the schema, would send the job's own tables to subscribers that lack them,
 * which then stop. There the marker is a {@link CommentMarker}, and staging tables are unlogged. A crash empties those,
 * so rows that must wait for the decision are first copied to a materialized view, which is logged but never published.
 */
final class PostgresServer extends Server {
    static final String LOCK_TIMEOUT_STATE = "55P03";
    private static final String NO_SCHEMA_STATE = "3F000";
    private static final int TAKEOVER_TRIES = 10;
    private static final int ALTER_WAIT_SECONDS = 5;

    /** The transaction has used NOTIFY or a temporary table, or too many are prepared. */
    private static final Set<String> UNPREPARABLE_STATES = Set.of("0A000", "53200");

    /** Lifts the limits for one transaction, as pg_dump does. Only versions from 17 have the last. */
    static final String WITHOUT_TIME_LIMITS = "SET LOCAL statement_timeout = 0;"
            + " SELECT set_config('transaction_timeout', '0', true)"
            + " WHERE current_setting('transaction_timeout', true) <> '0'";

    private static final Pattern MOVING_LITERAL = Pattern.compile("'\\s*(now|today|tomorrow|yesterday)\\b[^']*'");

    /** Follows domains and arrays down to the type that reads the values. */
    private static final String COLUMNS = """
            WITH RECURSIVE c AS (
              SELECT attnum, attname, atttypid AS id, atttypmod AS mod, false AS list, 0 AS depth FROM pg_attribute
              WHERE attrelid = CAST(CAST(? AS text) AS regclass) AND attnum > 0 AND NOT attisdropped
              UNION ALL
              SELECT attnum, attname, CASE typtype WHEN 'd' THEN typbasetype ELSE typelem END,
                CASE typtype WHEN 'd' THEN typtypmod ELSE mod END, list OR typtype <> 'd', depth + 1
              FROM c JOIN pg_type ON pg_type.oid = id WHERE typtype = 'd' OR typcategory = 'A')
            SELECT DISTINCT ON (attnum) attname, format_type(id, mod), list FROM c ORDER BY attnum, depth DESC""";

    /** Partitions, children and the tables behind a view may have triggers of their own. */
    private static final String MAY_DIVERT = """
            (SELECT relkind <> 'r' OR relhassubclass OR relhasrules OR relrowsecurity
               OR EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal)
             FROM pg_class c WHERE oid = %s::regclass)""";

    /** The bits 7 of a trigger's type mean BEFORE INSERT FOR EACH ROW, and 19 the same for UPDATE. */
    private static final String TAKES_ROWS_UNCHANGED = """
            c.oid = to_regclass(?) AND NOT relhasrules
              AND NOT EXISTS (SELECT FROM pg_trigger WHERE (tgtype & 7 = 7 OR tgtype & 19 = 19)
                AND (tgrelid = c.oid OR tgrelid IN (SELECT relid FROM pg_partition_tree(c.oid))))""";

    private static final String ROWS_CHANGED = """
            SELECT coalesce(sum(pg_stat_get_xact_tuples_inserted(oid) + pg_stat_get_xact_tuples_updated(oid)
              + pg_stat_get_xact_tuples_deleted(oid)), 0)
            FROM pg_class WHERE relkind = 'r' AND relnamespace <> 'pg_catalog'::regnamespace""";

    /** The rights that others have on a relation of this user. The role "public" stands for all. */
    private static final String GRANTS = """
            SELECT privilege_type, quote_ident(role) FROM (
              SELECT privilege_type, coalesce(rolname, 'public') AS role
              FROM pg_class c CROSS JOIN aclexplode(relacl) LEFT JOIN pg_roles r ON r.oid = grantee
              WHERE c.oid = %s::regclass AND grantee <> relowner AND pg_has_role(relowner, 'USAGE')) AS grants
            WHERE %s""";

    /** A user's type may differ in the target, or be dropped with the source's schema. The reg types name the source's objects. */
    private static final String IS_STANDARD = """
            SELECT 1 FROM pg_type t WHERE oid = to_regtype(?) AND typname !~ '^reg' AND typtype <> 'c'
              AND (typnamespace = 'pg_catalog'::regnamespace
                OR EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_type'::regclass AND objid = t.oid AND deptype = 'e'))""";

    private static final TableMarker.Syntax MARKER_SYNTAX = new TableMarker.Syntax(
            " ON CONFLICT DO NOTHING",
            " FOR UPDATE",
            "array_to_string(receipts, chr(10))",
            "string_to_array(?, chr(10))",
            TableMarker.Syntax.WEEK_AGO);

    /** How a transaction is to end. */
    private enum Ending {
        COMMIT,
        ROLLBACK,
        PREPARE
    }

    private final String name;
    final PostgresSchemas schemas;

    /** The targets that the current transaction has created. */
    private final Set<String> created = new HashSet<>();

    private Ending ending = Ending.COMMIT;

    PostgresServer(Session session, JdbcUrl url, String job, String name) {
        super(session, url, job);
        this.name = name;
        this.schemas = new PostgresSchemas(session, url);
    }

    static String literal(String text) {
        return (text.contains("\\") ? "E'" : "'") + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** The SQL state of a failure, also of one that has become a refusal. */
    static String stateOf(Exception e) {
        Throwable cause = e instanceof ConnectorRefusal ? e.getCause() : e;
        return cause instanceof SQLException failure ? String.valueOf(failure.getSQLState()) : "";
    }

    boolean holds(String condition) throws SQLException {
        return number("SELECT CASE WHEN " + condition + " THEN 1 ELSE 0 END") == 1;
    }

    /** Such as a change to a published table that has no replica identity, or an index entry that is too long. */
    @Override
    public boolean isRefusal(SQLException e) {
        return "55000".equals(e.getSQLState()) || "54000".equals(e.getSQLState());
    }

    @Override
    public long clockMillis() throws SQLException {
        return number("SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint");
    }

    @Override
    public List<String> grantsFor(SQLException failure, Map<String, List<String>> targets) throws SQLException {
        return Set.of(Session.NO_PRIVILEGE, NO_SCHEMA_STATE).contains(stateOf(failure))
                ? PostgresGrants.lacking(session, url, targets)
                : List.of();
    }

    /**
     * The name lets a later call end the transaction. Its commit is durable whatever the server's default is. A time
     * limit would cancel each try to publish, after the decision.
     */
    @Override
    public void begin() throws SQLException {
        created.clear();
        ending = Ending.COMMIT;
        run("BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL TimeZone = 'UTC'; SET LOCAL application_name = "
                + literal(name) + "; SELECT set_config('synchronous_commit', 'on', true)"
                + " WHERE current_setting('synchronous_commit') = 'off'; " + WITHOUT_TIME_LIMITS);
    }

    @Override
    public void rehearse(Work work) throws SQLException {
        super.rehearse(() -> {
            ending = Ending.ROLLBACK;
            work.run();
        });
    }

    @Override
    public void checkDeferred() throws SQLException {
        run("SET CONSTRAINTS ALL IMMEDIATE");
    }

    @Override
    public boolean exists(String table) throws SQLException {
        return holds("to_regclass(" + literal(table) + ") IS NOT NULL");
    }

    @Override
    public QualifiedName resolve(String table) throws SQLException {
        return schemas.resolve(table);
    }

    @Override
    public List<String> identity(String table) throws SQLException {
        List<String> words = rows("SELECT oid || '/' || to_regclass(" + literal(markerTable(List.of(table)))
                        + ")::oid, to_regclass(" + literal(table)
                        + ")::oid FROM pg_database WHERE datname = current_database()")
                .get(0);
        return words.get(0) == null ? List.of() : words;
    }

    @Override
    public Map<String, SqlType> columns(String table) throws SQLException {
        return columns(session, table);
    }

    static Map<String, SqlType> columns(Session session, String table) throws SQLException {
        Map<String, SqlType> columns = new LinkedHashMap<>();
        session.query(
                row -> columns.put(row.getString(1), SqlType.of(row.getString(2), row.getBoolean(3))), COLUMNS, table);
        return columns;
    }

    @Override
    public List<String> generatedColumns(String table) throws SQLException {
        return session.texts(
                "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(?) AND attgenerated <> ''", table);
    }

    @Override
    public List<String> sequenceColumns(String table) throws SQLException {
        return Sequence.of(this, table).stream().map(Sequence::column).toList();
    }

    /** A rollback does not take a sequence back, so a rehearsal leaves them alone. */
    @Override
    public void advanceSequences(Load load) throws SQLException {
        if (ending != Ending.ROLLBACK && !load.change().numbered().isEmpty()) {
            for (Sequence sequence : Sequence.of(this, load.table())) {
                if (load.change().numbered().contains(quoted(sequence.column()))) {
                    sequence.advancePast(this, load.source());
                }
            }
        }
    }

    @Override
    public Optional<String> exceededLimit(String column) throws SQLException {
        Catalog catalog = Reading.of(session.dialect()).catalog();
        return catalog.mayCut(column) && !catalog.storedName(session, column).equals(column)
                ? Optional.of("PostgreSQL's " + PostgresValues.MAX_NAME_BYTES + " bytes")
                : Optional.empty();
    }

    @Override
    public String declare(ColumnType type, int keyColumns) {
        return PostgresValues.declare(type);
    }

    @Override
    public Optional<String> declare(DeclaredTypes.Declared declared, String usual, boolean inKey) throws SQLException {
        return session.texts(IS_STANDARD, declared.type().text()).isEmpty()
                ? Optional.empty()
                : Optional.of(declared.type().toString());
    }

    @Override
    public boolean isBinary(String table, StagingTable.Column column) {
        return column.type().kind().equals("bytea");
    }

    @Override
    public void requireCreatable(String table, String definition) throws SQLException {
        run("SAVEPOINT trial");
        create(table, definition);
        boolean published = isPublished(table);
        run("ROLLBACK TO trial");
        if (published) {
            throw new ConnectorRefusal(
                    "A publication would include the new table " + table + ", and subscribers that lack it"
                            + " would stop. Run this on each subscriber and then here: CREATE TABLE " + table + " ("
                            + definition
                            + "). Then refresh the subscriptions.");
        }
    }

    boolean isPublished(String table) throws SQLException {
        return holds("EXISTS (SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace"
                + " JOIN pg_publication_tables ON schemaname = nspname AND tablename = relname WHERE c.oid = to_regclass("
                + literal(table) + ")"
                + " OR c.oid IN (SELECT relid FROM pg_partition_tree(to_regclass(" + literal(table) + "))))");
    }

    @Override
    public List<String> requiredColumns(String table) throws SQLException {
        return session.texts(
                "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0 AND attnotnull AND attidentity = ''"
                        + " AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND indisprimary AND attnum = ANY (indkey))",
                table);
    }

    @Override
    public List<String> refusingNull(String table) throws SQLException {
        return session.texts(
                "SELECT attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid"
                        + " WHERE attnum > 0 AND attnotnull AND " + TAKES_ROWS_UNCHANGED,
                table);
    }

    @Override
    public List<String> checks(String table) throws SQLException {
        return session.texts(
                "SELECT '(' || pg_get_expr(conbin, conrelid) || ')' FROM pg_constraint k JOIN pg_class c ON c.oid = conrelid"
                        + " WHERE contype = 'c' AND pg_get_constraintdef(k.oid) !~ 'NOT ENFORCED$' AND "
                        + TAKES_ROWS_UNCHANGED + " ORDER BY conname",
                table);
    }

    @Override
    public String collation(String table, String column) throws SQLException {
        return String.join(
                "",
                session.texts(
                        "SELECT format(' COLLATE %s.%I', collnamespace::regnamespace, collname) FROM pg_attribute"
                                + " JOIN pg_collation c ON c.oid = attcollation WHERE attrelid = to_regclass(?) AND attname = ? AND collname <> 'default'",
                        table, column));
    }

    @Override
    public void alter(String table, List<String> statements) throws SQLException {
        if (statements.isEmpty()) {
            return;
        } else if (isPublished(table)) {
            throw new ConnectorRefusal("A publication includes " + table
                    + ", whose subscribers must get the same columns. Run this there and here: "
                    + String.join("; ", statements) + ".");
        }
        lockBriefly(table);
        super.alter(table, statements);
    }

    /** All readers of the table queue behind the wait for its lock, so that is short. */
    private void lockBriefly(String table) throws SQLException {
        String usual = rows("SHOW lock_timeout").get(0).get(0);
        run("SET LOCAL lock_timeout = '" + ALTER_WAIT_SECONDS + "s'; LOCK TABLE " + table
                + "; SET LOCAL lock_timeout = " + literal(usual));
    }

    @Override
    public void addColumn(String table, String column, String type) throws SQLException {
        String addition = addition(table, column, type);
        if (isPublished(table)) {
            throw new ConnectorRefusal(
                    "A publication includes " + table + ", and subscribers that lack the new column would"
                            + " stop. Run this on each subscriber and then here: " + addition + ".");
        }
        try {
            lockBriefly(table);
        } catch (SQLException e) {
            throw LOCK_TIMEOUT_STATE.equals(e.getSQLState())
                    ? new SQLException(
                            "The column " + column + " cannot be added, since other transactions have used " + table
                                    + " for " + ALTER_WAIT_SECONDS
                                    + " seconds. That may be this job's own reading. Run " + addition
                                    + " between two jobs.",
                            e.getSQLState(),
                            e)
                    : e;
        }
        if (!columns(table).containsKey(column)) {
            run(addition);
        }
    }

    /** The lock is needed, since two sessions may both find that the table does not exist. */
    private void create(String table, String definition) throws SQLException {
        run("SELECT pg_advisory_xact_lock(hashtext(" + literal(table) + "))");
        run("CREATE TABLE IF NOT EXISTS " + table + " (" + definition + ")");
    }

    /** Whether a publication would include the own tables of a job with these targets. */
    private boolean publishesNewTables(List<String> targets) throws SQLException {
        return holds("EXISTS (SELECT FROM pg_publication WHERE puballtables)")
                || (exists("pg_catalog.pg_publication_namespace") // since version 15
                        && holds("EXISTS (SELECT FROM pg_publication_namespace JOIN pg_namespace n ON n.oid = pnnspid"
                                + " WHERE nspname = "
                                + schemas.home(targets)
                                        .map(PostgresServer::literal)
                                        .orElse("current_schema()") + ")"));
    }

    @Override
    public String staging(String name) throws SQLException {
        return schemas.find(name).orElse(name);
    }

    /** @param definition what follows the name */
    private String createStagingTable(String name, String table, String definition) throws SQLException {
        String staging = schemas.inHome(name, List.of(table));
        run("CREATE " + (publishesNewTables(List.of(table)) ? "UNLOGGED " : "") + "TABLE IF NOT EXISTS " + staging
                + definition);
        return staging;
    }

    @Override
    public void createStaging(String name, String table, String declarations) throws SQLException {
        revokeGrants(
                createStagingTable(
                        name, table, " (" + declarations + ", rondo_attempt bigint) WITH (autovacuum_enabled = false)"),
                "true");
    }

    @Override
    public void createStaging(String name, String table, List<String> columns, Optional<String> mark)
            throws SQLException {
        String staging = createStagingTable(
                name,
                table,
                " WITH (autovacuum_enabled = false) AS SELECT 0::bigint AS rondo_attempt, " + String.join(", ", columns)
                        + " FROM " + table + " WITH NO DATA");
        addMark(name, mark);
        revokeGrants(staging, "true");
    }

    /**
     * Takes back what default privileges have granted on a relation. Called in the transaction that creates it.
     *
     * @param condition on a grant's {@code role} and {@code privilege_type}
     */
    void revokeGrants(String relation, String condition) throws SQLException {
        for (List<String> grant : rows(GRANTS.formatted(literal(relation), condition))) {
            run("REVOKE " + grant.get(0) + " ON " + relation + " FROM " + grant.get(1));
        }
    }

    private static String kept(String staging) {
        return staging + "_kept";
    }

    @Override
    public String stagedRows(String name) throws SQLException {
        String staging = staging(name);
        return exists(kept(staging)) ? kept(staging) : staging;
    }

    @Override
    public void makeDurable(Load load) throws SQLException {
        String staging = staging(load.stagingName());
        if (holds("(SELECT relpersistence = 'u' FROM pg_class WHERE oid = " + literal(staging) + "::regclass)")) {
            run("CREATE MATERIALIZED VIEW " + kept(staging) + " AS SELECT * FROM " + staging);
            revokeGrants(kept(staging), "true");
            run("ANALYZE " + kept(staging));
            load.requireAllRows();
        }
    }

    @Override
    public boolean dropStaging(String name) throws SQLException {
        endSessions(name, name); // a stopped writer would keep the table from being dropped
        String staging = staging(name);
        transaction(() -> {
            run("DROP MATERIALIZED VIEW IF EXISTS " + kept(staging));
            run("DROP TABLE IF EXISTS " + staging);
        });
        return true;
    }

    @Override
    public UnaryOperator<Object> encoder(SqlType column, ColumnType component) throws SQLException {
        return PostgresValues.encoder(column, component, this);
    }

    @Override
    public String stagedOrder(String staging) {
        return staging + "::text COLLATE \"C\"";
    }

    /** The user's zone has ended with the last transaction. */
    @Override
    public void deleteStaged(String rows) throws SQLException {
        transaction(() -> {
            SessionZone.USER.set(session);
            super.deleteStaged(rows);
        });
    }

    @Override
    public Batch newBatch(String name, List<StagingTable.Column> columns) throws SQLException {
        return new CopyBatch(staging(name), columns);
    }

    /** A job keeps the marker that it has, even if publications change. */
    @Override
    public Marker marker(String id, String owner, List<String> targets) throws SQLException {
        Marker comments = new CommentMarker(this, targets, id, owner);
        Marker row = super.marker(id, owner, targets);
        boolean inCatalog = comments.get(Marker.Field.STATE) != null
                || (publishesNewTables(targets) && row.get(Marker.Field.STATE) == null);
        return inCatalog ? comments : row;
    }

    /** Only its owner can comment on a view, so each user has a note of that kind. */
    @Override
    public Marker sharedNote(String key, List<String> targets) throws SQLException {
        Marker shared = note(key, targets);
        return shared instanceof CommentMarker ? note(key + "." + RunLedger.digest(schemas.user()), targets) : shared;
    }

    @Override
    public List<String> markedJobs(List<String> targets, String prefix) throws SQLException {
        List<String> jobs = new ArrayList<>(CommentMarker.jobs(this, targets, prefix));
        jobs.addAll(super.markedJobs(targets, prefix));
        return jobs;
    }

    @Override
    public List<List<String>> unendedMarkers(List<String> targets) throws SQLException {
        List<List<String>> markers = new ArrayList<>(super.unendedMarkers(targets));
        markers.addAll(CommentMarker.where(CommentMarker.UNENDED, this, targets));
        return markers;
    }

    @Override
    public boolean hasEarlierMarker(List<String> targets) throws SQLException {
        return super.hasEarlierMarker(targets)
                || !CommentMarker.where(CommentMarker.EARLIER, this, targets).isEmpty();
    }

    @Override
    public TableMarker.Syntax markerSyntax() {
        return MARKER_SYNTAX;
    }

    @Override
    public String markerTable(List<String> targets) throws SQLException {
        return schemas.markerTable(targets);
    }

    @Override
    public List<String> markerTables(List<String> targets) throws SQLException {
        return schemas.markerTables(targets);
    }

    @Override
    public List<String> readableMarkerTables(List<String> targets) throws SQLException {
        return schemas.readableMarkerTables(targets);
    }

    @Override
    public void showMarkersToWriters(List<String> targets) throws SQLException {
        schemas.showMarkersToWriters(targets);
    }

    @Override
    public Optional<String> lastingName(String table) throws SQLException {
        return schemas.lastingName(table);
    }

    @Override
    public boolean qualifiesNames(List<String> targets) throws SQLException {
        return schemas.home(targets).isPresent() || !markerTable(targets).equals(TableMarker.TABLE);
    }

    /** Other users' jobs share the table, so a role keeps the rights that it has on this job's targets too. */
    @Override
    public void createMarkerTable(List<String> targets) throws SQLException {
        String deniedOnTarget = Load.each(
                targets,
                target -> "NOT has_table_privilege(role, to_regclass(" + literal(target) + "), privilege_type)",
                " OR ");
        String table = markerTable(targets);
        transaction(() -> {
            create(
                    table,
                    "id text PRIMARY KEY, job text NOT NULL, state text NOT NULL, latest_call bigint NOT NULL,"
                            + " receipts text[], ended timestamptz");
            revokeGrants(table, deniedOnTarget);
        });
    }

    /**
     * An earlier call may still hold the marker: in the session of a stopped process, or in a transaction that it
     * prepares just now.
     */
    @Override
    public void takeOver(Marker marker, long call) throws SQLException {
        marker.createStore();
        for (int tries = 1; ; tries++) {
            marker.requireNoLaterCall(call);
            endSessions(sessionName(marker.id, 0), sessionName(marker.id, call));
            for (Branch branch : prepared(marker.id)) {
                if (branch.call() <= call) {
                    finish("ROLLBACK", branch);
                }
            }
            try {
                transaction(() -> {
                    run("SET LOCAL lock_timeout = '1s'");
                    marker.claim(call);
                });
                return;
            } catch (SQLException e) {
                if (!LOCK_TIMEOUT_STATE.equals(e.getSQLState()) || tries == TAKEOVER_TRIES) {
                    throw e;
                }
            }
        }
    }

    private void endSessions(String firstName, String lastName) throws SQLException {
        session.execute(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                        + " WHERE usename = session_user AND application_name COLLATE \"C\" BETWEEN ? AND ?",
                firstName,
                lastName);
    }

    /** Each committer leaves a comment on its first staging table, since comments are seen from all schemas. */
    @Override
    public boolean hasOtherCommitter(Marker marker) throws SQLException {
        String comment = literal("rows of the job " + URLEncoder.encode(job, StandardCharsets.UTF_8));
        run("SELECT pg_advisory_xact_lock(hashtext(" + comment + "))");
        run("COMMENT ON TABLE " + staging(marker.id) + " IS " + comment);
        return number("SELECT count(*) FROM pg_description WHERE description = " + comment) > 1;
    }

    /** An earlier call may have kept the rows of other attempts. A join needs statistics, or may take for ever. */
    @Override
    public void beforeChecks(Load load) throws SQLException {
        run("DROP MATERIALIZED VIEW IF EXISTS " + kept(staging(load.stagingName())));
        if (!load.change().key().isEmpty()) {
            run("ANALYZE " + staging(load.stagingName()));
        }
    }

    /** Only its type tells whether {@code 'today'} is a text or a date. A plan shows the text, or the date's digits. */
    @Override
    public boolean hasMovingLiteral(String condition, String source) throws SQLException {
        for (String word : SqlWords.of(condition)) {
            Matcher moving = MOVING_LITERAL.matcher(word);
            if (moving.matches()) {
                String plan = rows("EXPLAIN VERBOSE SELECT " + condition + " FROM " + source)
                        .toString();
                if (!plan.toLowerCase(Locale.ROOT).contains(moving.group(1))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Two jobs that replace rows at once would not see each other's new ones, and both would stay. */
    @Override
    public void enter(Load load) throws SQLException {
        if (!load.change().definition().isEmpty() && !exists(load.table())) {
            create(load.table(), load.change().definition());
            // Another job may have created the table while this one waited.
            if (holds("(SELECT xmin::text::bigint = txid_current() % 4294967296 FROM pg_class WHERE oid = "
                    + literal(load.table()) + "::regclass)")) {
                created.add(load.table());
            }
        }
        if (!load.appends()) {
            run("SELECT pg_advisory_xact_lock(" + Branch.FORMAT + ", " + literal(load.table())
                    + "::regclass::oid::int)");
        }
        alter(load.table(), load.change().alterations());
    }

    boolean hasCreated(Load load) {
        return created.contains(load.table());
    }

    /** A prepared transaction would keep the staging table locked, and so hold up backups until a dead run is recovered. */
    @Override
    public boolean renameStaging(Load load) throws SQLException {
        return hasCreated(load) && ending != Ending.PREPARE && new NewTable(this, load).replaceByStagingTable();
    }

    /**
     * A prepared ALTER would lock out all readers until a dead run is recovered. If all tables are new, no other writer can
     * make their rows fail, and {@link #renameStaging} is quicker.
     */
    @Override
    public boolean shouldPrepare(List<Load> loads) throws SQLException {
        boolean anyExists = false;
        for (Load load : loads) {
            anyExists = anyExists || exists(load.table());
        }
        return anyExists
                && canPrepare()
                && loads.stream().allMatch(load -> load.change().alterations().isEmpty());
    }

    @Override
    public boolean provesAccepted(List<Load> loads) throws SQLException {
        return new AppendProof(this).holdsFor(loads);
    }

    @Override
    public String identityOverride() {
        return " OVERRIDING SYSTEM VALUE";
    }

    @Override
    public List<String> upsert(Load load, String source) throws SQLException {
        return new PostgresUpsert(this, load).statements();
    }

    @Override
    public Written runUpsert(Load load) throws SQLException {
        return new PostgresUpsert(this, load).run();
    }

    @Override
    public String deleteSuperseded(Load load, String source) {
        return "DELETE FROM " + load.table() + " AS rondo_old USING " + source + " WHERE " + load.supersedes();
    }

    @Override
    public boolean mayDivert(String table) throws SQLException {
        return holds(MAY_DIVERT.formatted(literal(table)));
    }

    @Override
    public long rowsChanged() throws SQLException {
        return number(ROWS_CHANGED);
    }

    /** The rows of foreign tables are not counted. */
    @Override
    public boolean countsAllChanges() throws SQLException {
        return holds("current_setting('track_counts')::boolean AND NOT EXISTS (SELECT FROM pg_locks"
                + " JOIN pg_foreign_table ON ftrelid = relation WHERE pid = pg_backend_pid()"
                + " AND mode = 'RowExclusiveLock')");
    }

    @Override
    public boolean canPrepare() throws SQLException {
        return holds("current_setting('max_prepared_transactions') <> '0'");
    }

    @Override
    public boolean prepare(Branch branch, Work work) throws SQLException {
        begin();
        ending = Ending.PREPARE;
        orRollBack(() -> {
            work.run();
            checkDeferred();
        });
        try {
            run("PREPARE TRANSACTION '" + gid(branch) + "'");
            return true;
        } catch (SQLException | ConnectorRefusal e) {
            if (UNPREPARABLE_STATES.contains(stateOf(e))) {
                quietly("ROLLBACK");
                return false;
            }
            throw e;
        }
    }

    @Override
    public boolean isPrepared(Branch branch) throws SQLException {
        return prepared(branch.marker()).contains(branch);
    }

    @Override
    public void commit(Branch branch) throws SQLException {
        if (isPrepared(branch)) {
            finish("COMMIT", branch);
        }
    }

    /** Another call may be doing the same. */
    private void finish(String verb, Branch branch) throws SQLException {
        try {
            run(verb + " PREPARED '" + gid(branch) + "'");
        } catch (ConnectorRefusal e) {
            if (isPrepared(branch)) {
                throw new SQLException(e.getMessage(), e);
            }
        }
    }

    private List<Branch> prepared(String marker) throws SQLException {
        String prefix = gidPrefix(marker);
        return session.texts("SELECT gid FROM pg_prepared_xacts WHERE database = current_database()").stream()
                .filter(gid -> gid.startsWith(prefix))
                .map(gid -> Base64.getDecoder().decode(gid.substring(prefix.length())))
                .map(call -> new Branch(marker, ByteBuffer.wrap(call).getLong()))
                .toList();
    }

    /** As the driver spells the id of an XA transaction. */
    private static String gid(Branch branch) {
        byte[] call = ByteBuffer.allocate(Long.BYTES).putLong(branch.call()).array();
        return gidPrefix(branch.marker()) + Base64.getEncoder().encodeToString(call);
    }

    private static String gidPrefix(String marker) {
        return Branch.FORMAT + "_" + Base64.getEncoder().encodeToString(marker.getBytes(StandardCharsets.UTF_8)) + "_";
    }
}

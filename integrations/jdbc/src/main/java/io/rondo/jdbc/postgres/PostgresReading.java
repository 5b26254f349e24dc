package io.rondo.jdbc.postgres;

import io.rondo.api.io.RecordReader;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.JobSnapshots;
import io.rondo.jdbc.read.OpenWriters;
import io.rondo.jdbc.read.Range;
import io.rondo.jdbc.read.RangeScan;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Set;

/** All tasks of a job read one {@link Snapshot}, and large ranges come through COPY. */
final class PostgresReading extends Reading {
    /** How versions of PostgreSQL say that a snapshot's transaction has ended. */
    private static final Set<String> ENDED_STATES = Set.of("22023", "42704", "55000");

    private static final String PLACES = """
            SELECT DISTINCT current_database() || '.' || nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE %s ORDER BY 1""";

    /** Partitions come and go, in any schema. */
    private static final String QUERIED = "c.oid IN (TABLE rondo_read) AND relkind IN ('r', 'p', 'v', 'm', 'f')"
            + " AND relpersistence <> 't' AND c.oid NOT IN (SELECT inhrelid FROM pg_inherits)";

    PostgresReading() {
        super(new PostgresCatalog(), PostgresRawValues.INSTANCE);
    }

    @Override
    public boolean comparesRows() {
        return true;
    }

    @Override
    public Optional<String> exactOrder(SourceColumn column) {
        return Optional.of(column.sql() + "::text COLLATE \"C\"");
    }

    @Override
    public <R> RecordReader<Long, R> open(RangeScan scan, RowType<R> type) throws Exception {
        return PostgresBatches.suits(scan, type) ? new PostgresBatches<>(scan, type) : super.open(scan, type);
    }

    @Override
    public boolean isSnapshotId(String id) {
        return id.matches("[0-9A-F-]+");
    }

    @Override
    public JobSnapshots snapshots(Database database) throws Exception {
        return HeldSnapshots.of(database);
    }

    @Override
    public boolean begin(Session session, Database database, String snapshot) throws SQLException {
        String id = SplitSnapshot.parse(snapshot).id();
        super.begin(session, database, id);
        try (Statement statement = session.connection().createStatement()) {
            // Scans that join one another would give the rows in another order each time.
            statement.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;"
                    + (id.isEmpty() ? "" : " SET TRANSACTION SNAPSHOT '" + id + "';")
                    + " SET LOCAL TimeZone = 'UTC'; SET LOCAL IntervalStyle = postgres;"
                    + " SET LOCAL extra_float_digits = 3; SET LOCAL bytea_output = hex;"
                    + " SET LOCAL synchronize_seqscans = off; " + PostgresServer.WITHOUT_TIME_LIMITS + ";"
                    + " SELECT pg_advisory_xact_lock_shared(" + Snapshot.READING_LOCK + ", 0)");
            return !id.isEmpty();
        } catch (SQLException e) {
            if (id.isEmpty()
                    || database.snapshot().isPresent()
                    || !ENDED_STATES.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }

            return begin(session, database, "");
        }
    }

    @Override
    public boolean awaitsRewrites() {
        return true;
    }

    /** Only a plan locks partitions. */
    @Override
    public void lock(Relation relation, Clause rows) throws SQLException {
        relation.limited(relation.select(Clause.of("1"), rows), 0)
                .open(relation.session(), 0)
                .close();
    }

    @Override
    public void checkRewrites(Session session, boolean shared) throws SQLException {
        Rewrites.check(session, shared);
    }

    @Override
    public void checkHiddenRows(Relation relation) throws SQLException {
        RowSecurity.of(relation).check();
    }

    @Override
    public boolean checkHiddenRowsAgain(Relation relation, boolean emptied) throws SQLException {
        RowSecurity security = RowSecurity.of(relation);
        return (emptied || security.bindsUser()) && security.check();
    }

    @Override
    public void requireUnchanged(Relation relation, Range range) throws SQLException {
        SplitSnapshot.parse(range.snapshot()).requireUnchanged(relation, range.where(), showsVersions(relation));
    }

    @Override
    public boolean isStandby(Session session) throws SQLException {
        return Standby.is(session);
    }

    /** The search path may have several schemas, so the relations themselves are asked. */
    @Override
    public String placeOf(Relation relation) throws SQLException {
        Session session = relation.session();
        return String.join(
                ", ",
                relation.isNamed()
                        ? session.texts(PLACES.formatted("c.oid = to_regclass(?)"), relation.sql())
                        : session.texts(Rewrites.WITH_READ + PLACES.formatted(QUERIED)));
    }

    @Override
    public Optional<OpenWriters.Transaction> await(OpenWriters writers) throws Exception {
        return PostgresWriters.await(writers);
    }

    @Override
    public String howToSeeStarts() {
        return " With GRANT pg_read_all_stats, the job sees when it began, and reads the older rows.";
    }

    /** Empty for a view or a query, and for a user who may read only some columns. */
    @Override
    public Optional<String> versions(Relation relation, Clause rows) throws SQLException {
        if (!showsVersions(relation)) {
            return Optional.empty();
        }
        return relation
                .select(Clause.of("concat(count(*), ' ', sum(hashtext(xmin::text)))"), rows)
                .query(relation.session(), row -> row.getString(1))
                .stream()
                .findFirst();
    }

    private boolean showsVersions(Relation relation) throws SQLException {
        return catalog().isTable(relation)
                && !relation.session()
                        .texts("SELECT 1 WHERE has_table_privilege(to_regclass(?), 'SELECT')", relation.sql())
                        .isEmpty();
    }
}

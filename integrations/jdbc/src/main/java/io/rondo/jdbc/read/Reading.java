package io.rondo.jdbc.read;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Dialect;
import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.connection.Session;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How one kind of database is queried. This class itself keeps to standard SQL, which any driver may read. Immutable. */
public class Reading {
    public static final Reading STANDARD = new Reading(new StandardCatalog(), new StandardValues());
    public static final Reading DUCKDB = new Reading(new StandardCatalog(), new DuckDbValues());

    /** A {@link Dialect} that has its own. */
    public interface Provider {
        Reading reading();
    }

    private final Catalog catalog;
    private final RawValues values;

    protected Reading(Catalog catalog, RawValues values) {
        this.catalog = catalog;
        this.values = values;
    }

    public static Reading of(Dialect dialect) {
        return dialect instanceof Provider known ? known.reading() : STANDARD;
    }

    public final Catalog catalog() {
        return catalog;
    }

    public final RawValues values() {
        return values;
    }

    /** The same, if the session's database has a quicker way to fetch them. */
    protected RawValues values(Session session) throws SQLException {
        return values;
    }

    // Queries

    /** Whether queries may use LIMIT and window functions, as those of all known databases may. */
    final boolean hasLimitAndWindows() {
        return getClass() != Reading.class;
    }

    /** Whether a comparison of two rows of values uses an index. */
    public boolean comparesRows() {
        return false;
    }

    /** Whether some type is compared otherwise than it is sorted. */
    public boolean maySortOtherwise() {
        return false;
    }

    /** SQL Server has no MOD, and Oracle no percent sign. */
    public String remainder(String dividend, long divisor) {
        return dividend + " - FLOOR(" + dividend + " / " + divisor + ") * " + divisor;
    }

    /** Whether each index ends with the primary key, so that this order needs no sort. */
    public boolean indexesHavePrimaryKey() {
        return false;
    }

    /** The term of ORDER BY that tells all values of a column apart, if there is one. */
    public Optional<String> exactOrder(SourceColumn column) {
        return Optional.empty();
    }

    public boolean fetchesSeveralRows() {
        return true;
    }

    /** Whether the statement after an unfinished query would first fetch all its other rows. */
    public boolean drainsQueries() {
        return false;
    }

    public <R> RecordReader<Long, R> open(RangeScan scan, RowType<R> type) throws Exception {
        return new TableReader<>(scan, type);
    }

    // Transactions

    public boolean isSnapshotId(String id) {
        return false;
    }

    /** Those of the job that this thread plans. */
    public JobSnapshots snapshots(Database database) throws Exception {
        return new JobSnapshots();
    }

    /**
     * Begins a transaction for reading. Its settings end with it, so none stays on a pooled connection. Returns whether
     * it sees the snapshot; one that the program has named must still be there.
     *
     * @param snapshot its id or what a split has of it, or the empty string
     */
    public boolean begin(Session session, Database database, String snapshot) throws SQLException {
        session.rollBack();
        session.connection().setAutoCommit(false);
        return false;
    }

    /** Whether a snapshot that is taken while a table is rewritten is of no use afterwards. */
    public boolean awaitsRewrites() {
        return false;
    }

    /** Waits for the transactions that hold a table of these rows, and keeps its definition as it is. */
    public void lock(Relation relation, Clause rows) throws SQLException {}

    /**
     * Checks that the tables which the session's transaction has queried so far were not rewritten since it began.
     *
     * @param shared whether it reads the job's snapshot; otherwise it fails so that its {@link Link} begins anew
     * @throws ConnectorRefusal if the job's snapshot has lost rows
     */
    public void checkRewrites(Session session, boolean shared) throws SQLException {}

    /** Refuses a queried relation that may hide rows from the user. */
    public void checkHiddenRows(Relation relation) throws SQLException {}

    /**
     * The same in a task, which finds nothing new unless the rules have changed since the submission.
     *
     * @return whether rows are hidden, which the user has accepted
     */
    public boolean checkHiddenRowsAgain(Relation relation, boolean emptied) throws SQLException {
        return false;
    }

    /** Refuses rows that were read outside the job's snapshot, if they show that they are not the snapshot's. */
    public void requireUnchanged(Relation relation, Range range) throws SQLException {}

    /** Fails so that a {@link Link} tries again if an empty relation is being reloaded. May end the session's transaction. */
    public void requireNoLoad(Relation empty) throws SQLException {}

    // Increments

    /** Whether the server replays the changes of another, and so does not show all open transactions. */
    public boolean isStandby(Session session) throws SQLException {
        return false;
    }

    /** The catalog and the schema in which a queried relation's names were looked up. A URL may choose them by parameters. */
    public String placeOf(Relation relation) throws SQLException {
        Connection connection = relation.session().connection();
        try {
            return Stream.of(connection.getCatalog(), connection.getSchema())
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
        } catch (SQLFeatureNotSupportedException | AbstractMethodError oldDriver) {
            return Objects.toString(connection.getCatalog(), "");
        }
    }

    /**
     * Waits for the {@link OpenWriters}, and throws an {@link IllegalPlan} if a writer of the table stays open. May end the
     * session's transaction, in which the greatest value was found.
     *
     * @return the oldest of the other transactions that stay open
     */
    public Optional<OpenWriters.Transaction> await(OpenWriters writers) throws Exception {
        return Optional.empty();
    }

    /** A sentence of advice for a user who does not see when a transaction began, with a space before it; or nothing. */
    public String howToSeeStarts() {
        return "";
    }

    /** A digest that changes when another version of one of these rows becomes visible, if the database has one. */
    public Optional<String> versions(Relation relation, Clause rows) throws SQLException {
        return Optional.empty();
    }
}

package io.rondo.jdbc.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.sql.QualifiedName;
import io.rondo.jdbc.sql.SqlType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/**
 * A session in which a job writes, with the SQL in which databases differ. Closing it puts back what it has set, and
 * leaves the session open.
 */
public abstract class Server implements AutoCloseable {
    public interface Work {
        void run() throws SQLException;
    }

    public final Session session;
    public final String job;
    public final JdbcUrl url;

    protected Server(Session session, JdbcUrl url, String job) {
        this.session = session;
        this.url = url;
        this.job = job;
    }

    /** @param name tells a later call whose session this is */
    public static Server on(Session session, JdbcUrl url, String job, String name) throws SQLException {
        return Writing.of(session.dialect()).open(session, url, job, name);
    }

    /** The names of a job's committers sort as their calls. */
    public static String sessionName(String marker, long call) {
        return marker + " " + HexFormat.of().toHexDigits(call);
    }

    /** Runs SQL that may hold a user's text, whose question marks and braces mean nothing to the driver here. */
    public long run(String sql) throws SQLException {
        try (Statement statement = session.connection().createStatement()) {
            statement.setEscapeProcessing(false);
            return statement.execute(sql) ? 0 : statement.getLargeUpdateCount();
        } catch (SQLException e) {
            throw unlessLasting(e);
        }
    }

    /** The same for a query, whose values come as text. */
    public List<List<String>> rows(String sql) throws SQLException {
        try (Statement statement = session.connection().createStatement()) {
            statement.setEscapeProcessing(false);
            List<List<String>> rows = new ArrayList<>();
            for (ResultSet result = statement.executeQuery(sql); result.next(); ) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row);
            }
            return rows;
        } catch (SQLException e) {
            throw unlessLasting(e);
        }
    }

    public long number(String sql) throws SQLException {
        return Long.parseLong(rows(sql).get(0).get(0));
    }

    /** As {@link Session#unlessLasting}, also for the errors of writing whose state does not tell. */
    public SQLException unlessLasting(SQLException e) {
        if (isRefusal(e)) {
            throw Session.refusal(e.getMessage(), e);
        }
        return Session.unlessLasting(session.dialect(), e);
    }

    public abstract boolean isRefusal(SQLException e);

    /** Whether a row has violated a constraint. */
    public boolean isViolation(SQLException e) {
        return String.valueOf(e.getSQLState()).startsWith("23");
    }

    /** The milliseconds since 1970 on the database's clock. */
    public abstract long clockMillis() throws SQLException;

    /**
     * Adds the statements that would mend a refusal for lack of rights. Called outside a transaction.
     *
     * @param targets the job's tables, with the rights that it needs on each
     */
    public ConnectorRefusal withGrants(ConnectorRefusal refusal, Map<String, List<String>> targets)
            throws SQLException {
        List<String> grants = refusal.getCause() instanceof SQLException cause ? grantsFor(cause, targets) : List.of();
        return grants.isEmpty()
                ? refusal
                : new ConnectorRefusal(
                        refusal.getMessage() + "\nAsk an administrator to run: " + String.join("; ", grants) + ";",
                        refusal.getCause());
    }

    /** Empty unless the failure is about rights. */
    public List<String> grantsFor(SQLException failure, Map<String, List<String>> targets) throws SQLException {
        return List.of();
    }

    public String quoted(String name) {
        return url.quoted(name);
    }

    public abstract void begin() throws SQLException;

    public void transaction(Work work) throws SQLException {
        begin();
        orRollBack(() -> {
            work.run();
            run("COMMIT");
        });
    }

    /** Does the work, checks what a commit would, and undoes it all. */
    public void rehearse(Work work) throws SQLException {
        begin();
        orRollBack(() -> {
            work.run();
            checkDeferred();
            run("ROLLBACK");
        });
    }

    public void checkDeferred() throws SQLException {}

    public void orRollBack(Work work) throws SQLException {
        try {
            work.run();
        } catch (SQLException | RuntimeException e) {
            quietly("ROLLBACK");
            throw e;
        }
    }

    /** For tidying up, which the server does itself when a broken session ends. */
    public void quietly(String sql) {
        try (Statement statement = session.connection().createStatement()) {
            statement.execute(sql);
        } catch (SQLException broken) {
            // The failure that led here is the one to report.
        }
    }

    // Tables

    public abstract boolean exists(String table) throws SQLException;

    /** The table that a name means here, or would mean once it is created. */
    public abstract QualifiedName resolve(String table) throws SQLException;

    /**
     * Two words: one that changes when the whole database is restored, and one that also changes when this table is created
     * anew. None if the database has nothing that outlasts its own maintenance.
     */
    public List<String> identity(String table) throws SQLException {
        return List.of();
    }

    /** A name that a table keeps when it is renamed, and that no other table ever has. Empty if the database has none. */
    public Optional<String> lastingName(String table) throws SQLException {
        return Optional.empty();
    }

    /** In their order, by their bare names. */
    public abstract Map<String, SqlType> columns(String table) throws SQLException;

    /** The bare names of the columns that the database computes from others. */
    public abstract List<String> generatedColumns(String table) throws SQLException;

    /** The bare names of the columns whose counters do not follow written values, unless {@link #advanceSequences} moves them. */
    public List<String> sequenceColumns(String table) throws SQLException {
        return List.of();
    }

    /** If the database would silently shorten this name: its limit, in words. */
    public Optional<String> exceededLimit(String column) throws SQLException {
        return Optional.empty();
    }

    /** The type of a created column. {@code keyColumns} counts those of the primary key, or is 0 outside it. */
    public abstract String declare(ColumnType type, int keyColumns);

    /** The SQL for the type that a copy's source has declared, unless this server lacks it or the usual type is better. */
    public abstract Optional<String> declare(DeclaredTypes.Declared declared, String usual, boolean inKey)
            throws SQLException;

    /** Whether types limit their values, so that a mirror may have to widen a column. */
    public boolean hasWidths() {
        return true;
    }

    /** Whether a time's type without digits has whole seconds. */
    public boolean hasWholeSeconds() {
        return false;
    }

    /** The condition under which a staged time or number has more digits than the column's type. */
    public String isFiner(String quoted, SqlType column) {
        return quoted + " <> CAST(" + quoted + " AS " + column.text() + ")";
    }

    /**
     * The type in which a mirror's column follows its declared source; empty if it stays.
     *
     * @param grown whether the type is larger than the column's, and not the column's own
     */
    public Optional<String> mirroredType(String table, String column, SqlType type, boolean grown, String charset)
            throws SQLException {
        return grown ? Optional.of(type.toString()) : Optional.empty();
    }

    /** The columns that the server has added by itself, and that no mirror drops. */
    public List<String> addedByServer(String table) throws SQLException {
        return List.of();
    }

    public abstract boolean isBinary(String table, StagingTable.Column column) throws SQLException;

    public void requireTransactional(String table) throws SQLException {}

    public void requireCreatable(String table, String definition) throws SQLException {}

    /** Adds a column that may be null. Another job may have added it since this one has looked. */
    public void addColumn(String table, String column, String type) throws SQLException {
        try {
            run(addition(table, column, type));
        } catch (ConnectorRefusal e) {
            if (!columns(table).containsKey(column)) {
                throw e;
            }
        }
    }

    public String addition(String table, String column, String type) {
        return "ALTER TABLE " + table + " ADD COLUMN " + quoted(column) + " " + type;
    }

    /** The columns outside the primary key that are NOT NULL, as far as {@link #alteration} can change that. */
    public List<String> requiredColumns(String table) throws SQLException {
        return List.of();
    }

    /** The columns in which a null is certain to be refused, since no trigger or counter puts a value in its place. */
    public abstract List<String> refusingNull(String table) throws SQLException;

    /** The conditions of its CHECK constraints, in parentheses; none if a row that violates one might still be accepted. */
    public abstract List<String> checks(String table) throws SQLException;

    /** The clause that gives another column this one's collation, with a space before it; empty if it needs none. */
    public String collation(String table, String column) throws SQLException {
        return "";
    }

    /** The statement that gives a column another type, lets it be null, or both. */
    public String alteration(String table, String column, Optional<String> type, boolean relaxed) throws SQLException {
        String alter = " ALTER COLUMN " + quoted(column);
        StringJoiner actions = new StringJoiner(",", "ALTER TABLE " + table, "");
        if (type.isPresent()) {
            actions.add(alter + " TYPE " + type.get() + collation(table, column));
        }
        return (relaxed ? actions.add(alter + " DROP NOT NULL") : actions).toString();
    }

    /** Runs statements that change a table's columns. */
    public void alter(String table, List<String> statements) throws SQLException {
        for (String statement : statements) {
            run(statement);
        }
    }

    /** The statements of an {@link #alteration}, for a database that needs several. */
    public List<String> alterations(String table, String column, Optional<String> type, boolean relaxed)
            throws SQLException {
        return List.of(alteration(table, column, type, relaxed));
    }

    /**
     * The type of a new column, once its values are staged.
     *
     * @param declared the type in which they are
     * @param staged the job's rows as an item of FROM
     */
    public String fitted(String table, RowType.Field field, String declared, String staged) throws SQLException {
        return declared;
    }

    /** Whether a column without a {@linkplain #hasWidths width} would store a component's text as a number. */
    public boolean takesTextForNumber(SqlType column, ColumnType component) {
        return false;
    }

    // Staging

    /** The SQL that names a staging table. */
    public String staging(String name) throws SQLException {
        return name;
    }

    /** The SQL that names the place from which its rows are published. */
    public String stagedRows(String name) throws SQLException {
        return staging(name);
    }

    public Map<String, SqlType> stagedColumns(String name) throws SQLException {
        Map<String, SqlType> columns = columns(staging(name));
        columns.keySet().removeAll(List.of("rondo_attempt", "rondo_row", StagingTable.MARKED));
        return columns;
    }

    /** Creates a staging table for a table, with the declared columns, unless it exists. */
    public abstract void createStaging(String name, String table, String declarations) throws SQLException;

    /** Creates a staging table with some columns of a table, and perhaps a declared mark, unless it exists. */
    public abstract void createStaging(String name, String table, List<String> columns, Optional<String> mark)
            throws SQLException;

    /** For databases in which a table that is made by a query can declare no column. */
    public void addMark(String name, Optional<String> mark) throws SQLException {
        if (mark.isPresent() && !columns(staging(name)).containsKey(StagingTable.MARKED)) {
            run("ALTER TABLE " + staging(name) + " ADD COLUMN " + mark.get());
        }
    }

    /** Returns false if the user may only empty the table, and has done that. */
    public abstract boolean dropStaging(String name) throws SQLException;

    /** Turns a value that is not null into what {@link #newBatch} takes for the column, or throws a BadValue. */
    public abstract UnaryOperator<Object> encoder(SqlType column, ColumnType component) throws SQLException;

    /** The term of ORDER BY by which each attempt gets its staged rows in the same order. */
    public abstract String stagedOrder(String name);

    /** Deletes staged rows, which are given as a table with a condition. That condition is meant in the user's zone. */
    public void deleteStaged(String rows) throws SQLException {
        run("DELETE FROM " + rows);
    }

    /** Runs the statements of an {@link InsertBatch}. They have no transaction, since that of a stopped task would keep the table from being dropped. */
    public void insertStaged(Work inserts) throws SQLException {
        inserts.run();
    }

    /** Whether a warning of an insert says that a value was changed. */
    public boolean hasChangedValue(SQLWarning warning) {
        return false;
    }

    /** The message of a failed insert without the staging table, which the user does not know. */
    public String withoutStaging(String message, String name) {
        return message;
    }

    public abstract Batch newBatch(String staging, List<StagingTable.Column> columns) throws SQLException;

    // The marker

    /** @param targets the job's tables */
    public Marker marker(String id, List<String> targets) throws SQLException {
        return marker(id, job, targets);
    }

    /** A marker stays in the table that has it. */
    public Marker marker(String id, String owner, List<String> targets) throws SQLException {
        String forNew = markerTable(targets);
        for (String table : markerTables(targets)) {
            Marker marker = new TableMarker(this, table, id, owner, targets);
            if (!table.equals(forNew) && marker.get(Marker.Field.STATE) != null) {
                return marker;
            }
        }
        return new TableMarker(this, forNew, id, owner, targets);
    }

    /** The SQL that names the table for the new markers of a job with these targets. It may not exist yet. */
    public String markerTable(List<String> targets) throws SQLException {
        return TableMarker.TABLE;
    }

    /** The same for all tables in which markers are sought. */
    public List<String> markerTables(List<String> targets) throws SQLException {
        return List.of(TableMarker.TABLE);
    }

    /** The tables of markers beside those, which the user may at least read. */
    public List<String> readableMarkerTables(List<String> targets) throws SQLException {
        return List.of();
    }

    /** Lets all who may add rows to these targets read the user's table of markers, if they have others. Called outside a transaction. */
    public void showMarkersToWriters(List<String> targets) throws SQLException {}

    /** Whether the notes of a job with these targets are read from other schemas too, and so must qualify all names. */
    public boolean qualifiesNames(List<String> targets) throws SQLException {
        return false;
    }

    /** The marker that holds the note with this key. */
    public Marker note(String key, List<String> targets) throws SQLException {
        return marker("rondo_" + RunLedger.digest(key), key, targets);
    }

    /** The same for a note that the jobs of all users change. */
    public Marker sharedNote(String key, List<String> targets) throws SQLException {
        return note(key, targets);
    }

    /** The jobs of all markers that begin with a text without wildcards. */
    public List<String> markedJobs(List<String> targets, String prefix) throws SQLException {
        return TableMarker.jobs(this, targets, prefix);
    }

    /** The id and the job of each marker whose job has not ended. */
    public List<List<String>> unendedMarkers(List<String> targets) throws SQLException {
        return TableMarker.where(TableMarker.UNENDED, this, targets);
    }

    /** Whether a release before 0.8.0 has published rows here. */
    public boolean hasEarlierMarker(List<String> targets) throws SQLException {
        return !TableMarker.where(Marker.earlier("state", markerSyntax().receipts()) + " LIMIT 1", this, targets)
                .isEmpty();
    }

    public abstract TableMarker.Syntax markerSyntax();

    public abstract void createMarkerTable(List<String> targets) throws SQLException;

    /** Makes this call the latest. Ends the sessions and the prepared transactions of earlier ones. */
    public abstract void takeOver(Marker marker, long call) throws SQLException;

    /**
     * Only the database knows that two URLs lead to it. Their two transactions would not see each other's rows, and
     * could wait for each other's locks.
     */
    public boolean hasOtherCommitter(Marker marker) throws SQLException {
        return !session.texts("SELECT id FROM rondo_commits WHERE job = ? AND id <> ?", job, marker.id)
                .isEmpty();
    }

    // Loading

    /** Runs before the checks, in a transaction that is committed. */
    public void beforeChecks(Load load) throws SQLException {}

    /** The {@linkplain Load#newest newest rows} as an item of FROM, in which they compare as in their target. */
    public String comparable(Load load) throws SQLException {
        return "(" + load.newest() + ") AS rondo_new";
    }

    /** Whether the server takes a literal in a condition on these rows for a time that moves with the clock. */
    public boolean hasMovingLiteral(String condition, String source) throws SQLException {
        return false;
    }

    /** Runs after the checks, outside a transaction. */
    public void afterChecks(Load load) throws SQLException {}

    /** Begins the loading transaction's work on a table: creates it if asked, and excludes other jobs if need be. */
    public abstract void enter(Load load) throws SQLException;

    /** Makes a new table of the load's staging table if it can, and returns whether it has. */
    public boolean renameStaging(Load load) throws SQLException {
        return false;
    }

    /** Whether all rows are sure to be accepted, which is known without writing them. */
    public boolean provesAccepted(List<Load> loads) throws SQLException {
        return false;
    }

    /** Runs the statement that deletes a load's old rows, and returns their number. */
    public long runDelete(Load load, String statement) throws SQLException {
        return run(statement);
    }

    /** What an INSERT needs before its query, so that an identity column takes the job's values. */
    public String identityOverride() {
        return "";
    }

    /** Runs the statement that inserts a load's new rows, and returns their number. */
    public long runInsert(Load load, String statement) throws SQLException {
        return run(statement);
    }

    /** Moves the sequences of the {@linkplain Change#numbered numbered} columns past the load's values. */
    public void advanceSequences(Load load) throws SQLException {}

    /** The statements of an upsert: an update unless all columns are in the key, and then an insert. */
    public abstract List<String> upsert(Load load, String source) throws SQLException;

    public abstract Written runUpsert(Load load) throws SQLException;

    /** The statement that deletes the old rows which those of the source {@linkplain Load#supersedes supersede}. */
    public abstract String deleteSuperseded(Load load, String source);

    /**
     * Runs an upsert in a database whose locks keep other writers from its keys until the transaction ends.
     *
     * @param settled the condition under which an old row that the update has not counted needed none
     */
    public Written runUpsert(Load load, String source, String settled) throws SQLException {
        boolean updates = !load.updatedColumns().isEmpty();
        long unchanged = updates ? 0 : load.countPresent(source, load.sameKey());
        long before = rowsChanged();
        List<String> statements = upsert(load, source);
        long changed = updates ? run(statements.get(0)) : 0;
        changed += runInsert(load, statements.get(statements.size() - 1));
        if (updates && changed < load.rows()) {
            long elsewhere = rowsChanged() - before - changed;
            // The rows of a view with triggers are found here, and are also changes elsewhere.
            unchanged = Math.max(0, load.countPresent(source, settled) - changed - Math.max(0, elsewhere));
        }
        return new Written(changed, unchanged, before);
    }

    /** What ends a query that must see the latest rows, whatever the transaction's snapshot is. */
    public String latestRows() {
        return "";
    }

    /** Whether a trigger, a rule or a policy may keep a statement from deleting or updating a row. */
    public abstract boolean mayDivert(String table) throws SQLException;

    /** A counter of the rows that this session has inserted, updated or deleted in any table, also by triggers. */
    public abstract long rowsChanged() throws SQLException;

    /** Whether {@link #rowsChanged} has seen all that this transaction has done. */
    public boolean countsAllChanges() throws SQLException {
        return true;
    }

    /** Sees to it that the rows outlive a crash of the server. */
    public void makeDurable(Load load) throws SQLException {}

    // Prepared transactions

    public boolean canPrepare() throws SQLException {
        return false;
    }

    public boolean shouldPrepare(List<Load> loads) throws SQLException {
        return canPrepare();
    }

    /** Returns false if this work cannot be prepared; it has then been {@linkplain #rehearse rehearsed}. */
    public boolean prepare(Branch branch, Work work) throws SQLException {
        rehearse(work);
        return false;
    }

    public boolean isPrepared(Branch branch) throws SQLException {
        return false;
    }

    /** Commits a prepared transaction, if it is still there. */
    public void commit(Branch branch) throws SQLException {}

    @Override
    public void close() {}
}

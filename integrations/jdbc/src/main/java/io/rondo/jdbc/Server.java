package io.rondo.jdbc;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.formats.row.ColumnType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/**
 * A session in which a job writes, with the SQL in which databases differ. Closing it puts back what it has set, and
 * leaves the session open.
 */
abstract sealed class Server implements AutoCloseable permits PostgresServer, MariaDbServer, SqliteServer {
    interface Work {
        void run() throws SQLException;
    }

    final Session session;
    final String job;
    final JdbcUrl url;

    Server(Session session, JdbcUrl url, String job) {
        this.session = session;
        this.url = url;
        this.job = job;
    }

    /** @param name tells a later call whose session this is */
    static Server on(Session session, JdbcUrl url, String job, String name) throws SQLException {
        return switch (session.dialect()) {
            case POSTGRES -> new PostgresServer(session, url, job, name);
            case MARIADB -> new MariaDbServer(session, url, job);
            case SQLITE -> new SqliteServer(session, url, job);
            case OTHER -> throw new IllegalArgumentException(url + " cannot be written");
        };
    }

    /** Runs SQL that may hold a user's text, whose question marks and braces mean nothing to the driver here. */
    long run(String sql) throws SQLException {
        try (Statement statement = session.connection().createStatement()) {
            statement.setEscapeProcessing(false);
            return statement.execute(sql) ? 0 : statement.getLargeUpdateCount();
        } catch (SQLException e) {
            throw unlessLasting(e);
        }
    }

    /** The same for a query, whose values come as text. */
    List<List<String>> rows(String sql) throws SQLException {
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

    long number(String sql) throws SQLException {
        return Long.parseLong(rows(sql).get(0).get(0));
    }

    /** As {@link Session#unlessLasting}, also for the errors of writing whose state does not tell. */
    SQLException unlessLasting(SQLException e) {
        if (isRefusal(e)) {
            throw new ConnectorRefusal(e.getMessage(), e);
        }
        return Session.unlessLasting(e);
    }

    abstract boolean isRefusal(SQLException e);

    /**
     * Adds the statements that would mend a refusal for lack of rights. Called outside a transaction.
     *
     * @param targets the job's tables, with the rights that it needs on each
     */
    ConnectorRefusal withGrants(ConnectorRefusal refusal, Map<String, List<String>> targets) throws SQLException {
        List<String> grants = refusal.getCause() instanceof SQLException cause ? grantsFor(cause, targets) : List.of();
        return grants.isEmpty()
                ? refusal
                : new ConnectorRefusal(
                        refusal.getMessage() + "\nAsk an administrator to run: " + String.join("; ", grants) + ";",
                        refusal.getCause());
    }

    /** Empty unless the failure is about rights. */
    List<String> grantsFor(SQLException failure, Map<String, List<String>> targets) throws SQLException {
        return List.of();
    }

    String quoted(String name) {
        return url.quoted(name);
    }

    abstract void begin() throws SQLException;

    void transaction(Work work) throws SQLException {
        begin();
        orRollBack(() -> {
            work.run();
            run("COMMIT");
        });
    }

    /** Does the work, checks what a commit would, and undoes it all. */
    void rehearse(Work work) throws SQLException {
        begin();
        orRollBack(() -> {
            work.run();
            checkDeferred();
            run("ROLLBACK");
        });
    }

    void checkDeferred() throws SQLException {}

    void orRollBack(Work work) throws SQLException {
        try {
            work.run();
        } catch (SQLException | RuntimeException e) {
            quietly("ROLLBACK");
            throw e;
        }
    }

    /** For tidying up, which the server does itself when a broken session ends. */
    void quietly(String sql) {
        try (Statement statement = session.connection().createStatement()) {
            statement.execute(sql);
        } catch (SQLException broken) {
            // The failure that led here is the one to report.
        }
    }

    // Tables

    abstract boolean exists(String table) throws SQLException;

    /** The table that a name means here, or would mean once it is created. */
    abstract QualifiedName resolve(String table) throws SQLException;

    /**
     * Two words: one that changes when the whole database is restored, and one that also changes when this table is created
     * anew. None if the database has nothing that outlasts its own maintenance.
     */
    List<String> identity(String table) throws SQLException {
        return List.of();
    }

    /** In their order, by their bare names. */
    abstract Map<String, SqlType> columns(String table) throws SQLException;

    /** The bare names of the columns that the database computes from others. */
    abstract List<String> generatedColumns(String table) throws SQLException;

    /** The bare names of the columns whose counters do not follow written values, unless {@link #advanceSequences} moves them. */
    List<String> sequenceColumns(String table) throws SQLException {
        return List.of();
    }

    /** Whether the database would silently shorten this name. */
    boolean cuts(String column) throws SQLException {
        return false;
    }

    /** The type of a created column. {@code keyColumns} counts those of the primary key, or is 0 outside it. */
    abstract String declare(ColumnType type, int keyColumns);

    void requireTransactional(String table) throws SQLException {}

    void requireCreatable(String table, String definition) throws SQLException {}

    /** Adds a column that may be null. Another job may have added it since this one has looked. */
    void addColumn(String table, String column, String type) throws SQLException {
        try {
            run(addition(table, column, type));
        } catch (ConnectorRefusal e) {
            if (!columns(table).containsKey(column)) {
                throw e;
            }
        }
    }

    String addition(String table, String column, String type) {
        return "ALTER TABLE " + table + " ADD COLUMN " + quoted(column) + " " + type;
    }

    /** The columns outside the primary key that are NOT NULL, as far as {@link #alteration} can change that. */
    List<String> requiredColumns(String table) throws SQLException {
        return List.of();
    }

    /** The columns in which a null is certain to be refused, since no trigger or counter puts a value in its place. */
    abstract List<String> refusingNull(String table) throws SQLException;

    /** The conditions of its CHECK constraints, in parentheses; none if a row that violates one might still be accepted. */
    abstract List<String> checks(String table) throws SQLException;

    /** The clause that gives another column this one's collation, with a space before it; empty if it needs none. */
    String collation(String table, String column) throws SQLException {
        return "";
    }

    /** The statement that gives a column another type, lets it be null, or both. */
    String alteration(String table, String column, Optional<String> type, boolean relaxed) throws SQLException {
        String alter = " ALTER COLUMN " + quoted(column);
        StringJoiner actions = new StringJoiner(",", "ALTER TABLE " + table, "");
        if (type.isPresent()) {
            actions.add(alter + " TYPE " + type.get() + collation(table, column));
        }
        return (relaxed ? actions.add(alter + " DROP NOT NULL") : actions).toString();
    }

    /** Runs statements that change a table's columns. */
    void alter(String table, List<String> statements) throws SQLException {
        for (String statement : statements) {
            run(statement);
        }
    }

    // Staging

    /** The SQL that names a staging table. */
    String staging(String name) throws SQLException {
        return name;
    }

    /** The SQL that names the place from which its rows are published. */
    String stagedRows(String name) throws SQLException {
        return staging(name);
    }

    Map<String, SqlType> stagedColumns(String name) throws SQLException {
        Map<String, SqlType> columns = columns(staging(name));
        columns.keySet().removeAll(List.of("rondo_attempt", "rondo_row", StagingTable.MARKED));
        return columns;
    }

    /** Creates a staging table for a table, with the declared columns, unless it exists. */
    abstract void createStaging(String name, String table, String declarations) throws SQLException;

    /** Creates a staging table with some columns of a table, and perhaps a declared mark, unless it exists. */
    abstract void createStaging(String name, String table, List<String> columns, Optional<String> mark)
            throws SQLException;

    /** For databases in which a table that is made by a query can declare no column. */
    void addMark(String name, Optional<String> mark) throws SQLException {
        if (mark.isPresent() && !columns(staging(name)).containsKey(StagingTable.MARKED)) {
            run("ALTER TABLE " + staging(name) + " ADD COLUMN " + mark.get());
        }
    }

    /** Returns false if the user may only empty the table, and has done that. */
    abstract boolean dropStaging(String name) throws SQLException;

    /** Turns a value that is not null into what {@link #newBatch} takes for the column, or throws a BadValue. */
    abstract UnaryOperator<Object> encoder(SqlType column, ColumnType component) throws SQLException;

    abstract Batch newBatch(String staging, List<StagingTable.Column> columns) throws SQLException;

    // The marker

    /** @param targets the job's tables */
    Marker marker(String id, List<String> targets) throws SQLException {
        return marker(id, job, targets);
    }

    /** A marker stays in the table that has it. */
    Marker marker(String id, String owner, List<String> targets) throws SQLException {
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
    String markerTable(List<String> targets) throws SQLException {
        return TableMarker.TABLE;
    }

    /** The same for all tables in which markers are sought. */
    List<String> markerTables(List<String> targets) throws SQLException {
        return List.of(TableMarker.TABLE);
    }

    /** Whether the notes of a job with these targets are read from other schemas too, and so must qualify all names. */
    boolean qualifiesNames(List<String> targets) throws SQLException {
        return false;
    }

    /** The marker that holds the note with this key. */
    Marker note(String key, List<String> targets) throws SQLException {
        return marker("rondo_" + RunLedger.digest(key), key, targets);
    }

    abstract void createMarkerTable(List<String> targets) throws SQLException;

    /** Makes this call the latest. Ends the sessions and the prepared transactions of earlier ones. */
    abstract void takeOver(Marker marker, long call) throws SQLException;

    /**
     * Only the database knows that two URLs lead to it. Their two transactions would not see each other's rows, and
     * could wait for each other's locks.
     */
    boolean hasOtherCommitter(Marker marker) throws SQLException {
        return !session.texts("SELECT id FROM rondo_commits WHERE job = ? AND id <> ?", job, marker.id)
                .isEmpty();
    }

    // Loading

    /** Runs before the checks, in a transaction that is committed. */
    void beforeChecks(Load load) throws SQLException {}

    /** The {@linkplain Load#newest newest rows} as an item of FROM, in which they compare as in their target. */
    String comparable(Load load) throws SQLException {
        return "(" + load.newest() + ") AS rondo_new";
    }

    /** Whether the server takes a literal in a condition on these rows for a time that moves with the clock. */
    boolean hasMovingLiteral(String condition, String source) throws SQLException {
        return false;
    }

    /** Runs after the checks, outside a transaction. */
    void afterChecks(Load load) throws SQLException {}

    /** Begins the loading transaction's work on a table: creates it if asked, and excludes other jobs if need be. */
    abstract void enter(Load load) throws SQLException;

    /** Makes a new table of the load's staging table if it can, and returns whether it has. */
    boolean renameStaging(Load load) throws SQLException {
        return false;
    }

    /** Whether all rows are sure to be accepted, which is known without writing them. */
    boolean provesAccepted(List<Load> loads) throws SQLException {
        return false;
    }

    /** Runs the statement that deletes a load's old rows, and returns their number. */
    long runDelete(Load load, String statement) throws SQLException {
        return run(statement);
    }

    /** Runs the statement that inserts a load's new rows, and returns their number. */
    long runInsert(Load load, String statement) throws SQLException {
        return run(statement);
    }

    /** Moves the sequences of the {@linkplain Change#numbered numbered} columns past the load's values. */
    void advanceSequences(Load load) throws SQLException {}

    /** The statements of an upsert: an update unless all columns are in the key, and then an insert. */
    abstract List<String> upsert(Load load, String source) throws SQLException;

    abstract Written runUpsert(Load load) throws SQLException;

    /** The statement that deletes the old rows which those of the source {@linkplain Load#supersedes supersede}. */
    abstract String deleteSuperseded(Load load, String source);

    /**
     * Runs an upsert in a database whose locks keep other writers from its keys until the transaction ends.
     *
     * @param settled the condition under which an old row that the update has not counted needed none
     */
    Written runUpsert(Load load, String source, String settled) throws SQLException {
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
    String latestRows() {
        return "";
    }

    /** Whether a trigger, a rule or a policy may keep a statement from deleting or updating a row. */
    abstract boolean mayDivert(String table) throws SQLException;

    /** A counter of the rows that this session has inserted, updated or deleted in any table, also by triggers. */
    abstract long rowsChanged() throws SQLException;

    /** Whether {@link #rowsChanged} has seen all that this transaction has done. */
    boolean countsAllChanges() throws SQLException {
        return true;
    }

    /** Sees to it that the rows outlive a crash of the server. */
    void makeDurable(Load load) throws SQLException {}

    // Prepared transactions

    boolean canPrepare() throws SQLException {
        return false;
    }

    boolean shouldPrepare(List<Load> loads) throws SQLException {
        return canPrepare();
    }

    /** Returns false if this work cannot be prepared; it has then been {@linkplain #rehearse rehearsed}. */
    boolean prepare(Branch branch, Work work) throws SQLException {
        rehearse(work);
        return false;
    }

    boolean isPrepared(Branch branch) throws SQLException {
        return false;
    }

    /** Commits a prepared transaction, if it is still there. */
    void commit(Branch branch) throws SQLException {}

    @Override
    public void close() {}
}

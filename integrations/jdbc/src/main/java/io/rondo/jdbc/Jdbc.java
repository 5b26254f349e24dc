package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.formats.row.RowType;
import io.rondo.formats.table.Tables;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.sql.SqlWords;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A database whose tables a job reads and writes as records. Components are matched with columns by name, as in files;
 * case and underscores are ignored. Rondo has the drivers of PostgreSQL and SQLite; a job brings any other with
 * {@code bin/submit --libjars}. Immutable.
 *
 * <pre>{@code
 * Jdbc shop = Jdbc.database("jdbc:postgresql://db/shop?user=etl");
 * plan.read(shop.rows("orders", "id", Order.class)).map(Sale::of).write(shop.table("sales", Sale.class));
 * }</pre>
 *
 * <p>Names of tables and keys are SQL, and go into statements as they are. Other text must pass {@link #quoted}.
 */
public final class Jdbc {
    private final Database database;

    private Jdbc(Database database) {
        this.database = database;
    }

    /**
     * Connects to nothing yet.
     *
     * @param url a JDBC URL; its parameters appear in no name or message
     * @throws IllegalPlan if it is none
     */
    public static Jdbc database(String url) {
        return new Jdbc(new Database(Dialects.url(url), () -> null, Optional.empty(), Database.Limits.DEFAULT));
    }

    /**
     * The same database with a password that is fetched for each connection, and so is not stored with the job's
     * arguments.
     */
    public Jdbc password(Callable<String> password) {
        return new Jdbc(new Database(database.url(), password, database.snapshot(), database.limits()));
    }

    /**
     * The same database, whose tables are read in a snapshot that another session holds, like {@code pg_dump --snapshot}.
     *
     * @param id from PostgreSQL's {@code SELECT pg_export_snapshot()}; a task that starts after the end of that
     *     transaction fails the job
     * @throws IllegalPlan if it is no such id, or the database is not PostgreSQL
     */
    public Jdbc snapshot(String id) {
        if (!Reading.of(database.dialect()).isSnapshotId(id)) {
            throw new IllegalPlan(id + " is no snapshot of " + database.url()
                    + ". Give what SELECT pg_export_snapshot() returns in PostgreSQL.");
        }
        return new Jdbc(new Database(database.url(), database.password(), Optional.of(id), database.limits()));
    }

    /**
     * The same database, to which a job has at most this many connections at once, over all its tasks and tables. Tasks
     * wait for their turn. In PostgreSQL and MariaDB, all jobs of one user that have a limit share it. The server may
     * count more for an instant: one that is just closing, or that asks whether it is its turn.
     *
     * @throws IllegalPlan if it is less than 1
     */
    public Jdbc maxConnections(int connections) {
        if (connections < 1) {
            throw new IllegalPlan("maxConnections must be at least 1, not " + connections + ".");
        }
        return with(new Database.Limits(
                connections, database.limits().retryTime(), database.limits().writerWait()));
    }

    /**
     * The same database, for which an attempt waits so long while it is full, restarting or out of reach; the default is
     * ten minutes. The wait does not count toward {@code rondo.task-timeout}. {@link #incrementalRows} waits as long for
     * a table's open writers, in place of 30 seconds.
     *
     * @throws IllegalPlan if it is negative
     */
    public Jdbc retryFor(Duration retryTime) {
        if (retryTime.isNegative()) {
            throw new IllegalPlan("retryFor must not be negative, and is " + retryTime + ".");
        }
        return with(new Database.Limits(database.limits().connections(), retryTime, retryTime));
    }

    private Jdbc with(Database.Limits limits) {
        return new Jdbc(new Database(database.url(), database.password(), database.snapshot(), limits));
    }

    /**
     * The SQL for a table or key whose name is text, such as {@code quoted("order items")}. It names one thing whatever
     * it holds, and case counts. MySQL and MariaDB get backticks, all others the standard's double quotes.
     *
     * @param more further parts of a qualified name: {@code quoted("shop", "orders")}
     * @throws IllegalPlan if a part is empty, or has a character that quotes may not make harmless
     */
    public String quoted(String name, String... more) {
        return Stream.concat(Stream.of(name), Stream.of(more))
                .map(database.url()::quoted)
                .collect(Collectors.joining("."));
    }

    /**
     * Reads a table in ranges of its key that have equally many rows. All tasks read one moment: in PostgreSQL while the
     * submitter stays connected, and in MariaDB, MySQL and SQLite if the job runs without a cluster. Otherwise each reads in a
     * transaction of its own, so the rows should not change while the job runs.
     *
     * <p>If the key is one column of whole numbers without nulls, it gives the records' keys. Otherwise these are only
     * positions: unique, and with gaps.
     *
     * @param table a table, a view, or a query in parentheses with an alias
     * @param key a column of any ordered type, or several with commas, best with an index. It may have nulls and equal
     *     values, but the query must not make it up, as {@code random()} or {@code row_number() OVER ()} do.
     * @throws IllegalPlan if a component cannot be a column
     */
    public <R> Source<Long, R, ?> rows(String table, String key, Class<R> type) {
        return rows(table, key.isBlank() ? List.of() : SqlWords.items(key), type);
    }

    /** Reads a table in ranges of these columns. If the list is empty, one task reads all rows in the database's order. */
    public <R> Source<Long, R, ?> rows(String table, List<String> key, Class<R> type) {
        return new TableSource<>(database, table, RowType.of(type), Optional.of(List.copyOf(key)));
    }

    /** Reads a table in ranges of its primary key. One task reads a table without one, a view, or a query. */
    public <R> Source<Long, R, ?> rows(String table, Class<R> type) {
        return new TableSource<>(database, table, RowType.of(type), Optional.empty());
    }

    /**
     * Reads the rows that no committed run has read, by a column whose values rise, such as a generated id or the time of
     * a change. Rows with equal values may come in different runs, and a row that changes while it has the greatest value
     * comes again for an upsert and stops any other job, unless that is an id or a time with a fraction of a second. Rows with a time beyond
     * the database's clock wait; a time without a zone is taken to be in the database's zone. The position is committed
     * by the same decision as the job's outputs.
     *
     * <p>A row that appears below the position stops the next run that finds it. In PostgreSQL and MariaDB
     * the submission therefore waits for open transactions that may commit one, and is refused if none of the
     * table's writers ends for 30 seconds, or for the time of {@link #retryFor}.
     *
     * @param column has no nulls, and best an index
     * @param position where the position is kept: a path of its own, as that of an output
     * @throws IllegalPlan if a component cannot be a column, or a {@link #snapshot} is named
     */
    public <R> Source<Long, R, ?> incrementalRows(String table, String column, Class<R> type, String position) {
        return newRows(table, column, type, position, Optional.empty(), false);
    }

    /**
     * Reads the rows that no committed run has read, by a column of local dates or times in this zone. The zone decides only which
     * rows lie beyond the clock: values are read as they are, and a stored position stays valid.
     */
    public <R> Source<Long, R, ?> incrementalRows(
            String table, String column, Class<R> type, String position, ZoneId zone) {
        return newRows(table, column, type, position, Optional.of(zone), false);
    }

    <R> Source<Long, R, ?> newRows(
            String table, String column, Class<R> type, String position, Optional<ZoneId> zone, boolean ofCopy) {
        if (column.isBlank() || SqlWords.items(column).size() != 1 || position.isBlank()) {
            throw new IllegalPlan(
                    "incrementalRows needs one rising column of " + table + ", and a path for its position.");
        }
        if (database.snapshot().isPresent()) {
            throw new IllegalPlan("incrementalRows takes its own snapshot, since an earlier one may lack rows that were"
                    + " not yet committed. Leave out Jdbc.snapshot.");
        }
        return new NewRows<>(
                new TableSource<>(database, table, RowType.of(type), Optional.of(List.of(column))),
                column,
                position,
                zone,
                ofCopy);
    }

    /**
     * Adds the values as rows to an existing table of PostgreSQL, MariaDB, MySQL or SQLite; other columns get their
     * defaults. All rows that a job writes to one database appear in one transaction, table after table in the order of
     * the program, if and only if the job commits. A job that writes to one database under two host names, or with
     * different parameters, fails before its first task.
     *
     * @throws IllegalPlan if a component cannot be a column, or the database is of another kind
     */
    public <R> Sink<Object, R> table(String table, Class<R> type) {
        return table(table, type, WriteMode.append());
    }

    /**
     * Writes the values as rows of a table, in a mode that appends, replaces or upserts. The rules of {@link #table(String, Class)} apply.
     *
     * @throws IllegalPlan also if the mode names a component that the record lacks
     */
    public <R> Sink<Object, R> table(String table, Class<R> type, WriteMode mode) {
        return new TableSink<>(database, table, RowType.of(type), mode.rules());
    }

    /** The tables of the connection's schema, for rows without a record. */
    public Tables tables() {
        return new JdbcTables(this, database, Optional.empty());
    }

    /** The tables of a schema, for rows without a record. The schema's name is text, not SQL. */
    public Tables tables(String schema) {
        return new JdbcTables(this, database, Optional.of(schema));
    }
}

package io.rondo.jdbc;

import io.rondo.engine.executed.connector.Connectors;
import java.io.Closeable;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * The raw rows of a query, in bounded memory. If the connection breaks, the query runs again and goes on after the rows
 * that were given, provided that it begins with just those. If the thread needs the connection for something else, the
 * remaining rows go to a {@link Spool}.
 */
final class RowStream implements Closeable {
    private static final int FIRST_FETCH_ROWS = 8;
    private static final int MAX_FETCH_ROWS = 1_000;
    private static final int FETCH_BYTES = 4 << 20;

    /** A statement, and the columns of its rows. */
    record Query(Clause sql, List<SourceColumn> columns, Check check) {}

    /** Runs after the last row, in the same transaction, and throws if the query has missed rows. */
    interface Check {
        /** @param empty whether the query has ended without a row */
        void run(boolean empty) throws SQLException;
    }

    private final Database database;
    private final Link link;
    private final Link.Work<Query> beginning;
    private List<SourceColumn> columns;
    private Check check;
    private boolean empty;
    private Session session;
    private ResultSet rows;
    private Spool spool;
    private boolean ended;
    private long given;
    private long hashOfGiven;
    private int fetchRows;
    private int fetchedRows;
    private long widestRow;

    /** @param beginning starts a transaction, and returns the query to run in it */
    RowStream(Database database, Link.Work<Query> beginning) {
        this.database = database;
        this.link = new Link(database, this::spoolRest);
        this.beginning = beginning;
    }

    void open() throws Exception {
        link.call(this::start);
    }

    /** Fills in the next row, if there is one. */
    boolean next(Object[] row) throws Exception {
        if (spool != null || ended) {
            return !ended && spool.next(row);
        }
        for (Outage outage = null; ; ) {
            if (rows == null) {
                outage = outage == null ? new Outage(database) : outage;
                link.call(outage, this::start);
            }
            try {
                if (!fetch(row)) {
                    ended = true;
                    disconnect();
                    return false;
                }
                given++;
                hashOfGiven = RowHash.of(hashOfGiven, row, 0, row.length);
                return true;
            } catch (SQLException e) {
                rows = null;
                outage = outage == null ? new Outage(database) : outage;
                link.recover(outage, e);
            }
        }
    }

    private Void start(Session opened) throws Exception {
        session = opened;
        Query query = beginning.on(opened);
        if (given > 0 && !query.columns().equals(columns)) {
            throw new IOException("The connection broke, and the columns have changed since.");
        }
        columns = query.columns();
        check = query.check();
        empty = true;
        Object[] row = new Object[columns.size()];
        fetchRows = FIRST_FETCH_ROWS;
        fetchedRows = 0;
        try {
            rows = query.sql().open(opened, fetchRows);
            long skipped = 0;
            long hash = 0;
            for (; skipped < given && Connectors.waiting(() -> fetch(row)); skipped++) {
                hash = RowHash.of(hash, row, 0, row.length);
            }
            if (skipped < given || hash != hashOfGiven) {
                throw new IOException("The connection broke, and the rows that were read before have changed since.");
            }
            return null;
        } catch (SQLException e) {
            rows = null;
            throw e;
        }
    }

    private boolean fetch(Object[] row) throws SQLException {
        if (!rows.next()) {
            check.run(empty);
            return false;
        }
        empty = false;
        long bytes = 1;
        for (int i = 0; i < row.length; i++) {
            row[i] = columns.get(i).fetch(rows, i + 1);
            bytes += row[i] instanceof String text ? text.length() : row[i] instanceof byte[] all ? all.length : 0;
        }
        widestRow = Math.max(widestRow, bytes);
        if (++fetchedRows == fetchRows) {
            resizeFetch();
        }
        return true;
    }

    /** Drivers fetch by rows, so the number follows the size of the rows that have come. */
    private void resizeFetch() throws SQLException {
        fetchRows = (int) Math.max(1, Math.min(FETCH_BYTES / widestRow, Math.min(MAX_FETCH_ROWS, 4 * fetchRows)));
        fetchedRows = 0;
        widestRow = widestRow / 2;
        if (session.dialect() != Dialect.SQLITE && rows.getFetchSize() > 0) {
            rows.setFetchSize(fetchRows);
        }
    }

    private void spoolRest() throws Exception {
        if (rows == null) {
            return;
        }
        Spool rest = new Spool();
        try {
            Object[] row = new Object[columns.size()];
            while (Connectors.waiting(() -> fetch(row))) {
                rest.add(row);
            }
            spool = rest;
        } catch (SQLException e) {
            // The query runs again when the next row is asked for, and then fails the reader if it must.
        } finally {
            rows = null;
            if (spool == null) {
                rest.close();
            }
        }
    }

    private void disconnect() throws IOException {
        try (link) {
            if (rows != null && !ended && session.dialect() == Dialect.MARIADB) {
                session.connection().abort(Runnable::run); // its next statement would first fetch all other rows
            } else if (rows != null) {
                rows.close();
            }
        } catch (SQLException broken) {
            // The server ends what a broken connection has left.
        } finally {
            rows = null;
        }
    }

    @Override
    public void close() throws IOException {
        Spool rest = spool;
        try (rest) {
            disconnect();
        }
    }
}

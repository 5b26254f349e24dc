package io.rondo.jdbc.read;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.connection.Outage;
import io.rondo.jdbc.connection.Session;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;

/**
 * The raw rows of a query, in bounded memory. If the connection breaks, the query runs again and goes on after the rows
 * that were given, provided that it begins with just those. If the thread needs the connection for something else, the
 * remaining rows go to a {@link Spool}.
 */
public final class RowStream implements Closeable {
    /** A statement. Equal ones give rows of the same columns. */
    public interface Query {
        int width();

        Cursor open(Session session) throws SQLException;

        /** Continues a hash of rows. */
        long hash(long before, Object[] row);
    }

    public interface Cursor {
        boolean next(Object[] row) throws SQLException;

        /** If rows are left, this may break the connection. */
        void close() throws SQLException;
    }

    public record Begun(Query query, Check check) {}

    /** Runs after the last row, in the same transaction, and throws if the query has missed rows. */
    interface Check {
        /** @param empty whether the query has ended without a row */
        void run(boolean empty) throws SQLException;
    }

    private final Database database;
    private final Link link;
    private final Link.Work<Begun> beginning;
    private Query query;
    private Check check;
    private boolean empty;

    private Cursor rows;
    private Spool spool;
    private boolean ended;
    private long given;
    private long hashOfGiven;

    /** @param beginning starts a transaction, and returns the query to run in it */
    public RowStream(RangeScan scan, Link.Work<Begun> beginning) {
        this.database = scan.database();
        this.link = new Link(database, this::spoolRest).at(scan.moment());
        this.beginning = beginning;
    }

    public void open() throws Exception {
        try {
            link.call(this::start);
        } catch (Exception e) {
            try (this) {
                throw e;
            }
        }
    }

    /** Fills in the next row, if there is one. */
    public boolean next(Object[] row) throws Exception {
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
                hashOfGiven = query.hash(hashOfGiven, row);
                return true;
            } catch (SQLException e) {
                rows = null;
                outage = outage == null ? new Outage(database) : outage;
                link.recover(outage, e);
            }
        }
    }

    private Void start(Session opened) throws Exception {
        Begun begun = beginning.on(opened);
        if (given > 0 && !begun.query().equals(query)) {
            throw new IOException("The connection broke, and the columns have changed since.");
        }
        query = begun.query();
        check = begun.check();
        empty = true;
        Object[] row = new Object[query.width()];
        try {
            rows = query.open(opened);
            long skipped = 0;
            long hash = 0;
            for (; skipped < given && Connectors.waiting(() -> fetch(row)); skipped++) {
                hash = query.hash(hash, row);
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
        if (!rows.next(row)) {
            check.run(empty);
            return false;
        }
        empty = false;
        return true;
    }

    private void spoolRest() throws Exception {
        if (rows == null) {
            return;
        }
        Spool rest = new Spool();
        try {
            Object[] row = new Object[query.width()];
            while (Connectors.waiting(() -> fetch(row))) {
                rest.add(row);
            }
            spool = rest;
        } catch (SQLException e) {
            // The query runs again when the next row is asked for, and then fails the reader if it must.
        } finally {
            closeRows();
            if (spool == null) {
                rest.close();
            }
        }
    }

    private void disconnect() throws IOException {
        try (link) {
            closeRows();
        }
    }

    private void closeRows() {
        try {
            if (rows != null) {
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

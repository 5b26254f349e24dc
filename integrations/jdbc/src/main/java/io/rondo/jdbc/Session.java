package io.rondo.jdbc;

import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.Closeable;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Runs statements on a connection. Errors that no retry can mend are thrown as a {@link ConnectorRefusal}. */
record Session(Connection connection, Dialect dialect) implements Closeable {
    /**
     * The classes of SQL states for unsupported features, bad data, constraints, logins, unknown names, syntax, rights
     * and triggers.
     */
    private static final Pattern LASTING = Pattern.compile("(0A|22|23|28|3D|3F|42|44|P0)...");

    /** MySQL sorts whole rows, and fails on one that its buffer cannot hold. The buffer grows only as it is needed. */
    private static final int SORT_BYTES = 32 << 20;

    static final String NO_PRIVILEGE = "42501";

    /** Reads the current row of a result. */
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Returns the exception for the caller to throw, or throws a refusal in its place. */
    static SQLException unlessLasting(SQLException e) {
        // The exception of a batch quotes all of its rows.
        SQLException first =
                e instanceof BatchUpdateException && e.getNextException() != null ? e.getNextException() : e;
        if (LASTING.matcher(String.valueOf(first.getSQLState())).matches() && !Outage.passes(first)) {
            throw new ConnectorRefusal(withRemedy(first), first);
        }
        return first;
    }

    /** A user who may write to a table does not expect to need a privilege on its schema. */
    private static String withRemedy(SQLException e) {
        String message = String.valueOf(e.getMessage());
        if (!NO_PRIVILEGE.equals(e.getSQLState()) || !message.contains("for schema")) {
            return message;
        }
        return message.lines().findFirst().orElseThrow()
                + ". Ask for GRANT USAGE on it. A job that writes also needs GRANT CREATE, for its staging tables.";
    }

    /** Returns the number of changed rows. */
    long execute(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.execute();
            return statement.getLargeUpdateCount();
        } catch (SQLException e) {
            throw unlessLasting(e);
        }
    }

    <T> List<T> query(RowReader<T> reader, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            List<T> all = new ArrayList<>();
            for (ResultSet rows = statement.executeQuery(); rows.next(); ) {
                all.add(reader.read(rows));
            }
            return all;
        } catch (SQLException e) {
            throw unlessLasting(e);
        }
    }

    /** The first column of each row. */
    List<String> texts(String sql, Object... parameters) throws SQLException {
        return query(row -> row.getString(1), sql, parameters);
    }

    private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    /**
     * Sets MariaDB's session to UTC, lifts its limit on a statement's time, and lets a task take an hour over the rows that
     * it has fetched. MariaDB has no settings for one transaction, so {@link #close} puts them back.
     */
    Session begin() throws SQLException {
        if (dialect == Dialect.MARIADB) {
            execute("SET time_zone = '+00:00', net_write_timeout = 3600");
            liftLimits();
        }
        return this;
    }

    /** Only MariaDB runs the first comment, and only MySQL the others. */
    private void liftLimits() {
        try {
            execute("SET /*M! @rondo_time_limit = @@max_statement_time, max_statement_time = 0 */"
                    + " /*!50708 @rondo_time_limit = @@max_execution_time, max_execution_time = 0 */"
                    + " /*!80012 , sort_buffer_size = CAST(GREATEST(@@sort_buffer_size, " + SORT_BYTES
                    + ") AS UNSIGNED) */");
        } catch (SQLException | ConnectorRefusal unknown) {
            // Another server that speaks this protocol keeps its limits. A broken connection fails the next statement.
        }
    }

    /** From now on, a reply that takes longer closes the connection, and fails its statement as a lost connection does. */
    Session withDeadline(int seconds) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(TimeUnit.SECONDS.toMillis(seconds)));
        return this;
    }

    /** Whether a pooler stands before PostgreSQL. It gives out process ids of its own. */
    boolean isPooled() throws SQLException {
        if (dialect != Dialect.POSTGRES) {
            return false;
        }
        try {
            Object told = connection.getClass().getMethod("getBackendPID").invoke(connection);
            return !texts("SELECT pg_backend_pid()").contains(told.toString());
        } catch (ReflectiveOperationException unknownDriver) {
            return true;
        }
    }

    /** Ends the transaction, if there is one, and returns to committing each statement. */
    void rollBack() throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** Makes the object that will close this session, and closes it if that fails. */
    <T> T handTo(Callable<T> owner) throws Exception {
        try {
            return owner.call();
        } catch (Exception e) {
            try (this) {
                throw e;
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (connection) {
            rollBack(); // a pooler would drop its own connection otherwise
            if (dialect == Dialect.MARIADB) {
                execute("SET time_zone = DEFAULT, net_write_timeout = DEFAULT");
                execute("SET /*M! max_statement_time = @rondo_time_limit, */"
                        + " /*!50708 max_execution_time = @rondo_time_limit, */"
                        + " /*!80012 sort_buffer_size = DEFAULT, */ @rondo_time_limit = NULL");
            }
        } catch (SQLException | ConnectorRefusal broken) {
            // The server ends what a broken connection has left.
        }
    }
}

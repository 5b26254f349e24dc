package io.rondo.jdbc.connection;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.recorded.Advice;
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

/**
 * Runs statements on a connection. Errors that no retry can mend are thrown as a {@link ConnectorRefusal}.
 *
 * @param lent whether its transaction is a {@link Moment}'s, and so must stay open
 */
public record Session(Connection connection, Dialect dialect, boolean lent) implements Closeable {
    /**
     * The classes of SQL states for unsupported features, bad data, constraints, logins, unknown names, syntax, rights
     * and triggers.
     */
    private static final Pattern LASTING = Pattern.compile("(0A|22|23|28|3D|3F|42|44|P0)...");

    public static final String NO_PRIVILEGE = "42501";

    /** The SQL states for bad data, and for a value that would be cut. */
    private static final Pattern BAD_VALUE = Pattern.compile("22...|01000");

    public Session(Connection connection, Dialect dialect) {
        this(connection, dialect, false);
    }

    /** Reads the current row of a result. */
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Returns the exception for the caller to throw, or throws a refusal in its place. */
    public static SQLException unlessLasting(Dialect dialect, SQLException e) {
        // The exception of a batch quotes all of its rows.
        SQLException first =
                e instanceof BatchUpdateException && e.getNextException() != null ? e.getNextException() : e;
        if (LASTING.matcher(String.valueOf(first.getSQLState())).matches() && !dialect.passes(first)) {
            throw refusal(withRemedy(first), first);
        }
        return first;
    }

    public static ConnectorRefusal refusal(String message, SQLException cause) {
        boolean ofValue = BAD_VALUE.matcher(String.valueOf(cause.getSQLState())).matches();
        return new ConnectorRefusal(message, ofValue ? Advice.ON_TYPES.on(cause) : cause);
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
    public long execute(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.execute();
            return statement.getLargeUpdateCount();
        } catch (SQLException e) {
            throw unlessLasting(dialect, e);
        }
    }

    public <T> List<T> query(RowReader<T> reader, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            List<T> all = new ArrayList<>();
            for (ResultSet rows = statement.executeQuery(); rows.next(); ) {
                all.add(reader.read(rows));
            }
            return all;
        } catch (SQLException e) {
            throw unlessLasting(dialect, e);
        }
    }

    /** The first column of each row. */
    public List<String> texts(String sql, Object... parameters) throws SQLException {
        return query(row -> row.getString(1), sql, parameters);
    }

    /** The truth value that a query gives. */
    public boolean holds(String sql, Object... parameters) throws SQLException {
        return query(row -> row.getBoolean(1), sql, parameters).get(0);
    }

    private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    Session begin() throws SQLException {
        dialect.begin(this);
        return this;
    }

    /** From now on, a reply that takes longer closes the connection, and fails its statement as a lost connection does. */
    public Session withDeadline(int seconds) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(TimeUnit.SECONDS.toMillis(seconds)));
        return this;
    }

    public boolean isPooled() throws SQLException {
        return dialect.isPooled(this);
    }

    /** Ends the transaction, if it has one of its own, and returns to committing each statement. */
    public void rollBack() throws SQLException {
        if (!lent && !connection.getAutoCommit()) {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** Makes the object that will close this session, and closes it if that fails. */
    public <T> T handTo(Callable<T> owner) throws Exception {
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
            dialect.end(this);
        } catch (SQLException | ConnectorRefusal broken) {
            // The server ends what a broken connection has left.
        }
    }
}

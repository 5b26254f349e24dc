package io.rondo.jdbc.connection;

import io.rondo.api.IllegalPlan;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How one kind of database is addressed, set up and waited for. The defaults suit any JDBC driver. Immutable. */
public interface Dialect {
    /** In capitals. The arguments of a copy have it, so it never changes. */
    String name();

    // URLs and names

    /** Throws an {@link IllegalPlan} for a URL that the driver would misread, or quote with its password. */
    default void check(String url) {}

    /** The URL that the driver gets. */
    default String forDriver(String url) {
        return url;
    }

    /** The properties that it gets beside that URL. */
    default Map<String, String> properties(String url) {
        return Map.of();
    }

    /** Equal for the URLs whose tables share a committer, and without a password. Dead runs have its digest. */
    default String identity(JdbcUrl url) {
        return url.withoutPassword();
    }

    /** Throws an {@link IllegalPlan} if no table can be named with this schema. */
    default void checkSchema(String schema) {}

    default String quote() {
        return "\"";
    }

    /** Whether a backslash within quotes is known to stand for itself. */
    default boolean allowsBackslashInNames() {
        return false;
    }

    /** The properties by which a connection fails instead of creating its database. */
    default Map<String, String> onlyIfExists() {
        return Map.of();
    }

    // Failures

    /** Whether a connection with {@link #onlyIfExists} has found no database. */
    default boolean isMissing(SQLException e) {
        return false;
    }

    /** Whether the server has answered that it cannot serve just now. */
    boolean isBusy(SQLException e);

    /** Whether the server has ended a deadlock, a wait for a lock, or the session. */
    boolean isAborted(SQLException e);

    /** Whether a table was truncated or rebuilt after the transaction began, which therefore cannot read it. */
    default boolean isRewritten(SQLException e) {
        return false;
    }

    /** Whether the same work may succeed on a new connection. */
    default boolean passes(SQLException e) {
        return isBusy(e)
                || isAborted(e)
                || (String.valueOf(e.getSQLState()).startsWith("08") && !Outage.isRefusedLogin(e))
                || e instanceof SQLRecoverableException;
    }

    // Sessions

    /** Sets up a new session. */
    default void begin(Session session) throws SQLException {}

    /** Puts back what {@link #begin} has set. */
    default void end(Session session) throws SQLException {}

    /** Whether a pooler stands before the server, and may give each transaction to another of its connections. */
    default boolean isPooled(Session session) throws SQLException {
        return false;
    }

    /** Whether this session's open transaction may keep another of the same thread waiting, without an error that would tell. */
    default boolean blocksOthers(Session session) throws SQLException {
        return isPooled(session);
    }

    /** Lets a query's rows come so many at a time. Where the driver allows it, closing them closes the statement. */
    default void stream(Statement statement, int rows) throws SQLException {
        statement.setFetchSize(rows);
        statement.closeOnCompletion();
    }

    /** Empty if the server has no locks by which processes could share a limit of connections. */
    default Optional<Slot.Locks> slotLocks(int slot) {
        return Optional.empty();
    }

    default void setZone(Session session, SessionZone zone) throws SQLException {}

    /** The name of the {@linkplain SessionZone#USER user's zone}, unless its clocks show UTC both now and in half a year. */
    default Optional<String> zoneUnlessUtc(Session session) throws SQLException {
        return Optional.empty();
    }

    /** The seconds by which that zone is ahead of UTC at each of these times. */
    default List<Integer> offsetsAt(Session session, List<Instant> times) throws SQLException {
        return times.stream().map(any -> 0).toList();
    }
}

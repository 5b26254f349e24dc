package io.rondo.jdbc;

import io.rondo.engine.executed.connector.Connectors;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;

/** One wait for a database that is full, starting, locked or out of reach. Its time runs from the first failure. */
final class Outage {
    /** PostgreSQL has too many connections, is shutting down, has crashed, or is starting. */
    private static final Set<String> BUSY_STATES = Set.of("53300", "57P01", "57P02", "57P03");

    /** MariaDB has too many connections in all, of this user, or for this account, or is shutting down. */
    private static final Set<Integer> BUSY_CODES = Set.of(1040, 1203, 1226, 1053);

    private static final Set<String> BUSY_CODE_STATES = Set.of("08004", "42000", "HY000", "08S01");
    private static final int KILLED_CODE = 1927;

    /** PostgreSQL has ended a deadlock, or a wait for a lock. */
    private static final Set<String> LOCK_STATES = Set.of("40P01", "55P03");

    /** The same in MariaDB, as state and code. */
    private static final Set<String> LOCK_CODES = Set.of("40001 1213", "HY000 1205");

    /** SQLite's errors have no state, and PgBouncer's all have the same. */
    private static final Pattern BUSY_WORDS = Pattern.compile(
            "\\[SQLITE_BUSY|no more connections allowed|the database system is (starting up|shutting down)");

    private static final Pattern REFUSED_LOGIN =
            Pattern.compile("(?i)authentication|no such (database|user)|does not exist|unsupported startup");

    /** The user hears of a wait after this many pauses, which take about a second together. */
    private static final int QUIET_PAUSES = 6;

    private final Database database;
    private int pauses;
    private boolean begun;
    private long beginning;

    Outage(Database database) {
        this.database = database;
    }

    /** Whether the server has answered that it cannot serve just now. */
    static boolean isBusy(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        boolean byWords = e.getSQLState() == null || state.startsWith("08");
        return BUSY_STATES.contains(state)
                || (BUSY_CODES.contains(e.getErrorCode()) && BUSY_CODE_STATES.contains(state))
                || (byWords
                        && BUSY_WORDS.matcher(String.valueOf(e.getMessage())).find());
    }

    /** Whether the same work may succeed on a new connection. */
    static boolean passes(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return isBusy(e)
                || LOCK_STATES.contains(state)
                || LOCK_CODES.contains(state + " " + e.getErrorCode())
                || (state.startsWith("08") && !isRefusedLogin(e))
                || (state.equals("70100") && e.getErrorCode() == KILLED_CODE)
                || e instanceof SQLRecoverableException;
    }

    /** PgBouncer and some drivers report a bad login as a failure of the connection. */
    static boolean isRefusedLogin(SQLException e) {
        return ("08P01".equals(e.getSQLState()) || "08004".equals(e.getSQLState()))
                && REFUSED_LOGIN.matcher(String.valueOf(e.getMessage())).find();
    }

    /** Pauses before the next try. Throws if the failure will not pass, or has lasted too long. */
    void endure(SQLException failure) throws Exception {
        if (!passes(failure)) {
            throw Session.unlessLasting(failure);
        }
        if (!begun) {
            begun = true;
            beginning = System.nanoTime();
        }
        Duration retryTime = database.limits().retryTime();
        if (Duration.ofNanos(System.nanoTime() - beginning).compareTo(retryTime) >= 0) {
            throw new SQLException(
                    "The database has been unavailable for " + retryTime.toSeconds() + " s (see Jdbc.retryFor): "
                            + database.url().hiddenIn(failure.getMessage()),
                    failure.getSQLState(),
                    failure.getErrorCode());
        }
        if (pauses == QUIET_PAUSES) {
            Connectors.warn("Waiting up to " + retryTime.toSeconds() + " s for " + database.url() + ": "
                    + database.url().hiddenIn(failure.getMessage()));
        }
        pause();
    }

    /** Pauses grow, and are spread so that many tasks do not come back at once. */
    void pause() throws InterruptedException {
        Connectors.pause(++pauses);
    }
}

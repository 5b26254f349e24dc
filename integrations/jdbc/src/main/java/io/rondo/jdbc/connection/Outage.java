package io.rondo.jdbc.connection;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.recorded.Advice;
import java.sql.SQLException;
import java.time.Duration;
import java.util.regex.Pattern;

/** One wait for a database that is full, starting, locked or out of reach. Its time runs from the first failure. */
public final class Outage {

    private static final Pattern REFUSED_LOGIN =
            Pattern.compile("(?i)authentication|no such (database|user)|does not exist|unsupported startup");

    /** The user hears of a wait after this many pauses, which take about a second together. */
    private static final int QUIET_PAUSES = 6;

    private final Database database;
    private int pauses;
    private boolean begun;
    private long beginning;

    public Outage(Database database) {
        this.database = database;
    }

    /** Poolers and some drivers report a bad login as a failure of the connection. */
    static boolean isRefusedLogin(SQLException e) {
        return ("08P01".equals(e.getSQLState()) || "08004".equals(e.getSQLState()))
                && REFUSED_LOGIN.matcher(String.valueOf(e.getMessage())).find();
    }

    /** Pauses before the next try. Throws if the failure will not pass, or has lasted too long. */
    void endure(SQLException failure) throws Exception {
        if (!database.dialect().passes(failure)) {
            throw Session.unlessLasting(database.dialect(), failure);
        }
        if (!begun) {
            begun = true;
            beginning = System.nanoTime();
        }
        Duration retryTime = database.limits().retryTime();
        if (Duration.ofNanos(System.nanoTime() - beginning).compareTo(retryTime) >= 0) {
            var advice = new Advice(" (see Jdbc.retryFor)", "");
            throw advice.on(new SQLException(
                    "The database has been unavailable for " + retryTime.toSeconds() + " s" + advice + ": "
                            + database.url().hiddenIn(failure.getMessage()),
                    failure.getSQLState(),
                    failure.getErrorCode()));
        }
        if (pauses == QUIET_PAUSES) {
            Connectors.warn("Waiting up to " + retryTime.toSeconds() + " s for " + database.url() + ": "
                    + database.url().hiddenIn(failure.getMessage()));
        }
        pause();
    }

    /** Pauses grow, and are spread so that many tasks do not come back at once. */
    public void pause() throws InterruptedException {
        Connectors.pause(++pauses);
    }
}

package io.rondo.jdbc.connection;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.recorded.Advice;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * Opens connections with the job's driver. DriverManager would hide that from this class, which another loader has
 * loaded.
 *
 * @param password gives null if it is the URL's, or there is none
 * @param snapshot the id of the snapshot that is read, if there is one
 */
public record Database(JdbcUrl url, Callable<String> password, Optional<String> snapshot, Limits limits) {
    /**
     * @param retryTime how long an {@link Outage} may last
     * @param writerWait how long a submission waits for open writers of which none ends
     */
    public record Limits(int connections, Duration retryTime, Duration writerWait) {
        public static final Limits DEFAULT =
                new Limits(Integer.MAX_VALUE, Duration.ofMinutes(10), Duration.ofSeconds(30));

        boolean limitsConnections() {
            return connections != Integer.MAX_VALUE;
        }
    }

    public Dialect dialect() {
        return url.dialect();
    }

    /** The name of a source or a sink, which also tells the tables of one job apart. */
    public String nameOf(String table) {
        return table + " of " + url;
    }

    /**
     * Connects outside the limit of connections, and waits only for a server that says it is busy: one that does not
     * answer cannot be told from a wrong URL. Tasks use a {@link Link} instead.
     */
    public Session connect() throws Exception {
        return retrying(dialect()::isBusy, this::connectOnce);
    }

    /** The same, but a database that does not exist is not created. */
    public Session connectToExisting() throws Exception {
        return retrying(dialect()::isBusy, () -> connectOnce(dialect().onlyIfExists()));
    }

    /** Repeats a call while it fails in the given way. */
    public <T> T retrying(Predicate<SQLException> passing, Callable<T> call) throws Exception {
        for (Outage outage = new Outage(this); ; ) {
            try {
                return call.call();
            } catch (SQLException e) {
                if (!passing.test(e)) {
                    throw e;
                }
                outage.endure(e);
            }
        }
    }

    public Session connectOnce() throws Exception {
        return connectOnce(Map.of());
    }

    /** @param more properties for the driver; those of the URL win */
    public Session connectOnce(Map<String, String> more) throws Exception {
        return connectOnce(driver(), more);
    }

    public Session connectOnce(Driver driver, Map<String, String> more) throws Exception {
        Properties properties = new Properties();
        properties.putAll(dialect().properties(url.text()));
        properties.putAll(more);
        Optional.ofNullable(password.call()).ifPresent(secret -> properties.put("password", secret));

        try {
            Session session =
                    new Session(Connectors.waiting(() -> driver.connect(url.forDriver(), properties)), dialect());
            return session.handTo(session::begin);
        } catch (SQLException e) {
            throw withoutUrl(e);
        }
    }

    public Driver driver() throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class)) {
            if (driver.acceptsURL(url.forDriver())) {
                return driver;
            }
        }
        throw new IllegalPlan(
                "No JDBC driver of the job takes this URL. Check it, and give the driver's jar with --libjars.");
    }

    /** Leaves out the causes, which may quote the URL too. Only the cause tells that SQLite lacks its native code. */
    private SQLException withoutUrl(SQLException e) {
        String message = String.valueOf(e.getCause()).startsWith("org.sqlite.NativeLibraryNotFoundException")
                ? e.getMessage() + ": " + e.getCause()
                : e.getMessage();
        SQLException hidden =
                Advice.pass(e, new SQLException(url.hiddenIn(message), e.getSQLState(), e.getErrorCode()));
        if (Outage.isRefusedLogin(hidden)) {
            throw new ConnectorRefusal(hidden.getMessage(), hidden);
        }
        return Session.unlessLasting(dialect(), hidden);
    }
}

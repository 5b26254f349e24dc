package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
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
record Database(JdbcUrl url, Callable<String> password, Optional<String> snapshot, Limits limits) {
    /**
     * @param retryTime how long an {@link Outage} may last
     * @param writerWait how long a submission waits for {@link OpenWriters} of which none ends
     */
    record Limits(int connections, Duration retryTime, Duration writerWait) {
        static final Limits DEFAULT = new Limits(Integer.MAX_VALUE, Duration.ofMinutes(10), Duration.ofSeconds(30));

        boolean limitsConnections() {
            return connections != Integer.MAX_VALUE;
        }
    }

    Dialect dialect() {
        return url.dialect();
    }

    /**
     * Connects outside the limit of connections, and waits only for a server that says it is busy: one that does not
     * answer cannot be told from a wrong URL. Tasks use a {@link Link} instead.
     */
    Session connect() throws Exception {
        return retrying(Outage::isBusy, this::connectOnce);
    }

    /** Repeats a call while it fails in the given way. */
    <T> T retrying(Predicate<SQLException> passing, Callable<T> call) throws Exception {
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

    Session connectOnce() throws Exception {
        return connectOnce(Map.of());
    }

    /** @param more properties for the driver; those of the URL win */
    Session connectOnce(Map<String, String> more) throws Exception {
        return connectOnce(driver(), more);
    }

    Session connectOnce(Driver driver, Map<String, String> more) throws Exception {
        Properties properties = new Properties();
        properties.putAll(more);
        passwords().forEach(properties::setProperty);
        if (url.isPostgres()) {
            properties.put("prepareThreshold", "0"); // a named statement would stay on a pooled connection
        }

        try {
            Session session =
                    new Session(Connectors.waiting(() -> driver.connect(url.forDriver(), properties)), dialect());
            return session.handTo(session::begin);
        } catch (SQLException e) {
            throw withoutUrl(e);
        }
    }

    private Map<String, String> passwords() throws Exception {
        Map<String, String> all = new HashMap<>(url.passwords());
        Optional.ofNullable(password.call()).ifPresent(secret -> all.put("password", secret));
        return all;
    }

    Driver driver() throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class)) {
            if (driver.acceptsURL(url.forDriver())) {
                return driver;
            }
        }
        throw new IllegalPlan(
                "No JDBC driver of the job takes this URL. Check it, and give the driver's jar with --libjars.");
    }

    /** Leaves out the causes, which may quote the URL too. */
    private SQLException withoutUrl(SQLException e) {
        SQLException hidden = new SQLException(url.hiddenIn(e.getMessage()), e.getSQLState(), e.getErrorCode());
        if (Outage.isRefusedLogin(hidden)) {
            throw new ConnectorRefusal(hidden.getMessage(), hidden);
        }
        return Session.unlessLasting(hidden);
    }
}

package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import javax.sql.XAConnection;
import javax.sql.XADataSource;

/**
 * Opens connections with the job's driver. DriverManager would hide that from this class, which another loader has
 * loaded.
 *
 * @param password gives null if it is the URL's, or there is none
 * @param snapshot the id of the snapshot that is read, if there is one
 */
record Database(JdbcUrl url, Callable<String> password, Optional<String> snapshot) {
    private static final String XA_SOURCE = "org.postgresql.xa.PGXADataSource";

    Dialect dialect() {
        return url.dialect();
    }

    Session connect() throws Exception {
        Properties properties = new Properties();
        passwords().forEach(properties::setProperty);
        if (url.isPostgres()) {
            properties.put("reWriteBatchedInserts", "true");
        }
        try {
            return new Session(driver().connect(url.forDriver(), properties), dialect());
        } catch (SQLException e) {
            throw withoutUrl(e);
        }
    }

    /** Connects, and begins a transaction in the snapshot if there is one. */
    Session connectToRead() throws Exception {
        Session session = connect();
        return session.handTo(() -> {
            if (snapshot.isPresent()) {
                session.connection().setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                session.connection().setAutoCommit(false);
                session.execute("SET TRANSACTION SNAPSHOT '" + snapshot.get() + "'");
            }
            return session;
        });
    }

    private Map<String, String> passwords() throws Exception {
        Map<String, String> all = new HashMap<>(url.passwords());
        Optional.ofNullable(password.call()).ifPresent(secret -> all.put("password", secret));
        return all;
    }

    XAConnection connectXa() throws Exception {
        Class<?> type = Class.forName(XA_SOURCE, true, driver().getClass().getClassLoader());
        XADataSource source = (XADataSource) type.getConstructor().newInstance();
        type.getMethod("setUrl", String.class).invoke(source, url.forDriver());
        for (Map.Entry<String, String> secret : passwords().entrySet()) {
            type.getMethod("setProperty", String.class, String.class)
                    .invoke(source, secret.getKey(), secret.getValue());
        }
        try {
            return source.getXAConnection();
        } catch (SQLException e) {
            throw withoutUrl(e);
        }
    }

    private Driver driver() throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class)) {
            if (driver.acceptsURL(url.forDriver())) {
                return driver;
            }
        }
        return SuppliedDrivers.of(url.forDriver())
                .orElseThrow(
                        () -> new IllegalPlan(
                                "No JDBC driver of the job takes this URL. Check it, and give the driver's jar with --libjars."));
    }

    /** Leaves out the causes, which may quote the URL too. */
    private SQLException withoutUrl(SQLException e) {
        return Session.unlessLasting(new SQLException(url.hiddenIn(e.getMessage()), e.getSQLState()));
    }
}

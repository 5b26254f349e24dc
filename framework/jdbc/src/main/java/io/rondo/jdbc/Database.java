package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.sql.Driver;
import java.sql.SQLException;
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
 * @param password gives null if there is none
 */
record Database(JdbcUrl url, Callable<String> password) {
    private static final String XA_SOURCE = "org.postgresql.xa.PGXADataSource";

    Session connect() throws Exception {
        Properties properties = new Properties();
        Optional.ofNullable(password.call()).ifPresent(secret -> properties.put("password", secret));
        if (url.isPostgres()) {
            properties.put("reWriteBatchedInserts", "true");
        }
        try {
            return new Session(driver().connect(url.forDriver(), properties));
        } catch (SQLException e) {
            throw withoutUrl(e);
        }
    }

    XAConnection connectXa() throws Exception {
        Class<?> type = Class.forName(XA_SOURCE, true, driver().getClass().getClassLoader());
        XADataSource source = (XADataSource) type.getConstructor().newInstance();
        type.getMethod("setUrl", String.class).invoke(source, url.forDriver());
        String secret = password.call();
        if (secret != null) {
            type.getMethod("setPassword", String.class).invoke(source, secret);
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
        throw new IllegalPlan(
                "No JDBC driver of the job takes this URL. Check it, and give the driver's jar with --libjars.");
    }

    /** Leaves out the causes, which may quote the URL too. */
    private SQLException withoutUrl(SQLException e) {
        return Session.unlessLasting(new SQLException(url.hiddenIn(e.getMessage()), e.getSQLState()));
    }
}

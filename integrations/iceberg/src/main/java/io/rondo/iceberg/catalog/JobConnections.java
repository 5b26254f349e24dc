package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.jdbc.JdbcClientPool;
import org.apache.iceberg.jdbc.UncheckedSQLException;

/** The one connection of a JDBC catalog, by the job's driver, which DriverManager would hide from Iceberg's classes. */
final class JobConnections extends JdbcClientPool {
    /** SQLite's own three seconds are too few for the tasks and committers of several jobs. */
    private static final String SQLITE_WAIT_MILLIS = "60000";

    private final String url;
    private final Driver driver;
    private final Properties properties = new Properties();

    JobConnections(String url, Map<String, String> ofCatalog) throws SQLException {
        super(1, url, ofCatalog);
        this.url = url;
        this.driver = driver(url);
        if (url.startsWith("jdbc:sqlite:") && !url.contains("busy_timeout")) {
            properties.put("busy_timeout", SQLITE_WAIT_MILLIS);
        }
        ofCatalog.forEach((key, value) -> {
            if (key.startsWith(JdbcCatalog.PROPERTY_PREFIX)) {
                properties.put(key.substring(JdbcCatalog.PROPERTY_PREFIX.length()), value);
            }
        });
    }

    private static Driver driver(String url) throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class)) {
            if (driver.acceptsURL(url)) {
                return driver;
            }
        }
        throw new IllegalPlan("No JDBC driver of the job takes the catalog's URL. Check it, and give the driver's jar"
                + " with --libjars.");
    }

    @Override
    protected Connection newClient() {
        try {
            return driver.connect(url, properties);
        } catch (SQLException e) {
            throw new UncheckedSQLException(e, "Cannot connect");
        }
    }

    /** Whether the database has the tables in which catalogs are kept. */
    boolean holdsCatalogs() throws SQLException, InterruptedException {
        return run(connection -> {
            for (String name : List.of("iceberg_tables", "ICEBERG_TABLES")) {
                try (ResultSet found = connection.getMetaData().getTables(null, null, name, null)) {
                    if (found.next()) {
                        return true;
                    }
                }
            }
            return false;
        });
    }

    /** The names of the database's catalogs that have such a table. */
    List<String> catalogsWith(TableIdentifier table) throws SQLException, InterruptedException {
        return run(connection -> {
            try (PreparedStatement query = connection.prepareStatement("SELECT catalog_name FROM iceberg_tables"
                    + " WHERE table_namespace = ? AND table_name = ? ORDER BY catalog_name")) {
                query.setString(1, table.namespace().toString());
                query.setString(2, table.name());
                List<String> names = new ArrayList<>();
                try (ResultSet rows = query.executeQuery()) {
                    while (rows.next()) {
                        names.add(rows.getString(1));
                    }
                }
                return names;
            }
        });
    }
}

package io.rondo.jdbc;

import java.sql.Driver;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** The drivers that come with Rondo. No service file announces them: asking for the class is what opens their jars. */
final class SuppliedDrivers {
    private static final Map<String, String> CLASSES_BY_PREFIX =
            Map.of("jdbc:postgresql:", "org.postgresql.Driver", "jdbc:sqlite:", "org.sqlite.JDBC");

    private SuppliedDrivers() {}

    /** Returns none for another database, and in an application that has Rondo's jars without these. */
    static Optional<Driver> of(String url) throws SQLException {
        for (Map.Entry<String, String> supplied : CLASSES_BY_PREFIX.entrySet()) {
            if (url.startsWith(supplied.getKey())) {
                Optional<Driver> driver = load(supplied.getValue());
                return driver.isPresent() && driver.get().acceptsURL(url) ? driver : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static Optional<Driver> load(String name) throws SQLException {
        try {
            return Optional.of(Class.forName(name, true, Thread.currentThread().getContextClassLoader())
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance());
        } catch (ClassNotFoundException missing) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new SQLException("The driver " + name + " cannot be started: " + e, e);
        }
    }
}

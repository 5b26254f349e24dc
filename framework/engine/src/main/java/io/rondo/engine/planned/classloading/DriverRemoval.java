package io.rondo.engine.planned.classloading;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.concurrent.Callable;

/**
 * Deregisters the JDBC drivers of this class's loader. DriverManager shows a driver only to code that can load it, so
 * {@link UnloadingClassLoader} defines a copy of this class among the job's. It must use no other class of the engine.
 */
public final class DriverRemoval implements Callable<Void> {
    @Override
    public Void call() throws SQLException {
        // To see whether another loader's driver is visible, DriverManager initialises ours of that name, which
        // registers.
        DriverManager.getDrivers();
        for (Driver driver : Collections.list(DriverManager.getDrivers())) {
            if (driver.getClass().getClassLoader() == getClass().getClassLoader()) {
                DriverManager.deregisterDriver(driver);
            }
        }
        return null;
    }
}

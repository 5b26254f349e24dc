package io.rondo.tests.faults;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Enumeration;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.logging.Logger;

/** Passes everything on to the real driver, and lets a test act around each statement. */
public final class StruckDriver implements Driver {
    interface Striker {
        /** @param statement runs it */
        Object around(Connection connection, String sql, Callable<Object> statement) throws Exception;
    }

    /** A connection keeps that of the thread which has made it. */
    static final ThreadLocal<Striker> STRIKER =
            ThreadLocal.withInitial(() -> (connection, sql, statement) -> statement.call());

    /** The loader of a job that has only this driver. */
    static ClassLoader loader(Path directory) throws IOException {
        String service = "META-INF/services/" + Driver.class.getName();
        Files.createDirectories(directory.resolve(service).getParent());
        Files.writeString(directory.resolve(service), StruckDriver.class.getName());
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, StruckDriver.class.getClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.equals(service) ? findResources(name) : super.getResources(name);
            }
        };
    }

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        Connection real = DriverManager.getConnection(url, properties);
        Striker striker = STRIKER.get();
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    Object result = pass(real, method, arguments);
                    return result instanceof Statement
                            ? watched(real, result, method.getReturnType(), arguments, striker)
                            : result;
                });
    }

    private Object watched(Connection real, Object statement, Class<?> type, Object[] prepared, Striker striker) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, given) -> {
            if (!method.getName().startsWith("execute")) {
                return pass(statement, method, given);
            }
            String sql = (String) (given == null ? prepared : given)[0];
            return striker.around(real, sql, () -> pass(statement, method, given));
        });
    }

    private static Object pass(Object real, Method method, Object[] arguments) throws Exception {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    @Override
    public boolean acceptsURL(String url) {
        return true;
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getGlobal();
    }
}

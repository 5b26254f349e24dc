package io.rondo.testing.postgres;

import io.rondo.base.disk.Disk;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A server of the machine's PostgreSQL in a temporary directory. Its user {@code etl} has a password and is no
 * superuser.
 */
public final class Postgres implements AutoCloseable {
    public static final String PASSWORD = "swordfish";

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final boolean ROOT = System.getProperty("user.name").equals("root");
    private static final Duration START = Duration.ofMinutes(2);

    private final Path programs = programs();
    private final Path directory = Files.createTempDirectory("rondo-postgres");
    private final int port = freePort();
    private final Thread hook = new Thread(() -> this.server.destroy());
    private volatile Process server;

    /** Skips the test if PostgreSQL is not installed, unless {@code RONDO_NEEDS_POSTGRES} is set. */
    public Postgres() throws Exception {
        if (ROOT) {
            run(List.of("chown", "nobody", directory.toString()));
        }
        run(command("initdb", "--no-sync", "--no-locale", "-E", "UTF8", "-U", "admin", "-A", "trust"));
        Files.writeString(
                directory.resolve("data/pg_hba.conf"),
                "host all admin 127.0.0.1/32 trust\nhost all etl 127.0.0.1/32 md5\n");
        start();
        Runtime.getRuntime().addShutdownHook(hook);
        try (Connection admin = DriverManager.getConnection(address() + "?user=admin")) {
            admin.createStatement()
                    .execute("SET password_encryption = md5; CREATE USER etl PASSWORD '" + PASSWORD
                            + "'; CREATE SCHEMA AUTHORIZATION etl;" + " GRANT CREATE ON DATABASE postgres TO etl");
        }
        // Other users of this machine can reach the port.
        Files.writeString(directory.resolve("data/pg_hba.conf"), "host all etl 127.0.0.1/32 md5\n");
        run(command("pg_ctl", "reload"));
    }

    private static Path programs() throws IOException {
        try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
            Optional<Path> found = Stream.concat(
                            versions.map(version -> version.resolve("bin")),
                            Stream.of(System.getenv("PATH").split(":")).map(Path::of))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                    .findFirst();
            String advice = "PostgreSQL is not installed: apt-get install postgresql";
            Assumptions.assumeTrue(found.isPresent() || System.getenv("RONDO_NEEDS_POSTGRES") != null, advice);
            return found.orElseThrow(() -> new AssertionError(advice));
        }
    }

    /** The port lies below those that the system hands out, so it stays free while the server is down. */
    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(ThreadLocalRandom.current().nextInt(12_000, 20_000))) {
            return socket.getLocalPort();
        } catch (BindException taken) {
            return freePort();
        }
    }

    /** PostgreSQL refuses to run as root. */
    private List<String> command(String program, String... arguments) {
        List<String> words = new ArrayList<>(
                ROOT ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups") : List.of());
        words.addAll(List.of(
                programs.resolve(program).toString(),
                "-D",
                directory.resolve("data").toString()));
        words.addAll(List.of(arguments));
        return words;
    }

    private Process spawn(List<String> words) throws IOException {
        return new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()))
                .start();
    }

    private void run(List<String> words) throws IOException {
        if (spawn(words).onExit().join().exitValue() != 0) {
            throw new AssertionError(Files.readString(directory.resolve("log")));
        }
    }

    public void start() throws IOException {
        start(20);
    }

    /**
     * Tries again while processes of a killed server are left. Nothing is forced to disk, since a kill does not lose
     * the system's cache.
     */
    public void start(int preparedTransactions) throws IOException {
        for (long end = System.nanoTime() + START.toNanos();
                System.nanoTime() < end;
                LockSupport.parkNanos(50_000_000)) {
            if (server == null || !server.isAlive()) {
                server = spawn(command(
                        "postgres",
                        "--port=" + port,
                        "--listen_addresses=127.0.0.1",
                        "--unix_socket_directories=",
                        "--fsync=off",
                        "--shared_buffers=8MB",
                        "--max_prepared_transactions=" + preparedTransactions));
            } else if (answers()) {
                return;
            }
        }
        throw new AssertionError(Files.readString(directory.resolve("log")));
    }

    /** A refused login is an answer too. */
    private boolean answers() {
        try {
            connect().close();
            return true;
        } catch (SQLException e) {
            return e.getSQLState().startsWith("28");
        }
    }

    /** Sends SIGKILL to all processes of the server. */
    public void kill() {
        List<ProcessHandle> children = server.children().toList();
        server.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        server.onExit().join();
    }

    /** The URL without user and password. */
    public String address() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    public String url() {
        return address() + "?sslmode=disable&user=etl&password=" + PASSWORD;
    }

    /** Makes a schema, and returns a URL that has it as its current one. */
    public String newSchema(String name) {
        sql(url(), "CREATE SCHEMA " + name);
        return url() + "&currentSchema=" + name;
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(url());
    }

    /** Runs statements, and returns the first column of the first one's rows. */
    public static List<String> sql(String url, String statements) {
        try (Connection connection = DriverManager.getConnection(url)) {
            return sql(connection, statements);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public static List<String> sql(Connection connection, String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            List<String> values = new ArrayList<>();
            if (statement.execute(statements)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    /** The server's prepared transactions, and the staging tables of the URL's schema. */
    public static List<String> leftovers(String url) {
        return sql(
                url,
                "SELECT gid FROM pg_prepared_xacts UNION ALL SELECT tablename FROM pg_tables"
                        + " WHERE schemaname = current_schema() AND tablename ~ '^rondo_[0-9a-f]{32}'");
    }

    @Override
    public void close() throws IOException {
        Runtime.getRuntime().removeShutdownHook(hook);
        if (server.isAlive()) {
            run(command("pg_ctl", "stop", "-m", "immediate"));
        }
        Disk.deleteTree(directory);
    }
}

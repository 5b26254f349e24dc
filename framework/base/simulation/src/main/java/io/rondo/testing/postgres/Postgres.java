package io.rondo.testing.postgres;

import io.rondo.testing.database.Clients;
import io.rondo.testing.database.ServerHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A server of the machine's PostgreSQL in a temporary directory. Its user {@code etl} has a password and is no
 * superuser.
 */
public final class Postgres implements AutoCloseable {
    public static final String PASSWORD = "swordfish";

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final String PASSWORD_LOGINS = "host all,replication all 127.0.0.1/32 md5\n";

    private final String adminPassword = UUID.randomUUID().toString();
    private final Path programs = programs();
    private final ServerHome home = new ServerHome("postgres");
    private final List<String> settings;

    /**
     * A server that can prepare transactions. Skips the test if PostgreSQL is not installed, unless {@code
     * RONDO_NEEDS_POSTGRES} is set.
     */
    public Postgres() throws Exception {
        this(List.of("max_prepared_transactions=20"));
    }

    /** A server as it comes, but for the given settings, such as {@code wal_level=logical}. */
    public static Postgres withDefaults(String... settings) throws Exception {
        return new Postgres(List.of(settings));
    }

    private Postgres(List<String> settings) throws Exception {
        this.settings = settings;
        home.run(command("initdb", "--no-sync", "--no-locale", "-E", "UTF8", "-U", "admin", "-A", "trust"));
        Files.writeString(home.file("data/pg_hba.conf"), "host all admin 127.0.0.1/32 trust\n" + PASSWORD_LOGINS);
        start();
        sql(
                address() + "?user=admin",
                "SET password_encryption = md5; CREATE USER etl PASSWORD '" + PASSWORD
                        + "'; CREATE SCHEMA AUTHORIZATION etl; GRANT CREATE ON DATABASE postgres TO etl;"
                        + " ALTER USER admin PASSWORD '" + adminPassword + "'");
        // Other users of this machine can reach the port.
        Files.writeString(home.file("data/pg_hba.conf"), PASSWORD_LOGINS);
        home.run(command("pg_ctl", "reload"));
    }

    private Postgres(Postgres primary) throws IOException {
        this.settings = primary.settings;
        home.run(command(
                "pg_basebackup",
                "--no-sync",
                "-R",
                "-c",
                "fast",
                "-d",
                primary.adminUrl().substring("jdbc:".length())));
        start();
    }

    /** A hot standby that follows this server. */
    public Postgres newStandby() throws IOException {
        return new Postgres(this);
    }

    private static Path programs() throws IOException {
        try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
            List<Path> places = versions.map(version -> version.resolve("bin")).toList();
            return ServerHome.program("initdb", places, "postgresql", "RONDO_NEEDS_POSTGRES")
                    .getParent();
        }
    }

    private List<String> command(String program, String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                programs.resolve(program).toString(), "-D", home.file("data").toString()));
        words.addAll(List.of(arguments));
        return words;
    }

    public void start() throws IOException {
        start(settings);
    }

    public void start(int preparedTransactions) throws IOException {
        start(List.of("max_prepared_transactions=" + preparedTransactions));
    }

    /** Nothing is forced to disk, since a kill does not lose the system's cache. */
    private void start(List<String> changed) throws IOException {
        List<String> words = command(
                "postgres",
                "--port=" + port(),
                "--listen_addresses=127.0.0.1",
                "--unix_socket_directories=",
                "--fsync=off",
                "--shared_buffers=8MB");
        changed.forEach(setting -> words.add("--" + setting));
        home.start(words, () -> answers(url()));
    }

    /** A refused login is an answer too. */
    static boolean answers(String url) {
        try {
            DriverManager.getConnection(url).close();
            return true;
        } catch (SQLException e) {
            return e.getSQLState().startsWith("28");
        }
    }

    /** Shuts the server down in order, which ends all sessions. */
    public void stop() throws IOException {
        home.run(command("pg_ctl", "stop", "-m", "fast"));
        home.awaitEnd();
    }

    /** Sends SIGKILL to all processes of the server. */
    public void kill() {
        home.kill();
    }

    public int port() {
        return home.port();
    }

    /** The URL of a superuser. */
    public String adminUrl() {
        return address() + "?sslmode=disable&user=admin&password=" + adminPassword;
    }

    /** The lines that {@code psql} prints, with tabs between the values. */
    public List<String> client(String statements) throws IOException {
        return Clients.lines(
                statements,
                programs.resolve("psql").toString(),
                "-XqAt",
                "--field-separator=\t",
                "--pset=null=NULL",
                "--set=ON_ERROR_STOP=1",
                url().substring("jdbc:".length()) + "&client_encoding=UTF8");
    }

    /** Runs one of PostgreSQL's clients, such as {@code pg_dump}, on the database of a URL. */
    public void run(String program, String url, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(
                List.of(programs.resolve(program).toString(), "--dbname=" + url.substring("jdbc:".length())));
        words.addAll(List.of(arguments));
        Clients.lines("", words.toArray(String[]::new));
    }

    /** The URL without user and password. */
    public String address() {
        return "jdbc:postgresql://127.0.0.1:" + port() + "/postgres";
    }

    public String url() {
        return address() + "?sslmode=disable&user=etl&password=" + PASSWORD;
    }

    /** Makes a schema, and returns a URL that has it as its current one. */
    public String newSchema(String name) {
        sql(url(), "CREATE SCHEMA " + name);
        return url() + "&currentSchema=" + name;
    }

    /** Runs statements, and returns the first column of the first one's rows. */
    public static List<String> sql(String url, String statements) {
        return Clients.sql(url, statements);
    }

    public static List<String> sql(Connection connection, String statements) throws SQLException {
        return Clients.sql(connection, statements);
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
        if (home.isRunning()) {
            home.run(command("pg_ctl", "stop", "-m", "immediate"));
        }
        home.close();
    }
}

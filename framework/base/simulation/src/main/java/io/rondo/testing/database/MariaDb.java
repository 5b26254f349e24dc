package io.rondo.testing.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A server of the machine's MariaDB in a temporary directory. Its user {@code etl} has a password and all rights. */
public final class MariaDb implements AutoCloseable {
    public static final String PASSWORD = "swordfish";

    private final Path program = program("mariadbd");
    private final ServerHome home = new ServerHome("mariadb");
    private final List<String> options;

    /**
     * Skips the test if MariaDB is not installed, unless {@code RONDO_NEEDS_MARIADB} is set.
     *
     * @param options of the server, such as {@code --max-connections=10}
     */
    public MariaDb(String... options) throws IOException {
        this.options = List.of(options);
        home.run(command(program("mariadb-install-db"), List.of("--skip-test-db", "--skip-name-resolve")));
        Files.writeString(home.file("init.sql"), """
                CREATE DATABASE IF NOT EXISTS etl;
                CREATE USER IF NOT EXISTS etl@'127.0.0.1' IDENTIFIED BY '%s';
                GRANT ALL ON *.* TO etl@'127.0.0.1' WITH GRANT OPTION;
                """.formatted(PASSWORD));
        start();
    }

    private static Path program(String name) {
        return ServerHome.program(name, List.of(Path.of("/usr/sbin")), "mariadb-server", "RONDO_NEEDS_MARIADB");
    }

    /** Nothing is forced to disk at a commit, since a kill does not lose the system's cache. */
    private List<String> command(Path name, List<String> more) {
        List<String> words = new ArrayList<>(List.of(
                name.toString(),
                "--no-defaults",
                "--datadir=" + home.file("data"),
                // A server that starts deletes all temporary tables in this directory, whoever made them.
                "--tmpdir=" + home.file("."),
                "--innodb-buffer-pool-size=32M",
                "--innodb-log-file-size=16M",
                "--innodb-flush-log-at-trx-commit=2",
                "--debug-no-sync"));
        words.addAll(more);
        return words;
    }

    public void start() throws IOException {
        List<String> more = new ArrayList<>(List.of(
                "--port=" + home.port(),
                "--bind-address=127.0.0.1",
                "--skip-name-resolve",
                "--character-set-server=utf8mb4", // as in Debian's configuration
                "--socket=" + home.file("socket"),
                "--init-file=" + home.file("init.sql")));
        more.addAll(options);
        home.start(command(program, more), this::answers);
    }

    private boolean answers() {
        try {
            DriverManager.getConnection(url()).close();
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    /** Shuts the server down in order. */
    public void stop() {
        home.terminate();
    }

    public void kill() {
        home.kill();
    }

    public int port() {
        return home.port();
    }

    public String url() {
        return url("etl");
    }

    private String url(String database) {
        return "jdbc:mariadb://127.0.0.1:" + port() + "/" + database + "?sslMode=disable&user=etl&password=" + PASSWORD;
    }

    /** Makes a database, and returns its URL. */
    public String newSchema(String name) {
        sql(url(), "CREATE DATABASE " + name);
        return url(name);
    }

    /** Runs statements, and returns the first column of the first one's rows. */
    public static List<String> sql(String url, String statements) {
        return Clients.sql(url + "&allowMultiQueries=true", statements);
    }

    /** The lines that {@code mariadb} prints, with tabs between the values. */
    public List<String> client(String database, String statements) throws IOException {
        return client(database, statements, "--raw", "--skip-column-names");
    }

    /** The same as people export a table: with a header, with tabs and line ends escaped, and with bytes as digits. */
    public List<String> batch(String database, String statements) throws IOException {
        return client(database, statements, "--binary-as-hex", "--column-names");
    }

    private List<String> client(String database, String statements, String values, String header) throws IOException {
        return Clients.lines(
                statements,
                program("mariadb").toString(),
                "--no-defaults",
                "--host=127.0.0.1",
                "--port=" + port(),
                "--user=etl",
                "--password=" + PASSWORD,
                "--default-character-set=utf8mb4",
                "--batch",
                values,
                header,
                database);
    }

    /** The script that {@code mariadb-dump --single-transaction} writes. */
    public String dump(String database) throws IOException {
        return String.join(
                "\n",
                Clients.lines(
                        "",
                        program("mariadb-dump").toString(),
                        "--no-defaults",
                        "--host=127.0.0.1",
                        "--port=" + port(),
                        "--user=etl",
                        "--password=" + PASSWORD,
                        "--single-transaction",
                        database));
    }

    @Override
    public void close() throws IOException {
        home.close();
    }
}

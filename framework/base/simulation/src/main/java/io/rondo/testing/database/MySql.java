package io.rondo.testing.database;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Assumptions;

/** A server of MySQL in a temporary directory. Its URLs are those of MySQL's own driver. */
public final class MySql implements AutoCloseable {
    private final String program = program();
    private final String password = UUID.randomUUID().toString();
    private final ServerHome home = new ServerHome("mysql", true);

    /** Skips the test unless {@code RONDO_MYSQLD} has the path of the server's program. */
    public MySql() throws IOException {
        Files.writeString(home.file("init.sql"), """
                CREATE USER etl@'127.0.0.1' IDENTIFIED BY '%s';
                GRANT ALL ON *.* TO etl@'127.0.0.1';
                """.formatted(password));
        home.run(command("--initialize", "--init-file=" + home.file("init.sql")));
        home.start(
                command(
                        "--port=" + home.port(),
                        "--bind-address=127.0.0.1",
                        "--socket=" + home.file("socket"),
                        "--skip-name-resolve",
                        "--mysqlx=OFF"),
                this::answers);
    }

    private static String program() {
        String path = System.getenv("RONDO_MYSQLD");
        Assumptions.assumeTrue(path != null, "MySQL is not installed: source .ci/mysql.sh");
        return path;
    }

    /** The server ignores {@code --user} unless root starts it. */
    private List<String> command(String... more) {
        List<String> words = new ArrayList<>(List.of(
                program,
                "--no-defaults",
                "--user=nobody",
                "--datadir=" + home.file("data"),
                "--tmpdir=" + home.file("."),
                "--secure-file-priv=NULL",
                "--skip-log-bin",
                "--performance-schema=OFF",
                "--innodb-buffer-pool-size=32M",
                "--innodb-redo-log-capacity=16M",
                "--innodb-doublewrite=OFF",
                "--innodb-flush-method=nosync",
                "--innodb-flush-log-at-trx-commit=2"));
        words.addAll(List.of(more));
        return words;
    }

    private boolean answers() {
        try {
            DriverManager.getConnection(url("")).close();
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private String url(String database) {
        return "jdbc:mysql://127.0.0.1:" + home.port() + "/" + database
                + "?sslMode=DISABLED&allowPublicKeyRetrieval=true&user=etl&password=" + password;
    }

    /** Makes a database, and returns its URL. */
    public String newSchema(String name) {
        Clients.sql(url(""), "CREATE DATABASE " + name);
        return url(name);
    }

    @Override
    public void close() throws IOException {
        home.close();
    }
}

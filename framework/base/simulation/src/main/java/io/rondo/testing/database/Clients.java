package io.rondo.testing.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Runs statements through a JDBC driver, or through a database's own client. */
public final class Clients {
    private Clients() {}

    /** The lines that {@code sqlite3} prints, with tabs between the values. Skips the test as {@link MariaDb} does. */
    public static List<String> sqlite(Path file, String statements) throws IOException {
        Path program = ServerHome.program("sqlite3", List.of(), "sqlite3", "RONDO_NEEDS_SQLITE");
        return lines(statements, program.toString(), "-bail", "-tabs", "-nullvalue", "NULL", file.toString());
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

    /** Gives a command its input, and fails if it fails. */
    public static List<String> lines(String input, String... command) throws IOException {
        Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream out = client.getOutputStream()) {
            out.write(input.getBytes(UTF_8));
        }
        String printed = new String(client.getInputStream().readAllBytes(), UTF_8);
        if (client.onExit().join().exitValue() != 0) {
            throw new AssertionError(printed);
        }
        return printed.lines().toList();
    }
}

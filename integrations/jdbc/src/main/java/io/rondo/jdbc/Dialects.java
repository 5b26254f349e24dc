package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.jdbc.connection.Dialect;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.mariadb.MariaDbDialect;
import io.rondo.jdbc.postgres.PostgresDialect;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.sqlite.SqliteDialect;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Finds the dialect of a URL. No other class outside a dialect's package names one. */
final class Dialects {
    private static final Dialect POSTGRES = new PostgresDialect();
    private static final Dialect MARIADB = new MariaDbDialect();
    private static final Dialect SQLITE = new SqliteDialect();
    private static final List<Dialect> KNOWN = List.of(POSTGRES, MARIADB, SQLITE);
    private static final Dialect DUCKDB = new Other(Reading.DUCKDB);
    private static final Dialect OTHER = new Other(Reading.STANDARD);

    private Dialects() {}

    /** Throws an {@link IllegalPlan} if the text is no JDBC URL. */
    static JdbcUrl url(String text) {
        String[] parts = text.split(":", 3);
        return new JdbcUrl(
                text,
                switch (parts.length < 2 ? "" : parts[1]) {
                    case "postgresql" -> POSTGRES;
                    case "mariadb", "mysql" -> MARIADB;
                    case "sqlite" -> SQLITE;
                    case "duckdb" -> DUCKDB;
                    default -> OTHER;
                });
    }

    /** It is only read, in standard SQL. Its driver may wrap that of a known database, and then has the same failures. */
    private record Other(Reading reading) implements Dialect, Reading.Provider {
        @Override
        public String name() {
            return "OTHER";
        }

        @Override
        public boolean isBusy(SQLException e) {
            return KNOWN.stream().anyMatch(dialect -> dialect.isBusy(e));
        }

        @Override
        public boolean isAborted(SQLException e) {
            return KNOWN.stream().anyMatch(dialect -> dialect.isAborted(e));
        }

        /** Not each driver can close a statement with its rows, so the statement ends with its connection. */
        @Override
        public void stream(Statement statement, int rows) throws SQLException {
            statement.setFetchSize(MariaDbDialect.fetchSize(statement, rows));
        }
    }
}

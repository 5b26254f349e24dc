package io.rondo.jdbc;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * A piece of SQL with the values of its parameters. It can travel in a split.
 *
 * @param values each a kind, a colon and a text, as {@link SourceColumn#bound} makes them
 */
record Clause(String text, List<String> values) {
    static final Clause ALWAYS = of("1 = 1");

    static Clause of(String text) {
        return new Clause(text, List.of());
    }

    /**
     * PostgreSQL gets a literal without a type, which it reads as that of the key. With a parameter, its driver would
     * take the operator {@code ?} in the user's query for one too.
     */
    static Clause value(Dialect dialect, String bound) {
        return dialect == Dialect.POSTGRES
                ? of("E'" + textOf(bound).replace("\\", "\\\\").replace("'", "''") + "'")
                : new Clause("?", List.of(bound));
    }

    static String textOf(String bound) {
        return bound.substring(bound.indexOf(':') + 1);
    }

    static Clause list(List<Clause> parts) {
        return parts.stream().reduce((one, next) -> one.plus(", ").plus(next)).orElseThrow();
    }

    Clause plus(String more) {
        return new Clause(text + more, values);
    }

    Clause plus(Clause more) {
        return new Clause(
                text + more.text,
                Stream.concat(values.stream(), more.values.stream()).toList());
    }

    Clause and(Clause other) {
        return equals(ALWAYS)
                ? other
                : other.equals(ALWAYS) ? this : plus(" AND ").plus(other);
    }

    /** Begins to stream the rows of this query. Closing them closes their statement. */
    ResultSet open(Session session, int fetchedRows) throws SQLException {
        Statement statement = values.isEmpty()
                ? session.connection().createStatement()
                : session.connection().prepareStatement(text);
        // MySQL's driver streams only with this number.
        boolean mysql = session.connection().getMetaData().getDriverName().startsWith("MySQL");
        statement.setFetchSize(mysql ? Integer.MIN_VALUE : fetchedRows);
        if (session.dialect() != Dialect.OTHER) { // where the statement ends with the connection
            statement.closeOnCompletion();
        }
        if (values.isEmpty()) {
            return statement.executeQuery(text);
        }
        PreparedStatement prepared = (PreparedStatement) statement;
        for (int i = 0; i < values.size(); i++) {
            prepared.setObject(i + 1, parameter(values.get(i)));
        }
        return prepared.executeQuery();
    }

    private static Object parameter(String bound) {
        String text = textOf(bound);
        return switch (bound.substring(0, bound.indexOf(':'))) {
            case "integer" -> Long.valueOf(text);
            case "decimal" -> new BigDecimal(text);
            case "real" -> Double.valueOf(text);
            case "bytes" -> HexFormat.of().parseHex(text);
            case "date" -> LocalDate.parse(text);
            case "timestamp" -> LocalDateTime.parse(text);
            default -> text;
        };
    }

    <T> List<T> query(Session session, Session.RowReader<T> reader) throws SQLException {
        List<T> all = new ArrayList<>();
        try (ResultSet rows = open(session, 1000)) {
            while (rows.next()) {
                all.add(reader.read(rows));
            }
        }
        return all;
    }

    @Override
    public String toString() {
        return values.isEmpty()
                ? text
                : text + " with " + values.stream().map(Clause::textOf).toList();
    }
}

package io.rondo.jdbc.read;

import io.rondo.jdbc.connection.Session;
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
public record Clause(String text, List<String> values) {
    public static final Clause ALWAYS = of("1 = 1");

    public static Clause of(String text) {
        return new Clause(text, List.of());
    }

    public static String textOf(String bound) {
        return bound.substring(bound.indexOf(':') + 1);
    }

    static Clause list(List<Clause> parts) {
        return parts.stream().reduce((one, next) -> one.plus(", ").plus(next)).orElseThrow();
    }

    public Clause plus(String more) {
        return new Clause(text + more, values);
    }

    public Clause plus(Clause more) {
        return new Clause(
                text + more.text,
                Stream.concat(values.stream(), more.values.stream()).toList());
    }

    public Clause and(Clause other) {
        return equals(ALWAYS)
                ? other
                : other.equals(ALWAYS) ? this : plus(" AND ").plus(other);
    }

    /** Begins to stream the rows of this query. Closing them closes their statement. */
    public ResultSet open(Session session, int fetchedRows) throws SQLException {
        Statement statement = values.isEmpty()
                ? session.connection().createStatement()
                : session.connection().prepareStatement(text);
        session.dialect().stream(statement, fetchedRows);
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

    public <T> List<T> query(Session session, Session.RowReader<T> reader) throws SQLException {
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

package io.rondo.jdbc.sqlite;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.sql.SqlType;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * SQLite keeps any value in any column. So a column has its declared type only if all its values fit that, and otherwise
 * the first of Long, Double, String and bytes that they fit. A scan of the table finds out.
 */
final class SqliteShapes {
    /** @param test the SQL for whether a value fits, with {@code %1$s} for the column */
    private record Candidate(Shape.Scalar shape, String test) {
        Candidate(Class<?> type, String test) {
            this(new Shape.Scalar(type), test);
        }
    }

    private static final Candidate WHOLE = new Candidate(Long.class, "typeof(%1$s) = 'integer'");
    private static final Candidate REAL =
            new Candidate(Double.class, "typeof(%1$s) = 'real' OR typeof(%1$s) = 'integer' AND %1$s = %1$s + 0.0");
    private static final Candidate TEXT = new Candidate(String.class, "typeof(%1$s) <> 'blob'");
    private static final Candidate BYTES = new Candidate(byte[].class, "typeof(%1$s) = 'blob'");

    /** The modifier makes March of the 30th of February. */
    private static final String HAS_DAY =
            "substr(%1$s, 1, 10) = date(substr(%1$s, 1, 10), '+0 days') AND typeof(%1$s) = 'text'";

    private static final int FIRST_ROWS = 1000;

    private SqliteShapes() {}

    static Schema of(Relation table) throws SQLException {
        List<SourceColumn> columns = table.columns();
        List<Candidate> candidates = Clause.of("PRAGMA table_xinfo(" + table.sql() + ")")
                .query(table.session(), row -> row.getInt("hidden") == 1 ? null : row.getString("type"))
                .stream()
                .filter(Objects::nonNull)
                .map(type -> declared(SqlType.of(type, false)))
                .toList();
        List<String> tests = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            tests.add(allFit(columns.get(i), candidates.get(i)));
        }
        List<Boolean> asDeclared = ask(table, tests);
        List<Shape.Member> members = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            SourceColumn column = columns.get(i);
            members.add(new Shape.Member(
                    column.name(), (asDeclared.get(i) ? candidates.get(i) : byValues(table, column)).shape()));
        }
        return Shapes.schemaOf(members);
    }

    /** The columns that declare a type, and whose first rows observe it, as all do in a BLOB. The others are in use for values of any type. */
    static Schema observed(Relation table) throws SQLException {
        Relation head = new Relation(table.session(), "(SELECT * FROM " + table.sql() + " LIMIT " + FIRST_ROWS + ")");
        Map<String, SqlType> types = Clause.of("PRAGMA table_xinfo(" + table.sql() + ")")
                .query(
                        table.session(),
                        row -> Map.entry(row.getString("name"), SqlType.of(row.getString("type"), false)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<Shape.Member> members = new ArrayList<>();
        for (SourceColumn column : table.columns()) {
            SqlType type = types.get(column.name());
            Candidate candidate = declared(type);
            if ((candidate.shape().type() != String.class || type.name().matches(".*(char|clob|text).*"))
                    && (candidate.equals(BYTES)
                            || ask(head, List.of(allFit(column, candidate))).get(0))) {
                boolean exact = type.kind().matches("decimal|numeric"); // it holds every long, which a double does not
                members.add(new Shape.Member(
                        column.name(), exact ? new Shape.Scalar(BigDecimal.class) : candidate.shape()));
            }
        }
        return Shapes.schemaOf(members);
    }

    private static Candidate byValues(Relation table, SourceColumn column) throws SQLException {
        List<Candidate> candidates = List.of(WHOLE, REAL, TEXT);
        int first = ask(
                        table,
                        candidates.stream()
                                .map(candidate -> allFit(column, candidate))
                                .toList())
                .indexOf(true);
        return first < 0 ? BYTES : candidates.get(first);
    }

    private static String allFit(SourceColumn column, Candidate candidate) {
        return ("count(CASE WHEN %1$s IS NULL OR " + candidate.test() + " THEN NULL ELSE 1 END) = 0")
                .formatted(column.sql());
    }

    private static List<Boolean> ask(Relation table, List<String> tests) throws SQLException {
        try (ResultSet row =
                table.select(Clause.of(String.join(", ", tests)), Clause.ALWAYS).open(table.session(), 0)) {
            row.next();
            List<Boolean> answers = new ArrayList<>();
            for (int i = 1; i <= tests.size(); i++) {
                answers.add(row.getBoolean(i));
            }
            return answers;
        }
    }

    private static Candidate declared(SqlType type) {
        return switch (type.kind()) {
            case "bool", "boolean" -> new Candidate(Boolean.class, WHOLE.test() + " AND %1$s IN (0, 1)");
            case "date" -> new Candidate(LocalDate.class, HAS_DAY + " AND length(%1$s) = 10");
            case "datetime", "timestamp" ->
                new Candidate(
                        LocalDateTime.class,
                        HAS_DAY
                                + " AND datetime(%1$s) IS NOT NULL AND length(%1$s) <= 26 AND substr(%1$s, 12) NOT GLOB '*[^0-9:.]*'");
            case "decimal", "numeric" -> type.size() < 1 ? REAL : decimal(type);
            case "real", "float", "double" -> REAL;
            case "blob" -> BYTES;
            default -> type.name().contains("int") ? WHOLE : new Candidate(String.class, "typeof(%1$s) = 'text'");
        };
    }

    private static Candidate decimal(SqlType type) {
        return new Candidate(
                new Shape.Scalar(BigDecimal.class, "", type.size(), type.scale()),
                "(typeof(%1$s) = 'integer' OR typeof(%1$s) = 'real' AND %1$s = round(%1$s, " + type.scale()
                        + ")) AND abs(%1$s + 0.0) < 1e" + (type.size() - type.scale()));
    }
}

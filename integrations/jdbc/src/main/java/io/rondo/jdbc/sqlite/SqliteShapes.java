package io.rondo.jdbc.sqlite;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.write.ExactValues;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * SQLite keeps any value in any column. So a column has its declared type only if all its values fit that, and otherwise
 * the first of Long, Double, String and bytes that they fit. The first rows rule types out, and one scan looks for rows that
 * contradict the others.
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

    private static final Candidate ANY = new Candidate(byte[].class, "1");

    /** A value that SQLite would print just so has passed. That is much quicker to tell than the whole rule. */
    private static final String PRINTS_SO = "%s(julianday(%%1$s)) = %%1$s COLLATE BINARY AND %%1$s > '0000-' OR ";

    /** The modifier makes March of the 30th of February. */
    private static final String HAS_DAY =
            "substr(%1$s, 1, 10) = date(substr(%1$s, 1, 10), '+0 days') AND typeof(%1$s) = 'text'";

    private static final int FIRST_ROWS = 1000;
    private static final int MAX_PARTS = 16;

    private SqliteShapes() {}

    /** Tells for each aggregate whether it holds of the rows that meet a condition. */
    private interface Scan {
        List<Boolean> ask(Clause rows, List<String> tests) throws Exception;
    }

    static Schema of(Relation table, Database database) throws Exception {
        List<SourceColumn> columns = table.columns();
        List<Candidate> candidates = Clause.of("PRAGMA table_xinfo(" + table.sql() + ")")
                .query(table.session(), row -> row.getInt("hidden") == 1 ? null : row.getString("type"))
                .stream()
                .filter(Objects::nonNull)
                .map(type -> declared(SqlType.of(type, false)))
                .toList();
        List<Candidate> likely =
                fitting((rows, asked) -> ask(head(table), rows, asked), Clause.ALWAYS, columns, candidates);
        List<String> tests = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            tests.add(fits(columns.get(i), likely.get(i)));
        }
        Clause contradicts = Clause.of("CASE WHEN " + all(tests) + " THEN 0 ELSE 1 END");
        List<Candidate> found = fitting(scanOf(table, database), contradicts, columns, likely);
        List<Shape.Member> members = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            members.add(new Shape.Member(columns.get(i).name(), found.get(i).shape()));
        }
        return Shapes.schemaOf(members);
    }

    /** Keeps the candidates that these rows fit, and replaces each other one by the first type that all rows of the scan fit. */
    private static List<Candidate> fitting(
            Scan scan, Clause rows, List<SourceColumn> columns, List<Candidate> candidates) throws Exception {
        List<String> tests = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            tests.add(allFit(columns.get(i), candidates.get(i)));
        }
        List<Candidate> found = new ArrayList<>();
        for (boolean fits : scan.ask(rows, tests)) {
            found.add(fits ? candidates.get(found.size()) : byValues(scan, columns.get(found.size())));
        }
        return found;
    }

    /** A large table is scanned in parts, one on each processor. */
    private static Scan scanOf(Relation table, Database database) throws SQLException {
        int count = Math.min(
                Math.min(MAX_PARTS, Runtime.getRuntime().availableProcessors()),
                database.limits().connections() - 1);
        Optional<RowNumbers> numbers = count > 1 ? RowNumbers.of(table) : Optional.empty();
        if (numbers.isEmpty()) {
            return (rows, tests) -> ask(table, rows, tests);
        }
        return (rows, tests) -> inAll(numbers.get().parts(count).stream()
                .<Callable<List<Boolean>>>map(part -> () -> {
                    try (Session session = database.connectToExisting()) {
                        return ask(new Relation(session, table.sql()), part.and(rows), tests);
                    }
                })
                .toList());
    }

    private static List<Boolean> inAll(List<Callable<List<Boolean>>> parts) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(parts.size());
        try {
            List<List<Boolean>> answers = new ArrayList<>();
            for (Future<List<Boolean>> part : threads.invokeAll(parts)) {
                answers.add(part.get());
            }
            return IntStream.range(0, answers.get(0).size())
                    .mapToObj(test -> answers.stream().allMatch(part -> part.get(test)))
                    .toList();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } finally {
            threads.shutdown();
        }
    }

    /** Joins conditions in a balanced tree, since SQLite allows more columns than levels in an expression. */
    private static String all(List<String> tests) {
        int half = tests.size() / 2;
        return half == 0
                ? tests.get(0)
                : "(" + all(tests.subList(0, half)) + " AND " + all(tests.subList(half, tests.size())) + ")";
    }

    private static Relation head(Relation table) {
        return new Relation(table.session(), "(SELECT * FROM " + table.sql() + " LIMIT " + FIRST_ROWS + ")");
    }

    /** The columns that declare a type, and whose first rows observe it, as all do in a BLOB. The others are in use for values of any type. */
    static Schema observed(Relation table) throws SQLException {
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
                            || ask(head(table), Clause.ALWAYS, List.of(allFit(column, candidate)))
                                    .get(0))) {
                boolean exact = type.kind().matches("decimal|numeric"); // it holds every long, which a double does not
                members.add(new Shape.Member(
                        column.name(), exact ? new Shape.Scalar(BigDecimal.class) : candidate.shape()));
            }
        }
        return Shapes.schemaOf(members);
    }

    private static Candidate byValues(Scan scan, SourceColumn column) throws Exception {
        List<Candidate> candidates = List.of(WHOLE, REAL, TEXT);
        int first = scan.ask(
                        Clause.ALWAYS,
                        candidates.stream()
                                .map(candidate -> allFit(column, candidate))
                                .toList())
                .indexOf(true);
        return first < 0 ? ANY : candidates.get(first);
    }

    private static String fits(SourceColumn column, Candidate candidate) {
        return ("(" + candidate.test() + " OR %1$s IS NULL)").formatted(column.sql());
    }

    private static String allFit(SourceColumn column, Candidate candidate) {
        return "count(CASE WHEN " + fits(column, candidate) + " THEN NULL ELSE 1 END) = 0";
    }

    private static List<Boolean> ask(Relation table, Clause rows, List<String> tests) throws SQLException {
        try (ResultSet row =
                table.select(Clause.of(String.join(", ", tests)), rows).open(table.session(), 0)) {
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
            case "date" ->
                new Candidate(LocalDate.class, PRINTS_SO.formatted("date") + HAS_DAY + " AND length(%1$s) = 10");
            case "datetime", "timestamp" ->
                new Candidate(
                        LocalDateTime.class,
                        PRINTS_SO.formatted("datetime") + HAS_DAY
                                + " AND datetime(%1$s) IS NOT NULL AND length(%1$s) <= 26 AND substr(%1$s, 12) NOT GLOB '*[^0-9:.]*'");
            case "decimal", "numeric" -> type.size() < 1 ? REAL : decimal(type);
            case "real", "float", "double" -> REAL;
            case "blob" -> BYTES;
            default -> type.name().contains("int") ? WHOLE : new Candidate(String.class, "typeof(%1$s) = 'text'");
        };
    }

    /** Rounding to a whole number is arithmetic, and to decimals goes through a text. */
    private static Candidate decimal(SqlType type) {
        String unit = "1e" + Math.max(0, Math.min(type.scale(), ExactValues.DOUBLE_DIGITS));
        return new Candidate(
                new Shape.Scalar(BigDecimal.class, "", type.size(), type.scale()),
                "(typeof(%1$s) = 'real' AND (%1$s = round(%1$s * " + unit + ") / " + unit + " OR %1$s = round(%1$s, "
                        + type.scale() + ")) OR typeof(%1$s) = 'integer') AND abs(%1$s + 0.0) < 1e"
                        + (type.size() - type.scale()));
    }
}

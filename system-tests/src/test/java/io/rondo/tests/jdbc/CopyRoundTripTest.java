package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A table with awkward values of each usual type is exported, and loaded into an equal table. The database finds each value
 * equal, or a message names the column and the cause. {@code awkward-values.txt} has the columns, and lists these messages.
 */
@Tag("own-jvm")
@Tag("full")
class CopyRoundTripTest extends CopyCommands {
    /** @param causes by the way of the export: a part of the message that names the column */
    private record Column(String name, String type, List<String> values, Map<String, String> causes) {
        boolean isNamedIn(String message) {
            return Pattern.compile("\\b" + name + "\\b")
                    .matcher(message.split("The row:", 2)[0])
                    .find();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRES, rondo, csv", "POSTGRES, rondo, jsonl", "POSTGRES, own, csv", "POSTGRES, own, jsonl",
        "MARIADB, rondo, csv", "MARIADB, rondo, jsonl", "MARIADB, own, csv", "MARIADB, own, jsonl",
        "SQLITE, rondo, csv", "SQLITE, rondo, jsonl", "SQLITE, own, csv", "SQLITE, own, jsonl"
    })
    void noValueChangesInSilence(Kind kind, String tool, String format) throws Exception {
        List<Column> all = columnsOf(kind);
        List<Column> left = new ArrayList<>(all);
        Map<String, String> named = new TreeMap<>();
        String file = "@back." + format;
        String dialect = kind == Kind.MARIADB && tool.equals("own") && format.equals("csv")
                ? " -D rondo.csv=null=NULL -D rondo.csv=quote=none -D rondo.csv=backslash-escapes"
                : "";
        while (true) { // a refusal names one column, so the others get another try
            create(kind, left);
            JsonNode run = tool.equals("rondo")
                    ? copy(Commands.ANY_EXIT, databases.url(kind) + " --tables awkward --overwrite " + file)
                    : null;
            if (run == null) {
                export(kind, left, directory.resolve("back." + format));
            }
            if (run == null || !run.hasNonNull("failure")) {
                run = copy(Commands.ANY_EXIT, file + " --append " + databases.url(kind) + dialect);
            }
            if (!run.hasNonNull("failure")) {
                break;
            }
            String message = run.at("/failure/message").asText();
            Column refused = left.stream()
                    .filter(column -> column.isNamedIn(message))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("No column is named: " + message));
            named.put(refused.name(), message);
            left.remove(refused);
        }
        for (Column column : changed(kind, left)) {
            Optional<String> message = said.stream().filter(column::isNamedIn).findFirst();
            named.put(column.name(), message.orElse("CHANGED IN SILENCE: " + differences(kind, column)));
        }
        Map<String, String> expected = new TreeMap<>();
        for (Column column : all) {
            String cause = column.causes().get(tool + " " + format);
            if (cause != null) {
                expected.put(column.name(), cause);
                named.computeIfPresent(column.name(), (name, message) -> message.contains(cause) ? cause : message);
            }
        }
        assertEquals(expected, named);
    }

    private static List<Column> columnsOf(Kind kind) throws IOException {
        List<Column> columns = new ArrayList<>();
        try (InputStream in = CopyRoundTripTest.class.getResourceAsStream("awkward-values.txt")) {
            boolean inSection = false;
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith("[")) {
                    inSection = line.equals("[" + kind + "]");
                } else if (inSection && line.startsWith(" ")) {
                    String[] parts = line.strip().split(": ", 2);
                    for (String way : parts[0].split(", ", -1)) {
                        columns.get(columns.size() - 1).causes().put(way, parts[1]);
                    }
                } else if (inSection && !line.isEmpty() && !line.startsWith("#")) {
                    List<String> parts = List.of(line.split(" +\\| ", -1));
                    columns.add(new Column(
                            "c_" + parts.get(0), parts.get(1), parts.subList(2, parts.size()), new TreeMap<>()));
                }
            }
        }
        return columns;
    }

    private static String joined(List<Column> columns, Function<Column, String> part) {
        return columns.stream().map(part).collect(Collectors.joining(", "));
    }

    /** The last row has only nulls. */
    private static void create(Kind kind, List<Column> columns) throws Exception {
        int most = columns.stream()
                .mapToInt(column -> column.values().size())
                .max()
                .orElseThrow();
        String rows = IntStream.rangeClosed(0, most)
                .mapToObj(row -> "(" + row + ", "
                        + joined(
                                columns,
                                column -> row < column.values().size()
                                        ? column.values().get(row)
                                        : "NULL") + ")")
                .collect(Collectors.joining(", "));
        String definition =
                " (id int PRIMARY KEY, " + joined(columns, column -> column.name() + " " + column.type()) + ");";
        sql(
                kind,
                "DROP TABLE IF EXISTS awkward; DROP TABLE IF EXISTS back;"
                        + (kind == Kind.POSTGRES
                                ? "DROP TYPE IF EXISTS mood; CREATE TYPE mood AS ENUM ('007', 'yes', 'a,b');"
                                : "")
                        + "CREATE TABLE awkward" + definition + "CREATE TABLE back" + definition
                        + "INSERT INTO awkward VALUES " + rows);
    }

    /** MariaDB would write bits, bytes and padded numbers as no JSON allows. */
    private static String forJson(Column column) {
        if (column.type().matches("blob|binary.*")) {
            return "TO_BASE64(" + column.name() + ")";
        }
        return column.name() + (column.type().matches("bit.*|.*zerofill|year") ? " + 0" : "");
    }

    private static void export(Kind kind, List<Column> columns, Path file) throws Exception {
        boolean csv = file.toString().endsWith(".csv");
        List<String> lines = switch (kind) {
            case POSTGRES ->
                databases.client(
                        kind,
                        "SET TimeZone = 'Asia/Kolkata';"
                                + (csv
                                        ? "COPY awkward TO STDOUT CSV HEADER;"
                                        : "SELECT row_to_json(awkward) FROM awkward;"));
            case MARIADB ->
                csv
                        ? databases.mariaDb().batch("etl", "SET time_zone = '+00:00'; SELECT * FROM awkward;")
                        : databases.client(
                                kind,
                                "SELECT JSON_OBJECT('id', id, "
                                        + joined(columns, column -> "'" + column.name() + "', " + forJson(column))
                                        + ") FROM awkward;");
            case SQLITE ->
                databases.client(
                        kind,
                        ".nullvalue ''\n.headers on\n.mode " + (csv ? "csv" : "json") + "\nSELECT * FROM awkward;");
        };
        Files.write(file, lines);
    }

    private static String differs(Kind kind, Column column) {
        boolean json = column.type().equals("json");
        String test = switch (kind) {
            case POSTGRES ->
                json
                        ? "a.%1$s::jsonb IS DISTINCT FROM b.%1$s::jsonb"
                        : column.type().matches("xml|point|interval")
                                ? "a.%1$s::text IS DISTINCT FROM b.%1$s::text"
                                : "a.%1$s IS DISTINCT FROM b.%1$s";
            case MARIADB ->
                json
                        ? "NOT JSON_NORMALIZE(a.%1$s) <=> JSON_NORMALIZE(b.%1$s)"
                        : "NOT (a.%1$s <=> b.%1$s AND BINARY a.%1$s <=> BINARY b.%1$s)";
            case SQLITE -> "a.%1$s IS NOT b.%1$s";
        };
        return " FROM awkward a LEFT JOIN back b ON a.id = b.id WHERE b.id IS NULL OR " + test.formatted(column.name());
    }

    private static List<Column> changed(Kind kind, List<Column> columns) throws Exception {
        List<String> names = databases.client(
                kind,
                columns.stream()
                        .map(column -> "SELECT '" + column.name() + "'" + differs(kind, column) + ";")
                        .collect(Collectors.joining("\n")));
        return columns.stream().filter(column -> names.contains(column.name())).toList();
    }

    private static List<String> differences(Kind kind, Column column) throws Exception {
        return databases.client(kind, "SELECT a.%1$s, b.%1$s".formatted(column.name()) + differs(kind, column) + ";");
    }
}

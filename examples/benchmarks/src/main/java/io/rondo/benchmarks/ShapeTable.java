package io.rondo.benchmarks;

import io.rondo.benchmarks.shapes.Chores;
import io.rondo.benchmarks.shapes.Groupings;
import io.rondo.benchmarks.shapes.Joins;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The suites of {@link io.rondo.benchmarks.shapes}. A suite's file of SQL begins with the statements that make its input.
 * Each query follows a line such as {@code -- query 6, rounding middle spread}, which names the columns of its answer
 * whose last digits depend on the order of additions.
 */
final class ShapeTable {
    static final List<String> SUITES = List.of("groupings", "joins", "chores");

    private static final Pattern QUERY =
            Pattern.compile("(?ms)^-- query (\\d+)(?:, rounding (.*?))?$(.*?)(?=^-- query|\\z)");

    private final Path directory;
    private final SystemCommands systems;
    private final double scale;

    ShapeTable(Path directory, SystemCommands systems, double scale) {
        this.directory = directory;
        this.systems = systems;
        this.scale = scale;
    }

    QuerySuite suite(String name) throws IOException, InterruptedException {
        return switch (name) {
            case "groupings" ->
                suite(name, Groupings.class, "Groupings of " + rows(1e7) + " in the shapes of db-benchmark's ten.");
            case "joins" ->
                suite(name, Joins.class, "Joins of " + rows(1e7) + " in the shapes of db-benchmark's five.");
            case "chores" -> suite(name, Chores.class, """
                    Queries 1 and 2 read %s of nested JSON Lines, plain and with gzip.
                    Query 3 sums decimals in %s, and 4 keeps the latest of %s for each key.
                    Query 5 groups the same number of clicks into visits, and 6 is five rounds of PageRank.
                    Queries 7 and 8 choose a week of a year by a lambda, from directories and from one file.""".formatted(rows(2.1e6), rows(2e7), rows(1e7)));
            default -> throw new IllegalArgumentException("There is no suite " + name + ".");
        };
    }

    private String rows(double unscaled) {
        return String.format(Locale.ROOT, "%,d rows", Math.round(unscaled * scale));
    }

    private QuerySuite suite(String name, Class<?> program, String work) throws IOException, InterruptedException {
        PeerProgram.DUCKDB.require("writes its input and checks its results");
        String sql = sql(name);
        Path input = input(name, sql.substring(0, sql.indexOf("-- query")));
        Path output = directory.resolve("out-sql");
        SortedMap<Integer, List<BenchmarkRow>> queries = new TreeMap<>();
        for (Matcher query = QUERY.matcher(sql); query.find(); ) {
            String number = query.group(1);
            List<String> rounded =
                    query.group(2) == null ? List.of() : List.of(query.group(2).split(" ", -1));
            String statements = "SET preserve_insertion_order = false; SET file_search_path = "
                    + SqlEngines.literal(input) + "; " + SqlEngines.copy(query.group(3), output, "FORMAT parquet");
            List<Contender> both = List.of(
                    systems.rondoProgram("Rondo", program, number, input.toString()),
                    new Contender(PeerProgram.DUCKDB.system, false, SqlEngines.duckDb(statements), output));
            queries.put(
                    Integer.valueOf(number),
                    List.of(new BenchmarkRow(
                            name + "-" + number, work, new ParquetComparison(directory, rounded), both)));
        }
        return new QuerySuite(name, work, queries);
    }

    /** Makes the files unless an earlier run has. */
    private Path input(String name, String statements) throws IOException, InterruptedException {
        Path input = directory.resolve(name + "-" + TpchInputs.text(scale));
        if (!Files.exists(input)) {
            System.err.println("making " + input);
            Path begun = directory.resolve(".begun");
            RowRunner.remove(begun);
            List<String> command = new ArrayList<>(
                    List.of("env", "-C", Files.createDirectory(begun).toString()));
            command.addAll(
                    SqlEngines.duckDb("SET VARIABLE scale = " + scale + "::DOUBLE;\n" + sql("random") + statements));
            MeasuredProcess.run(command, directory, directory.resolve("log-" + name));
            Files.move(begun, input);
        }
        return input;
    }

    private static String sql(String name) throws IOException {
        try (InputStream in = Groupings.class.getResourceAsStream(name + ".sql")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

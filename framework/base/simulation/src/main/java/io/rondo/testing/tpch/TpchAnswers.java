package io.rondo.testing.tpch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Compares answers with those that the jar of {@code io.trino.tpch:tpch} has for its tables at {@link #SCALE}. */
public final class TpchAnswers {
    public static final String SCALE = "0.01";
    public static final int QUERIES = 22;

    private static final double RELATIVE_ERROR = 1e-12;
    private static final double HALF_A_CENT = 0.005;
    private static final String COMMA_OUTSIDE_QUOTES = ",(?=([^\"]*\"[^\"]*\")*[^\"]*$)";

    /** The total in query 11, as DuckDB computes it. */
    private static final double GERMAN_STOCK = 950_254_254.44;

    private TpchAnswers() {}

    /** The part files in a directory, one after the other. */
    public static String read(Path output) throws IOException {
        StringBuilder csv = new StringBuilder();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.sorted().toList()) {
                if (file.getFileName().toString().startsWith("part-")) {
                    csv.append(Files.readString(file));
                }
            }
        }
        return csv.toString();
    }

    /** Checks the rows and their order. Numbers may differ by what doubles lose. */
    public static void check(int query, String csv) throws IOException {
        List<List<String>> expected = expected(query);
        List<List<String>> found = rows(csv);
        assertEquals(expected.size(), found.size(), "the rows of query " + query + ":\n" + csv);
        for (int row = 0; row < expected.size(); row++) {
            String where = "query " + query + " has " + found.get(row) + " for " + expected.get(row);
            assertEquals(expected.get(row).size(), found.get(row).size(), where);
            for (int column = 0; column < expected.get(row).size(); column++) {
                String right = expected.get(row).get(column);
                String given = found.get(row).get(column);
                if (right.matches("-?\\d+(\\.\\d+)?")) {
                    double number = Double.parseDouble(right);
                    boolean roundedMean = query == 1 && column >= 6 && column <= 8;
                    double error = roundedMean ? HALF_A_CENT : Math.abs(number) * RELATIVE_ERROR;
                    assertEquals(number, Double.parseDouble(given), error, where);
                } else {
                    assertEquals(right.equals("null") ? "" : right, given, where);
                }
            }
        }
    }

    /** The fields of each row of part files that follow each other, without their headers. */
    public static List<List<String>> rows(String csv) {
        String header = csv.lines().findFirst().orElse("");
        return csv.lines()
                .filter(line -> !line.equals(header))
                .map(line -> Stream.of(line.split(COMMA_OUTSIDE_QUOTES, -1))
                        .map(field -> field.replace("\"", ""))
                        .toList())
                .toList();
    }

    /** The fields of each row of the right answer. */
    public static List<List<String>> expected(int query) throws IOException {
        List<List<String>> rows;
        try (InputStream in = TpchAnswers.class.getResourceAsStream("/io/trino/tpch/queries/q" + query + ".result")) {
            assertNotNull(in, "io.trino.tpch:tpch is on the class path");
            rows = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("--"))
                    .map(line -> List.of(line.split("\\|")))
                    .toList();
        }
        return query == 11 ? scaled(rows) : rows;
    }

    /**
     * The jar answers query 11 with the fraction of scale 1, which lets nearly all parts through. The specification
     * divides the fraction by the scale.
     */
    private static List<List<String>> scaled(List<List<String>> stock) {
        double least = GERMAN_STOCK * 0.0001 / Double.parseDouble(SCALE);
        return stock.stream()
                .filter(row -> Double.parseDouble(row.get(1)) > least)
                .toList();
    }
}

package io.rondo.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A query of TPC-H as one statement that both DuckDB and Spark SQL run. The text comes with the generator's library. */
record TpchQuery(int number, String sql) {
    static final List<Integer> NUMBERS = IntStream.rangeClosed(1, 22).boxed().toList();
    static final List<String> TABLES =
            List.of("region", "nation", "supplier", "customer", "part", "partsupp", "orders", "lineitem");

    private static final int SUPPLIERS_AT_SCALE_1 = 10_000;
    private static final Pattern ORDER = Pattern.compile("ORDER BY (.*?)(?: LIMIT (\\d+))?$");

    static TpchQuery of(int number, double scale) throws IOException {
        String text;
        try (InputStream in = TpchQuery.class.getResourceAsStream("/io/trino/tpch/queries/q" + number + ".sql")) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        String sql = text.replaceAll("--.*|;", "").replaceAll("\\s+", " ").strip();
        return new TpchQuery(
                number,
                switch (number) {
                    case 6 -> sql.replaceAll("decimal '(.*?)'", "$1");
                    // The specification's fraction is 0.0001 / scale.
                    case 11 -> sql.replace("* 0.0001", "/ " + Math.round(SUPPLIERS_AT_SCALE_1 * scale));
                    // The query tests sums for equality. Their exact values have four places, so rounding makes them
                    // the same in any order of additions.
                    case 15 ->
                        sql.replaceFirst("CREATE OR REPLACE VIEW revenue AS (.*?GROUP BY \\w+)", "WITH revenue AS ($1)")
                                .replaceFirst("(sum\\(.*?\\)) AS total_revenue", "round($1, 4) AS total_revenue");
                    default -> sql;
                });
    }

    /** The same with means of six places, which is how Rondo's queries on decimals have them. */
    TpchQuery withRoundedMeans() {
        return new TpchQuery(number, sql.replaceAll("avg\\(\\w+\\)", "round($0, 6)"));
    }

    /** The tables that it reads. */
    List<String> tables() {
        List<String> words = List.of(sql.split("\\W+"));
        return TABLES.stream().filter(words::contains).toList();
    }

    AnswerComparison comparison() {
        Matcher order = ORDER.matcher(sql);
        if (!order.find()) {
            return new AnswerComparison(List.of(), Integer.MAX_VALUE);
        }
        return new AnswerComparison(
                Arrays.stream(order.group(1).split(", "))
                        .map(key -> key.replace(" DESC", ""))
                        .toList(),
                order.group(2) == null ? Integer.MAX_VALUE : Integer.parseInt(order.group(2)));
    }
}

package io.rondo.benchmarks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The short table for the README: Rondo beside the SQL engines, in the rows of this command that belong there. */
final class Headlines {
    private static final List<String> ROWS =
            List.of("tpch", "csv-query", "csv-to-parquet", "wordcount", "sort", "small");
    private static final String RONDO = "Rondo";
    private static final List<String> SYSTEMS =
            List.of(RONDO, PeerProgram.DUCKDB.system, SystemCommands.SPARK_SQL, PeerProgram.CLICKHOUSE.system);

    private final Map<String, String> lines = new LinkedHashMap<>();

    void add(RowResult result) {
        if (result.same() && result.runs().containsKey(RONDO)) {
            Map<String, Double> seconds = result.runs().keySet().stream()
                    .collect(Collectors.toMap(
                            system -> system, system -> result.median(system, Measurement::wallSeconds)));
            add(result.row().name(), result.row().work(), seconds, result.median(RONDO, Measurement::peakBytes));
        }
    }

    /** A system has a figure only if it ran all queries. */
    void add(QuerySuite suite, SuiteResult result) {
        Map<String, Double> sums = result.sums(suite.queries().size());
        if (result.differing().isEmpty() && sums.containsKey(RONDO)) {
            add(suite.name(), suite.work(), sums, result.peakBytes(RONDO));
        }
    }

    private void add(String name, String work, Map<String, Double> seconds, double peakBytes) {
        String times = SYSTEMS.stream()
                .map(system ->
                        seconds.containsKey(system) ? String.format(Locale.ROOT, "%.1f s", seconds.get(system)) : "")
                .collect(Collectors.joining(" | "));
        lines.put(
                name,
                "| [%s](docs/internals/benchmarks.md#%s) | %s | %s |\n"
                        .formatted(work.replaceFirst("\\.$", ""), name, times, BenchmarkReport.size(peakBytes)));
    }

    /** Empty without such rows. */
    String table() {
        String body = ROWS.stream().filter(lines::containsKey).map(lines::get).collect(Collectors.joining());
        return body.isEmpty()
                ? ""
                : "| | " + String.join(" | ", SYSTEMS) + " | Rondo's memory |\n" + "|---".repeat(SYSTEMS.size() + 2)
                        + "|\n" + body;
    }
}

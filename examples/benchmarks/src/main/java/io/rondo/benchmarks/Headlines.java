package io.rondo.benchmarks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The README's table: the times of other systems as multiples of Rondo's, in the rows that this command ran. */
final class Headlines {
    private static final List<String> ROWS = List.of(
            "wordcount",
            "wordcount-groups",
            "hadoop-wordcount",
            "join-reduce",
            "sort",
            "simhash",
            "trigrams",
            "tpch",
            "tpch-decimals",
            "groupings",
            "csv-to-parquet");
    private static final String RONDO = "Rondo";
    private static final List<String> PEERS =
            List.of("Hadoop", "Spark", PeerProgram.DUCKDB.system, PeerProgram.CLICKHOUSE.system, "Parallel streams");

    private final Map<String, String> lines = new LinkedHashMap<>();

    void add(RowResult result) {
        if (result.same() && result.runs().containsKey(RONDO)) {
            Map<String, Double> seconds = result.runs().keySet().stream()
                    .collect(Collectors.toMap(
                            system -> system, system -> result.median(system, Measurement::wallSeconds)));
            add(result.row().name(), result.row().work(), seconds);
        }
    }

    /** A system has a figure only if it ran all queries. */
    void add(QuerySuite suite, SuiteResult result) {
        Map<String, Double> sums = result.sums(suite.queries().size());
        if (result.differing().isEmpty() && sums.containsKey(RONDO)) {
            add(suite.name(), suite.work(), sums);
        }
    }

    private void add(String name, String work, Map<String, Double> seconds) {
        String ratios = PEERS.stream().map(peer -> ratio(peer, seconds)).collect(Collectors.joining(" | "));
        lines.put(
                name,
                "| [%s](docs/internals/benchmarks.md#%s) | %s |\n"
                        .formatted(work.replaceFirst("\\.$", ""), name, ratios));
    }

    /** A peer that ran in several modes counts with its quickest. */
    private static String ratio(String peer, Map<String, Double> seconds) {
        return seconds.keySet().stream()
                .filter(system -> system.startsWith(peer))
                .map(seconds::get)
                .min(Double::compare)
                .map(least -> String.format(Locale.ROOT, "%.2g", least / seconds.get(RONDO)))
                .orElse("");
    }

    /** Empty without such rows. */
    String table() {
        String body = ROWS.stream().filter(lines::containsKey).map(lines::get).collect(Collectors.joining());
        return body.isEmpty()
                ? ""
                : "| Job | " + String.join(" | ", PEERS) + " |\n" + "|---".repeat(PEERS.size() + 1) + "|\n" + body;
    }
}

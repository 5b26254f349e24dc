package io.rondo.benchmarks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The medians of a suite's queries, as far as they were measured, and their table. */
final class SuiteResult {
    private record Cell(double seconds, double peakBytes, int runs) {}

    private final Map<String, SortedMap<Integer, Cell>> columns = new LinkedHashMap<>();
    private final SortedMap<Integer, Boolean> same = new TreeMap<>();

    void add(int query, RowResult result) {
        result.runs().forEach((system, runs) -> {
            Cell cell = new Cell(
                    result.median(system, Measurement::wallSeconds),
                    result.median(system, Measurement::peakBytes),
                    runs.size());
            columns.computeIfAbsent(system, name -> new TreeMap<>()).put(query, cell);
            same.merge(query, result.same(), Boolean::logicalAnd);
        });
    }

    boolean isEmpty() {
        return columns.isEmpty();
    }

    /** The queries whose answers differ. */
    List<Integer> differing() {
        return same.keySet().stream().filter(query -> !same.get(query)).toList();
    }

    /** The least number of runs of a query, by system. */
    Map<String, Integer> runs() {
        Map<String, Integer> runs = new LinkedHashMap<>();
        columns.forEach((system, cells) -> cells.values().forEach(cell -> runs.merge(system, cell.runs(), Math::min)));
        return runs;
    }

    /** The sums of the systems that ran this number of queries. */
    Map<String, Double> sums(int queries) {
        Map<String, Double> sums = new LinkedHashMap<>();
        columns.forEach((system, cells) -> {
            if (cells.size() == queries) {
                sums.put(system, sum(cells, cells));
            }
        });
        return sums;
    }

    /** The most memory that a system needed for a query. */
    double peakBytes(String system) {
        return columns.get(system).values().stream()
                .mapToDouble(Cell::peakBytes)
                .max()
                .orElseThrow();
    }

    /** A ratio is a system's time divided by the first's, and covers the queries that both systems ran. */
    String table() {
        StringBuilder text = new StringBuilder(line("Query, seconds", system -> system));
        text.append("|---".repeat(columns.size() + 1)).append("|\n");
        for (int query : same.keySet()) {
            text.append(line(Integer.toString(query), system -> {
                Cell cell = columns.get(system).get(query);
                return cell == null ? "" : number(cell.seconds());
            }));
        }
        text.append(line("**Sum**", system -> {
            SortedMap<Integer, Cell> cells = columns.get(system);
            return number(sum(cells, cells)) + (cells.size() < same.size() ? " (" + cells.size() + " of them)" : "");
        }));
        String first = columns.keySet().iterator().next();
        if (columns.size() > 1) {
            text.append(line("Time ÷ " + first + "'s", system -> system.equals(first) ? "" : ratio(system, first)));
            text.append(line("Lowest ratio", system -> system.equals(first) ? "" : lowest(system, first)));
        }
        return text.append(line("Most memory", system -> BenchmarkReport.size(peakBytes(system))))
                .toString();
    }

    /** Compares each variant of Rondo with the first column, and another system with the same variant of Rondo. */
    String ratios() {
        StringBuilder text = new StringBuilder("| Comparison | Time | Memory |\n|---|---|---|\n");
        String first = columns.keySet().iterator().next();
        for (String system : columns.keySet()) {
            String base = system.startsWith("Rondo") ? first : system.replaceFirst("[^,]*", "Rondo");
            if (!system.equals(first) && columns.containsKey(base)) {
                text.append("| %s ÷ %s | %s | %s |\n"
                        .formatted(system, base, ratio(system, base), number(peakBytes(system) / peakBytes(base))));
            }
        }
        return text.toString();
    }

    private String line(String title, Function<String, String> cell) {
        return columns.keySet().stream().map(cell).collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"));
    }

    private String ratio(String system, String base) {
        double divisor = sum(columns.get(base), columns.get(system));
        return divisor == 0 ? "" : number(sum(columns.get(system), columns.get(base)) / divisor);
    }

    private String lowest(String system, String base) {
        Map<Integer, Cell> ours = columns.get(base);
        return columns.get(system).entrySet().stream()
                .filter(theirs -> ours.containsKey(theirs.getKey()))
                .map(theirs -> Map.entry(
                        theirs.getKey(),
                        theirs.getValue().seconds() / ours.get(theirs.getKey()).seconds()))
                .min(Map.Entry.comparingByValue())
                .map(lowest -> number(lowest.getValue()) + " (query " + lowest.getKey() + ")")
                .orElse("");
    }

    /** The seconds of the queries that {@code others} has too. */
    private static double sum(Map<Integer, Cell> cells, Map<Integer, Cell> others) {
        return cells.keySet().stream()
                .filter(others::containsKey)
                .mapToDouble(query -> cells.get(query).seconds())
                .sum();
    }

    static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}

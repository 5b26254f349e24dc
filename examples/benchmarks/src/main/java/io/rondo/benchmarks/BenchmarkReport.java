package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Writes the result of a row into its place on a page. The rest of the page is written by hand. */
final class BenchmarkReport {
    /** The number of runs that the page states for all benchmarks. */
    private static final int USUAL_RUNS = 3;

    /** These change one condition of a job. The page gets only their ratios, so that no job has two times there. */
    private static final String VARIANTS = "Variants";

    private static final String DIFFER = "**The results differ.**";
    private static final String TIMES =
            "| System | Seconds | Time ÷ Rondo's | CPU seconds | Memory | Disk |\n|---|---|---|---|---|---|\n";

    private final Optional<SectionedPage> page;
    private final double scale;

    BenchmarkReport(Optional<Path> file, double scale) {
        this.page = file.map(SectionedPage::new);
        this.scale = scale;
    }

    /** The heading that a benchmark's figures are under. */
    private static String group(String name) {
        return switch (name) {
            case "tpch", "tpch-decimals", "tpch-spark", "groupings", "joins", "chores" -> "Queries on tables";
            case "csv-query",
                    "csv-to-parquet",
                    "postgres",
                    "copy-csv",
                    "copy-gzip",
                    "copy-json",
                    "copy-parquet",
                    "copy-postgres",
                    "upsert" -> "CSV and loading";
            case "tpch-heap", "tpch-workers", "tpch-bucket", "files", "incremental" -> VARIANTS;
            case "store-sync" -> "The store and HDFS";
            default -> name.startsWith("hadoop-") ? "Hadoop's jobs" : "MapReduce jobs";
        };
    }

    void put(RowResult result, String machine) throws IOException {
        BenchmarkRow row = result.row();
        String name = row.name();
        if (group(name).equals(VARIANTS)) {
            SuiteResult single = new SuiteResult();
            single.add(1, result);
            put(name, machine, unstated -> ratios(row.work(), single, unstated));
        } else if (!result.figures().isEmpty()) {
            put(name, machine, unstated -> section(result, unstated));
        } else if (page.isPresent()) {
            String caption = command(name) + "<br>" + row.work() + footnote(result, unstated(machine));
            page.get().putLines(group(name), name, caption, TIMES, times(result));
        }
    }

    void put(QuerySuite suite, SuiteResult result, String machine) throws IOException {
        if (!result.isEmpty()) {
            put(
                    suite.name(),
                    machine,
                    unstated -> group(suite.name()).equals(VARIANTS)
                            ? ratios(suite.work(), result, unstated)
                            : section(suite, result, unstated));
        }
    }

    private void put(String name, String machine, Function<Optional<String>, String> section) throws IOException {
        if (page.isPresent()) {
            page.get().putSection(group(name), name, command(name) + ": " + section.apply(unstated(machine)));
        }
    }

    private String command(String name) {
        return "`bin/benchmark " + (scale == 1 ? "" : "--scale " + TpchInputs.text(scale) + " ") + name + "`";
    }

    private Optional<String> unstated(String machine) throws IOException {
        boolean stated = page.orElseThrow().text().contains("Hardware: " + machine + ".");
        return stated ? Optional.empty() : Optional.of(machine);
    }

    private static String ratios(String work, SuiteResult result, Optional<String> machine) {
        List<String> notes = result.differing().isEmpty() ? List.of() : List.of(DIFFER);
        return work + "\n\n" + result.ratios() + footnote(notes, result.runs(), machine);
    }

    /** @param machine present unless the page states it for all benchmarks */
    static String section(RowResult result, Optional<String> machine) {
        String table = result.figures().isEmpty() ? TIMES + times(result) : figures(result);
        return result.row().work() + "\n\n" + table + footnote(result, machine);
    }

    static String section(QuerySuite suite, SuiteResult result, Optional<String> machine) {
        List<String> notes = result.differing().stream()
                .map(query -> "**The answers to query " + query + " differ.**")
                .toList();
        return suite.work() + "\n\n" + result.table() + footnote(notes, result.runs(), machine);
    }

    private static String footnote(RowResult result, Optional<String> machine) {
        List<String> notes = new ArrayList<>(result.same() ? List.of() : List.of(DIFFER));
        if (result.row().comparison().sizesDiffer()) {
            notes.add(result.runs().keySet().stream()
                    .map(system -> system + " " + size(result.median(system, Measurement::outputBytes)))
                    .collect(Collectors.joining(", ", "Size of the files: ", ".")));
        }
        Map<String, Integer> runs = new LinkedHashMap<>();
        if (!result.figures().isEmpty()) { // a line of times states its own runs
            result.runs().forEach((system, measured) -> runs.put(system, measured.size()));
        }
        return footnote(notes, runs, machine);
    }

    private static String footnote(List<String> first, Map<String, Integer> runs, Optional<String> machine) {
        List<String> notes = new ArrayList<>(first);
        if (runs.values().stream().anyMatch(count -> count != USUAL_RUNS)) {
            notes.add("Runs: " + runs(runs) + ".");
        }
        machine.ifPresent(name -> notes.add("Measured on " + name + "."));
        return notes.isEmpty() ? "" : "\n" + String.join(" ", notes) + "\n";
    }

    /** A line for each system. There are no ratios if Rondo did not run. */
    private static String times(RowResult result) {
        StringBuilder text = new StringBuilder();
        String first = result.runs().keySet().iterator().next();
        for (String system : result.runs().keySet()) {
            double seconds = result.median(system, Measurement::wallSeconds);
            double ratio = seconds / result.median(first, Measurement::wallSeconds);
            text.append(String.format(
                    Locale.ROOT,
                    "| %s | %.2f (%s) | %s | %.1f | %s | %s |%n",
                    system,
                    seconds,
                    range(result, system),
                    first.startsWith("Rondo") ? SuiteResult.number(ratio) : "",
                    result.median(system, Measurement::cpuSeconds),
                    size(result.median(system, Measurement::peakBytes)),
                    size(result.median(system, Measurement::scratchBytes))));
        }
        return text.toString();
    }

    private static String range(RowResult result, String system) {
        int runs = result.runs().get(system).size();
        String range = SuiteResult.number(result.least(system, Measurement::wallSeconds)) + "–"
                + SuiteResult.number(result.most(system, Measurement::wallSeconds));
        return runs == 1 ? "1 run" : range + (runs == USUAL_RUNS ? "" : ", " + runs + " runs");
    }

    /** A line for each figure, with each other system's time for the same work as a multiple of the first's. */
    private static String figures(RowResult result) {
        List<String> systems = List.copyOf(result.runs().keySet());
        List<String> others = systems.subList(1, systems.size());
        StringBuilder text = new StringBuilder("| Operation | ").append(String.join(" | ", systems));
        others.forEach(other -> text.append(" | Time ÷ ").append(systems.get(0)).append("'s"));
        text.append(" |\n|---|")
                .append("---|".repeat(systems.size() + others.size()))
                .append('\n');
        for (String name : result.figures()) {
            ToDoubleFunction<Measurement> figure = run -> run.figures().get(name);
            text.append("| ").append(name);
            for (String system : systems) {
                text.append(String.format(
                        Locale.ROOT,
                        " | %,.0f (%,.0f–%,.0f)",
                        result.median(system, figure),
                        result.least(system, figure),
                        result.most(system, figure)));
            }
            for (String other : others) {
                text.append(String.format(
                        Locale.ROOT, " | %.2f", result.median(systems.get(0), figure) / result.median(other, figure)));
            }
            text.append(" |\n");
        }
        return text.toString();
    }

    /** The number of runs of the first system, and of systems with fewer runs. */
    private static String runs(Map<String, Integer> runs) {
        int most = runs.values().iterator().next();
        StringBuilder text = new StringBuilder().append(most);
        runs.forEach((system, count) -> {
            if (count != most) {
                text.append("; ").append(system).append(": ").append(count);
            }
        });
        return text.toString();
    }

    static String size(double bytes) {
        return bytes < 1e9
                ? String.format(Locale.ROOT, "%.0f MB", Math.max(0, bytes) / 1e6)
                : String.format(Locale.ROOT, "%.2f GB", bytes / 1e9);
    }
}

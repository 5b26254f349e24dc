package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Writes the result of a row into its section of a page. The rest of the page is written by hand. */
final class BenchmarkReport {
    /** The number of runs that the page states for all sections. */
    private static final String USUAL_RUNS = "3";

    /** These change one condition of a job. The page gets only their ratios, so that no job has two times there. */
    private static final Set<String> VARIANTS =
            Set.of("tpch-heap", "tpch-workers", "tpch-bucket", "files", "incremental");

    private final Optional<SectionedPage> page;

    BenchmarkReport(Optional<Path> file) {
        this.page = file.map(SectionedPage::new);
    }

    void put(RowResult result, String machine) throws IOException {
        BenchmarkRow row = result.row();
        if (VARIANTS.contains(row.name())) {
            SuiteResult single = new SuiteResult();
            single.add(1, result);
            put(row.name(), machine, unstated -> ratios(row.work(), single, unstated));
        } else {
            put(row.name(), machine, unstated -> section(result, unstated));
        }
    }

    void put(QuerySuite suite, SuiteResult result, String machine) throws IOException {
        if (!result.isEmpty()) {
            put(
                    suite.name(),
                    machine,
                    unstated -> VARIANTS.contains(suite.name())
                            ? ratios(suite.work(), result, unstated)
                            : section(suite, result, unstated));
        }
    }

    private void put(String name, String machine, Function<Optional<String>, String> section) throws IOException {
        if (page.isPresent()) {
            boolean stated = page.get().text().contains("Hardware: " + machine + ".");
            page.get().put(name, section.apply(stated ? Optional.empty() : Optional.of(machine)));
        }
    }

    private static String ratios(String work, SuiteResult result, Optional<String> machine) {
        List<String> notes = result.differing().isEmpty() ? List.of() : List.of("**The results differ.**");
        return work + "\n\n" + result.ratios() + footnote(notes, result.runs(), machine);
    }

    /** @param machine present unless the page states it for all sections */
    static String section(RowResult result, Optional<String> machine) {
        List<String> notes = new ArrayList<>();
        if (!result.same()) {
            notes.add("**The results differ.**");
        }
        if (result.row().comparison().sizesDiffer()) {
            notes.add(result.runs().keySet().stream()
                    .map(system -> system + " " + size(result.median(system, Measurement::outputBytes)))
                    .collect(Collectors.joining(", ", "Size of the files: ", ".")));
        }
        Map<String, Integer> runs = new LinkedHashMap<>();
        result.runs().forEach((system, measured) -> runs.put(system, measured.size()));
        return result.row().work() + "\n\n" + (result.figures().isEmpty() ? times(result) : figures(result))
                + footnote(notes, runs, machine);
    }

    static String section(QuerySuite suite, SuiteResult result, Optional<String> machine) {
        List<String> notes = result.differing().stream()
                .map(query -> "**The answers to query " + query + " differ.**")
                .toList();
        return suite.work() + "\n\n" + result.table() + footnote(notes, result.runs(), machine);
    }

    private static String footnote(List<String> first, Map<String, Integer> runs, Optional<String> machine) {
        List<String> notes = new ArrayList<>(first);
        if (!runs(runs).equals(USUAL_RUNS)) {
            notes.add("Runs: " + runs(runs) + ".");
        }
        machine.ifPresent(name -> notes.add("Measured on " + name + "."));
        return notes.isEmpty() ? "" : "\n" + String.join(" ", notes) + "\n";
    }

    private static String times(RowResult result) {
        StringBuilder text = new StringBuilder();
        text.append("| System | Seconds | Ratio | CPU seconds | Memory | Disk |\n|---|---|---|---|---|---|\n");
        String first = result.runs().keySet().iterator().next();
        for (String system : result.runs().keySet()) {
            double seconds = result.median(system, Measurement::wallSeconds);
            text.append(String.format(
                    Locale.ROOT,
                    "| %s | %.2f%s | %.2f | %.1f | %s | %s |%n",
                    system,
                    seconds,
                    result.runs().get(system).size() == 1 ? "" : range(result, system),
                    seconds / result.median(first, Measurement::wallSeconds),
                    result.median(system, Measurement::cpuSeconds),
                    size(result.median(system, Measurement::peakBytes)),
                    size(result.median(system, Measurement::scratchBytes))));
        }
        return text.toString();
    }

    private static String range(RowResult result, String system) {
        return String.format(
                Locale.ROOT,
                " (%.2f–%.2f)",
                result.least(system, Measurement::wallSeconds),
                result.most(system, Measurement::wallSeconds));
    }

    /** A line for each figure, with the ratio of the first system's value to each other's. */
    private static String figures(RowResult result) {
        List<String> systems = List.copyOf(result.runs().keySet());
        List<String> others = systems.subList(1, systems.size());
        StringBuilder text = new StringBuilder("| Operation | ").append(String.join(" | ", systems));
        others.forEach(other -> text.append(" | Ratio"));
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

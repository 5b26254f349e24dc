package io.rondo.benchmarks;

import io.rondo.base.text.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The result of a row.
 *
 * @param runs the measurements by system, in the order of the row
 * @param same whether all systems had the same result
 */
record RowResult(BenchmarkRow row, Map<String, List<Measurement>> runs, boolean same) {
    double median(String system, ToDoubleFunction<Measurement> figure) {
        double[] sorted = runs.get(system).stream().mapToDouble(figure).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    double least(String system, ToDoubleFunction<Measurement> figure) {
        return runs.get(system).stream().mapToDouble(figure).min().orElse(0);
    }

    double most(String system, ToDoubleFunction<Measurement> figure) {
        return runs.get(system).stream().mapToDouble(figure).max().orElse(0);
    }

    /** The names of the figures that the commands printed; empty if only the time counts. */
    List<String> figures() {
        return runs.values().stream()
                .flatMap(List::stream)
                .findFirst()
                .map(run -> List.copyOf(run.figures().keySet()))
                .orElse(List.of());
    }

    /** Every run of every system, for {@code --json}. */
    JsonObject document() {
        List<JsonObject> all = new ArrayList<>();
        runs.forEach((system, measurements) -> measurements.forEach(run -> all.add(new JsonObject()
                .with("system", system)
                .with("wallSeconds", run.wallSeconds())
                .with("cpuSeconds", run.cpuSeconds())
                .with("peakBytes", run.peakBytes())
                .with("scratchBytes", run.scratchBytes())
                .with("outputBytes", run.outputBytes())
                .with("figures", run.figures()))));
        return new JsonObject().with("row", row.name()).with("same", same).with("runs", all);
    }
}

package io.rondo.cli;

import io.rondo.api.io.FileSlice;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.SkippingReader;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.analysis.FilterRanges;
import io.rondo.engine.planned.analysis.NoNulls;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.formats.file.RowInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a job's filters spare it of each input of files, for {@code bin/submit --explain}. It reads footers and indexes. */
record SkipReport(List<Skipped> inputs) {
    /**
     * @param files the number of those that have any skipped rows
     * @param reason why no row is skipped; empty if some are
     * @param partitions the directories that are left out, whose rows and files are not counted
     */
    record Skipped(String path, String ranges, long rows, int files, String reason, long partitions) {
        String text() {
            if (partitions > 0) {
                return "It skips " + Quantities.count(partitions, "partition") + " of " + path
                        + (rows == 0 ? "" : ", and " + Quantities.count(rows, "row") + " in the others")
                        + ", since its filters need only the rows where " + ranges;
            }
            return reason.isEmpty()
                    ? "It skips " + Quantities.count(rows, "row") + " in " + Quantities.count(files, "file") + " of "
                            + path + ", since its filters need only those where " + ranges
                    : "It skips no rows of " + path + ", since " + reason;
        }
    }

    static SkipReport of(JobSubmitter.Explained job, Function<String, Storage> storages) {
        StageGraph graph = job.graph();
        List<InputSplit> splits = job.splits();
        JobPlan plan = graph.plan();
        Predicate<NoNulls> isKnown = graph.physical().withoutNulls()::contains;
        List<Skipped> inputs = new ArrayList<>();
        for (int number = 0; number < plan.inputs().size(); number++) {
            InputPlan<?, ?> input = plan.inputs().get(number);
            Ranges ranges = graph.rangesOf(number);
            long partitions = job.pruned().getOrDefault(number, 0L);
            String path = Passwords.hiddenIn(String.join(", ", input.paths()));
            if (input.files().isEmpty()
                    || !(input.files().get().format() instanceof RowInput<?> format && format.skips())) {
                if (partitions > 0) {
                    inputs.add(new Skipped(path, ranges.toString(), 0, 0, "", partitions));
                }
                continue;
            }
            if (ranges.isAll()) {
                FilterRanges.obstacle(plan, number, isKnown)
                        .ifPresent(
                                reason -> inputs.add(new Skipped(path, ranges.toString(), 0, 0, reason, partitions)));
                continue;
            }
            Set<String> checked = new TreeSet<>();
            Map<String, Long> rows = new HashMap<>();
            for (InputSplit split : splits) {
                for (FileSlice slice : split.input() == number ? split.slices() : List.<FileSlice>of()) {
                    rows.merge(slice.uri(), skippedRows(input, slice, ranges, storages, checked), Long::sum);
                }
            }
            rows.values().removeIf(count -> count == 0);
            String reason = checked.isEmpty()
                    ? "the statistics of all its parts allow rows where " + ranges
                    : "each value of " + String.join(", ", checked) + " has to be checked";
            inputs.add(new Skipped(
                    path,
                    ranges.toString(),
                    rows.values().stream().reduce(0L, Long::sum),
                    rows.size(),
                    rows.isEmpty() && partitions == 0 ? reason : "",
                    partitions));
        }
        return new SkipReport(inputs);
    }

    private static long skippedRows(
            InputPlan<?, ?> input,
            FileSlice slice,
            Ranges ranges,
            Function<String, Storage> storages,
            Set<String> checked) {
        try (var reader = input.files()
                .orElseThrow()
                .format()
                .open(storages.apply(slice.uri()).open(slice), slice)) {
            SkippingReader skipping = (SkippingReader) reader;
            skipping.skipOutside(ranges);
            long rows = skipping.skippedRows();
            checked.addAll(skipping.checkedColumns());
            return rows;
        } catch (IOException unreadable) {
            return 0; // the job reports it
        }
    }

    /** A line for each input, each after a line break. */
    String text() {
        return inputs.stream()
                .map(input -> "\n" + ControlCharacters.escaped(input.text()))
                .collect(Collectors.joining());
    }

    List<JsonObject> json() {
        return inputs.stream()
                .map(input -> new JsonObject()
                        .with("path", input.path)
                        .with("ranges", input.ranges)
                        .with("reason", input.reason)
                        .with("partitions", input.partitions)
                        .with("rows", input.rows)
                        .with("files", input.files))
                .toList();
    }
}

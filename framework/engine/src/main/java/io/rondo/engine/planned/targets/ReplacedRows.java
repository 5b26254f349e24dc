package io.rondo.engine.planned.targets;

import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.EarlierFiles;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lets a job replace only the rows that it has accounted for, and never by nothing. What shows before the job runs is refused here.
 * Which partitions it writes shows only in its tasks, so they get settings that say what to check.
 */
final class ReplacedRows {
    private final JobPlan plan;
    private final Map<String, String> settings;
    private final Function<String, Storage> storages;
    private final Routes routes;
    private final Set<Integer> incremental;
    private final List<PlannedOutput> outputs;

    /**
     * @param incremental the numbers of the inputs of which the job reads only what is new
     * @param outputs begin with those of the plan
     */
    ReplacedRows(
            DefinedJob job, Set<Integer> incremental, List<PlannedOutput> outputs, Function<String, Storage> storages) {
        this.plan = job.plan();
        this.settings = job.request().settings();
        this.storages = storages;
        this.routes = new Routes(plan, incremental, job.request().mode());
        this.incremental = incremental;
        this.outputs = outputs;
    }

    /**
     * Throws for what it finds, and returns the settings for the tasks.
     *
     * @param files those that the job reads, by their input
     * @param liesIn whether the input with a number lies in the directory with a URI
     */
    Map<String, String> check(Map<Integer, List<Found>> files, BiPredicate<Integer, String> liesIn) {
        var empty = new EmptyInputs(plan, files, settings, storages);
        BitSet ofNewRows = new BitSet();
        List<Siblings> groups = new ArrayList<>();
        for (int output = 0; output < plan.outputs().size(); output++) {
            PlannedOutput planned = outputs.get(output);
            Optional<TrackedSink> table =
                    TrackedSink.of(plan.outputs().get(output).destination());
            if (!DefinedJob.replaces(planned.mode())
                    && table.filter(sink -> sink.effect() == TrackedSink.Effect.REPLACES)
                            .isEmpty()) {
                continue;
            }
            BitSet inputs = routes.mainInputsOf(plan.outputs().get(output));
            if (!inputs.isEmpty()
                    && mayLoseRows(output)
                    && inputs.stream().allMatch(empty::isEmpty)
                    && losesRows(output)) {
                Warnings.refuse(
                        Finding.REPLACED_BY_NOTHING,
                        "The input "
                                + plan.inputs()
                                        .get(inputs.nextSetBit(0))
                                        .origin()
                                        .name() + " has no rows, and the job would replace the rows of " + name(output)
                                + " with that. Nothing was touched. Check the input.");
            }
            // A job that writes an output's old rows again accounts for them. One that only looks them up does not.
            boolean late = inputs.stream().anyMatch(incremental::contains)
                    && (planned.isSink() || inputs.stream().noneMatch(input -> liesIn.test(input, planned.place())));
            if (planned.mode() == SaveMode.OVERWRITE_PARTITIONS
                    || table.flatMap(TrackedSink::replacedPartitions).isPresent()) {
                ofNewRows.set(output, late);
                if (inputs.stream().noneMatch(incremental::contains)) {
                    join(groups, output, inputs);
                }
            } else if (late && table.filter(TrackedSink::keepsRows).isPresent() && losesRows(output)) {
                Warnings.refuse(
                        Finding.LATE_ROWS,
                        "The job would replace rows of " + name(output)
                                + " by only the new rows of its incremental input, and no run would read"
                                + " the old ones again. To keep both, append or upsert instead.");
            }
        }
        return settingsOf(ofNewRows, groups);
    }

    /** Outputs that replace partitions and share an input, directly or through others. */
    private record Siblings(BitSet outputs, BitSet inputs) {}

    private static void join(List<Siblings> groups, int output, BitSet inputs) {
        Siblings joined = new Siblings(new BitSet(), (BitSet) inputs.clone());
        joined.outputs.set(output);
        for (Siblings group : List.copyOf(groups)) {
            if (group.inputs.intersects(inputs)) {
                joined.outputs.or(group.outputs);
                joined.inputs.or(group.inputs);
                groups.remove(group);
            }
        }
        groups.add(joined);
    }

    private static Map<String, String> settingsOf(BitSet ofNewRows, List<Siblings> groups) {
        Map<String, String> forTasks = new TreeMap<>();
        forTasks.put(JobPlan.INCREMENTAL_OUTPUTS, listed(ofNewRows));
        if (!Warnings.accepts(Finding.STALE_PARTITION)) {
            forTasks.put(
                    JobPlan.SIBLING_OUTPUTS,
                    groups.stream()
                            .filter(group -> group.outputs.cardinality() > 1)
                            .map(group -> listed(group.outputs))
                            .collect(Collectors.joining(";")));
        }
        forTasks.values().removeIf(String::isEmpty);
        return forTasks;
    }

    private static String listed(BitSet numbers) {
        return numbers.stream().mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    /** Spares most jobs a look into their input. */
    private boolean mayLoseRows(int number) {
        PlannedOutput planned = outputs.get(number);
        try {
            return planned.isSink()
                    || ((planned.overwrite()
                                    || !plan.outputs()
                                            .get(number)
                                            .namedPartitions()
                                            .isEmpty())
                            && storages.apply(planned.place())
                                    .stat(planned.place())
                                    .isPresent());
        } catch (IOException e) {
            throw OutputChecks.unusable(planned.place(), e);
        }
    }

    /** Whether the output has rows that the job removes even if it writes none. */
    private boolean losesRows(int number) {
        OutputPlan<?, ?> output = plan.outputs().get(number);
        PlannedOutput planned = outputs.get(number);
        if (planned.isSink()) {
            TrackedSink table = TrackedSink.of(output.destination()).orElseThrow();
            AtomicBoolean found = new AtomicBoolean();
            SinkCalls.ask(storages, () -> found.set(ConnectorFailure.calling(name(number), table::hasRowsToReplace)));
            return found.get();
        }
        var earlier = new EarlierFiles(
                storages.apply(planned.place()),
                planned.place(),
                output.files().orElseThrow(),
                settings.getOrDefault(SettingKey.OUTPUT_COMPRESSION.key(), "none"));
        try {
            return planned.overwrite()
                    ? earlier.haveRows()
                    : !earlier.withRows(output.namedPartitions()).isEmpty();
        } catch (IOException e) {
            throw OutputChecks.unusable(planned.place(), e);
        }
    }

    private String name(int output) {
        return plan.outputs().get(output).destination().name();
    }
}

package io.rondo.engine.planned.targets;

import io.rondo.api.SaveMode;
import io.rondo.api.io.Origin;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.io.TrackedSink.Effect;
import io.rondo.engine.planned.io.TrackedSource;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.recorded.ListSource;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.reject.RejectLines;
import io.rondo.engine.recorded.reject.RejectingMapper;
import io.rondo.engine.recorded.reject.SinkScreen;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which inputs of a plan lead to which outputs, and so what may be read again without harm. In doubt, nothing may. */
final class Routes {
    private final JobPlan plan;
    private final SaveMode mode;
    private final BitSet incremental = new BitSet();
    private final List<End> ends = new ArrayList<>();

    /**
     * The inputs of a step's records, by their numbers.
     *
     * @param all those on which they depend
     * @param main those whose rows become its records, unlike those of a lookup or of the right side of a join
     * @param combined those of which a row's result may depend on other rows, or that may give a result without rows
     */
    private record Origins(BitSet all, BitSet main, BitSet combined) {}

    /** @param output empty for a check or a show */
    private record End(Optional<OutputPlan<?, ?>> output, Origins origins) {
        Optional<TrackedSink> table() {
            return output.flatMap(present -> TrackedSink.of(present.destination()));
        }
    }

    /** @param mode that of the files for which the program names none */
    Routes(JobPlan plan, Set<Integer> incrementalInputs, SaveMode mode) {
        this.plan = plan;
        this.mode = mode;
        incrementalInputs.forEach(incremental::set);
        List<Origins> byStep = new ArrayList<>();
        for (Step step : plan.steps()) {
            Origins origins = originsOf(step, byStep);
            byStep.add(origins);
            if (step.action() instanceof Action.Write write) {
                OutputPlan<?, ?> output = plan.outputs().get(write.output());
                if (output.files()
                        .filter(files -> files.format() instanceof RejectLines)
                        .isEmpty()) {
                    ends.add(new End(Optional.of(output), origins));
                }
            } else if (step.action().isEnd()) {
                ends.add(new End(Optional.empty(), origins));
            }
        }
        for (OutputPlan<?, ?> output : plan.outputs()) {
            if (!output.main()) { // any mapper may write to it
                ends.add(new End(Optional.of(output), new Origins(incremental, incremental, incremental)));
            }
        }
    }

    private static Origins originsOf(Step step, List<Origins> byStep) {
        Origins origins = new Origins(new BitSet(), new BitSet(), new BitSet());
        if (step.action() instanceof Action.Read read) {
            origins.all.set(read.input());
            origins.main.set(read.input());
        }
        List<Integer> earlier = new ArrayList<>(step.inputs());
        earlier.addAll(step.lookups());
        for (int i = 0; i < earlier.size(); i++) {
            Origins from = byStep.get(earlier.get(i));
            boolean aside = i >= step.inputs().size()
                    || step.form() instanceof Form.OtherSide
                    || (step.action() instanceof Action.Join join
                            && i == join.rightInput()
                            && !join.type().keepsRight());
            origins.all.or(from.all);
            origins.combined.or(!aside && goesRowByRow(step) ? from.combined : from.all);
            if (!aside) {
                origins.main.or(from.main);
            }
        }
        return origins;
    }

    private static boolean goesRowByRow(Step step) {
        if (step.action() instanceof Action.Join join) {
            return !join.type().keepsRight();
        }
        Form form = step.form();
        return step.action().isEnd()
                || step.action() instanceof Action.Union
                || form.ofEachRecord().isPresent()
                || form instanceof Form.MapConcurrently
                || (step.action() instanceof Action.Each each
                        && each.code() == Action.Code.KEEPS_KEYS
                        && (each.mapper().get() instanceof RejectingMapper
                                || each.mapper().get() instanceof SinkScreen));
    }

    /** A check or a show leaves nothing behind. */
    private Effect effect(End end) {
        if (end.output.isEmpty()) {
            return Effect.UPSERTS;
        }
        boolean replaces = end.output
                .get()
                .files()
                .filter(files -> DefinedJob.replaces(files.mode().orElse(mode)))
                .isPresent();
        return end.table().map(TrackedSink::effect).orElse(replaces ? Effect.REPLACES : Effect.ADDS);
    }

    private Stream<End> endsOf(int input) {
        return ends.stream().filter(end -> end.origins.all.get(input));
    }

    /** The inputs whose rows become an output's records. Any mapper may write to a named output. */
    BitSet mainInputsOf(OutputPlan<?, ?> output) {
        BitSet inputs = new BitSet();
        inputs.set(0, output.main() ? 0 : plan.inputs().size());
        ends.stream()
                .filter(end -> end.output
                        .filter(written -> written.name().equals(output.name()))
                        .isPresent())
                .forEach(end -> inputs.or(end.origins.main));
        return inputs;
    }

    /** The tables that keep an input's rows from run to run. */
    List<TrackedSink> tablesOf(int input) {
        return endsOf(input)
                .flatMap(end -> end.table().stream())
                .filter(table -> table.effect() != Effect.REPLACES)
                .toList();
    }

    /** The modes of the directories that keep an input's rows from run to run, by their paths. */
    Map<String, SaveMode> directoriesOf(int input) {
        Map<String, SaveMode> modes = new LinkedHashMap<>();
        endsOf(input)
                .flatMap(end -> end.output.flatMap(output -> output.files()).stream())
                .forEach(files -> modes.put(files.path(), files.mode().orElse(mode)));
        modes.values().retainAll(Set.of(SaveMode.APPEND, SaveMode.OVERWRITE_PARTITIONS));
        return modes;
    }

    /**
     * Whether the outputs stay right if rows of an input come a second time. Another input might have deleted its rows.
     * And unless the outputs are mirrors, the input might be a log with several rows for a key.
     *
     * @param unique whether the input has one row for each value of some columns
     */
    boolean isRepeatable(int input, Predicate<List<String>> unique) {
        return isUpserted(input)
                && tablesOf(input).stream()
                        .allMatch(table ->
                                feedsAlone(input, table) && (table.mirrors() || unique.test(table.keyColumns())));
    }

    private boolean feedsAlone(int input, TrackedSink table) {
        return ends.stream()
                .filter(end -> end.table().map(TrackedSink::target).equals(Optional.of(table.target())))
                .flatMapToInt(end -> end.origins.all.stream())
                .noneMatch(other -> other != input && incremental.get(other));
    }

    private boolean isUpserted(int input) {
        return plan.inputs().get(input).origin() instanceof TrackedSource
                && endsOf(input).allMatch(end -> effect(end) == Effect.UPSERTS && !end.origins.combined.get(input));
    }

    /** Whether all its outputs are declared to be its copies. */
    boolean isMirrored(int input) {
        List<TrackedSink> tables = tablesOf(input);
        return isUpserted(input) && !tables.isEmpty() && tables.stream().allMatch(TrackedSink::mirrors);
    }

    /** The targets of all mirrors, also of those that are replaced. */
    Stream<String> mirrors() {
        return ends.stream()
                .flatMap(end -> end.table().stream())
                .filter(TrackedSink::mirrors)
                .map(TrackedSink::target);
    }

    /** The names of the inputs that are read whole and written, so that an output may be due although nothing is new. */
    List<String> copiedWhole() {
        BitSet whole = new BitSet();
        ends.stream()
                .filter(end -> end.output.isPresent() && !end.origins.combined.intersects(incremental))
                .forEach(end -> whole.or(end.origins.main));
        whole.andNot(incremental);
        return whole.stream()
                .mapToObj(input -> plan.inputs().get(input).origin())
                .filter(origin -> !(origin instanceof ListSource))
                .map(Origin::name)
                .toList();
    }

    /** The harm that a run without new rows could do, as a clause. */
    Optional<String> harmOfIdleRun() {
        for (End end : ends) {
            String name = end.output.map(output -> output.destination().name()).orElse("a check");
            if (end.origins.combined.intersects(incremental)) {
                return Optional.of("give " + name + " a result of no rows");
            } else if (effect(end) == Effect.REPLACES && end.origins.all.intersects(incremental)) {
                return Optional.of("remove the last run's rows from " + name);
            } else if (effect(end) == Effect.ADDS && !end.origins.main.stream().allMatch(incremental::get)) {
                return Optional.of("add the same rows to " + name + " again");
            } else if (end.output.isPresent() && end.table().isEmpty() && !isReusable(end.output.get())) {
                return Optional.of("not safely write " + name);
            }
        }
        return Optional.empty();
    }

    /** Files that must not exist can be written only once, and nobody knows what a program's own sink makes of no rows. */
    private boolean isReusable(OutputPlan<?, ?> output) {
        return output.files()
                .filter(files -> files.mode().orElse(mode) != SaveMode.ERROR_IF_EXISTS)
                .isPresent();
    }
}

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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which inputs of a plan lead to which outputs, and so what may be read again without harm. In doubt, nothing may. */
final class Routes {
    private final JobPlan plan;
    private final SaveMode mode;
    private final BitSet incremental = new BitSet();
    private final List<End> ends = new ArrayList<>();
    private final List<Origins> byStep = new ArrayList<>();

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
        boolean writes(OutputPlan<?, ?> other) {
            return output.filter(written -> written.name().equals(other.name())).isPresent();
        }

        Optional<TrackedSink> table() {
            return output.flatMap(present -> TrackedSink.of(present.destination()));
        }
    }

    /** @param mode that of the files for which the program names none */
    Routes(JobPlan plan, Set<Integer> incrementalInputs, SaveMode mode) {
        this.plan = plan;
        this.mode = mode;
        incrementalInputs.forEach(incremental::set);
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
                || form instanceof Form.Sample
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

    /**
     * The inputs whose rows the job adds to each of its outputs, by the outputs' places in the plan.
     *
     * @param toNew whether the tables and directories count too that it creates, or empties first
     */
    Map<Integer, BitSet> added(boolean toNew) {
        BitSet ofAll = new BitSet();
        ends.stream()
                .filter(end -> end.output.filter(OutputPlan::main).isPresent())
                .forEach(end -> ofAll.or(end.origins.main));
        Map<Integer, BitSet> added = new TreeMap<>();
        for (int number = 0; number < plan.outputs().size(); number++) {
            OutputPlan<?, ?> output = plan.outputs().get(number);
            if (ends.stream().anyMatch(end -> end.writes(output) && appends(end))
                    || (toNew && makesAnew(output, mode))) {
                added.put(number, output.main() ? mainInputsOf(output) : (BitSet) ofAll.clone());
            }
        }
        return added;
    }

    /** Whether a table or directory will have only the job's rows. */
    static boolean makesAnew(OutputPlan<?, ?> output, SaveMode mode) {
        return output.files()
                .map(files -> !(files.format() instanceof RejectLines)
                        && Set.of(SaveMode.ERROR_IF_EXISTS, SaveMode.OVERWRITE)
                                .contains(files.mode().orElse(mode)))
                .or(() -> TrackedSink.of(output.destination()).map(table -> !table.keepsRows()))
                .orElse(false);
    }

    private boolean appends(End end) {
        return effect(end) == Effect.ADDS
                && end.output
                        .flatMap(output -> output.files())
                        .map(files -> files.mode().orElse(mode) == SaveMode.APPEND)
                        .orElse(true);
    }

    /**
     * An incremental input whose earlier rows a join or a lookup would miss. An input that meets a summary of itself does not count,
     * since all totals cover one run.
     *
     * @param unasked the inputs that an option has made incremental, where the program expects all rows
     */
    OptionalInt partialSide(BitSet unasked) {
        for (Step step : plan.steps()) {
            List<Integer> own = new ArrayList<>(step.inputs());
            List<Integer> others = new ArrayList<>(step.lookups());
            if (step.action() instanceof Action.Join join) {
                others.add(own.remove(join.rightInput()));
            }
            BitSet main = new BitSet();
            own.forEach(id -> main.or(byStep.get(id).all));
            for (int id : others) {
                Origins other = byStep.get(id);
                OptionalInt partial = other.all.stream()
                        .filter(incremental::get)
                        .filter(input -> main.get(input)
                                ? unasked.get(input)
                                        && !other.combined.get(input)
                                        && step.action() instanceof Action.Join
                                : unasked.get(input) || main.intersects(incremental))
                        .findFirst();
                if (partial.isPresent()) {
                    return partial;
                }
            }
        }
        return OptionalInt.empty();
    }

    /** The inputs whose rows become an output's records. Any mapper may write to a named output. */
    BitSet mainInputsOf(OutputPlan<?, ?> output) {
        BitSet inputs = new BitSet();
        inputs.set(0, output.main() ? 0 : plan.inputs().size());
        ends.stream().filter(end -> end.writes(output)).forEach(end -> inputs.or(end.origins.main));
        return inputs;
    }

    /** Whether a row that the input gives twice is written twice, to one output or to those of two runs. */
    boolean addsRowsOf(int input) {
        return endsOf(input)
                .anyMatch(end -> end.output.filter(OutputPlan::main).isPresent() && effect(end) == Effect.ADDS);
    }

    /** The tables that keep an input's rows from run to run. */
    List<TrackedSink> tablesOf(int input) {
        return endsOf(input)
                .flatMap(end -> end.table().stream())
                .filter(table -> table.effect() != Effect.REPLACES)
                .toList();
    }

    /** The paths of the directories that keep an input's rows from run to run. */
    List<String> directoriesOf(int input) {
        return endsOf(input)
                .flatMap(end -> end.output.flatMap(output -> output.files()).stream())
                .filter(files -> Set.of(SaveMode.APPEND, SaveMode.OVERWRITE_PARTITIONS)
                        .contains(files.mode().orElse(mode)))
                .map(files -> files.path())
                .distinct()
                .toList();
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
        return endsIn(table)
                .flatMapToInt(end -> end.origins.all.stream())
                .noneMatch(other -> other != input && incremental.get(other));
    }

    private Stream<End> endsIn(TrackedSink table) {
        return ends.stream().filter(end -> end.table().map(TrackedSink::target).equals(Optional.of(table.target())));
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

    /** The mirrors that get nothing but at most one row for each of an input's, and so cannot outgrow it by right. */
    List<TrackedSink> copiesOf(int input) {
        return plan.steps().stream()
                .filter(step -> isAtMostOneForOne(step, input))
                .flatMap(step -> step.action() instanceof Action.Write write
                        ? TrackedSink.of(plan.outputs().get(write.output()).destination()).stream()
                        : Stream.empty())
                .filter(table -> table.mirrors() && table.effect() == Effect.UPSERTS)
                .filter(table -> endsIn(table).count() == 1)
                .toList();
    }

    private boolean isAtMostOneForOne(Step step, int input) {
        if (step.action() instanceof Action.Read read) {
            return read.input() == input;
        }
        return step.inputs().size() == 1
                && goesRowByRow(step)
                && !(step.form() instanceof Form.FlatMap)
                && isAtMostOneForOne(plan.input(step, 0), input);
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

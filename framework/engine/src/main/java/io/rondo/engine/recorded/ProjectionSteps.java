package io.rondo.engine.recorded;

import io.rondo.api.Dataset;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/**
 * Records {@link Projection}s, and merges each with the next if no other step takes its rows. The last step of such a run
 * does the work of all. The others keep their ids, and lead to no output.
 */
public final class ProjectionSteps {
    /** The setting with the steps that carry out the one before them. A job without it has been submitted unmerged. */
    private static final String MERGED = JobPlan.FOUND_AT_SUBMISSION + "merged-projections";

    /**
     * Up to this length, a chain keeps apart the steps with effects or lookups. Merged, they would slow down their
     * neighbours, and the planner's advice would name the line of the last.
     */
    private static final int SHORT_CHAIN = 16;

    private static final Action IDLE =
            new Action.Each(() -> (key, value, out) -> out.emit(key, value), Code.KEEPS_KEYS, Form.OPAQUE);

    private final List<Step> steps;

    /** @param steps the plan's own list, which {@link #finish} changes */
    ProjectionSteps(List<Step> steps) {
        this.steps = steps;
    }

    /** Maps the values of a dataset. The result need not be used. */
    public static <K, R> Dataset<K, R> add(Dataset<K, ?> dataset, Projection projection) {
        Flow flow = ((RecordedDataset<?, ?>) dataset).use();
        StepTypes types = flow.types().withValues(() -> DataType.of(projection.result()));
        var projected = new RecordedDataset<K, R>(
                flow.then("map", IDLE, types, projection).with(flow.keys()));
        projected.use();
        return projected;
    }

    /** Gives each projection its function. */
    void finish(PlanRecorder plan, boolean submits) {
        BitSet merged = chained();
        if (!merged.isEmpty()) {
            String chosen = plan.fixed(
                    MERGED,
                    any -> submits ? HexFormat.of().formatHex(choose(merged).toByteArray()) : "");
            merged.and(BitSet.valueOf(HexFormat.of().parseHex(chosen)));
        }
        for (int id = steps.size() - 1; id >= 0; id--) {
            if (projectionOf(steps.get(id)) != null) {
                complete(runTo(id, merged));
            }
        }
    }

    /** The projections that alone take the rows of another. */
    private BitSet chained() {
        int[] takers = new int[steps.size()];
        for (Step step : steps) {
            for (int input : step.inputs()) {
                takers[input]++;
            }
        }
        BitSet chained = new BitSet();
        for (Step step : steps) {
            if (projectionOf(step) != null) {
                Step before = before(step);
                chained.set(
                        step.id(),
                        projectionOf(before) != null && takers[before.id()] == 1 && before.state() == step.state());
            }
        }
        return chained;
    }

    private BitSet choose(BitSet chained) {
        BitSet chosen = new BitSet();
        BitSet left = (BitSet) chained.clone();
        while (!left.isEmpty()) {
            List<Step> chain = runTo(left.length() - 1, chained);
            Predicate<Step> merges = step -> projectionOf(step).canMerge()
                    && (chain.size() > SHORT_CHAIN
                            || (step.lookups().isEmpty() && !projectionOf(step).hasEffects()));
            boolean earlier = false;
            for (Step step : chain) {
                boolean present = merges.test(step);
                chosen.set(step.id(), earlier && present);
                left.clear(step.id());
                earlier = present;
            }
        }
        return chosen;
    }

    /** @param linked the steps that belong together with the one before them */
    private List<Step> runTo(int last, BitSet linked) {
        List<Step> run = new ArrayList<>(List.of(steps.get(last)));
        while (linked.get(run.get(0).id())) {
            run.add(0, before(run.get(0)));
        }
        return run;
    }

    private void complete(List<Step> run) {
        Step first = run.get(0);
        Step last = run.get(run.size() - 1);
        List<Step> earlier = run.subList(0, run.size() - 1);
        var function = projectionOf(last)
                .after(earlier.stream().map(ProjectionSteps::projectionOf).toList());
        steps.set(
                last.id(),
                new Step(
                        last.id(),
                        last.verb(),
                        first.inputs(),
                        run.stream()
                                .flatMap(step -> step.lookups().stream())
                                .distinct()
                                .toList(),
                        new Action.Each(
                                () -> (key, value, out) -> out.emit(key, function.apply(value)),
                                Code.KEEPS_KEYS,
                                new Form.MapValue(function)),
                        last.types(),
                        List.of(function),
                        run.stream()
                                .flatMap(step -> step.calls().stream())
                                .distinct()
                                .toList(),
                        last.state()));
        for (Step step : earlier) {
            steps.set(
                    step.id(),
                    new Step(
                            step.id(),
                            step.verb(),
                            step.inputs(),
                            List.of(),
                            IDLE,
                            before(first).types(),
                            List.of(),
                            step.calls(),
                            step.state()));
        }
    }

    private Step before(Step step) {
        return steps.get(step.inputs().get(0));
    }

    /** Null for other steps, and once the step has its function. */
    private static Projection projectionOf(Step step) {
        return !step.functions().isEmpty() && step.functions().get(0) instanceof Projection projection
                ? projection
                : null;
    }
}

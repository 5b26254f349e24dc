package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.batch.Ranges.Limit;
import io.rondo.engine.planned.analysis.Term.Foreign;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Tells what maps and joins make of a value. It passes only steps at which a missing record takes nothing away but its own results.
 * The right side of a left join is no such place, since its partners would get results with null instead. For one thread.
 */
final class CarriedValues implements FunctionPaths.Doubts {
    private static final Term NULL = new Term.Known(null);
    private static final Term ANY = Foreign.of(Object.class);

    private final JobPlan plan;
    private final Map<Integer, Term> described = new HashMap<>();

    /** For the functions before the other side of a join. One that throws leaves no value, so nulls do not matter. */
    private final FunctionPaths ofOtherSides;

    private boolean hasDoubt;

    CarriedValues(JobPlan plan, Moment moment) {
        this.plan = plan;
        this.ofOtherSides = new FunctionPaths(Object.class, plan, moment, any -> true, this);
    }

    /** Gives the taker each result of a step for a value of one of its inputs. Returns false if it cannot pass the step. */
    boolean through(
            Step step,
            int side,
            Term value,
            FunctionPaths paths,
            List<Limit> path,
            BiConsumer<Term, List<Limit>> taker) {
        if (step.form() instanceof Form.MapValue map) {
            paths.call(step.shown(), map.function(), List.of(value), path, taker);
        } else if (step.form() instanceof Form.MapWithKey map) {
            paths.call(step.shown(), map.function(), List.of(ANY, value), path, taker);
        } else if (step.action() instanceof Action.Join join && join.type().filters() && side == 0) {
            taker.accept(value, path);
        } else if (step.action() instanceof Action.Join join
                && (join.type() == JoinType.INNER || (join.type() == JoinType.LEFT && side == 0))) {
            Term other = valueOf(plan.input(step, 1 - side));
            paths.call(
                    step.shown(),
                    join.result(),
                    side == 0 ? List.of(value, other) : List.of(other, value),
                    path,
                    taker);
            if (join.type() == JoinType.LEFT) {
                paths.call(step.shown(), join.result(), List.of(value, NULL), path, taker);
            }
        } else {
            return false;
        }
        return true;
    }

    /** What holds of all values that a step leaves. */
    private Term valueOf(Step step) {
        if (!described.containsKey(step.id())) {
            described.put(step.id(), describe(step));
        }
        return described.get(step.id());
    }

    private Term describe(Step step) {
        Class<?> type = step.types().valueClass();
        if (step.action() instanceof Action.Read read) {
            return new Foreign(type, plan.inputs().get(read.input()).mayHaveNullRows(), read.input(), Foreign.NONE);
        } else if (step.form().keepsValues()) {
            return valueOf(plan.input(step, 0));
        } else if (!(step.action() instanceof Action.Join)
                && step.form().ofEachRecord().isEmpty()) {
            return Foreign.of(type);
        }
        // Both inputs come first, so that their doubts are not taken for this step's.
        List<Term> inputs =
                step.inputs().stream().map(plan.steps()::get).map(this::valueOf).toList();
        List<Term> results = new ArrayList<>();
        hasDoubt = false;
        through(step, 0, inputs.get(0), ofOtherSides, List.of(), (result, limits) -> results.add(result));
        return hasDoubt ? Foreign.of(type) : common(results, type);
    }

    /** A value that stands for each of these. */
    static Term common(List<Term> values, Class<?> type) {
        if (values.stream().distinct().count() == 1) {
            return values.get(0);
        } else if (values.isEmpty()
                || !values.stream().allMatch(value -> value instanceof Term.Built built && built.type() == type)) {
            return Foreign.of(type);
        }
        var components = type.getRecordComponents();
        return new Term.Built(
                type,
                IntStream.range(0, components.length)
                        .mapToObj(i -> common(
                                values.stream()
                                        .map(value -> ((Term.Built) value)
                                                .components()
                                                .get(i))
                                        .toList(),
                                components[i].getType()))
                        .toList());
    }

    @Override
    public void mayThrow(List<Limit> path) {}

    @Override
    public void unknown(List<Limit> path, String cause) {
        hasDoubt = true;
    }
}

package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.batch.Ranges.Limit;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.Step;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the joins whose keys have only been carried along from before an earlier join. A record without a partner there can be
 * dropped where its key first appears, if nothing else takes it and no function on its way can throw or have an effect.
 */
public final class CarriedKeys implements FunctionPaths.Doubts {
    /** Bounds the work for a long chain. */
    private static final int MAX_JOINS = 8;

    private final JobPlan plan;
    private final CarriedValues carried;
    private final Predicate<NoNulls> isKnown;

    /** By the ids of their inputs, once for each time that they take one. */
    private final Map<Integer, List<Step>> takers = new HashMap<>();

    /** By the join and its side. */
    private final Map<List<Integer>, Key> found = new LinkedHashMap<>();

    private boolean hasDoubt;

    /**
     * @param origin the earliest step whose values have the key
     * @param side the position among the join's inputs at which they arrive
     * @param components of those values: the key, or each of its own components
     */
    public record Key(int origin, int join, int side, List<Integer> components) {}

    private CarriedKeys(JobPlan plan, Predicate<NoNulls> isKnown) {
        this.plan = plan;
        this.isKnown = isKnown;
        this.carried = new CarriedValues(plan, Moment.AT_SUBMISSION);
        for (Step step : plan.neededSteps()) {
            step.inputs()
                    .forEach(input -> takers.computeIfAbsent(input, first -> new ArrayList<>())
                            .add(step));
        }
    }

    /** @param isKnown as for {@link FilterRanges} */
    public static List<Key> of(JobPlan plan, Predicate<NoNulls> isKnown) {
        var search = new CarriedKeys(plan, isKnown);
        plan.neededSteps().stream().filter(search::precedesTwoJoins).forEach(search::follow);
        return List.copyOf(search.found.values());
    }

    private Optional<Step> onlyTaker(Step step) {
        List<Step> all = takers.getOrDefault(step.id(), List.of());
        return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
    }

    /** Spares all other steps a look at their bytecode. */
    private boolean precedesTwoJoins(Step origin) {
        int joins = 0;
        for (Optional<Step> next = onlyTaker(origin); joins < 2 && next.isPresent(); next = onlyTaker(next.get())) {
            if (next.get().action() instanceof Action.Join) {
                joins++;
            } else if (!(next.get().form() instanceof Form.KeyBy || next.get().form() instanceof Form.MapValue)) {
                return false;
            }
        }
        return joins == 2 && PlainRecords.isPlain(origin.types().valueClass());
    }

    private void follow(Step origin) {
        Class<?> record = origin.types().valueClass();
        var paths = new FunctionPaths(record, plan, Moment.AT_SUBMISSION, NoNulls.asking(isKnown), this);
        Term value = Term.ROW;
        Term key = new Term.Unknown();
        hasDoubt = false;
        int joins = 0;
        for (Step last = origin;
                !hasDoubt && joins <= MAX_JOINS && onlyTaker(last).isPresent(); ) {
            Step step = onlyTaker(last).orElseThrow();
            int side = step.inputs().indexOf(last.id());
            joins += step.action() instanceof Action.Join ? 1 : 0;
            if (step.action() instanceof Action.Join join && joins > 1 && dropsUnmatched(join.type(), side)) {
                componentsOf(key, record)
                        .ifPresent(components -> found.putIfAbsent(
                                List.of(step.id(), side), new Key(origin.id(), step.id(), side, components)));
            }
            List<Term> results = new ArrayList<>();
            if (step.form() instanceof Form.KeyBy keyBy) {
                paths.call(
                        step.shown(),
                        keyBy.function(),
                        List.of(value),
                        List.of(),
                        (result, limits) -> results.add(result));
                key = results.stream().distinct().count() == 1 ? results.get(0) : new Term.Unknown();
            } else if (carried.through(step, side, value, paths, List.of(), (result, limits) -> results.add(result))) {
                value = CarriedValues.common(results, step.types().valueClass());
            } else {
                return;
            }
            last = step;
        }
    }

    private static boolean dropsUnmatched(JoinType type, int side) {
        return type == JoinType.INNER || (type == JoinType.SEMI && side == 0);
    }

    /** Empty unless the key is a component as it stands, or a record of such. Only a setter gives all NaNs the same bits. */
    private static Optional<List<Integer>> componentsOf(Term key, Class<?> record) {
        RecordComponent[] all = record.getRecordComponents();
        List<Integer> positions = new ArrayList<>();
        for (Term part : key instanceof Term.Built built ? built.components() : List.of(key)) {
            if (!(part instanceof Term.Component component)
                    || !component.shown().equals(all[component.index()].getName())) {
                return Optional.empty();
            }
            Class<?> box = boxOf(component.type());
            if (box != boxOf(all[component.index()].getType()) || box == Double.class || box == Float.class) {
                return Optional.empty();
            }
            positions.add(component.index());
        }
        return Optional.of(positions);
    }

    private static Class<?> boxOf(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    @Override
    public void mayThrow(List<Limit> path) {
        hasDoubt = true;
    }

    @Override
    public void unknown(List<Limit> path, String cause) {
        hasDoubt = true;
    }
}

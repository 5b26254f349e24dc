package io.rondo.engine.planned.stage;

import io.rondo.engine.planned.analysis.CarriedKeys;
import io.rondo.engine.planned.analysis.NoNulls;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where rows are dropped before the joins that they would not outlast.
 *
 * @param inputs those whose rows are tested against the filters behind their joins, with the share that is expected to pass
 * @param keys those by which the other side of a later join thins rows out; at most one for each join
 * @param withoutNulls what the submitter has found out, and both rest on
 */
public record EarlyDrops(Map<Integer, Double> inputs, List<CarriedKeys.Key> keys, List<NoNulls> withoutNulls) {
    public static final EarlyDrops NONE = new EarlyDrops(Map.of(), List.of(), List.of());

    public EarlyDrops with(List<CarriedKeys.Key> others) {
        return new EarlyDrops(inputs, others, withoutNulls);
    }

    public boolean tests(Step step) {
        return step.action() instanceof Action.Read read && inputs.containsKey(read.input());
    }

    /** Those that first appear in the values of a step. */
    public List<CarriedKeys.Key> keysAt(Step step) {
        return keys.stream().filter(key -> key.origin() == step.id()).toList();
    }

    public Optional<CarriedKeys.Key> keyOf(Step join) {
        return keys.stream().filter(key -> key.join() == join.id()).findFirst();
    }
}

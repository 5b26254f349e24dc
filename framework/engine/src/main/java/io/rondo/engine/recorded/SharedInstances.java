package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses a mapper or reducer with a cleanup that is given to two steps which one task might run. It would gather the
 * records of both, and emit them for each. Steps without a common input never share a task.
 */
final class SharedInstances {
    /** The inputs that lead to each step. */
    private final List<BitSet> inputs = new ArrayList<>();

    /** The inputs that lead to the steps of each instance. One object may be a job's mapper and its reducer. */
    private final Map<String, Map<Object, BitSet>> byVerb = new HashMap<>();

    /** Takes each step in the order of their ids. */
    void add(Step step, Object... functions) {
        BitSet above = new BitSet();
        if (step.action() instanceof Action.Read read) {
            above.set(read.input());
        }
        step.inputs().forEach(input -> above.or(inputs.get(input)));
        inputs.add(above);
        for (Object function : functions) {
            if (hasCleanup(function)) {
                BitSet earlier = byVerb.computeIfAbsent(step.verb(), verb -> new IdentityHashMap<>())
                        .computeIfAbsent(function, first -> new BitSet());
                if (earlier.intersects(above)) {
                    throw new IllegalPlan("One " + function.getClass().getName() + " is given to " + step.verb()
                            + " twice, so its cleanup could mix the records of both steps."
                            + " Give each an instance of its own.");
                }
                earlier.or(above);
            }
        }
    }

    private static boolean hasCleanup(Object function) {
        if (!(function instanceof Mapper || function instanceof Reducer)) {
            return false;
        }
        try {
            return !function.getClass().getMethod("cleanup", Emitter.class).isDefault();
        } catch (NoSuchMethodException | LinkageError unreadable) {
            return false; // another method may name a class that only tasks have
        }
    }
}

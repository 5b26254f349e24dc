package io.rondo.engine.planned.stage;

import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Finds the steps whose records are only shown, with no shuffle between. A task may stop them when it has enough. */
public final class ShownSteps {
    private ShownSteps() {}

    /** By the id of each such step, the ids of the steps that want its {@linkplain Form.First first} records. */
    public static Map<Integer, BitSet> of(JobPlan plan) {
        Map<Integer, BitSet> takers = new HashMap<>();
        BitSet neededWhole = new BitSet();
        BitSet needed = plan.needed();
        for (int id = needed.length() - 1; id >= 0; id = needed.previousSetBit(id - 1)) {
            Step step = plan.steps().get(id);
            if (step.form() instanceof Form.First) {
                takers.put(id, new BitSet());
                takers.get(id).set(id);
            } else if (takers.containsKey(id) && (neededWhole.get(id) || !mayStop(plan, step))) {
                takers.remove(id);
            }
            for (int input : step.inputs()) {
                if (takers.containsKey(id)) {
                    takers.computeIfAbsent(input, none -> new BitSet()).or(takers.get(id));
                } else {
                    neededWhole.set(input);
                }
            }
        }
        return takers;
    }

    /** A user's mapper may write to named outputs too. */
    private static boolean mayStop(JobPlan plan, Step step) {
        if (step.action() instanceof Action.Each each) {
            return !Layouts.isEnd(step)
                    && !(each.form() instanceof Form.Rejects)
                    && (each.code() != Action.Code.USER
                            || plan.outputs().stream().allMatch(OutputPlan::main));
        }
        return !step.action().movesRecords();
    }
}

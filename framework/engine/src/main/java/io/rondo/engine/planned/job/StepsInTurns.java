package io.rondo.engine.planned.job;

import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.physical.PhysicalPlan;
import io.rondo.engine.planned.stage.StateRule;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps that use a static scratch object. Their ids travel to the tasks as an internal setting of the job. */
public final class StepsInTurns {
    private static final String SETTING = "rondo.steps-in-turns";

    private StepsInTurns() {}

    /** A later write counts too if its rows have code, since their {@code toString} may use the object. */
    static void addTo(Map<String, String> settings, JobPlan plan, StateRule rule) {
        BitSet steps = new BitSet();
        for (StateRule.Limit limit : rule.limits()) {
            if (limit.need() == StateRule.Need.TURNS) {
                steps.set(limit.step().id());
            }
        }
        if (steps.isEmpty()) {
            return;
        }
        for (Step step : plan.neededSteps()) {
            if (step.action() instanceof Action.Write
                    && plan.leadingTo(step.id()).intersects(steps)
                    && hasCode(plan.input(step, 0))) {
                steps.set(step.id());
            }
        }
        settings.put(SETTING, steps.stream().mapToObj(Integer::toString).collect(Collectors.joining(",")));
    }

    private static boolean hasCode(Step rows) {
        return Stream.of(rows.types().keys(), rows.types().values())
                .flatMap(type -> StepTypes.known(type).stream())
                .anyMatch(type -> KnownClasses.isOfUser(type.type()));
    }

    /** Whether the job has such steps. Its {@code define} may then use their objects too. */
    public static boolean occurIn(Map<String, String> settings) {
        return settings.containsKey(SETTING);
    }

    /** Whether a task that begins with this node runs one of the steps. */
    public static boolean occurFrom(int head, PhysicalPlan plan, Map<String, String> settings) {
        String ids = settings.get(SETTING);
        return ids != null
                && plan.reachedFrom(List.of(head), node -> true).stream()
                        .anyMatch(node -> List.of(ids.split(",", -1)).contains(Integer.toString(node.step())));
    }
}

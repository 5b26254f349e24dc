package io.rondo.engine.planned.usage;

import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;

/** The {@link Effects} of each step of a plan, found when they are first asked for. For one thread. */
public final class PlanEffects {
    private final Effects[] byStep;

    public PlanEffects(JobPlan plan) {
        this.byStep = new Effects[plan.steps().size()];
    }

    public Effects of(Step step) {
        if (byStep[step.id()] == null) {
            byStep[step.id()] = Effects.of(step.functions());
        }
        return byStep[step.id()];
    }
}

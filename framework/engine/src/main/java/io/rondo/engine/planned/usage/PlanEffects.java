package io.rondo.engine.planned.usage;

import io.rondo.engine.planned.usage.code.KnownClasses;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.List;

/** The {@link Effects} of each step of a plan, found when they are first asked for. For one thread. */
public final class PlanEffects {
    private final Effects[] byStep;

    /** The classes of beans that only readers make, so that no value is of a subclass. */
    private final List<Class<?>> exactRows = new ArrayList<>();

    public PlanEffects(JobPlan plan) {
        this.byStep = new Effects[plan.steps().size()];
        for (Step step : plan.steps()) {
            Class<?> type = step.types().valueClass();
            if (step.action() instanceof Action.Read
                    && !type.isRecord()
                    && !KnownClasses.isOfJdk(type)
                    && plan.steps().stream().noneMatch(other -> mayMake(plan, other, type))) {
                exactRows.add(type);
            }
        }
    }

    private static boolean mayMake(JobPlan plan, Step step, Class<?> type) {
        if (!type.isAssignableFrom(step.types().valueClass())) {
            return false;
        } else if (step.action() instanceof Action.Read read) {
            return step.types().valueClass() != type
                    || !plan.inputs().get(read.input()).makesFreshRows();
        }
        Form form = step.form();
        return !step.functions().isEmpty()
                && !(form instanceof Form.Filter || form instanceof Form.KeyBy || form instanceof Form.Check);
    }

    public Effects of(Step step) {
        if (byStep[step.id()] == null) {
            byStep[step.id()] = Effects.of(step.functions(), exactRows);
        }
        return byStep[step.id()];
    }
}

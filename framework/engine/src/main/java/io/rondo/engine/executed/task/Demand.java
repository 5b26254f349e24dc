package io.rondo.engine.executed.task;

import io.rondo.api.Emitter;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.ShownSteps;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;
import java.util.Map;

/** Knows which of the {@link ShownSteps} one attempt still needs records of. For one thread. */
final class Demand {
    private final Map<Integer, BitSet> takers;

    /** The steps that lack some of their first records. */
    private final BitSet wanting = new BitSet();

    Demand(JobPlan plan) {
        this.takers = ShownSteps.of(plan);
        for (BitSet some : takers.values()) {
            wanting.or(some);
        }
    }

    /** Whether the demand for a step's records can be met before they end. */
    boolean isLimited(Step step) {
        return takers.containsKey(step.id());
    }

    boolean isMet(Step step) {
        return isLimited(step) && !takers.get(step.id()).intersects(wanting);
    }

    /** Gives records to a step only as long as its own are wanted. */
    Emitter<Object, Object> before(Step step, Emitter<Object, Object> input) {
        if (!isLimited(step)) {
            return input;
        }
        BitSet own = takers.get(step.id());
        return new Emitter<>() {
            private final long most =
                    Layouts.formOf(step.action()) instanceof Form.First first ? first.count() : Long.MAX_VALUE;
            private long given;

            @Override
            public void emit(Object key, Object value) {
                if (own.intersects(wanting)) {
                    input.emit(key, value);
                    if (++given == most) {
                        wanting.clear(step.id());
                    }
                }
            }
        };
    }
}

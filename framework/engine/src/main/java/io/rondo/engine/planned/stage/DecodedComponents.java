package io.rondo.engine.planned.stage;

import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.analysis.NeededComponents;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;

/** Finds the components that a reader decodes while no row fails. A loop asks for its own, and a branch for all. */
record DecodedComponents(JobPlan plan, Layouts layouts) {
    BitSet after(Step step) {
        Class<?> rows = step.types().valueClass();
        BitSet needed = layouts.needed().after(step.id());
        if (!PlainRecords.isPlain(rows)
                || needed.cardinality() < rows.getRecordComponents().length
                || layouts.after(step).isEmpty()) {
            return needed;
        }
        BitSet decoded = new BitSet();
        int branches = 0;
        for (Step next : plan.neededSteps()) {
            int side = next.inputs().indexOf(step.id());
            Form form = next.form();
            if (side < 0) {
                continue;
            } else if (!(form instanceof Form.Check) && ++branches > 1) {
                return needed;
            } else if (OperatorChoice.loop(next).isPresent()
                    && layouts.fitsLoop(next)
                    && !(form instanceof Form.MapWithKey)
                    && next.functions().size() == 1) {
                decoded.or(NeededComponents.readUnlessThrownBy(next.functions().get(0), rows));
                decoded.or(form instanceof Form.MapValue ? new BitSet() : after(next));
            } else if (next.action() instanceof Action.Join
                    || (Layouts.isStart(next) && layouts.fold(next).isPresent())) {
                decoded.or(layouts.needed().ofSide(next.id(), side));
            } else {
                return needed;
            }
        }
        return decoded;
    }
}

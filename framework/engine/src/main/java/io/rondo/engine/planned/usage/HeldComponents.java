package io.rondo.engine.planned.usage;

import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;

/**
 * Finds the components that a plan needs of a record within another, as of the order in
 * {@code record Sale(Order order, Customer customer)} after {@code join(customers, Sale::new)}.
 */
record HeldComponents(JobPlan plan, Subject subject) {
    /** What a step needs of an argument that its function puts into its result. All, if the function does more with it. */
    static BitSet of(JobPlan plan, Step step, Object function, int parameter, Class<?> record) {
        Class<?> result = step.types().valueClass();
        if (result == record || !PlainRecords.isPlain(result) || !PlainRecords.isPlain(record)) {
            return FunctionUse.whole(record).read();
        }
        FunctionUse use = FunctionUse.of(function, parameter, Subject.wrappedIn(result, record));
        BitSet needed = use.returned() ? FunctionUse.whole(record).read() : use.read();
        for (int place : use.wrapped().stream().toArray()) {
            Subject held = Subject.heldBy(result, place);
            needed.or(
                    held.record() == record
                            ? new HeldComponents(plan, held).after(step)
                            : FunctionUse.whole(record).read());
        }
        return needed;
    }

    private BitSet after(Step step) {
        BitSet needed = new BitSet();
        for (Step next : plan.steps()) {
            for (int input = 0; input < next.inputs().size(); input++) {
                if (next.inputs().get(input) == step.id()) {
                    needed.or(neededBy(next, input));
                }
            }
        }
        return needed;
    }

    private BitSet neededBy(Step step, int input) {
        Form form = step.form();
        BitSet needed = new BitSet();
        if (step.action() instanceof Action.Join join && join.type() != JoinType.COGROUP) {
            return readBy(join.result(), join.exchanged() ? 1 - input : input);
        } else if (form.ofEachRecord().isPresent()) {
            Form.Reader each = form.ofEachRecord().get();
            needed.or(readBy(each.function(), each.parameter()));
            if (form.keepsValues()) {
                needed.or(after(step));
            }
        } else if (form instanceof Form.Start start
                && start.aggregation().readers().isPresent()) {
            start.aggregation().readers().get().forEach(reader -> needed.or(readBy(reader, 0)));
        } else {
            return FunctionUse.whole(subject.record()).read();
        }
        return needed;
    }

    private BitSet readBy(Object function, int parameter) {
        FunctionUse use = FunctionUse.of(function, parameter, subject);
        return use.returned() ? FunctionUse.whole(subject.record()).read() : use.read();
    }
}

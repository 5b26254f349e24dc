package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** Applies a {@link StateScope} to all the steps that the program's preceding call has made. */
final class StateDeclarations {
    private final List<Step> steps;

    /** The steps whose records the program has got as a dataset. */
    private final BitSet ends = new BitSet();

    /** @param steps the plan's own list, which declarations change */
    StateDeclarations(List<Step> steps) {
        this.steps = steps;
    }

    void endsCall(int step, boolean isEnd) {
        ends.set(step, isEnd);
    }

    int lastStep() {
        return steps.size() - 1;
    }

    void declare(int last, StateScope scope) {
        String verb = steps.get(last).verb();
        BitSet ofCall = new BitSet();
        boolean applies = false;
        for (int id = last; id >= 0; id = ofCall.previousSetBit(id - 1)) {
            Step step = steps.get(id);
            step.inputs().stream().filter(input -> !ends.get(input)).forEach(ofCall::set);
            if (step.state() != StateScope.UNDECLARED && step.state() != scope) {
                List<String> both = Stream.of(step.state(), scope)
                        .sorted()
                        .map(StateScope::method)
                        .toList();
                throw new IllegalPlan(
                        verb + " is declared both " + String.join(" and ", both) + ". Leave out one of them.");
            } else if (step.canBeSequential()
                    || (scope.allowsCopies() && !step.functions().isEmpty())) {
                steps.set(id, step.with(step.calls(), scope));
                applies = true;
            }
        }
        if (!applies) {
            throw new IllegalPlan(
                    scope.method()
                            + " applies to the step before it, and cannot apply to " + verb
                            + (scope == StateScope.STATELESS
                                    ? ". Declare it right after a step that runs your code, such as map or reduce."
                                    : ". Keep the state in a step such as map or filter, and declare it right after that step."));
        }
    }
}

package io.rondo.engine.recorded.graph;

import io.rondo.api.Output;
import java.util.BitSet;
import java.util.List;

/**
 * The checked description of a job by a {@link io.rondo.api.Program}, with the user's functions as objects. The client
 * and each attempt create their own; only the {@link #fingerprint} is sent. For one thread.
 *
 * @param steps by their ids; each comes after its inputs
 */
public record JobPlan(
        String name,
        List<InputPlan<?, ?>> inputs,
        List<Step> steps,
        List<OutputPlan<?, ?>> outputs,
        boolean speculation,
        TaskBinding binding) {
    public JobPlan {
        inputs = List.copyOf(inputs);
        steps = List.copyOf(steps);
        outputs = List.copyOf(outputs);
    }

    /** A digest of all parts of the plan that must be equal on the client and in tasks. */
    public String fingerprint() {
        return Fingerprint.of(this);
    }

    /** The steps that lead to an output or a check. The others are shuffles that a later choice has replaced. */
    public BitSet needed() {
        BitSet writes = new BitSet();
        for (Step step : steps) {
            writes.set(step.id(), step.action().isEnd());
        }
        return withEarlier(writes);
    }

    /** A step and all whose records or tables it needs. */
    public BitSet leadingTo(int step) {
        BitSet one = new BitSet();
        one.set(step);
        return withEarlier(one);
    }

    private BitSet withEarlier(BitSet found) {
        for (int id = found.length() - 1; id >= 0; id = found.previousSetBit(id - 1)) {
            steps.get(id).inputs().forEach(found::set);
            steps.get(id).lookups().forEach(found::set);
        }
        return found;
    }

    /** The paths of the outputs that are files. */
    public List<String> outputPaths() {
        return outputs.stream()
                .flatMap(output -> output.files().stream())
                .map(Output::path)
                .toList();
    }
}

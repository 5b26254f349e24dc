package io.rondo.engine.planned.stage;

import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells people how the operators of a job run, and why where a change of the program could make them quicker. */
public record Reasons(StageGraph graph) {
    /** Such as {@code loop}, {@code objects: Basket can change} or {@code hashed shuffle}. Empty if there is no choice. */
    public Optional<String> of(Operator operator) {
        Operation operation = operator.operation();
        Step step = operator.step();
        Modes modes = graph.modes();
        if (operation instanceof Operation.Send send) {
            return shuffle(step, send.shuffle(), modes.layouts());
        } else if (operation instanceof Operation.Each each
                && step.functions().isEmpty()
                && each.each().code() != Action.Code.USER) {
            return Optional.empty();
        } else if (operation instanceof Operation.Each
                || operation instanceof Operation.HashJoin
                || operation instanceof Operation.MergeJoin
                || operation instanceof Operation.BucketJoin
                || (operation instanceof Operation.Receive receive
                        && receive.reducer().isPresent())) {
            return Optional.of(
                    modes.worksOnBatches(operator)
                                    && (modes.takesBatches(operator) || !(operation instanceof Operation.HashJoin))
                            ? "loop"
                            : objects(step));
        }
        return Optional.empty();
    }

    /** The shuffles that only hold records, or carry statistics, have no name. */
    @SuppressWarnings("ReferenceEquality") // a step may have several shuffles with equal formats
    private static Optional<String> shuffle(Step step, Shuffle shuffle, Layouts layouts) {
        if (step.action() instanceof Action.Broadcast) {
            return Optional.of("broadcast");
        } else if (shuffle.inChunks()) {
            return Modes.holds(step) ? Optional.empty() : Optional.of("hashed shuffle");
        } else if (step.action() instanceof Action.Gather gather && shuffle.format() == gather.format()) {
            return Optional.of(sorted(layouts.foldFitsChunks(step, gather) && layouts.isOrderSeen(step)));
        } else if (step.action() instanceof Action.Join join
                && (shuffle.format() == join.left() || shuffle.format() == join.right())) {
            return Optional.of(sorted(layouts.joinFitsChunks(step, join) && layouts.isOrderSeen(step)));
        }
        return Optional.empty();
    }

    private static String sorted(boolean onlyForItsOrder) {
        return onlyForItsOrder ? "sorted shuffle: an output or a mapper sees its order" : "sorted shuffle";
    }

    private String objects(Step step) {
        for (ObjectStep found : graph.sizes().objectSteps()) {
            if (found.step() == step.id()) {
                return (found.alone() ? "objects in one task: " : "objects: ") + found.cause();
            }
        }
        return Stream.concat(step.inputs().stream().map(graph.plan().steps()::get), Stream.of(step))
                .map(Step::types)
                .flatMap(types -> Stream.of(types.keys(), types.values()))
                .flatMap(type -> StepTypes.known(type).stream())
                .filter(Copies::needed)
                .map(DataType::type)
                .findFirst()
                .map(type -> "objects: " + type.getSimpleName() + " may be mutable")
                .orElse("objects");
    }
}

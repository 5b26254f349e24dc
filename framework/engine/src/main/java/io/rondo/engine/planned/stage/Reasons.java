package io.rondo.engine.planned.stage;

import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.usage.NeededComponents;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells people how the operators of a job run, and why where a change of the program could make them quicker. */
public record Reasons(StageGraph graph) {
    /** Such as {@code loop}, {@code objects: Basket can change} or {@code hashed shuffle}. Empty if there is no choice. */
    public Optional<String> of(Operator operator) {
        Operation operation = operator.operation();
        Step step = operator.step();
        Modes modes = graph.modes();
        if (operation instanceof Operation.Read read) {
            return graph.plan()
                    .inputs()
                    .get(read.input())
                    .tapped()
                    .flatMap(file -> modes.columnsRead(operator)
                            .map(rows -> file.isReaderTapped()
                                    ? "all columns: it looks for bad rows"
                                    : columns(step, rows)));
        } else if (operation instanceof Operation.Send send) {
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
                            : objects(operator));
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

    private String columns(Step read, Shape rows) {
        NeededComponents needed = graph.modes().layouts().needed();
        List<Component> all = Component.allOf(rows.type());
        BitSet used = needed.after(read.id());
        if (!PlainRecords.isPlainRow(rows.type())) {
            return "all columns: " + rows.type().getSimpleName() + " has code in a constructor or accessor";
        } else if (used.cardinality() >= all.size()) {
            return "all columns"
                    + needed.takerOfAll(read)
                            .map(taker -> ": " + taker.shown() + " needs them")
                            .orElse("");
        }
        return used.cardinality() + " of " + all.size() + " columns" + (used.isEmpty() ? "" : ": ")
                + used.stream().mapToObj(i -> all.get(i).name()).collect(Collectors.joining(", "));
    }

    private String objects(Operator operator) {
        Step step = operator.step();
        for (ObjectStep found : graph.sizes().objectSteps()) {
            if (found.step() == step.id()) {
                return (found.alone() ? "objects in one task: " : "objects: ") + found.cause();
            }
        }
        if (Layouts.formOf(step.action()) instanceof Form.Numbering) {
            return "objects: they have waited for the counts of all tasks";
        }
        return Stream.concat(step.inputs().stream().map(graph.plan().steps()::get), Stream.of(step))
                .map(Step::types)
                .flatMap(types -> Stream.of(types.keys(), types.values()))
                .flatMap(type -> StepTypes.known(type).stream())
                .filter(Copies::needed)
                .map(DataType::type)
                .findFirst()
                .map(type -> "objects: " + type.getSimpleName() + " may be mutable")
                .orElseGet(() -> "objects: " + withoutLoop(operator));
    }

    private String withoutLoop(Operator operator) {
        Step step = operator.step();
        if (graph.modes().takesBatches(operator)) {
            return "its values are no records";
        } else if (step.action() instanceof Action.Each each && each.code() == Action.Code.USER) {
            return "a Mapper takes one at a time";
        } else if (step.action() instanceof Action.Gather
                || Layouts.isEnd(step)
                || operator.operation() instanceof Operation.MergeJoin) {
            return "they come from a sorted shuffle";
        }
        Optional<Layouts.Layout> in = graph.modes().layouts().before(step, 0);
        boolean hasTable = Layouts.isStart(step) || step.action() instanceof Action.Join;
        if (in.isPresent() && hasTable && !in.get().keys().isHashable()) {
            return "keys of " + in.get().keys().type().getSimpleName() + " must be encoded to be compared";
        }
        boolean givesValues = step.action() instanceof Action.Join || Modes.hasLoop(Layouts.formOf(step.action()));
        if (in.isEmpty() || (givesValues && graph.modes().layouts().after(step).isEmpty())) {
            return "the program does not show their types";
        }
        return step.verb() + " has no loop here";
    }
}

package io.rondo.engine.planned.stage;

import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.RowColumns;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/** A node while its plan is being made; see {@link PlanNode} for the fields. Planning stages still have logical ids. */
final class NodeDraft {
    final OperatorKind operator;
    final Step step;
    final List<NodeDraft> consumers = new ArrayList<>();
    int id;
    Optional<RowColumns> input = Optional.empty();
    Optional<RowColumns> output = Optional.empty();
    Optional<RowColumns> table = Optional.empty();
    int shuffle = PlanNode.NONE;
    int partitions;
    boolean exchanged;
    Optional<PlanNode.Branch> branch = Optional.empty();
    Optional<Operation.BucketJoin.Filter> keyFilter = Optional.empty();
    List<Integer> keyComponents = List.of();
    List<Integer> shownBy = List.of();
    String reason = "";

    NodeDraft(OperatorKind operator, Step step) {
        this.operator = operator;
        this.step = step;
    }

    NodeDraft taking(RowColumns columns) {
        input = Optional.of(columns);
        return this;
    }

    NodeDraft leaving(RowColumns columns) {
        output = Optional.of(columns);
        return this;
    }

    NodeDraft holding(RowColumns columns) {
        table = Optional.of(columns);
        return this;
    }

    NodeDraft with(Shuffle used) {
        shuffle = used.id();
        return this;
    }

    NodeDraft forPartitions(int count) {
        partitions = count;
        return this;
    }

    NodeDraft because(String why) {
        reason = why;
        return this;
    }

    /** Adds a consumer, and returns this node. */
    NodeDraft into(NodeDraft consumer) {
        consumers.add(consumer);
        return this;
    }

    /** @param physical gives the id in the physical plan of a logical node that begins a stage */
    PlanNode finish(IntUnaryOperator physical) {
        for (NodeDraft consumer : consumers) {
            if (consumer.id <= id) {
                throw new IllegalStateException(
                        consumer.operator + " was added after " + operator + ", which feeds it");
            }
        }
        return new PlanNode(
                id,
                operator,
                step.id(),
                consumers.stream().map(consumer -> consumer.id).toList(),
                input,
                output,
                table,
                shuffle,
                partitions,
                exchanged,
                branch.map(way -> new PlanNode.Branch(physical.applyAsInt(way.planner()), way.broadcast())),
                keyFilter.map(keys ->
                        new PlanNode.FilterKeys(keys.side().id(), physical.applyAsInt(keys.planner()), keyComponents)),
                shownBy,
                reason);
    }
}

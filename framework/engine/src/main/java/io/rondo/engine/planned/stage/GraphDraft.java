package io.rondo.engine.planned.stage;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operators, shuffles and stages of a plan while it is being cut. Each method adds to them. */
final class GraphDraft {
    private final List<Operator> operators = new ArrayList<>();
    private final List<StageDraft> stages = new ArrayList<>();
    /** The stages that send each shuffle. */
    private final List<Set<StageDraft>> senders = new ArrayList<>();

    private final Map<List<Object>, Shuffle> shared = new HashMap<>();
    private final boolean compactChunks;

    GraphDraft(boolean compactChunks) {
        this.compactChunks = compactChunks;
    }

    List<Operator> operators() {
        return operators;
    }

    List<StageDraft> stages() {
        return stages;
    }

    Set<StageDraft> senders(Shuffle shuffle) {
        return senders.get(shuffle.id());
    }

    /** Begins a stage. */
    PlacedOperator begin(Step step, Operation head, Stage.Kind kind, int tasks) {
        StageDraft stage = new StageDraft(kind, operators.size(), tasks);
        stages.add(stage);
        return place(step, head, Set.of(stage));
    }

    /** Adds an operator to the stages of its inputs. */
    PlacedOperator add(Step step, Operation operation, PlacedOperator... inputs) {
        Set<StageDraft> all = new LinkedHashSet<>();
        for (PlacedOperator input : inputs) {
            operators.get(input.operator()).consumers().add(operators.size());
            all.addAll(input.stages());
        }
        return place(step, operation, all);
    }

    private PlacedOperator place(Step step, Operation operation, Set<StageDraft> where) {
        operators.add(new Operator(operators.size(), step, operation, new ArrayList<>()));
        for (StageDraft stage : where) {
            stage.steps.add(step.verb());
        }
        return new PlacedOperator(operators.size() - 1, where, null);
    }

    /** Sends records to a shuffle without key ranges, or returns an equal one that they are sent to already. */
    Shuffle send(Step step, PlacedOperator records, ShuffleFormat format, int partitions) {
        for (int consumer : operators.get(records.operator()).consumers()) {
            if (operators.get(consumer).operation() instanceof Operation.Send sent
                    && sent.shuffle().partitions() == partitions
                    && sent.shuffle().format().hashesLike(format)
                    && sent.shuffle().format().fold().equals(format.fold())) {
                return sent.shuffle();
            }
        }
        return send(step, records, format, partitions, List.of(), Operator.NONE);
    }

    Shuffle send(
            Step step,
            PlacedOperator records,
            ShuffleFormat format,
            int partitions,
            List<byte[]> boundaries,
            int planner) {
        return send(
                step,
                records,
                new Shuffle(senders.size(), step.id(), format, partitions, boundaries, planner, 0, false));
    }

    /** Sends records to a shuffle that does not sort them. */
    Shuffle sendInChunks(Step step, PlacedOperator records, int partitions) {
        return send(step, records, Shuffle.inChunks(senders.size(), step.id(), partitions, compactChunks));
    }

    /** The same for records that no other side filters. Joins that need the same columns of them share one shuffle. */
    Shuffle sendInChunksOnce(Step step, PlacedOperator records, int partitions, Shape values) {
        return shared.computeIfAbsent(
                List.of(records.operator(), partitions, values.components()),
                first -> sendInChunks(step, records, partitions));
    }

    private Shuffle send(Step step, PlacedOperator records, Shuffle shuffle) {
        senders.add(add(step, new Operation.Send(shuffle), records).stages());
        for (StageDraft stage : records.stages()) {
            stage.sends.put(shuffle.id(), shuffle);
        }
        return shuffle;
    }

    /** Begins a stage that passes on the records of a shuffle. */
    PlacedOperator receive(Step step, Shuffle shuffle) {
        return receive(step, passing(shuffle), Stage.Kind.REDUCE);
    }

    PlacedOperator receive(Step step, Operation.Receive receive, Stage.Kind kind) {
        PlacedOperator head = begin(step, receive, kind, receive.shuffle().partitions());
        read(head, receive.shuffle());
        return head.sortedAs(
                receive.code() == Action.Code.KEEPS_KEYS && !receive.shuffle().inChunks() ? receive.shuffle() : null);
    }

    private static Operation.Receive passing(Shuffle shuffle) {
        return new Operation.Receive(shuffle, Optional.empty(), Action.Code.KEEPS_KEYS);
    }

    /** Lets each task of an operator's stage take its partition of a shuffle. */
    void read(PlacedOperator reader, Shuffle shuffle) {
        for (StageDraft stage : reader.stages()) {
            stage.reads.addAll(senders(shuffle));
        }
    }

    /** Adds a planning stage, and returns its first operator. Statistics are records of bytes and a number. */
    PlacedOperator plan(Step step, PlacedOperator statistics, Operation choose) {
        ShuffleFormat format =
                ShuffleFormat.hashed(Codecs.key(DataType.of(byte[].class)), Codecs.value(DataType.of(Double.class)), 0);
        PlacedOperator head = receive(step, passing(send(step, statistics, format, 1)), Stage.Kind.PLAN);
        add(step, choose, head);
        return head;
    }

    /**
     * Holds records in a shuffle for a stage of their own, which may wait for their present stages. Computing them a
     * second time would count them twice.
     */
    PlacedOperator hold(Step step, PlacedOperator records, Codec<Object> pairs, int partitions) {
        ShuffleFormat format = ShuffleFormat.numbered(pairs, 1, partitions);
        Shuffle held = send(step, add(step, new Operation.Pack(partitions), records), format, partitions);
        return add(step, new Operation.Unpack(), receive(step, held));
    }
}

package io.rondo.engine.executed.operator;

import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.physical.Fold;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.Step;

/** Makes the operators of a fold in tables, on both sides of its shuffle. */
final class FoldOperators {
    /** The memory of a sender's table, in fold buffers. The sender may have a buffer for sorting too. */
    private static final int SENDER_TABLE = 2;

    /** A table of packed keys holds no key as an object, so its estimate is close. */
    private static final int PACKED_TABLE = 3;

    private FoldOperators() {}

    private static Fold fold(OperatorContext context) {
        PlanNode node = context.node();
        Step start =
                context.plan().steps().get(node.table().orElseThrow().values().step());
        boolean inChunks = node.shuffle() != PlanNode.NONE && context.shuffle().inChunks();
        return Fold.of(start, context.table(), inChunks).orElseThrow();
    }

    static BatchOperator valuesAsKeys(OperatorContext context) {
        Shape values = context.input().values();
        return context.loops().keyBy(value -> value, values, values, context.batches());
    }

    static BatchOperator pairsAsKeys(OperatorContext context) {
        Layout in = context.input();
        BatchOperator next = context.batches();
        return batch -> next.accept(batch.withPairsAsKeys(in.keys(), in.values()));
    }

    static BatchOperator partialFold(OperatorContext context) {
        Fold fold = fold(context);
        long maxBytes = (long) (fold.keys().isPacked() ? PACKED_TABLE : SENDER_TABLE)
                * context.buffers().foldBuffer()
                / ((context.task().stage().sends().size() + 1) / 2);
        Shuffle shuffle = context.node().shuffle() == PlanNode.NONE ? null : context.shuffle();
        return new FoldSender(fold, maxBytes, context.batchHost(), shuffle, context.objects());
    }

    static Operator finalFold(OperatorContext context) {
        return new FoldReceiver(
                fold(context),
                ChunkReceiver.tableBytes(context),
                context.plan().binding().spills(),
                context.batchHost(),
                context.batches());
    }

    static BatchOperator aggregateResults(OperatorContext context) {

        return new FoldResults(fold(context).columnar(), context.output(), context.cursor(), context.batches());
    }

    static BatchOperator topResults(OperatorContext context) {
        int rankWidth = fold(context).columnar().ranking().orElseThrow().ranks().width();
        BatchOperator next = context.batches();
        return batch -> next.accept(batch.withValuesFrom(rankWidth));
    }

    static BatchOperator keysAsValues(OperatorContext context) {
        BatchOperator next = context.batches();
        return batch -> next.accept(batch.withKeysAsValues());
    }

    static BatchOperator keysAsPairs(OperatorContext context) {
        int keyWidth = context.output().keys().width();
        BatchOperator next = context.batches();
        return batch -> next.accept(batch.withKeysAsPairs(keyWidth));
    }
}

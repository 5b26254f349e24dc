package io.rondo.engine.executed.operator;

import io.rondo.engine.data.shuffle.KeyRanges;
import io.rondo.engine.planned.physical.JoinStrategy;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.stage.JobLimits;
import java.util.ArrayList;
import java.util.List;

/** Takes the sizes or the samples that all tasks have emitted, and makes a choice. */
final class Planning extends ObjectOperator {
    private final OperatorContext context;
    private final List<KeyRanges.Sample> samples = new ArrayList<>();

    Planning(OperatorContext context) {
        this.context = context;
    }

    @Override
    public void emit(Object key, Object weight) {
        rows++;
        samples.add(new KeyRanges.Sample((byte[]) key, (Double) weight));
    }

    @Override
    public void finish() {
        context.host()
                .chose(
                        switch (context.node().operator()) {
                            case CHOOSE_JOIN -> strategy().encode();
                            case CHOOSE_SHARES ->
                                SentWeights.divide(
                                                context,
                                                samples.stream()
                                                        .map(KeyRanges.Sample::key)
                                                        .toList())
                                        .encode();
                            default -> ranges(context.node().partitions());
                        });
    }

    /** A total order gets fewer ranges if their boundaries take more than the limit. */
    private byte[] ranges(int partitions) {
        byte[] encoded = KeyRanges.encode(KeyRanges.boundaries(samples, partitions));
        return encoded.length <= JobLimits.MAX_CHOICE_BYTES ? encoded : ranges(Math.max(2, partitions * 3 / 4));
    }

    private JoinStrategy strategy() {
        // Each join that may be broadcast has one stage that runs otherwise.
        long joins = context.task().graph().stages().stream()
                .filter(stage -> stage.planner() != PlanNode.NONE && stage.kind() == Stage.Kind.REDUCE)
                .count();
        long heap = context.buffers().heapForTable(joins, Runtime.getRuntime().maxMemory());
        double bytes = TableWeight.CONTENT.sum(samples);
        if (bytes <= context.buffers().broadcastLimit() && bytes + TableWeight.HEAP_ONLY.sum(samples) <= heap) {
            return JoinStrategy.BROADCAST;
        }
        return context.buffers().mayFilter((long) bytes) ? JoinStrategy.KEY_FILTER : JoinStrategy.SORT_MERGE;
    }
}

package io.rondo.engine.executed.operator;

import io.rondo.engine.data.shuffle.KeyRanges;
import io.rondo.engine.planned.physical.JoinStrategy;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.stage.JobLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Takes the sizes or the samples that all tasks have emitted, and makes a choice. */
final class Planning extends ObjectOperator {
    /** The tables of a job's joins may together take a third of a task process's heap. */
    private static final int HEAP_DIVISOR = 3;

    private final OperatorContext context;
    private final Function<Planning, byte[]> choice;
    private final List<KeyRanges.Sample> samples = new ArrayList<>();

    private Planning(OperatorContext context, Function<Planning, byte[]> choice) {
        this.context = context;
        this.choice = choice;
    }

    static Planning ofJoin(OperatorContext context) {
        return new Planning(context, planning -> planning.strategy().encode());
    }

    static Planning ofRanges(OperatorContext context) {
        return new Planning(
                context, planning -> planning.ranges(context.node().partitions(), JobLimits.MAX_CHOICE_BYTES));
    }

    @Override
    public void emit(Object key, Object weight) {
        rows++;
        samples.add(new KeyRanges.Sample((byte[]) key, (Double) weight));
    }

    @Override
    public void finish() {
        context.host().chose(choice.apply(this));
    }

    /** A total order gets fewer ranges if their boundaries take more than the limit. */
    private byte[] ranges(int partitions, int maxBytes) {
        byte[] encoded = KeyRanges.encode(KeyRanges.boundaries(samples, partitions));
        return encoded.length <= maxBytes ? encoded : ranges(Math.max(2, partitions * 3 / 4), maxBytes);
    }

    private JoinStrategy strategy() {
        // Each join that may be broadcast has one stage that runs otherwise.
        long joins = context.task().graph().stages().stream()
                .filter(stage -> stage.planner() != PlanNode.NONE)
                .count();
        long heap = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR / Math.max(1, joins);
        double bytes = TableWeight.CONTENT.sum(samples);
        if (bytes <= context.buffers().broadcastLimit() && bytes + TableWeight.HEAP_ONLY.sum(samples) <= heap) {
            return JoinStrategy.BROADCAST;
        }
        return context.buffers().mayFilter((long) bytes) ? JoinStrategy.KEY_FILTER : JoinStrategy.SORT_MERGE;
    }
}

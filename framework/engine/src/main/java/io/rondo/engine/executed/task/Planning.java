package io.rondo.engine.executed.task;

import io.rondo.api.Emitter;
import io.rondo.engine.data.shuffle.KeyRanges;
import io.rondo.engine.executed.operator.TableWeight;
import io.rondo.engine.planned.stage.JoinStrategy;
import io.rondo.engine.planned.stage.Operation;
import io.rondo.engine.planned.stage.StageGraph;
import java.util.ArrayList;
import java.util.List;

/** Takes the sizes or the samples that all tasks have emitted, and makes a choice. */
final class Planning implements Emitter<Object, Object> {
    /** The tables of a job's joins may together take a third of a task process's heap. */
    private static final int HEAP_DIVISOR = 3;

    private final StageGraph graph;
    private final Operation operation;
    private final List<KeyRanges.Sample> samples = new ArrayList<>();

    Planning(StageGraph graph, Operation operation) {
        this.graph = graph;
        this.operation = operation;
    }

    @Override
    public void emit(Object key, Object weight) {
        samples.add(new KeyRanges.Sample((byte[]) key, (Double) weight));
    }

    byte[] choose(int maxBytes) {
        return operation instanceof Operation.ChooseRanges ranges
                ? ranges(ranges.partitions(), maxBytes)
                : strategy().encode();
    }

    private byte[] ranges(int partitions, int maxBytes) {
        byte[] encoded = KeyRanges.encode(KeyRanges.boundaries(samples, partitions));
        return encoded.length <= maxBytes ? encoded : ranges(Math.max(2, partitions * 3 / 4), maxBytes);
    }

    private JoinStrategy strategy() {
        long joins = graph.operators().stream()
                .filter(operator -> operator.operation() instanceof Operation.HashJoin)
                .count();
        long heap = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR / Math.max(1, joins);
        double bytes = TableWeight.CONTENT.sum(samples);
        if (bytes <= graph.sizes().broadcastLimit() && bytes + TableWeight.HEAP_ONLY.sum(samples) <= heap) {
            return JoinStrategy.BROADCAST;
        }
        return graph.sizes().mayFilter((long) bytes) ? JoinStrategy.KEY_FILTER : JoinStrategy.SORT_MERGE;
    }
}

package io.rondo.engine.executed.operator;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.planned.physical.Shares;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What one task has sent to each partition of a shuffle, for the planning task that makes a stage's {@link Shares}.
 *
 * @param sender counts the tasks of all stages that send the shuffle
 * @param weights bytes, and for each row what it takes in a table besides
 */
@SuppressWarnings("ArrayRecordComponent")
record SentWeights(int shuffle, int sender, long[] weights) {
    /** In a larger shuffle, only evenly spaced senders report. */
    private static final long MAX_WEIGHTS = 1 << 19;

    /** Empty if the task need not report. */
    static Optional<SentWeights> of(OperatorContext context) {
        StageGraph graph = context.task().graph();
        Shuffle shuffle = context.shuffle();
        int sender = graph.sendersBefore(context.task().stage(), shuffle)
                + context.task().index();
        return context.objectConsumers().isEmpty() || context.task().index() % spacing(graph, shuffle) != 0
                ? Optional.empty()
                : Optional.of(new SentWeights(shuffle.id(), sender, new long[shuffle.partitions()]));
    }

    private static long spacing(StageGraph graph, Shuffle shuffle) {
        return graph.senders(shuffle).stream().mapToLong(Stage::tasks).sum() * shuffle.partitions() / MAX_WEIGHTS + 1;
    }

    void add(int partition, ByteView chunk) {
        weights[partition] += chunk.length + (long) JoinTable.ROW_OVERHEAD * Chunks.recordsOf(chunk);
    }

    byte[] encode() {
        ByteOutput out = new ByteOutput(64);
        out.writeLength(shuffle);
        out.writeLength(sender);
        Arrays.stream(weights).forEach(weight -> out.writeLength((int) Math.min(Integer.MAX_VALUE, weight)));
        return Arrays.copyOf(out.bytes, out.position);
    }

    /**
     * An inner join streams its heavier side, and any other step its left or only one.
     *
     * @param context of the planning task's operator, which names the left side's shuffle
     */
    static Shares divide(OperatorContext context, List<byte[]> reports) {
        StageGraph graph = context.task().graph();
        Shuffle left = context.shuffle();
        NavigableMap<Integer, long[]> streamed = new TreeMap<>();
        NavigableMap<Integer, long[]> held = new TreeMap<>();
        Map<Integer, Long> spacings = new HashMap<>();
        int right = left.id();
        for (byte[] report : reports) {
            ByteInput in = new ByteInput().reset(report, 0, report.length);
            int shuffle = in.readLength();
            int sender = in.readLength();
            long standsFor = spacings.computeIfAbsent(
                    shuffle, id -> spacing(graph, graph.physical().shuffle(id)));
            long[] weights = new long[left.partitions()];
            Arrays.setAll(weights, partition -> in.readLength() * standsFor);
            (shuffle == left.id() ? streamed : held).put(sender, weights);
            right = shuffle == left.id() ? right : shuffle;
        }
        long[] ofLeft = sums(streamed, left.partitions());
        long[] ofRight = sums(held, left.partitions());
        long leftWeight = Arrays.stream(ofLeft).sum();
        long rightWeight = Arrays.stream(ofRight).sum();
        int usual = context.node().partitions();
        int tasks =
                usual == 0 ? left.partitions() : Shares.tasksFor(leftWeight + rightWeight, usual, left.partitions());
        Action action = context.step().action();
        return action instanceof Action.Join join && join.type() == JoinType.INNER && rightWeight > leftWeight
                ? Shares.of(right, held, ofLeft, tasks, true)
                : Shares.of(left.id(), streamed, ofRight, tasks, !(action instanceof Action.Gather));
    }

    private static long[] sums(Map<Integer, long[]> bySender, int partitions) {
        long[] sums = new long[partitions];
        bySender.values().forEach(sent -> Arrays.setAll(sums, partition -> sums[partition] + sent[partition]));
        return sums;
    }
}

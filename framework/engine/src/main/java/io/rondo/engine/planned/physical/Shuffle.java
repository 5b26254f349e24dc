package io.rondo.engine.planned.physical;

import io.rondo.api.Combiner;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.KeyRanges;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Rows that some stages send and others receive. They always travel as chunks of columns.
 *
 * <p>Where a step sees their order, the first column has normalised keys, by which each partition is sorted. Otherwise
 * a partition is a range of buckets, so its task gets them one after the other, and needs a table only for one at a time.
 *
 * @param id its place among the job's shuffles
 * @param step the step that it was made for
 * @param input the position among that step's inputs from which the records come
 * @param boundaries the key ranges of a total order, if the client has found them
 * @param planner the first node of the planning stage that finds them, or {@link PlanNode#NONE}
 * @param buckets of each partition; 1 unless its rows are hashed
 * @param columns those of a sorted shuffle's records; empty if each value is encoded whole
 * @param presorted whether each sender sorts its rows, so that the receivers only merge
 * @param spreadsNulls whether null keys may go to any partition, since only joins read it in which they match nothing
 */
public record Shuffle(
        int id,
        int step,
        int input,
        Content content,
        int partitions,
        List<byte[]> boundaries,
        int planner,
        int buckets,
        Optional<RowColumns> columns,
        boolean presorted,
        boolean spreadsNulls) {
    /** What the records of a shuffle are. */
    public enum Content {
        /** The program's records, to be sorted by the keys of the step's format. */
        RECORDS,
        /** The rows of a table, by the hash of their keys; or batches that wait for a later stage. */
        CHUNKS,
        /** The program's records as pairs, under the number of the partition in which they wait for a later stage. */
        HELD,
        /** Bytes and a number, for a planning task. */
        STATISTICS,
        /** The chunks of a total order, which wait for its key ranges. */
        UNRANGED,
        /** The records of a partitioned output as pairs, to be sorted by the names of their directories. */
        BY_DIRECTORY
    }

    private static final Codec<ByteView> BYTES = Codecs.key(ByteView.class);

    private static final int MIN_BUCKETS = 4;

    /** A shuffle without key ranges. */
    public static Shuffle of(int id, int step, int input, Content content, int partitions, Buffers buffers) {
        int buckets = content == Content.CHUNKS ? Math.max(MIN_BUCKETS, buffers.buckets() / partitions) : 1;
        return new Shuffle(
                id,
                step,
                input,
                content,
                partitions,
                List.of(),
                PlanNode.NONE,
                buckets,
                Optional.empty(),
                false,
                false);
    }

    public Shuffle withRanges(List<byte[]> known, int chosenBy) {
        return new Shuffle(
                id, step, input, content, partitions, known, chosenBy, buckets, columns, presorted, spreadsNulls);
    }

    public Shuffle sorting(Optional<RowColumns> rows, boolean inSenders) {
        return new Shuffle(
                id, step, input, content, partitions, boundaries, planner, buckets, rows, inSenders, spreadsNulls);
    }

    public Shuffle spreadingNulls(boolean spreads) {
        return new Shuffle(
                id, step, input, content, partitions, boundaries, planner, buckets, columns, presorted, spreads);
    }

    /** What travels beside the normalised keys. A record's own key does so only if it is no part of these. */
    public Optional<Layout> layout(JobPlan plan) {
        if (isAsofInColumns(plan)) {
            return columns.map(rows -> rows.bindSides(plan));
        }
        boolean pairs = sortKey(plan).filter(form -> form.ownKey().isEmpty()).isPresent();
        return columns.map(rows -> rows.bind(plan))
                .map(rows -> pairs ? rows : new Layout(Shape.NOTHING, rows.values()));
    }

    /** Whether its rows have the columns of both sides of an as-of join: the right side's, and then the left side's. */
    public boolean isAsofInColumns(JobPlan plan) {
        return columns.isPresent() && plan.steps().get(step).form() instanceof Form.Asof;
    }

    /** Empty if its records are sorted by their own keys. */
    public Optional<Form.SortKey> sortKey(JobPlan plan) {
        return plan.input(plan.steps().get(step), input).form() instanceof Form.SortKey form
                ? Optional.of(form)
                : Optional.empty();
    }

    /** Whether its receivers take the chunks as they are. */
    public boolean isReadInChunks() {
        return content == Content.CHUNKS || content == Content.UNRANGED;
    }

    public boolean inChunks() {
        return content == Content.CHUNKS;
    }

    /** Its codecs and functions in one definition of the program. */
    public ShuffleFormat format(JobPlan plan) {
        Step owner = plan.steps().get(step);
        return switch (content) {
            case RECORDS, UNRANGED -> owner.action().formatOf(input);
            case CHUNKS -> ShuffleFormat.numbered(Codecs.key(DataType.of(ByteView.class)), buckets, partitions);
            case HELD -> ShuffleFormat.numbered(heldPairs(plan, owner), 1, partitions);
            case BY_DIRECTORY -> ShuffleFormat.hashed(Codecs.key(DataType.of(String.class)), heldPairs(plan, owner), 0);
            case STATISTICS ->
                ShuffleFormat.hashed(Codecs.key(DataType.of(byte[].class)), Codecs.value(DataType.of(Double.class)), 0);
        };
    }

    /** Encodes the records that wait for a step. Throws if their types are unknown, or cannot travel. */
    public static Codec<Object> heldPairs(JobPlan plan, Step step) {
        return step.action().movesRecords()
                ? step.action().formatOf(0).pairs()
                : plan.input(step, 0).types().pairs();
    }

    /**
     * How a task partitions its records.
     *
     * @param choices gives the choice of a planning stage, by its first node
     */
    public ShuffleShape<Object, Object> sending(JobPlan plan, IntFunction<byte[]> choices) {
        ShuffleFormat format = format(plan);
        return shape(
                format,
                format.keys(),
                format.fold(),
                planner == PlanNode.NONE ? boundaries : KeyRanges.decode(choices.apply(planner)));
    }

    /** How a task decodes and groups a partition. */
    public ShuffleShape<Object, Object> receiving(JobPlan plan) {
        ShuffleFormat format = format(plan);
        Optional<Combiner<Object>> fold =
                plan.input(plan.steps().get(step), input).form() instanceof Form.Start start
                        ? format.fold().map(merge -> start.aggregation().finalMerge())
                        : format.fold();
        return shape(format, format.receivedKeys().orElse(format.keys()), fold, List.of());
    }

    /**
     * How a task groups a partition without decoding it. For shuffles without a fold, whose whole key makes a group.
     */
    public ShuffleShape<ByteView, ByteView> encoded() {
        return new ShuffleShape<>(BYTES, BYTES, Optional.empty(), Optional.empty(), List.of(), partitions);
    }

    private ShuffleShape<Object, Object> shape(
            ShuffleFormat format, Codec<Object> keys, Optional<Combiner<Object>> fold, List<byte[]> ranges) {
        return new ShuffleShape<>(
                keys,
                format.values(),
                fold,
                format.partitioner(),
                ranges,
                content == Content.UNRANGED ? 1 : partitions);
    }
}

package io.rondo.plan.stage;

import io.rondo.api.codec.ByteView;
import io.rondo.plan.codec.Codec;
import io.rondo.plan.codec.Codecs;
import io.rondo.plan.graph.ShuffleFormat;
import io.rondo.plan.shuffle.KeyRanges;
import io.rondo.plan.shuffle.ShuffleShape;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Records that some stages send and others receive, sorted by key within each partition.
 *
 * @param id its place among the job's shuffles
 * @param step the step that it was made for
 * @param boundaries the key ranges of a total order, if the client has found them
 * @param planner the first operator of the planning stage that finds them, or {@link Operator#NONE}
 */
public record Shuffle(int id, int step, ShuffleFormat format, int partitions, List<byte[]> boundaries, int planner) {
    private static final Codec<ByteView> BYTES = Codecs.key(ByteView.class);

    /**
     * How a task partitions its records.
     *
     * @param choices gives the choice of a planning stage, by its first operator
     */
    public ShuffleShape<Object, Object> sending(IntFunction<byte[]> choices) {
        return shape(planner == Operator.NONE ? boundaries : KeyRanges.decode(choices.apply(planner)));
    }

    /** How a task decodes and groups a partition. */
    public ShuffleShape<Object, Object> receiving() {
        return shape(List.of());
    }

    /**
     * How a task groups a partition without decoding it. For shuffles without a fold, whose whole key makes a group.
     */
    public ShuffleShape<ByteView, ByteView> encoded() {
        return new ShuffleShape<>(BYTES, BYTES, Optional.empty(), Optional.empty(), List.of(), partitions);
    }

    private ShuffleShape<Object, Object> shape(List<byte[]> ranges) {
        return new ShuffleShape<>(
                format.keys(), format.values(), format.fold(), format.partitioner(), ranges, partitions);
    }
}

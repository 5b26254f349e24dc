package io.rondo.engine.planned.stage;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.shuffle.KeyRanges;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Records that some stages send and others receive, sorted by key within each partition.
 *
 * <p>Where no step sees their order, the program's records travel in chunks of columns instead. Each chunk is then one
 * record of the shuffle, whose key is the number of its bucket. A partition is a range of buckets, so its task gets them
 * one after the other, and needs a table only for one at a time.
 *
 * @param id its place among the job's shuffles
 * @param step the step that it was made for
 * @param boundaries the key ranges of a total order, if the client has found them
 * @param planner the first operator of the planning stage that finds them, or {@link Operator#NONE}
 * @param buckets of each partition; 0 if the records do not travel in chunks
 * @param compact whether chunks may have compact columns, which the workers of an older client's job may not know
 */
public record Shuffle(
        int id,
        int step,
        ShuffleFormat format,
        int partitions,
        List<byte[]> boundaries,
        int planner,
        int buckets,
        boolean compact) {
    private static final Codec<ByteView> BYTES = Codecs.key(ByteView.class);
    private static final Codec<Object> NUMBERS = Codecs.key(DataType.of(Integer.class));

    /** With more buckets in all, a sender's chunks get short. */
    private static final int ALL_BUCKETS = 128;

    private static final int MIN_BUCKETS = 8;

    static Shuffle inChunks(int id, int step, int partitions, boolean compact) {
        int buckets = Math.max(MIN_BUCKETS, ALL_BUCKETS / partitions);
        ShuffleFormat format = ShuffleFormat.numbered(Codecs.key(DataType.of(ByteView.class)), buckets, partitions);
        return new Shuffle(id, step, format, partitions, List.of(), Operator.NONE, buckets, compact);
    }

    public boolean inChunks() {
        return buckets > 0;
    }

    /** The number of a bucket, from the encoded key of its chunks. */
    public static int bucketOf(ByteView key) {
        return (Integer) NUMBERS.decode(key.copy());
    }

    /**
     * How a task partitions its records.
     *
     * @param choices gives the choice of a planning stage, by its first operator
     */
    public ShuffleShape<Object, Object> sending(IntFunction<byte[]> choices) {
        return shape(format.keys(), planner == Operator.NONE ? boundaries : KeyRanges.decode(choices.apply(planner)));
    }

    /** How a task decodes and groups a partition. */
    public ShuffleShape<Object, Object> receiving() {
        return shape(format.receivedKeys().orElse(format.keys()), List.of());
    }

    /**
     * How a task groups a partition without decoding it. For shuffles without a fold, whose whole key makes a group.
     */
    public ShuffleShape<ByteView, ByteView> encoded() {
        return new ShuffleShape<>(BYTES, BYTES, Optional.empty(), Optional.empty(), List.of(), partitions);
    }

    private ShuffleShape<Object, Object> shape(Codec<Object> keys, List<byte[]> ranges) {
        return new ShuffleShape<>(keys, format.values(), format.fold(), format.partitioner(), ranges, partitions);
    }
}

package io.rondo.engine.recorded.graph;

import io.rondo.api.Combiner;
import io.rondo.api.Partitioner;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Pair;
import io.rondo.engine.data.shuffle.RawKeys;
import java.util.Optional;

/**
 * How the records of a shuffle are encoded, folded and partitioned.
 *
 * @param partitions 0 if the engine chooses their number
 * @param receivedKeys the same encoding with smaller groups, if the receiver wants those
 */
public record ShuffleFormat(
        Codec<Object> keys,
        Codec<Object> values,
        Optional<Combiner<Object>> fold,
        Optional<Partitioner<Object>> partitioner,
        boolean totalOrder,
        int partitions,
        Optional<Codec<Object>> receivedKeys) {
    public ShuffleFormat(
            Codec<Object> keys,
            Codec<Object> values,
            Optional<Combiner<Object>> fold,
            Optional<Partitioner<Object>> partitioner,
            boolean totalOrder,
            int partitions) {
        this(keys, values, fold, partitioner, totalOrder, partitions, Optional.empty());
    }

    /** Partitioned by the hash of the keys, without a fold. */
    public static ShuffleFormat hashed(Codec<Object> keys, Codec<Object> values) {
        return new ShuffleFormat(keys, values, Optional.empty(), Optional.empty(), false, 0);
    }

    /** Whether both put equal keys into the same partition and order, if they have equally many partitions. */
    public boolean hashesLike(ShuffleFormat other) {
        return isHashed() && other.isHashed() && keys.name().equals(other.keys.name());
    }

    /** Whether the hash of a key chooses its partition. */
    public boolean isHashed() {
        return partitioner.isEmpty() && !totalOrder && !isRaw();
    }

    /** Whether the tasks encode, partition and group the records themselves. */
    public boolean isRaw() {
        return (Codec<?>) keys instanceof RawKeys;
    }

    /** Whether sending a record may call a function of the program. */
    public boolean callsFunctions() {
        return fold.isPresent() || partitioner.isPresent();
    }

    /** Encodes whole records as {@link Pair}s. */
    public Codec<Object> pairs() {
        return Pair.codec(keys, values);
    }
}

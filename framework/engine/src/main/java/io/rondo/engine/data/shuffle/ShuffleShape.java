package io.rondo.engine.data.shuffle;

import io.rondo.api.Combiner;
import io.rondo.api.Partitioner;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.KeyHash;
import java.util.List;
import java.util.Optional;

/**
 * How records pass through the shuffle. Without boundaries and partitioner, the part of the key that determines the group is
 * hashed. Only that part is compared with boundaries, so that no range ends inside a group. For the thread of one task.
 */
public record ShuffleShape<K, V>(
        Codec<K> keys,
        Codec<V> values,
        Optional<Combiner<V>> fold,
        Optional<Partitioner<K>> partitioner,
        Boundaries boundaries,
        int partitions,
        GroupPartitions groupPartitions) {

    public ShuffleShape(
            Codec<K> keys,
            Codec<V> values,
            Optional<Combiner<V>> fold,
            Optional<Partitioner<K>> partitioner,
            List<byte[]> boundaries,
            int partitions) {
        this(keys, values, fold, partitioner, new Boundaries(boundaries), partitions, new GroupPartitions());
    }

    /** Encodes a key, or copies an {@link EncodedKey}. */
    public void writeKey(K key, ByteOutput out) {
        if (key instanceof EncodedKey encoded) {
            out.write(encoded.bytes, encoded.offset, encoded.length);
        } else {
            keys.write(key, out);
        }
    }

    /** The same for a value. */
    public void writeValue(V value, ByteOutput out) {
        if (value instanceof EncodedKey encoded) {
            out.write(encoded.bytes, encoded.offset, encoded.length);
        } else {
            values.write(value, out);
        }
    }

    /** The partition of an encoded key. */
    public int partition(byte[] bytes, int offset, int length) {
        if (partitions == 1) {
            return 0;
        }
        if (partitioner.isPresent()) {
            K key = keys.read(new ByteInput().reset(bytes, offset, length));
            int chosen = partitioner.get().partition(key, partitions);
            if (chosen < 0 || chosen >= partitions) {
                throw new IllegalStateException(
                        "the partitioner chose " + chosen + " of " + partitions + " partitions for the key " + key);
            }
            int group = keys.groupLength(bytes, offset, length);
            if (group < length) {
                groupPartitions.require(chosen, key, bytes, offset, group);
            }
            return chosen;
        }
        if (boundaries.isEmpty()) {
            return KeyHash.partition(bytes, offset, keys.hashedLength(bytes, offset, length), partitions);
        }
        return boundaries.rangeOf(bytes, offset, keys.groupLength(bytes, offset, length));
    }

    /**
     * Throws if the user's partitioner sends this key to another partition than the one that got it. Records with equal
     * keys would then be at several reducers, and each would give a result of its own.
     */
    public void requirePartition(int partition, Object key) {
        if (partitioner.isPresent() && partitions > 1) {
            @SuppressWarnings("unchecked")
            int chosen = partitioner.get().partition((K) key, partitions);
            if (chosen != partition) {
                throw new IllegalStateException("partitionBy gave " + partition + " for the key " + key
                        + " when it was mapped, and gives " + chosen
                        + " now. It must give the same in every JVM, unlike hashCode() of an enum, or of a class"
                        + " that does not define it.");
            }
        }
    }

    /** The same shape for records that are views of their bytes. */
    @SuppressWarnings("unchecked") // a codec that is not plain is given what it was made for
    public ShuffleShape<Object, Object> ofViews() {
        DataType view = DataType.of(ByteView.class);
        return new ShuffleShape<>(
                keys.plain() ? Codecs.shuffleKey(view) : (Codec<Object>) keys,
                values.plain() ? Codecs.value(view) : (Codec<Object>) values,
                Optional.empty(),
                Optional.empty(),
                boundaries,
                partitions,
                new GroupPartitions());
    }
}

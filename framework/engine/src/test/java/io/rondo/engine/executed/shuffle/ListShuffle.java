package io.rondo.engine.executed.shuffle;

import io.rondo.api.Emitter;
import io.rondo.api.Reducer;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.data.shuffle.ShuffleShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The oracle of the shuffle: lists of encoded records and a stable sort.
 */
final class ListShuffle<K, V> {
    private final ShuffleShape<K, V> shape;
    private final List<List<EncodedRecord>> parts = new ArrayList<>();

    public ListShuffle(ShuffleShape<K, V> shape) {
        this.shape = shape;
        for (int i = 0; i < shape.partitions(); i++) {
            parts.add(new ArrayList<>());
        }
    }

    /** Adds a copy of a record; key and value may be changed afterwards. */
    public void add(K key, V value) {
        byte[] encoded = shape.keys().encode(key);
        parts.get(shape.partition(encoded, 0, encoded.length))
                .add(new EncodedRecord(encoded, shape.values().encode(value)));
    }

    /** The records of a partition, sorted by key. */
    public List<EncodedRecord> records(int part) {
        List<EncodedRecord> sorted = new ArrayList<>(parts.get(part));
        sorted.sort(Comparator.comparing(EncodedRecord::key, Arrays::compareUnsigned));
        return sorted;
    }

    /**
     * Passes the groups of one partition to a reducer, in order. The caller calls its setup and cleanup.
     *
     * @throws Exception unchanged from the reducer
     */
    public <K2, V2> void reduce(int part, Reducer<K, V, K2, V2> reducer, Emitter<K2, V2> out) throws Exception {
        for (Groups<K, V> groups = new SortedGroups<>(shape, records(part).iterator()); groups.nextGroup(); ) {
            reducer.reduce(groups.key(), groups.values(), out);
        }
    }
}

package io.rondo.engine.sort;

import io.rondo.api.Emitter;
import io.rondo.plan.aggregate.Accumulator;
import io.rondo.plan.codec.ImmutableTypes;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds records back before they go into a fold table that is larger than the cache. Their slots are first read in one
 * short loop, so the processor waits for all misses at the same time. The records keep their order.
 */
final class FoldBatch<K, V> implements Emitter<K, V> {
    private static final int SIZE = 64;

    private final FoldBuffer<K, V> table;
    private final Emitter<K, V> out;
    private final List<K> keys = new ArrayList<>(SIZE);
    private final List<V> values = new ArrayList<>(SIZE);
    private final int[] hashes = new int[SIZE];
    /** The classes of the last record that could wait. */
    private Class<?> keyClass;

    private Class<?> valueClass;
    /** The sum of the slots that were read. Without it, the compiler would not read them. */
    @SuppressWarnings("unused")
    private long touched;

    /** @param out adds a record to the table */
    FoldBatch(FoldBuffer<K, V> table, Emitter<K, V> out) {
        this.table = table;
        this.out = out;
    }

    boolean isWorthwhile() {
        return table.isLarge();
    }

    @Override
    public void emit(K key, V value) {
        hashes[keys.size()] = table.hashOf(key);
        keys.add(key);
        values.add(value);
        if (keys.size() == SIZE || key == null || value == null || !canWait(key, value)) {
            flush();
        }
    }

    private boolean canWait(K key, V value) {
        if (key.getClass() == keyClass && value.getClass() == valueClass) {
            return true;
        }
        boolean immutable =
                ImmutableTypes.isImmutable(key) && (value instanceof Accumulator || ImmutableTypes.isImmutable(value));
        keyClass = immutable ? key.getClass() : null;
        valueClass = value.getClass();
        return immutable;
    }

    /** Passes on the records that wait. */
    void flush() {
        int count = keys.size();
        for (int i = 0; i < count; i++) {
            touched += table.touch(hashes[i]);
        }
        for (int i = 0; i < count; i++) {
            out.emit(keys.get(i), values.get(i));
        }
        keys.clear();
        values.clear();
    }
}

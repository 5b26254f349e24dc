package io.rondo.engine.executed.sort;

import io.rondo.api.Emitter;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.recorded.aggregate.Accumulator;
import io.rondo.plan.bytes.ByteOutput;

/**
 * Holds records back, with their keys encoded, before they go into a fold table that is larger than the cache. Their
 * slots are first read in one short loop, so the processor waits for all misses at the same time. The records keep
 * their order.
 */
final class FoldBatch<K, V> implements Emitter<K, V> {
    private static final int SIZE = 128;

    /** Long keys end a batch early, since they would push the slots out of the cache. */
    private static final int KEY_BYTES = 8 << 10;

    private final FoldBuffer<K, V> table;
    private final Codec<K> codec;
    private final Runnable spill;
    private ByteOutput keys = new ByteOutput(2 * KEY_BYTES);

    /** Where each key starts; the element after the last is the end of the last key. */
    private final int[] keyAt = new int[SIZE + 1];

    private final long[] hashes = new long[SIZE];
    private final Object[] values = new Object[SIZE];
    private int count;

    /** The class of the last value that could wait. */
    private Class<?> valueClass;

    /** The sum of the slots that were read. Without it, the compiler would not read them. */
    @SuppressWarnings("unused")
    private long touched;

    /** @param spill empties the table */
    FoldBatch(FoldBuffer<K, V> table, Codec<K> codec, Runnable spill) {
        this.table = table;
        this.codec = codec;
        this.spill = spill;
    }

    boolean isWorthwhile() {
        return table.isLarge();
    }

    @Override
    public void emit(K key, V value) {
        keys.position = keyAt[count]; // drops the bytes of a key whose encoding has failed
        codec.write(key, keys);
        values[count++] = value;
        keyAt[count] = keys.position;
        if (count == SIZE || keys.position > KEY_BYTES || !canWait(value)) {
            flush();
        }
    }

    private boolean canWait(V value) {
        if (value == null) {
            return false;
        }
        if (value.getClass() != valueClass) {
            valueClass = value instanceof Accumulator || ImmutableTypes.isImmutable(value) ? value.getClass() : null;
        }
        return valueClass != null;
    }

    /** Passes on the records that wait. */
    @SuppressWarnings("unchecked")
    void flush() {
        int waiting = count;
        count = 0;
        keys.ensure(Arena.SLACK);
        byte[] bytes = keys.bytes;
        for (int i = 0; i < waiting; i++) {
            hashes[i] = FoldBuffer.hash(bytes, keyAt[i], keyAt[i + 1] - keyAt[i]);
        }
        long sum = 0;
        for (int i = 0; i < waiting; i++) {
            sum += table.touch(hashes[i]);
        }
        touched += sum;
        for (int i = 0; i < waiting; i++) {
            while (!table.add(bytes, keyAt[i], keyAt[i + 1] - keyAt[i], hashes[i], (V) values[i])) {
                spill.run(); // an empty table takes any record
            }
        }
        if (bytes.length > 4 * KEY_BYTES) {
            keys = new ByteOutput(2 * KEY_BYTES);
        }
    }
}

package io.rondo.formats.parquet.write;

import io.rondo.engine.data.shuffle.TableHash;
import java.util.Arrays;

/** Numbers the distinct values of a column in the order in which they come. A hash table with linear probing. */
final class NumberDictionary {
    /** Slots for each entry at least. A sparse table spares most lookups a mispredicted branch. */
    private static final int SPREAD = 4;

    private static final int EMPTY = 0;

    /** The values by their ids. */
    long[] entries = new long[16];

    int size;

    /** An id plus one, or {@link #EMPTY}. */
    private int[] slots = new int[entries.length * SPREAD];

    private long least = Long.MAX_VALUE;
    private long greatest = Long.MIN_VALUE;

    /** Whether the values lie so close together that their lowest bits give each a slot of its own. */
    private boolean direct;

    /** Takes the bounds of the values that come next. */
    void expect(long min, long max) {
        least = Math.min(least, min);
        greatest = Math.max(greatest, max);
        if (direct != isDense()) {
            rehash();
        }
    }

    private boolean isDense() {
        return Long.compareUnsigned(greatest - least, slots.length) < 0;
    }

    /** Finds the id of each value, and adds those that are new. */
    void findIds(long[] values, int count, int[] ids) {
        int at = 0;
        while (at < count) {
            if (size == entries.length) {
                grow();
            }
            at = direct ? findDirectly(values, at, count, ids) : findIdsUntilFull(values, at, count, ids);
        }
    }

    private int findDirectly(long[] values, int from, int to, int[] ids) {
        int[] table = slots;
        for (int i = from; i < to; i++) {
            int slot = (int) values[i] & (table.length - 1);
            if (table[slot] == EMPTY) {
                if (size == entries.length) {
                    return i;
                }
                entries[size++] = values[i];
                table[slot] = size;
            }
            ids[i] = table[slot] - 1;
        }
        return to;
    }

    private int findIdsUntilFull(long[] values, int from, int to, int[] ids) {
        int[] table = slots;
        long[] known = entries;
        int shift = Long.numberOfLeadingZeros(table.length - 1L);
        for (int i = from; i < to; i++) {
            long value = values[i];
            int slot = hash(value, shift);
            while (table[slot] != EMPTY && known[table[slot] - 1] != value) {
                slot = (slot + 1) & (table.length - 1);
            }
            if (table[slot] == EMPTY) {
                if (size == known.length) {
                    return i;
                }
                known[size++] = value;
                table[slot] = size;
            }
            ids[i] = table[slot] - 1;
        }
        return to;
    }

    private static int hash(long value, int shift) {
        return (int) (TableHash.add(TableHash.SEED, value) >>> shift);
    }

    private void grow() {
        entries = Arrays.copyOf(entries, 2 * size);
        rehash();
    }

    private void rehash() {
        slots = new int[entries.length * SPREAD];
        direct = isDense();
        int shift = Long.numberOfLeadingZeros(slots.length - 1L);
        for (int id = 0; id < size; id++) {
            int slot = direct ? (int) entries[id] & (slots.length - 1) : hash(entries[id], shift);
            while (slots[slot] != EMPTY) {
                slot = (slot + 1) & (slots.length - 1);
            }
            slots[slot] = id + 1;
        }
    }

    long memory() {
        return (long) entries.length * (Long.BYTES + SPREAD * Integer.BYTES);
    }
}

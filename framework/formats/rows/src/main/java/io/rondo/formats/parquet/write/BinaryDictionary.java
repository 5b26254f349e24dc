package io.rondo.formats.parquet.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;

/** Numbers the distinct values of a column of bytes in the order in which they come. A hash table with linear probing. */
final class BinaryDictionary {
    /** The bytes of an entry in the arrays below. */
    private static final int ENTRY_MEMORY = 100;

    private static final int FIRST_SLOTS = 64;
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    /** The values in plain form, one after the other. */
    final ByteOutput entries = new PageBuffer();

    /** Where each entry begins; the element after the last is the end of the last entry. */
    private int[] starts = new int[FIRST_SLOTS / 2 + 1];

    private int size;

    /** An entry's hash in the upper half, and its id plus one in the lower; 0 if the slot is free. */
    private long[] slots = new long[FIRST_SLOTS];

    /** Strings and their ids, by their codes or hash codes. Readers give a repeated text as one object, which needs no encoding. */
    private Object[] recent = new Object[2 * FIRST_SLOTS];

    private int[] recentIds = new int[recent.length];

    int size() {
        return size;
    }

    int start(int id) {
        return starts[id];
    }

    /** The id of the value that has just been appended to the entries. It is taken off again unless it is new. */
    int idOfLast() {
        int start = starts[size];
        int length = entries.position - start;
        int hash = (int) TableHash.of(entries.bytes, start, length);
        int mask = slots.length - 1;
        int slot = hash & mask;
        for (; slots[slot] != 0; slot = (slot + 1) & mask) {
            int id = (int) slots[slot] - 1;
            if ((int) (slots[slot] >>> Integer.SIZE) == hash
                    && starts[id + 1] - starts[id] == length
                    && ByteScan.equal(entries.bytes, starts[id], entries.bytes, start, length)) {
                entries.position = start;
                return id;
            }
        }
        slots[slot] = (long) hash << Integer.SIZE | ++size;
        starts[size] = entries.position;
        if (size == slots.length / 2) {
            grow();
        }
        return size - 1;
    }

    private void grow() {
        long[] before = slots;
        slots = new long[2 * before.length];
        starts = Arrays.copyOf(starts, before.length + 1);
        for (long entry : before) {
            if (entry != 0) {
                int slot = (int) (entry >>> Integer.SIZE) & (slots.length - 1);
                while (slots[slot] != 0) {
                    slot = (slot + 1) & (slots.length - 1);
                }
                slots[slot] = entry;
            }
        }
    }

    /** Remembers the id of a row's string. */
    void remember(Column strings, int row, int id) {
        if (recent.length < 2 * slots.length) {
            recent = new Object[2 * slots.length];
            recentIds = new int[recent.length];
        }
        recent[recentSlot(strings, row)] = strings.objects[row];
        recentIds[recentSlot(strings, row)] = id;
    }

    /** Puts the ids of the listed rows into {@code ids} while they are remembered objects. Returns how many are. */
    int findRecent(Column strings, int[] rows, int from, int to, int[] ids, int at) {
        int i = from;
        for (; i < to && strings.objects[rows[i]] != null; i++) {
            int slot = recentSlot(strings, rows[i]);
            if (recent[slot] != strings.objects[rows[i]]) {
                break;
            }
            ids[at + i - from] = recentIds[slot];
        }
        return i - from;
    }

    private int recentSlot(Column strings, int row) {
        return strings.codes != null
                ? (int) strings.codes[row] & (recent.length - 1)
                : ((String) strings.objects[row]).hashCode() * GOLDEN_RATIO
                        >>> Integer.numberOfLeadingZeros(recent.length - 1);
    }

    /** It follows from the values alone, whatever form they came in. */
    long memory() {
        return 2L * entries.position + (long) ENTRY_MEMORY * size;
    }
}

package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.util.Arrays;

/**
 * Numbers different keys in the order of their arrival, so the order of a table never depends on its size. Keys stay in
 * columns. A slot has the number of a key plus 1, or 0; collisions go to the next slot, and at most half are used.
 * For one thread.
 *
 * <p>It begins with the quick hash. When a batch passes many more slots than chance explains, the keys collide, and it
 * changes to the thorough one for good. So the slots passed stay in proportion to the rows, whatever the keys.
 */
final class KeyTable {
    private static final int NONE = -1;

    /** The bytes of a key besides its columns: its hash, and two to four slots. */
    static final int OVERHEAD = 20;

    /** By chance, a search passes fewer than two slots of other keys on average. */
    private static final int PASSES_PER_ROW = 4;

    /** So that a few unlucky rows in a small batch change nothing. */
    private static final int SPARE_PASSES = 256;

    private final Shape shape;
    private final ColumnBuffer keys;
    private KeyHashes function = KeyHashes.QUICK;
    private long[] hashes;
    private int[] slots;

    /** Whether all keys so far are told apart by their hashes. */
    private boolean numbers = true;

    /** The slots of other keys that {@link #addAny} has passed. */
    private long passes;

    private final long[] batchHashes = new long[Column.BATCH_ROWS];
    private final int[] newRows = new int[Column.BATCH_ROWS];

    KeyTable(Shape shape, int expected) {
        this.shape = shape;
        this.keys = new ColumnBuffer(shape.width(), expected);
        this.hashes = new long[expected];
        this.slots = new int[slotsFor(expected)];
    }

    static int slotsFor(int keys) {
        return 4 * Integer.highestOneBit(Math.max(1, keys - 1));
    }

    int size() {
        return keys.size();
    }

    Column[] columns() {
        return keys.columns;
    }

    /** Puts the number of each listed row's key into {@code found}. A new key gets the next number. */
    void add(Column[] batch, int[] rows, int count, int[] found) {
        function.hash(shape, batch, rows, count, batchHashes);
        reserve(count);
        numbers &= KeyHashes.areNumbers(shape, batch);
        long usual = passes + PASSES_PER_ROW * (long) count + SPARE_PASSES;
        int added = numbers ? addNumbers(rows, count, found) : addAny(batch, rows, count, found);
        keys.append(batch, newRows, added);
        if (passes > usual && function == KeyHashes.QUICK) {
            hashThoroughly();
        }
    }

    long passes() {
        return passes;
    }

    private void hashThoroughly() {
        function = KeyHashes.THOROUGH;
        for (int from = 0; from < size(); from += newRows.length) {
            int count = Math.min(newRows.length, size() - from);
            for (int i = 0; i < count; i++) {
                newRows[i] = from + i;
            }
            function.hash(shape, keys.columns, newRows, count, batchHashes);
            System.arraycopy(batchHashes, 0, hashes, from, count);
        }
        makeSlots(slots.length);
    }

    private int addNumbers(int[] rows, int count, int[] found) {
        int mask = slots.length - 1;
        int size = size();
        int added = 0;
        for (int i = 0; i < count; i++) {
            long hash = batchHashes[i];
            int slot = (int) hash & mask;
            int key = slots[slot] - 1;
            while (key != NONE && hashes[key] != hash) {
                slot = (slot + 1) & mask;
                key = slots[slot] - 1;
            }
            if (key == NONE) {
                key = size + added;
                newRows[added++] = rows[i];
                hashes[key] = hash;
                slots[slot] = key + 1;
            }
            found[i] = key;
        }
        return added;
    }

    /** The new keys of a batch are copied only at its end; until then they are compared where they are. */
    private int addAny(Column[] batch, int[] rows, int count, int[] found) {
        int mask = slots.length - 1;
        int size = size();
        int added = 0;
        for (int i = 0; i < count; i++) {
            long hash = batchHashes[i];
            int slot = (int) hash & mask;
            int key = slots[slot] - 1;
            while (key != NONE
                    && !(hashes[key] == hash
                            && KeyHashes.equal(
                                    batch,
                                    rows[i],
                                    key < size ? keys.columns : batch,
                                    key < size ? key : newRows[key - size]))) {
                passes++;
                slot = (slot + 1) & mask;
                key = slots[slot] - 1;
            }
            if (key == NONE) {
                key = size + added;
                newRows[added++] = rows[i];
                hashes[key] = hash;
                slots[slot] = key + 1;
            }
            found[i] = key;
        }
        return added;
    }

    /** Gives each row a number of its own, without a search. Until it is cleared, the table cannot be searched. */
    void addUnsearched(Column[] batch, int[] rows, int count, int[] found) {
        for (int i = 0; i < count; i++) {
            found[i] = size() + i;
        }
        keys.append(batch, rows, count);
    }

    private void reserve(int more) {
        int needed = size() + more;
        if (needed > hashes.length) {
            hashes = Arrays.copyOf(hashes, Math.max(needed, 2 * hashes.length));
        }
        if (needed > slots.length / 2) {
            makeSlots(slotsFor(needed));
        }
    }

    private void makeSlots(int count) {
        slots = new int[count];
        int mask = count - 1;
        for (int key = 0; key < size(); key++) {
            int slot = (int) hashes[key] & mask;
            while (slots[slot] != 0) {
                slot = (slot + 1) & mask;
            }
            slots[slot] = key + 1;
        }
    }

    void clear() {
        keys.clear();
        Arrays.fill(slots, 0);
        numbers = true;
    }
}

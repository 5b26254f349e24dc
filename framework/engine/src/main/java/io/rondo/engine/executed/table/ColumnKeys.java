package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.util.Arrays;
import java.util.List;

/**
 * Keys that are compared in their columns. A slot has the number of a key plus 1, or 0; collisions go to the next slot,
 * and at most half are used. For one thread.
 *
 * <p>It begins with the quick hash. When a batch passes many more slots than chance explains, the keys collide, and it
 * changes to the thorough one for good. So the slots passed stay in proportion to the rows, whatever the keys.
 */
final class ColumnKeys implements KeyTable {
    private static final int NONE = -1;

    /** The bytes of a key besides its columns: its hash, and two to four slots. */
    private static final int OVERHEAD = 20;

    /** By chance, a search passes fewer than two slots of other keys on average. A new key is searched twice. */
    private static final int PASSES_PER_ROW = 8;

    /** So that a few unlucky rows in a small batch change nothing. */
    private static final int SPARE_PASSES = 256;

    private final Shape shape;
    private final Schema schema;
    private final ColumnBuffer keys;
    private final ColumnBuffer range;

    private KeyHashes function = KeyHashes.QUICK;
    private long[] hashes;
    private int[] slots;

    /** Whether all keys so far are told apart by their hashes. */
    private boolean numbers = true;

    /** The slots of other keys that {@link #addAny} has passed. */
    private long passes;
    /** The keys that {@link #bytes} has counted. */
    private int weighed;

    private long bytes;

    @SuppressWarnings("unused") // see Column.readAhead
    private long touched;

    private final long[] batchHashes = new long[Column.BATCH_ROWS];
    private final int[] newRows = new int[Column.BATCH_ROWS];

    ColumnKeys(Shape shape, int expected) {
        this.shape = shape;
        this.schema = new Schema(List.of(shape));
        this.keys = new ColumnBuffer(shape.width(), expected);
        this.range = new ColumnBuffer(shape.width(), 0);
        this.hashes = new long[expected];
        this.slots = new int[slotsFor(expected)];
    }

    static int slotsFor(int keys) {
        return 4 * Integer.highestOneBit(Math.max(1, keys - 1));
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public Column[] columns() {
        return keys.columns;
    }

    @Override
    public Column[] range(int from, int count) {
        return range.borrow(keys.columns, from, count);
    }

    @Override
    public void add(Column[] given, int[] rows, int count, int[] found) {
        Column[] batch = canonical(given, rows, count);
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

    private Column[] canonical(Column[] batch, int[] rows, int count) {
        return TextKeys.canonical(shape, batch.clone(), rows, count);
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
        if (size() > FoldTable.CACHED_GROUPS) {
            for (int i = 0; i < count; i++) {
                found[i] = Math.max(0, slots[(int) batchHashes[i] & mask] - 1);
            }
            touched += Column.readAhead(hashes, found, count);
        }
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

    /**
     * Finds the rows whose key is the first with their hash, and gives the others {@link #NONE}. Each step is a short
     * loop over all rows, so that the processor waits for many cache misses at once.
     */
    private void findKnown(Column[] batch, int[] rows, int count, int[] found) {
        int mask = slots.length - 1;
        for (int i = 0; i < count; i++) {
            found[i] = slots[(int) batchHashes[i] & mask] - 1;
        }
        long sum = 0;
        for (int i = 0; size() > FoldTable.CACHED_GROUPS && i < count; i++) {
            sum += hashes[found[i] & ~(found[i] >> 31)]; // NONE is read as 0
        }
        touched += sum;
        for (int i = 0; i < count; i++) {
            int key = found[i];
            for (int slot = (int) batchHashes[i]; key != NONE && hashes[key] != batchHashes[i]; passes++) {
                key = slots[++slot & mask] - 1;
            }
            found[i] = key;
        }
        for (int column = 0; column < batch.length && size() > 0; column++) {
            dropUnequal(batch[column], rows, count, keys.columns[column], found);
        }
    }

    private static void dropUnequal(Column batch, int[] rows, int count, Column known, int[] found) {
        if (KeyHashes.isPlainNumbers(batch) && KeyHashes.isPlainNumbers(known)) {
            for (int i = 0; i < count; i++) {
                if (found[i] != NONE && known.numbers[found[i]] != batch.numbers[rows[i]]) {
                    found[i] = NONE;
                }
            }
        } else if (batch != null && known != null && batch.objects != null && known.objects != null) {
            for (int i = 0; i < count; i++) { // equal values of a dictionary are mostly one object
                if (found[i] != NONE
                        && known.objects[found[i]] != batch.objects[rows[i]]
                        && !KeyHashes.equal(batch, rows[i], known, found[i])) {
                    found[i] = NONE;
                }
            }
        } else if (batch != null || known != null) {
            for (int i = 0; i < count; i++) {
                if (found[i] != NONE && !KeyHashes.equal(batch, rows[i], known, found[i])) {
                    found[i] = NONE;
                }
            }
        }
    }

    /** The new keys of a batch are copied only at its end; until then they are compared where they are. */
    private int addAny(Column[] batch, int[] rows, int count, int[] found) {
        findKnown(batch, rows, count, found);
        int mask = slots.length - 1;
        int size = size();
        int added = 0;
        for (int i = 0; i < count; i++) {
            if (found[i] != NONE) {
                continue;
            }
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

    @Override
    public void addUnsearched(Column[] batch, int[] rows, int count, int[] found) {
        for (int i = 0; i < count; i++) {
            found[i] = size() + i;
        }
        keys.append(canonical(batch, rows, count), rows, count);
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

    @Override
    public long bytes() {
        if (weighed < size()) {
            bytes += schema.weigh(keys.columns, weighed, size()) + (long) OVERHEAD * (size() - weighed);
            weighed = size();
        }
        return bytes;
    }

    @Override
    public void clear() {
        weighed = 0;
        bytes = 0;
        keys.clear();
        Arrays.fill(slots, 0);
        numbers = true;
    }
}

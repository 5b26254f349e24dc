package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import java.util.Arrays;

/**
 * The right side of a join, by its keys. A row whose key is null is never found. Immutable, so the tasks of a process
 * can share it.
 */
public final class JoinTable {
    /** The bytes of a row besides its columns, on average. */
    public static final int ROW_OVERHEAD = 24;

    private final Column[] values;
    private final KeyIndex index;
    private final long bytes;
    private final boolean hasLongTexts;

    /** The rows, in the order of their keys' numbers. */
    private final int[] rows;

    /** Where each key's rows begin in {@link #rows}; null if each has one. */
    private final int[] starts;

    /**
     * @param buffer has the columns of the keys, and then those of the values; it must not change any more
     * @param onlyKeys whether it is only asked which keys it has
     */
    public JoinTable(Shape keyShape, Shape valueShape, ColumnBuffer buffer, boolean onlyKeys, ParallelWork work) {
        Column[] keys = Arrays.copyOf(buffer.columns, keyShape.width());
        this.values = buffer.size() == 0
                ? valueShape.allocate(0)
                : Arrays.copyOfRange(buffer.columns, keys.length, buffer.columns.length);
        this.bytes = buffer.allocated() + buffer.objectBytes() + (long) ROW_OVERHEAD * buffer.size();
        this.hasLongTexts = Texts.bytesOfLong(values, null, 0, buffer.size()) > 0;
        int[] keyed = new int[buffer.size()];
        int count = 0;
        Column nulls = keyShape.nullsAmong(keys);
        for (int row = 0; row < keyed.length; row++) {
            keyed[count] = row;
            count += nulls != null && keyShape.isNull(nulls, row) ? 0 : 1;
        }
        int[] numbers = new int[count];
        this.index = KeyIndex.of(keyShape, keys, keyed, count, numbers, work);

        this.starts = index.isUnique() || onlyKeys ? null : startsOf(numbers, index.size());
        this.rows = new int[onlyKeys ? 0 : count];
        int[] next = starts == null ? null : starts.clone();
        // The rows of one key stay in their order, so only a table of unique keys is filled by several threads.
        (next == null ? work : ParallelWork.ALONE).forRanges(rows.length, KeyIndex.ROWS_PER_RANGE, (from, to) -> {
            for (int i = from; i < to; i++) {
                rows[next == null ? numbers[i] : next[numbers[i]]++] = keyed[i];
            }
        });
    }

    private static int[] startsOf(int[] numbers, int keys) {
        int[] starts = new int[keys + 1];
        for (int number : numbers) {
            starts[number + 1]++;
        }
        for (int key = 0; key < keys; key++) {
            starts[key + 1] += starts[key];
        }
        return starts;
    }

    /** Estimates the memory that the table takes. */
    public long bytes() {
        return bytes;
    }

    /** Whether a value has a text or a byte array of which a batch should not get a thousand copies. */
    public boolean hasLongTexts() {
        return hasLongTexts;
    }

    public Column[] values() {
        return values;
    }

    /** Whether no key has several values. */
    public boolean isUnique() {
        return starts == null;
    }

    /** See {@link KeyIndex#find}. */
    public int find(Column[] keys, int[] wanted, int count, int[] matched, int[] numbers, long[] hashes) {
        int found = index.find(keys, wanted, count, matched, numbers, hashes);
        if (rows.length >= TextPrefetch.MIN_ROWS && isUnique()) {
            TextPrefetch.read(values, numbers, found, rows);
        }
        return found;
    }

    /** The place of a key's first value. That of the next number is the end of its values. */
    public int start(int number) {
        return starts == null ? number : starts[number];
    }

    /** The row of {@link #values} at a place. */
    public int row(int place) {
        return rows[place];
    }
}

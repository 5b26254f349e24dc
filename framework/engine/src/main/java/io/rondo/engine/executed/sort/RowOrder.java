package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.engine.executed.table.ByteKeys;
import io.rondo.engine.executed.table.SpareArrays;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The numbers of rows in the order of their normalised keys. Rows with equal keys keep their order.
 *
 * <p>Where groups have several rows each, the key of a group is sorted only once:
 *
 * <ol>
 *   <li>A hash table numbers the groups.
 *   <li>The table's keys are sorted.
 *   <li>A counting sort puts each row into the range of its group.
 *   <li>If keys go on after their group, as in a window, each range is sorted when its rows are about to be read. Its
 *       keys then come into the cache once for both.
 * </ol>
 *
 * Otherwise all keys are sorted by their first bytes, and the ties when they are about to be read.
 * Both ways give the same order.
 */
final class RowOrder {
    /** The most memory that it takes for each row, in either way. */
    static final int BYTES_PER_ROW = 28;

    /** The table pays if the groups have at least this many rows on average. */
    private static final int REPETITION = 4;

    /** Fewer rows are sorted sooner than a table is made. */
    private static final int MIN_ROWS = 2 * Column.BATCH_ROWS;

    /** The pairs of equal keys that a sample is expected to have for each row of an average group. */
    private static final int PAIRS = 32;

    private static final int PREFETCHED = 64;

    private final Column keys;
    private final Codec<?> codec;
    private final KeySort sort;
    private final KeyPrefetch ahead;
    private final int size;
    private final int[] rows;

    /** Of a batch of rows: the parts of their keys that name their groups, and the numbers of these groups. */
    private final Column groupKeys = Column.ofNumbers(Column.BATCH_ROWS);

    private final int[] found = new int[Column.BATCH_ROWS];
    private boolean keysGoOn;

    /** Where the ranges end that are sorted one by one; null unless the groups were found. */
    private int[] ends;

    /** The keys of these ranges; null unless they are whole keys. */
    private long[] keysOfRanges;

    private int nextRange;
    private int sorted;

    record Spans(Column keys) implements KeySort.Keys {
        @Override
        public byte[] bytes() {
            return keys.packed.bytes;
        }

        @Override
        public int offset(int row) {
            return keys.start(row);
        }

        @Override
        public int length(int row) {
            return keys.length(row);
        }
    }

    /** @param keys may be left with the bytes of the distinct keys alone; see {@link #sharesKeys} */
    RowOrder(Column keys, int size, Codec<?> codec) {
        Optional<EncodedOrder> ownOrder = codec.order();
        this.keys = keys;
        this.codec = codec;
        this.sort = KeySort.of(new Spans(keys), ownOrder);
        this.size = size;
        this.rows = SpareArrays.ints(size);
        this.ahead = new KeyPrefetch(new Spans(keys), rows);
        keys.packed.ensure(1);
        groupKeys.packed = keys.packed;
        if (ownOrder.isPresent() || size < MIN_ROWS || !seemToRepeat() || !sortGroups()) {
            for (int from = 0; from < size; from += found.length) {
                number(from, Math.min(size, from + found.length));
            }
            sort.begin(rows, size);
        }
    }

    private void number(int from, int to) {
        for (int row = from; row < to; row++) {
            rows[row] = row;
        }
    }

    /** As with birthdays: s rows, drawn from n in groups of m, have about m s² / 2n pairs that are of one group. */
    private boolean seemToRepeat() {
        int drawn = (int) Math.sqrt(2.0 * PAIRS * size);
        ByteKeys table = new ByteKeys(false);
        SplittableRandom random = new SplittableRandom(0);
        for (int from = 0; from < drawn; from += found.length) {
            int count = Math.min(found.length, drawn - from);
            for (int i = 0; i < count; i++) {
                groupKeys.numbers[i] = groupKey(random.nextInt(size));
            }
            table.add(new Column[] {groupKeys}, Column.ALL_ROWS, count, found);
        }
        return drawn - table.size() >= PAIRS * REPETITION;
    }

    private long groupKey(int row) {
        int start = keys.start(row);
        int length = codec.groupLength(keys.packed.bytes, start, keys.length(row));
        keysGoOn |= length < keys.length(row);
        return Column.span(start, start + length);
    }

    /** Returns false if the groups are too many after all, as when one key is frequent and the others are unique. */
    private boolean sortGroups() {
        ByteKeys table = new ByteKeys(false);
        int[] groups = SpareArrays.ints(size);
        for (int from = 0; from < size; from += found.length) {
            findGroups(table, from, Math.min(found.length, size - from), groups);
            if (table.bytes() > (long) (BYTES_PER_ROW - 2 * Integer.BYTES) * size) {
                table.release();
                return false;
            }
        }
        table.release();
        Column distinct = table.columns()[0];
        int[] inOrder = KeySort.inOrder(distinct, table.size());
        int[] next = new int[inOrder.length];
        for (int from = 0; from < size; from += found.length) {
            count(groups, from, Math.min(size, from + found.length), next);
        }
        ends = new int[inOrder.length];
        for (int i = 0, start = 0; i < inOrder.length; start = ends[i++]) {
            ends[i] = start + next[inOrder[i]];
            next[inOrder[i]] = start;
        }
        for (int from = 0; from < size; from += found.length) {
            place(groups, from, Math.min(size, from + found.length), next);
        }
        SpareArrays.offer(groups);
        if (!keysGoOn) {
            SpareArrays.offer(keys.packed.bytes);
            keys.packed = distinct.packed;
            keysOfRanges = new long[inOrder.length];
            Arrays.setAll(keysOfRanges, range -> distinct.numbers[inOrder[range]]);
            sorted = size;
        }
        return true;
    }

    private void findGroups(ByteKeys table, int from, int count, int[] groups) {
        for (int i = 0; i < count; i++) {
            groupKeys.numbers[i] = groupKey(from + i);
        }
        table.add(new Column[] {groupKeys}, Column.ALL_ROWS, count, found);
        System.arraycopy(found, 0, groups, from, count);
    }

    private static void count(int[] groups, int from, int to, int[] counts) {
        for (int row = from; row < to; row++) {
            counts[groups[row]]++;
        }
    }

    private void place(int[] groups, int from, int to, int[] next) {
        for (int row = from; row < to; row++) {
            rows[next[groups[row]]++] = row;
        }
    }

    /** Whether the spans of the keys come from {@link #listKeys}, and not from their column. */
    boolean sharesKeys() {
        return keysOfRanges != null;
    }

    /** Gives equal keys the same span, so that a reader finds them equal without their bytes. {@code from} must never decrease. */
    void listKeys(int from, int count, long[] spans) {
        while (ends[nextRange] <= from) {
            nextRange++;
        }
        for (int range = nextRange, start = 0; start < count; range++) {
            int end = Math.min(count, ends[range] - from);
            Arrays.fill(spans, start, end, keysOfRanges[range]);
            start = end;
        }
    }

    /** Lists the rows that have the next places in the order. */
    void list(int from, int count, int[] target) {
        while (sorted < from + count) {
            int end = ends == null ? Math.min(from + count, sorted + PREFETCHED) : ends[nextRange++];
            for (int i = sorted; i < Math.min(end, sorted + Column.BATCH_ROWS); i++) {
                ahead.pointer(i, size);
            }
            if (ends == null) {
                sorted = sort.finish(sorted, end, size);
            } else {
                sort.sort(rows, sorted, end);
                sorted = end;
            }
        }
        System.arraycopy(rows, from, target, 0, count);
    }

    /** Gives up its arrays. To be called once, last. */
    void release() {
        sort.release();
        SpareArrays.offer(rows);
    }
}

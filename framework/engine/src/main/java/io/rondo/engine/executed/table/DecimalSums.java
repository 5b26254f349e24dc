package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.FoldLoop;
import io.rondo.engine.data.loop.StateRows;
import io.rondo.engine.recorded.aggregate.DecimalTotal;
import java.util.Arrays;

/**
 * Adds compact decimals to their {@link DecimalTotal}s in place, without the {@code BigDecimal} that a {@link FoldLoop}
 * makes for each row. It leaves to that loop another scale, a sum that overflows, and a total with a rest.
 */
final class DecimalSums {
    // The components of a total.
    private static final int COUNT = 0;
    private static final int UNSCALED = 1;
    private static final int SCALE = 2;
    private static final int REST = 3;

    private static final int FEW_GROUPS = 128;

    /** A subtotal has the count of a batch's rows in its lowest bits. So many more are left for each of their numbers. */
    private static final int COUNT_BITS = Integer.SIZE - Integer.numberOfLeadingZeros(Column.BATCH_ROWS);

    private static final int NUMBER_BITS = Long.SIZE - 1 - 2 * COUNT_BITS;

    private final StateRows.State totals;

    /** Is run for each group that gets its first number. */
    private final Runnable begun;

    /** Has 1 for each group whose total is null. */
    private final Column missing;

    private final long[] subtotals = new long[FEW_GROUPS];

    /** The rows that were left, and their groups. */
    final int[] otherRows = new int[Column.BATCH_ROWS];

    final int[] otherGroups = new int[Column.BATCH_ROWS];

    DecimalSums(StateRows.State totals, Runnable begun) {
        this.totals = totals;
        this.begun = begun;
        this.missing = totals.columns()[REST + 1];
    }

    /** Returns the number of rows that it has left. */
    int add(Column decimals, int[] rows, int[] groups, int count) {
        boolean[] nulls = decimals.nulls;
        if (nulls == null) {
            return add(decimals.numbers, rows, groups, count);
        }
        int present = 0;
        for (int i = 0; i < count; i++) { // without a branch, which the processor could not predict
            otherRows[present] = rows[i];
            otherGroups[present] = groups[i];
            present += nulls[rows[i]] ? 0 : 1;
        }
        return add(decimals.numbers, otherRows, otherGroups, present);
    }

    private int add(long[] decimals, int[] rows, int[] groups, int count) {
        if (count >= FEW_GROUPS && groups[0] < FEW_GROUPS && addSubtotals(decimals, rows, groups, count)) {
            return 0;
        }
        long[] words = totals.words();
        int others = 0;
        for (int i = 0; i < count; i++) {
            long decimal = decimals[rows[i]];
            if (!tryAdd(words, groups[i], 1, Compact.unscaled(decimal), Compact.scale(decimal))) {
                otherRows[others] = rows[i];
                otherGroups[others++] = groups[i];
            }
        }
        return others;
    }

    private boolean tryAdd(long[] words, int group, long count, long unscaled, long scale) {
        int at = totals.start(group);
        long before = words[at + UNSCALED];
        long sum = before + unscaled;
        if (words[at + COUNT] == 0) {
            words[at + SCALE] = scale;
            missing.numbers[group] = 0;
            begun.run();
        } else if (words[at + SCALE] != scale || ((before ^ sum) & (unscaled ^ sum)) < 0) {
            return false;
        }
        words[at + COUNT] += count;
        words[at + UNSCALED] = sum;
        return true;
    }

    /** Adds the totals of other tables, and returns the number of rows that it has left. A null total has the count 0. */
    int addTotals(Column[] given, int[] rows, int[] groups, int count) {
        long[] words = totals.words();
        long[] counts = given[COUNT].numbers;
        int others = 0;
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            if (counts[row] > 0
                    && !(given[REST].isNull(row)
                            && tryAdd(
                                    words,
                                    groups[i],
                                    counts[row],
                                    given[UNSCALED].numbers[row],
                                    given[SCALE].numbers[row]))) {
                otherRows[others] = row;
                otherGroups[others++] = groups[i];
            }
        }
        return others;
    }

    /** Few groups take one addition for each row, and are checked once. Returns false, with no change, if a check fails. */
    private boolean addSubtotals(long[] decimals, int[] rows, int[] groups, int count) {
        long[] sums = subtotals;
        Arrays.fill(sums, 0);
        long first = decimals[rows[0]];
        long differences = 0;
        long magnitudes = 0;
        int lastGroup = 0;
        for (int i = 0; i < count; i++) {
            long decimal = decimals[rows[i]];
            sums[groups[i] & (FEW_GROUPS - 1)] += (Compact.unscaled(decimal) << COUNT_BITS) + 1;
            differences |= decimal ^ first;
            magnitudes |= decimal ^ decimal >> (Long.SIZE - 1);
            lastGroup |= groups[i];
        }
        return lastGroup < FEW_GROUPS
                && Compact.scale(differences) == 0
                && Compact.unscaled(magnitudes) >> NUMBER_BITS == 0
                && addToTotals(lastGroup, Compact.scale(first));
    }

    private boolean addToTotals(int lastGroup, int scale) {
        long[] words = totals.words();
        for (int group = 0; group <= lastGroup; group++) {
            int at = totals.start(group);
            if (subtotals[group] != 0
                    && (words[at + COUNT] == 0
                            || words[at + SCALE] != scale
                            || Math.abs(words[at + UNSCALED] / 2) > Long.MAX_VALUE / 4)) {
                return false;
            }
        }
        for (int group = 0; group <= lastGroup; group++) {
            if (subtotals[group] != 0) {
                words[totals.start(group) + COUNT] += subtotals[group] & ((1 << COUNT_BITS) - 1);
                words[totals.start(group) + UNSCALED] += subtotals[group] >> COUNT_BITS;
            }
        }
        return true;
    }
}

package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.StateRows;

/**
 * Adds compact decimals to their {@link DecimalTotal}s in place, without the {@code BigDecimal} that a {@link FoldLoop}
 * makes for each row. It leaves to that loop the first number of a group, another scale, and a sum that overflows.
 */
final class DecimalSums {
    // The primitives of a total, in the order of its components.
    private static final int COUNT = 0;
    private static final int UNSCALED = 1;
    private static final int SCALE = 2;

    /** The rows that were left, and their groups. */
    final int[] otherRows = new int[Column.BATCH_ROWS];

    final int[] otherGroups = new int[Column.BATCH_ROWS];

    /** Returns the number of rows that it has left. */
    int add(Column decimals, int[] rows, int[] groups, int count, StateRows.State totals) {
        long[] words = totals.words();
        int others = 0;
        for (int i = 0; i < count; i++) {
            if (decimals.isNull(rows[i])) {
                continue;
            }
            long decimal = decimals.numbers[rows[i]];
            long unscaled = Compact.unscaled(decimal);
            int at = totals.start(groups[i]);
            long before = words[at + UNSCALED];
            long sum = before + unscaled;
            boolean fits = ((before ^ sum) & (unscaled ^ sum)) >= 0;
            if (fits && words[at + COUNT] > 0 && words[at + SCALE] == Compact.scale(decimal)) {
                words[at + COUNT]++;
                words[at + UNSCALED] = sum;
            } else {
                otherRows[others] = rows[i];
                otherGroups[others++] = groups[i];
            }
        }
        return others;
    }
}

package io.rondo.formats.file;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.BadValue;
import java.util.Arrays;

/** The bad rows of a batch that have not been dealt with yet. */
final class RowProblems implements BadRows {
    private final BadValue[] byRow = new BadValue[Column.BATCH_ROWS];
    private final int[] rows = new int[Column.BATCH_ROWS];
    private int count;

    @Override
    public void add(int row, BadValue problem) {
        if (byRow[row] == null) {
            byRow[row] = problem;
            rows[count++] = row;
        }
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** The first row with a value of several meanings, or null. It is not bad: the program must choose one. */
    BadRow firstAmbiguous() {
        BadRow first = null;
        for (int i = 0; i < count; i++) {
            if (byRow[rows[i]].isAmbiguous()) {
                first = BadRow.earlier(first, new BadRow(rows[i], byRow[rows[i]]));
            }
        }
        return first;
    }

    /** Leaves the bad rows out of a list, and returns its new length. */
    int removeFrom(int[] listed, int length) {
        int kept = 0;
        for (int i = 0; i < length; i++) {
            listed[kept] = listed[i];
            kept += byRow[listed[i]] == null ? 1 : 0;
        }
        return kept;
    }

    /** Passes on the bad rows in their order, and forgets them. */
    void drainTo(BadRows next) {
        int drained = count;
        count = 0;
        Arrays.sort(rows, 0, drained);
        for (int i = 0; i < drained; i++) {
            int row = rows[i];
            BadValue problem = byRow[row];
            byRow[row] = null;
            next.add(row, problem);
        }
    }

    /** Returns the first bad row, or null, and forgets all. */
    BadRow takeFirst() {
        if (count == 0) {
            return null;
        }
        int first = rows[0];
        for (int i = 1; i < count; i++) {
            first = Math.min(first, rows[i]);
        }
        BadRow bad = byRow[first].isAmbiguous() ? new BadRow(first, byRow[first]) : BadRow.alone(first, byRow[first]);
        drainTo((row, problem) -> {});
        return bad;
    }
}

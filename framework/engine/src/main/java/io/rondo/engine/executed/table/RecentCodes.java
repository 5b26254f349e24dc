package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import java.util.Arrays;

/**
 * Remembers the numbers that a table has given to compound keys, by the {@linkplain Column#codes dictionary codes} of their
 * components. The codes, side by side, are a key's index in an array. So a known key is neither hashed nor compared.
 *
 * <p>A code is only a hint. The object of each code is therefore kept, and all is forgotten when a code comes with another
 * object, as in the next row group. For one thread.
 */
final class RecentCodes {
    private static final int MAX_BITS = 16;

    /** It is left out for {@link #PAUSE} batches if it knew fewer than half of the rows in so many. */
    private static final int TRIAL = 256;

    private static final int PAUSE = 16 * TRIAL;

    /** By component and code. The length of a component's array is a power of two. */
    private final Object[][] objects;

    /** By index: a key's number plus 1, or 0. */
    private int[] numbers = {};

    /** By place in the batch's list. It is negative for a key with a null. */
    private final int[] indexes = new int[Column.BATCH_ROWS];

    // Of the rows that it does not know: the rows, their places in the batch's list, and their numbers.
    private final int[] otherRows = new int[Column.BATCH_ROWS];
    private final int[] otherPlaces = new int[Column.BATCH_ROWS];
    private final int[] otherNumbers = new int[Column.BATCH_ROWS];

    /** The batches of this trial; negative during a pause. */
    private int batches;

    /** The known rows of this trial, less the unknown ones. */
    private int balance;

    RecentCodes(int components) {
        this.objects = new Object[components][0];
    }

    /** Like {@link RecentStrings#find}, for the columns of a record. */
    void find(Column[] batch, int[] rows, int count, int[] found, RecentStrings.Search search) {
        if (++batches == TRIAL) {
            batches = balance < 0 ? -PAUSE : 0;
            balance = 0;
        }
        if (batches < 0 || !hasCodes(batch) || !(index(batch, rows, count) || restart(batch, rows, count))) {
            balance -= batches < 0 ? 0 : count;
            search.run(rows, count, found);
            return;
        }
        int others = 0;
        for (int i = 0; i < count; i++) {
            found[i] = indexes[i] < 0 ? -1 : numbers[indexes[i]] - 1;
            otherRows[others] = rows[i];
            otherPlaces[others] = i;
            others += found[i] >>> 31;
        }
        balance += count - 2 * others;
        if (others > 0) {
            search.run(otherRows, others, otherNumbers);
        }
        for (int i = 0; i < others; i++) {
            found[otherPlaces[i]] = otherNumbers[i];
            if (indexes[otherPlaces[i]] >= 0) {
                numbers[indexes[otherPlaces[i]]] = otherNumbers[i] + 1;
            }
        }
    }

    private boolean hasCodes(Column[] batch) {
        for (int i = 0; i < objects.length; i++) {
            if (batch[i].objects == null || batch[i].codes == null) {
                return false;
            }
        }
        return batch[objects.length] == null; // no record is null
    }

    /** Computes the indexes. Returns false if a code is too large, or stands for another object than before. */
    private boolean index(Column[] batch, int[] rows, int count) {
        Arrays.fill(indexes, 0, count, 0);
        for (int i = 0, shift = 0; i < objects.length; shift += Integer.numberOfTrailingZeros(objects[i++].length)) {
            if (!addCodes(batch[i], rows, count, objects[i], shift)) {
                return false;
            }
        }
        return true;
    }

    private boolean addCodes(Column column, int[] rows, int count, Object[] known, int shift) {
        for (int i = 0; i < count; i++) {
            Object value = column.objects[rows[i]];
            int code = (int) column.codes[rows[i]];
            if (value == null) {
                indexes[i] = -1;
            } else if (code < 0 || code >= known.length) {
                return false;
            } else if (known[code] == value) {
                indexes[i] |= code << shift;
            } else if (known[code] == null) {
                known[code] = value;
                indexes[i] |= code << shift;
            } else {
                return false;
            }
        }
        return true;
    }

    /** Forgets all, makes room for this batch's codes, and computes the indexes. Returns false if the codes are too many. */
    private boolean restart(Column[] batch, int[] rows, int count) {
        int[] bits = new int[objects.length];
        int sum = 0;
        for (int component = 0; component < bits.length; component++) {
            long codes = 0;
            for (int i = 0; i < count; i++) {
                codes |= batch[component].objects[rows[i]] == null ? 0 : batch[component].codes[rows[i]];
            }
            bits[component] = Long.SIZE - Long.numberOfLeadingZeros(codes);
            sum += bits[component];
        }
        if (sum > MAX_BITS) {
            return false;
        }
        Arrays.setAll(objects, component -> new Object[1 << bits[component]]);
        numbers = new int[1 << sum];
        return index(batch, rows, count);
    }

    void clear() {
        Arrays.fill(numbers, 0);
    }
}

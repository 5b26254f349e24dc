package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;

/**
 * Reads the strings of a large table into the cache, for a whole batch before any is used. Reaching one takes four cache
 * misses in a row: its row, the column, the string and its bytes. Short loops let the misses of many rows overlap.
 */
final class TextPrefetch {
    /** A table of fewer rows mostly stays in the cache. */
    static final int MIN_ROWS = 1 << 17;

    /** The sum of the characters that were read. Without it, the compiler would not read them. */
    @SuppressWarnings("unused")
    private static int touched;

    private TextPrefetch() {}

    /**
     * Leaves out the columns that do not begin with a string.
     *
     * @param rowOf has the table's row for each of the first {@code count} numbers; a negative number is read as 0
     */
    static void read(Column[] columns, int[] numbers, int count, int[] rowOf) {
        for (Column column : columns) {
            if (column != null && column.objects != null && column.objects[rowOf[0]] instanceof String) {
                touched = lastChars(column.objects, numbers, count, rowOf);
            }
        }
    }

    private static int lastChars(Object[] objects, int[] numbers, int count, int[] rowOf) {
        int[] rows = new int[count];
        for (int i = 0; i < count; i++) {
            rows[i] = rowOf[numbers[i] & ~(numbers[i] >> 31)];
        }
        Object[] found = new Object[count];
        for (int i = 0; i < count; i++) {
            found[i] = objects[rows[i]];
        }
        int sum = 0;
        for (Object value : found) {
            sum += value instanceof String text && !text.isEmpty() ? text.charAt(text.length() - 1) : 0;
        }
        return sum;
    }
}

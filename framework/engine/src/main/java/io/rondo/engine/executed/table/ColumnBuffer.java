package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import java.util.Arrays;

/**
 * Columns to which rows are appended. A column is made when the first rows that have it arrive; rows that lack it
 * have 0 there. For one thread, except that several may decode chunks into rows that exist already.
 */
public final class ColumnBuffer {
    final Column[] columns;
    private int size;
    private int capacity;
    private int[] range = {};

    public ColumnBuffer(int width, int capacity) {
        this.columns = new Column[width];
        this.capacity = capacity;
    }

    /** A buffer with this many rows, which are still to be filled. */
    public static ColumnBuffer ofSize(int width, int rows) {
        ColumnBuffer buffer = new ColumnBuffer(width, rows);
        buffer.extend(rows);
        return buffer;
    }

    /** The columns; their arrays may be replaced when rows are appended. */
    public Column[] columns() {
        return columns;
    }

    public int size() {
        return size;
    }

    /** Adds rows that the caller fills, and returns the first. */
    int extend(int count) {
        if (capacity - size < count) {
            capacity = Math.max(Math.addExact(size, count), capacity + capacity / 2);
            for (Column column : columns) {
                if (column != null) {
                    column.resize(capacity);
                }
            }
        }
        size += count;
        return size - count;
    }

    /** A column, which is made if it is not there yet. */
    synchronized Column column(int index, boolean numbers) {
        if (columns[index] == null) {
            columns[index] = numbers ? Column.ofNumbers(capacity) : Column.ofObjects(capacity);
        }
        return columns[index];
    }

    /** Which numbers of a column are null. Null if none has been so far, unless the array is needed now. */
    synchronized boolean[] nulls(int index, boolean needed) {
        Column column = column(index, true);
        if (needed && column.nulls == null) {
            column.nulls = new boolean[capacity];
        }
        return column.nulls;
    }

    /** Sets a range of rows that lack a column. */
    synchronized void fillMissing(int index, int from, int count) {
        if (columns[index] != null) {
            Arrays.fill(columns[index].numbers, from, from + count, 0);
        }
    }

    /** Appends the first {@code count} of the listed rows. */
    public void append(Column[] source, int[] rows, int count) {
        int at = extend(count);
        for (int i = 0; i < columns.length; i++) {
            if (source[i] == null) {
                fillMissing(i, at, count);
            } else if (source[i].numbers == null) {
                gather(source[i].objects, rows, count, column(i, false).objects, at);
            } else {
                gather(source[i].numbers, rows, count, column(i, true).numbers, at);
                gatherNulls(source[i].nulls, rows, count, columns[i], at);
            }
        }
    }

    /** Copies the first {@code count} of the listed rows to the listed places, which it has already. */
    void set(Column[] source, int[] rows, int[] places, int count) {
        for (int index = 0; index < columns.length; index++) {
            Column from = source[index];
            Column to = from == null ? columns[index] : column(index, from.numbers != null);
            for (int i = 0; to != null && i < count; i++) {
                if (to.numbers == null) {
                    to.objects[places[i]] = from.objects[rows[i]];
                } else if (from != null && from.isNull(rows[i])) {
                    to.setNull(places[i]);
                } else {
                    to.setNumber(places[i], from == null ? 0 : from.numbers[rows[i]]);
                }
            }
        }
    }

    /** Replaces its rows by a range of the source's, and returns its columns. */
    Column[] copyOf(Column[] source, int from, int count) {
        clear();
        range = range.length < count ? new int[count] : range;
        for (int i = 0; i < count; i++) {
            range[i] = from + i;
        }
        append(source, range, count);
        return columns;
    }

    private static void gather(long[] source, int[] rows, int count, long[] target, int at) {
        for (int i = 0; i < count; i++) {
            target[at + i] = source[rows[i]];
        }
    }

    private static void gather(Object[] source, int[] rows, int count, Object[] target, int at) {
        for (int i = 0; i < count; i++) {
            target[at + i] = source[rows[i]];
        }
    }

    private static void gatherNulls(boolean[] source, int[] rows, int count, Column target, int at) {
        if (target.nulls != null) {
            Arrays.fill(target.nulls, at, at + count, false);
        }
        for (int i = 0; source != null && i < count; i++) {
            if (source[rows[i]]) {
                target.setNull(at + i);
            }
        }
    }

    /** Removes all rows, and keeps the arrays. */
    public void clear() {
        for (Column column : columns) {
            if (column != null && column.objects != null) {
                Arrays.fill(column.objects, 0, size, null);
            }
        }
        size = 0;
    }
}

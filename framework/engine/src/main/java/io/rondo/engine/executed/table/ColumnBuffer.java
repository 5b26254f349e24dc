package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Columns to which rows are appended. A column is made when the first rows that have it arrive; rows that lack it
 * have 0 there. A column is compact if its first rows are, and as long as all others can be. For one thread, except that several may decode chunks into rows that exist already.
 */
public final class ColumnBuffer {
    private static final int MIN_REPACKED_BYTES = 1 << 16;

    /** Room after the last text, since short texts are read as whole words. */
    private static final int SPARE_BYTES = 16;

    final Column[] columns;
    private int size;
    private int capacity;
    private int[] range = {};

    /** Whether the forms of the columns are settled, since rows have been copied into them. */
    private boolean settled;

    /** By column: the length of its text at which {@link #set} next drops the bytes of replaced rows. */
    private int[] repackAt;

    /** Until it is cleared, it then takes rows only once, and leaves their texts in the bytes of their source. */
    boolean borrows;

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
            } else {
                append(i, source[i], rows, count, at);
            }
        }
        settled |= count > 0;
    }

    /** Fills the last rows of one column. The caller then {@linkplain #settle settles} the buffer. */
    void append(int index, Column given, int[] rows, int count, int at) {
        Column source = adapted(index, given, rows, count);
        Column target = columns[index];
        gather(source, rows, count, target, at);
        if (borrows) {
            target.packed = source.packed;
        } else if (target.compact == Compact.TEXT) {
            adoptText(source.packed.bytes, target, at, at + count);
        }
    }

    /** The same for the first rows of a compact column. Its texts follow each other, so they are copied in one piece. */
    void appendAdjacent(int index, Column given, int count, int at) {
        if (borrows
                || given.compact != Compact.TEXT
                || count == 0
                || columns[index] == null
                || columns[index].compact == null) {
            append(index, given, Column.ALL_ROWS, count, at);
            return;
        }
        Column target = columns[index];
        ByteOutput out = target.packed;
        int length = given.start(count - 1) + given.length(count - 1) - given.start(0);
        long shift = (long) (out.position - given.start(0)) << Integer.SIZE;
        for (int row = 0; row < count; row++) {
            target.numbers[at + row] = given.numbers[row] + shift;
        }
        gatherNulls(given.nulls, Column.ALL_ROWS, count, target, at);
        if (out.limit - out.position - SPARE_BYTES < length) {
            reserve(out, (long) out.position + Math.max(length, out.position / 4));
        }
        out.write(given.packed.bytes, given.start(0), length);
    }

    /** Makes room at once for a multiple of its rows and texts, since each growth leaves arrays behind. Not for objects. */
    public void reserveTimes(double factor) {
        capacity = Math.max(capacity, (int) (size * factor) + Column.BATCH_ROWS);
        for (Column column : columns) {
            if (column != null) {
                long[] numbers = SpareArrays.longs(capacity);
                System.arraycopy(column.numbers, 0, numbers, 0, size);
                column.numbers = numbers;
                column.nulls = column.nulls == null ? null : Arrays.copyOf(column.nulls, capacity);
                if (column.packed != null) {
                    reserve(column.packed, (long) (column.packed.position * factor));
                }
            }
        }
    }

    private static void reserve(ByteOutput out, long bytes) {
        if (bytes + SPARE_BYTES > out.limit) {
            byte[] larger = SpareArrays.bytes(Math.toIntExact(bytes + SPARE_BYTES));
            System.arraycopy(out.bytes, 0, larger, 0, out.position);
            out.bytes = larger;
            out.limit = out.bytes.length;
        }
    }

    /** The rows that it has room for. */
    public int capacity() {
        return capacity;
    }

    /** The bytes of its arrays, with their room for further rows. Objects do not count. */
    public long allocated() {
        long bytes = 0;
        for (Column column : columns) {
            bytes += column == null
                    ? 0
                    : (long) Long.BYTES * capacity + (column.packed == null ? 0 : column.packed.limit);
        }
        return bytes;
    }

    /** The bytes that its rows take in the arrays. Objects do not count. */
    public long bytes() {
        long bytes = 0;
        for (Column column : columns) {
            if (column != null) {
                bytes += (long) Long.BYTES * size + (column.packed == null ? 0 : column.packed.position);
            }
        }
        return bytes;
    }

    /** Estimates the memory of its objects from a sample of rows. An object that several of these share counts once. */
    long objectBytes() {
        int step = size / Column.BATCH_ROWS + 1;
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        long bytes = 0;
        for (Column column : columns) {
            for (int row = 0; column != null && column.objects != null && row < size; row += step) {
                Object value = column.objects[row];
                if (value != null && seen.add(value)) {
                    int content =
                            value instanceof String text ? text.length() : value instanceof byte[] raw ? raw.length : 0;
                    bytes += Schema.weigh("") + content;
                }
            }
        }
        return bytes * step;
    }

    void settle() {
        settled = true;
    }

    /** Gives the listed rows of a source and a column of the buffer the same form, and returns those rows. */
    private Column adapted(int index, Column source, int[] rows, int count) {
        Column own = columns[index];
        if (own == null || (!settled && own.compact != source.compact)) {
            columns[index] = source.alike(capacity);
        } else if (own.compact == null) {
            return source.asObjects(rows, count);
        } else if (source.compact == null) {
            Column converted = own.alike(source.capacity());
            if (own.compact.convert(source.objects, rows, 0, count, rows, converted)) {
                return converted;
            }
            columns[index] = own.asObjects(IntStream.range(0, size).toArray(), size);
        }
        return source;
    }

    /** Copies the bytes that a range of spans names into the column's own, and points the spans there. */
    private static void adoptText(byte[] bytes, Column column, int from, int to) {
        for (int row = from; column.nulls != null && row < to; row++) {
            column.numbers[row] &= (column.nulls[row] ? 1 : 0) - 1;
        }
        Texts.copy(bytes, column.numbers, from, to, column.packed);
    }

    /** Copies the first {@code count} of the listed rows to the listed places, which it has already. */
    void set(Column[] source, int[] rows, int[] places, int count) {
        for (int index = 0; index < columns.length && count > 0; index++) {
            Column from = source[index] == null ? null : adapted(index, source[index], rows, count);
            Column to = columns[index];
            if (from == null) {
                for (int i = 0; to != null && i < count; i++) {
                    to.numbers[places[i]] = 0;
                }
            } else {
                to.copy(from, rows, places, count);
            }
            if (to != null && to.compact == Compact.TEXT) {
                adoptText(from.packed.bytes, to, places, count);
                repackIfWasteful(index);
            }
        }
        settled |= count > 0;
    }

    private static void adoptText(byte[] bytes, Column column, int[] places, int count) {
        long[] spans = new long[count];
        for (int i = 0; i < count; i++) {
            spans[i] = column.numbers[places[i]] & (column.nulls != null && column.nulls[places[i]] ? 1 : 0) - 1;
        }
        Texts.copy(bytes, spans, 0, count, column.packed);
        for (int i = 0; i < count; i++) {
            column.numbers[places[i]] = spans[i];
        }
    }

    private void repackIfWasteful(int index) {
        Column column = columns[index];
        repackAt = repackAt == null ? new int[columns.length] : repackAt;
        if (column.packed.position > Math.max(repackAt[index], MIN_REPACKED_BYTES)) {
            long used = 0;
            for (int row = 0; row < size; row++) {
                used += column.length(row);
            }
            if (used < column.packed.position / 2) {
                byte[] bytes = column.packed.bytes;
                column.packed = new ByteOutput((int) (2 * used));
                adoptText(bytes, column, 0, size);
            }
            repackAt[index] = (int) Math.min(Integer.MAX_VALUE, 3L * column.packed.position / 2 + size);
        }
    }

    /** Replaces its rows by up to a batch of the source's, whose texts it borrows. Returns its columns. */
    Column[] borrow(Column[] source, int[] rows, int count) {
        clear();
        borrows = true;
        append(source, rows, count);
        return columns;
    }

    /** The same for a range of rows. */
    Column[] borrow(Column[] source, int from, int count) {
        range = range.length < count ? new int[count] : range;
        for (int i = 0; i < count; i++) {
            range[i] = from + i;
        }
        return borrow(source, range, count);
    }

    private static void gather(Column source, int[] rows, int count, Column target, int at) {
        if (Arrays.equals(rows, 0, count, Column.ALL_ROWS, 0, Math.min(count, Column.BATCH_ROWS))) {
            Object from = source.numbers == null ? source.objects : source.numbers;
            System.arraycopy(from, 0, source.numbers == null ? target.objects : target.numbers, at, count);
        } else if (source.numbers == null) {
            for (int i = 0; i < count; i++) {
                target.objects[at + i] = source.objects[rows[i]];
            }
        } else {
            for (int i = 0; i < count; i++) {
                target.numbers[at + i] = source.numbers[rows[i]];
            }
        }
        gatherNulls(source.nulls, rows, count, target, at);
    }

    private static void gatherNulls(boolean[] source, int[] rows, int count, Column target, int at) {
        if (target.nulls != null) {
            Arrays.fill(target.nulls, at, at + count, false);
        }
        int i = 0;
        for (; source != null && target.nulls == null && i < count; i++) {
            if (source[rows[i]]) {
                target.setNull(at + i);
            }
        }
        for (; source != null && i < count; i++) {
            target.nulls[at + i] = source[rows[i]];
        }
    }

    /** Removes all rows, and keeps the arrays. */
    public void clear() {
        for (Column column : columns) {
            if (column != null && column.objects != null) {
                Arrays.fill(column.objects, 0, size, null);
            } else if (column != null && column.packed != null) {
                column.packed = borrows ? new ByteOutput(0) : column.packed;
                column.packed.position = 0;
            }
        }
        borrows = false;
        size = 0;
        settled = false;
        repackAt = null;
    }
}

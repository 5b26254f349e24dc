package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Copies many short texts, whose lengths the processor cannot predict. */
public final class Texts {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** A text of up to this length is copied as four words, and the next text overwrites what is too much. */
    private static final int SHORT = 4 * Long.BYTES;

    /** A full batch of texts up to this length takes no more than a few megabytes. */
    private static final int LONG = 8 << 10;

    /** So many texts are first brought into the cache together, and are still in its first level when they are copied. */
    private static final int READ_AHEAD = 64;

    @SuppressWarnings("unused") // see Column.readAhead
    private static int touched;

    private Texts() {}

    /** Appends the texts of a range of {@linkplain Column#span spans} to another array, and points the spans there. */
    public static void copy(byte[] source, long[] spans, int from, int to, ByteOutput out) {
        for (int first = from; first < to; first += READ_AHEAD) {
            copySome(source, spans, first, Math.min(to, first + READ_AHEAD), out);
        }
    }

    private static void copySome(byte[] source, long[] spans, int from, int to, ByteOutput out) {
        long bytes = 0;
        int sum = 0;
        for (int i = from; i < to && source.length > 0; i++) {
            bytes += (int) spans[i];
            int start = (int) (spans[i] >>> Integer.SIZE);
            sum += source[Math.min(source.length - 1, start)]
                    + source[Math.min(source.length - 1, start + Math.max(SHORT - 1, (int) spans[i]))];
        }
        keep(sum);
        out.ensure(Math.toIntExact(bytes + SHORT));
        byte[] target = out.bytes;
        int at = out.position;
        for (int i = from; i < to; i++) {
            int start = (int) (spans[i] >>> Integer.SIZE);
            int length = (int) spans[i];
            if (length <= SHORT && start <= source.length - SHORT) {
                LONGS.set(target, at, (long) LONGS.get(source, start));
                LONGS.set(target, at + 8, (long) LONGS.get(source, start + 8));
                LONGS.set(target, at + 16, (long) LONGS.get(source, start + 16));
                LONGS.set(target, at + 24, (long) LONGS.get(source, start + 24));
            } else if (length > 0) {
                System.arraycopy(source, start, target, at, length);
            }
            spans[i] = Column.span(at, at + length);
            at += length;
        }
        out.position = at;
    }

    /** Brings the beginnings of the listed texts into the cache. A span of a null row may point anywhere. */
    public static void readAhead(Column texts, int[] rows, int count) {
        byte[] bytes = texts.packed.bytes;
        int sum = 0;
        for (int i = 0; i < count && bytes.length > 0; i++) {
            sum += bytes[Math.min(bytes.length - 1, texts.start(rows[i]) & Integer.MAX_VALUE)];
        }
        keep(sum);
    }

    /**
     * The length of all long texts and byte arrays in a part of a list of rows. Some columns may be missing.
     *
     * @param rows null for the list of all rows
     */
    public static long bytesOfLong(Column[] columns, int[] rows, int from, int to) {
        long bytes = 0;
        for (Column column : columns) {
            boolean varies = column != null && (column.objects != null || column.compact == Compact.TEXT);
            for (int i = from; varies && i < to; i++) {
                int length = length(column, rows == null ? i : rows[i]);
                bytes += length > LONG ? length : 0;
            }
        }
        return bytes;
    }

    private static int length(Column column, int row) {
        if (column.objects == null) {
            return column.isNull(row) ? 0 : column.length(row);
        }
        return length(column.objects[row]);
    }

    /** That of a string or a byte array, and 0 for anything else. */
    public static int length(Object value) {
        return value instanceof String text ? text.length() : value instanceof byte[] array ? array.length : 0;
    }

    private static void keep(int sum) {
        if (sum == Integer.MIN_VALUE) { // hardly ever, so that the threads do not compete for the field
            touched = sum;
        }
    }

    /**
     * Replaces each span by the text itself, and returns true, if no text has more than seven bytes. Most encoded numbers
     * are that short. Fetching a row then misses the cache once and not twice. The lowest byte of the word is the length,
     * the text follows, and the bytes above the text mean nothing.
     */
    public static boolean inline(Column texts, int size) {
        for (int from = 0; from < size; from += Column.BATCH_ROWS) {
            if (!fitInline(texts, from, Math.min(size, from + Column.BATCH_ROWS))) {
                return false;
            }
        }
        texts.packed.ensure(Long.BYTES);
        for (int from = 0; from < size; from += Column.BATCH_ROWS) {
            inline(texts, from, Math.min(size, from + Column.BATCH_ROWS));
        }
        return true;
    }

    private static void inline(Column texts, int from, int to) {
        byte[] bytes = texts.packed.bytes;
        for (int row = from; row < to; row++) {
            texts.numbers[row] = (long) LONGS.get(bytes, texts.start(row)) << Byte.SIZE | texts.length(row);
        }
    }

    private static boolean fitInline(Column texts, int from, int to) {
        int lengths = 0;
        for (int row = from; row < to; row++) {
            lengths |= texts.length(row);
        }
        return lengths < Long.BYTES;
    }

    /** Gives the first rows, which were copied from an {@linkplain #inline inlined} column, bytes and spans again. */
    public static void expand(Column texts, int count) {
        ByteOutput out = texts.packed;
        out.position = 0;
        out.ensure(Long.BYTES * count + SHORT);
        int at = 0;
        for (int row = 0; row < count; row++) {
            int end = at + (byte) texts.numbers[row];
            LONGS.set(out.bytes, at, texts.numbers[row] >>> Byte.SIZE);
            texts.numbers[row] = Column.span(at, end);
            at = end;
        }
        out.position = at;
    }
}

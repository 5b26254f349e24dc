package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Copies many short texts, whose lengths the processor cannot predict. */
public final class Texts {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** A text of up to this length is copied as four words, and the next text overwrites what is too much. */
    private static final int SHORT = 4 * Long.BYTES;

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
        if (sum == Integer.MIN_VALUE) { // hardly ever, so that the threads do not compete for the field
            touched = sum;
        }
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
}

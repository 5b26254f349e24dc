package io.rondo.formats.parquet.write;

import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Parquet's hybrid of runs and bit-packing, for levels and for the numbers of a dictionary's entries. */
final class RunsAndBits {
    static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** Up to this width, half a group lies within a word, at whichever bit of a byte it begins. */
    private static final int MAX_NARROW = 16;
    /** Values are packed in groups of this many. */
    private static final int GROUP = 8;
    /** This many groups have a header of one byte. */
    private static final int MAX_PACKED = 63 * GROUP;
    /** A run with its header, and the header of the groups after it, take about this many bits. */
    private static final int RUN_BITS = 32;

    private RunsAndBits() {}

    /** The bits for each value from 0 to {@code max}. At least one, since some readers need that. */
    static int width(int max) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(max | 1);
    }

    /** Only the last group may be incomplete, so a run is looked for only where a group would begin. */
    static void encode(int[] values, int count, int width, ByteOutput out) {
        int shortestRun = Math.max(GROUP, RUN_BITS / width);
        int written = 0;
        int at = 0;
        while (at + shortestRun <= count) {
            int end = at;
            if (values[at] == values[at + shortestRun - 1]) {
                while (end < count && values[end] == values[at]) {
                    end++;
                }
            }
            if (end - at >= shortestRun) {
                groups(values, written, at, width, out);
                run(values[at], end - at, width, out);
                written = end;
                at = end;
            } else {
                at += GROUP;
            }
        }
        groups(values, written, count, width, out);
    }

    static void run(int value, int count, int width, ByteOutput out) {
        out.writeLength(count << 1);
        for (int bit = 0; bit < width; bit += Byte.SIZE) {
            out.writeByte(value >>> bit);
        }
    }

    private static void groups(int[] values, int from, int to, int width, ByteOutput out) {
        for (int start = from; start < to; start += MAX_PACKED) {
            int end = Math.min(to, start + MAX_PACKED);
            out.writeByte((end - start + GROUP - 1) / GROUP << 1 | 1);
            pack(values, start, end, width, out);
        }
    }

    /** Packs values, the first into the lowest bits, and fills the last group with zeros. */
    static void pack(int[] values, int from, int to, int width, ByteOutput out) {
        int length = (to - from + GROUP - 1) / GROUP * width;
        out.ensure(length + Long.BYTES);
        byte[] bytes = out.bytes;
        int groups = width <= MAX_NARROW ? (to - from) / GROUP : 0;
        packNarrow(values, from, groups, width, bytes, out.position);
        int at = out.position + groups * width;
        long pending = 0;
        int bits = 0;
        for (int i = from + groups * GROUP; i < to; i++) {
            pending |= (long) values[i] << bits;
            bits += width;
            if (bits >= Integer.SIZE) {
                INTS.set(bytes, at, (int) pending);
                at += Integer.BYTES;
                pending >>>= Integer.SIZE;
                bits -= Integer.SIZE;
            }
        }
        out.position += length;
        for (; at < out.position; pending >>>= Byte.SIZE) {
            bytes[at++] = (byte) pending;
        }
    }

    /** Writes each half of a group as a word, whose excess the next overwrites. An odd width makes them share a byte. */
    private static void packNarrow(int[] values, int from, int groups, int width, byte[] bytes, int start) {
        int halfBytes = width / 2;
        int halfBits = width % 2 * 4;
        long shared = (1L << halfBits) - 1;
        for (int i = from, at = start, end = from + groups * GROUP; i < end; i += GROUP, at += width) {
            long low = half(values, i, width);
            LONGS.set(bytes, at, low);
            LONGS.set(
                    bytes,
                    at + halfBytes,
                    half(values, i + GROUP / 2, width) << halfBits | low >>> Byte.SIZE * halfBytes & shared);
        }
    }

    private static long half(int[] values, int at, int width) {
        return values[at]
                | (long) values[at + 1] << width
                | (values[at + 2] | (long) values[at + 3] << width) << 2 * width;
    }
}

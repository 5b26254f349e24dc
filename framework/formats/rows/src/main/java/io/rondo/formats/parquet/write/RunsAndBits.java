package io.rondo.formats.parquet.write;

import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Parquet's hybrid of runs and bit-packing, for levels and for the numbers of a dictionary's entries. */
final class RunsAndBits {
    static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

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
        out.ensure(length);
        byte[] bytes = out.bytes;
        int at = out.position;
        long pending = 0;
        int bits = 0;
        for (int i = from; i < to; i++) {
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
}

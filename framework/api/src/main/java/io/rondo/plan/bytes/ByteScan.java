package io.rondo.plan.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Looks at eight bytes at a time. The last word of a range is masked: a loop over its bytes would end after a
 * different number of them for each record, which the processor cannot predict.
 */
public final class ByteScan {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private ByteScan() {}

    /** Eight bytes, with the first as the lowest. */
    public static long word(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    /** Zero to seven bytes, with the first as the lowest. The other bytes of the result are 0. */
    public static long partialWord(byte[] bytes, int at, int count) {
        long mask = (1L << Byte.SIZE * count) - 1;
        int last = bytes.length - Long.BYTES;
        if (at <= last) {
            return word(bytes, at) & mask;
        }
        return last >= 0 ? word(bytes, last) >>> Byte.SIZE * (at - last) & mask : ofShortArray(bytes, at) & mask;
    }

    private static long ofShortArray(byte[] bytes, int at) {
        long word = 0;
        for (int i = bytes.length - 1; i >= at; i--) {
            word = word << Byte.SIZE | bytes[i] & 0xFF;
        }
        return word;
    }

    /** Whether all bytes from {@code from} (inclusive) to {@code to} (exclusive) are below 128. */
    public static boolean isAscii(byte[] bytes, int from, int to) {
        long all = 0;
        int at = from;
        for (; to - at >= Long.BYTES; at += Long.BYTES) {
            all |= word(bytes, at);
        }
        return ((all | partialWord(bytes, at, to - at)) & HIGH_BITS) == 0;
    }

    /** The first position of a byte above 127 from {@code from} (inclusive) to {@code to} (exclusive), or {@code to}. */
    static int endOfAscii(byte[] bytes, int from, int to) {
        int at = from;
        for (; to - at >= Long.BYTES; at += Long.BYTES) {
            long high = word(bytes, at) & HIGH_BITS;
            if (high != 0) {
                return at + (Long.numberOfTrailingZeros(high) >>> 3);
            }
        }
        return Math.min(to, at + (Long.numberOfTrailingZeros(partialWord(bytes, at, to - at) & HIGH_BITS) >>> 3));
    }

    /**
     * The first position of a character from {@code from} (inclusive) to {@code to} (exclusive), or -1.
     *
     * @param wanted an ASCII character other than 0
     */
    public static int indexOf(char wanted, byte[] bytes, int from, int to) {
        long pattern = wanted * LOW_BITS;
        int at = from;
        for (; to - at >= Long.BYTES; at += Long.BYTES) {
            long found = zeroBytes(word(bytes, at) ^ pattern);
            if (found != 0) {
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
        long found = zeroBytes(partialWord(bytes, at, to - at) ^ pattern);
        return found == 0 ? -1 : at + (Long.numberOfTrailingZeros(found) >>> 3);
    }

    /**
     * The first position of an LF or a CR, or -1, at the cost of a search for one character. An exclusive or with 15
     * turns the bytes 10 to 15 into those below 6, which Mycroft's test finds as it finds zeros. Tabs are not among them,
     * and the four others are rare.
     */
    public static int indexOfLineEnd(byte[] bytes, int from, int to) {
        int at = from;
        while (to - at >= Long.BYTES) {
            long word = word(bytes, at) ^ 15 * LOW_BITS;
            long found = word - 6 * LOW_BITS & ~word & HIGH_BITS;
            if (found == 0) {
                at += Long.BYTES;
            } else {
                at += Long.numberOfTrailingZeros(found) >>> 3;
                if (isLineEnd(bytes[at])) {
                    return at;
                }
                at++;
            }
        }
        for (; at < to; at++) { // once for a buffer, and not for each line
            if (isLineEnd(bytes[at])) {
                return at;
            }
        }
        return -1;
    }

    private static boolean isLineEnd(byte character) {
        return character == '\n' || character == '\r';
    }

    /** The lowest bit of the result is in the word's first byte that is 0 (Mycroft's test). */
    private static long zeroBytes(long word) {
        return word - LOW_BITS & ~word & HIGH_BITS;
    }

    /** Whether two ranges of one length have the same bytes. */
    public static boolean equal(byte[] one, int oneAt, byte[] other, int otherAt, int length) {
        return length < Long.BYTES
                ? partialWord(one, oneAt, length) == partialWord(other, otherAt, length)
                : Arrays.equals(one, oneAt, oneAt + length, other, otherAt, otherAt + length);
    }
}

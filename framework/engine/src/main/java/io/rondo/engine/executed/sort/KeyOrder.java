package io.rondo.engine.executed.sort;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Compares keys by their unsigned bytes, with a cached prefix of eight. */
public final class KeyOrder {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private KeyOrder() {}

    /** The eight bytes from {@code depth} on, padded with zeros; to be compared as unsigned. */
    public static long prefix(byte[] bytes, int offset, int length, int depth) {
        int left = length - depth;
        int at = offset + depth;
        if (left >= 8) {
            return (long) LONGS.get(bytes, at);
        }
        if (left <= 0) {
            return 0;
        }
        if (at + 8 <= bytes.length) {
            return (long) LONGS.get(bytes, at) & -1L << 8 * (8 - left);
        }
        long prefix = 0;
        for (int i = 0; i < left; i++) {
            prefix |= (bytes[at + i] & 0xFFL) << 56 - 8 * i;
        }
        return prefix;
    }

    /** The number of bytes that two keys share, or -1 if they are equal. Quicker than the JDK's for short keys. */
    public static int mismatch(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
        int common = Math.min(aLength, bLength);
        if (Math.min(a.length - aOffset, b.length - bOffset) - Long.BYTES < common) {
            return Arrays.mismatch(a, aOffset, aOffset + aLength, b, bOffset, bOffset + bLength);
        }
        int shared = 0;
        for (long different = 0; different == 0 && shared < common; ) {
            different = (long) LONGS.get(a, aOffset + shared) ^ (long) LONGS.get(b, bOffset + shared);
            shared += Long.numberOfLeadingZeros(different) / Byte.SIZE;
        }
        return shared < common ? shared : aLength == bLength ? -1 : common;
    }
}

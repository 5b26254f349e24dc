package io.rondo.base.checksum;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes CRC32C checksums, and combines the checksums of two pieces into the checksum of their concatenation. */
public final class Crc32c {
    /** The Castagnoli polynomial with its bits reversed: the highest bit is the coefficient of x^0. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int ONE = 1 << 31;
    /** {@code SQUARES[i]} is x^(2^i) modulo the polynomial. */
    private static final int[] SQUARES = new int[Long.SIZE + 3];

    static {
        SQUARES[0] = 1 << 30;
        for (int i = 1; i < SQUARES.length; i++) {
            SQUARES[i] = product(SQUARES[i - 1], SQUARES[i - 1]);
        }
    }

    private Crc32c() {}

    public static int of(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Returns the checksum of the buffer's remaining bytes; the buffer's position does not change. */
    public static int of(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    /**
     * Returns the checksum of the concatenation of two pieces, computed from their checksums. The algorithm is that
     * of zlib's {@code crc32_combine}: appended bytes multiply the polynomial of the first piece by a power of x.
     */
    public static int combine(int first, int second, long secondLength) {
        return product(power(secondLength), first) ^ second;
    }

    /** Returns x^(8 * bytes) modulo the polynomial. */
    private static int power(long bytes) {
        int power = ONE;
        int square = 3;
        for (long left = bytes; left != 0; left >>>= 1) {
            if ((left & 1) != 0) {
                power = product(SQUARES[square], power);
            }
            square++;
        }
        return power;
    }

    /** Multiplies two polynomials modulo {@link #POLYNOMIAL}. */
    private static int product(int a, int b) {
        int product = 0;
        int factor = b;
        for (int left = a; left != 0; left <<= 1) {
            if (left < 0) {
                product ^= factor;
            }
            factor = (factor & 1) != 0 ? factor >>> 1 ^ POLYNOMIAL : factor >>> 1;
        }
        return product;
    }
}

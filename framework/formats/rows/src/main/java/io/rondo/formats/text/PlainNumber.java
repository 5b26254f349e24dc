package io.rondo.formats.text;

import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.row.Losses;
import io.rondo.plan.bytes.ByteScan;
import java.math.BigDecimal;

/** The last number that was read from a text such as -12.5: an optional minus, digits, and at most one point. */
final class PlainNumber {
    /** Ten to this power, times five, still fits a long. */
    private static final int MAX_SCALE = 18;

    /** Any digit may be appended to a number up to this. */
    private static final long MAX_PREFIX = (Long.MAX_VALUE - 9) / 10;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_NIBBLES = 0xF0F0F0F0F0F0F0F0L;

    /** After the exclusive or that turns digits into their values, points and commas have this bit, and no digit. */
    private static final long POINT_BITS = 0x10 * EACH_BYTE;

    private static final int FRACTION_BITS = 52;
    private static final long HIDDEN_BIT = 1L << FRACTION_BITS;
    private static final long MAX_EXACT_DOUBLE = 1L << 53;
    private static final long MAX_EXACT_FLOAT = 1L << 24;
    private static final int MAX_EXACT_FLOAT_POWER = 10;
    private static final double[] POWERS_OF_TEN = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18
    };

    private final char mark;
    private final boolean takesCodes;
    private boolean negative;
    private long digits;
    private int scale;

    /**
     * @param mark what is read as the point: a point or a comma
     * @param takesCodes whether a zero may stand before another digit
     */
    PlainNumber(char mark, boolean takesCodes) {
        this.mark = mark;
        this.takesCodes = takesCodes;
    }

    /** Whether a text is one to eight digits. The array must go on for eight bytes after the text. */
    static boolean isFewDigits(byte[] bytes, int start, int end) {
        int length = end - start;
        long word = (ByteScan.word(bytes, start) ^ '0' * EACH_BYTE) << (Long.SIZE - Byte.SIZE * length);
        return length > 0 && length <= Long.BYTES && areDigits(word);
    }

    /** Whether each byte is from 0 to 9: adding 6 takes any larger one into the high nibble. */
    static boolean areDigits(long word) {
        return ((word | word + 6 * EACH_BYTE) & HIGH_NIBBLES) == 0;
    }

    /** Returns false if the text has another form. The array must go on for eight bytes after the text. */
    boolean read(byte[] bytes, int start, int end) {
        negative = bytes[start] == '-';
        int first = negative ? start + 1 : start;
        int length = end - first;
        if (!takesCodes && bytes[first] == '0' && length > 1 && bytes[first + 1] != mark) {
            return false;
        }
        return length <= Long.BYTES
                ? length > 0 && readWord(ByteScan.word(bytes, first), length)
                : readBytes(bytes, first, end);
    }

    /**
     * Reads up to eight characters without a loop. They are moved to the word's high end, which gives them leading
     * zeros, and those before the point move up to close its gap. Three multiplications then join neighbouring digits
     * to pairs, pairs to fours, and fours to the number.
     */
    private boolean readWord(long text, int length) {
        long word = (text ^ '0' * EACH_BYTE) << (Long.SIZE - Byte.SIZE * length);
        long points = word & POINT_BITS;
        scale = 0;
        if (points != 0) {
            int shift = Long.numberOfTrailingZeros(points) & -Byte.SIZE;
            if ((word >>> shift & 0xFF) != (mark ^ '0') || length == 1) {
                return false;
            }
            word = (word & ~0xFFL << shift) | (word & (1L << shift) - 1) << Byte.SIZE;
            scale = Long.BYTES - 1 - (shift >>> 3);
        }
        boolean onlyDigits = areDigits(word);
        word = (word * 10 + (word >>> 8)) & 0x00FF00FF00FF00FFL;
        word = (word * 100 + (word >>> 16)) & 0x0000FFFF0000FFFFL;
        digits = (word * 10_000 + (word >>> 32)) & 0xFFFFFFFFL;
        return onlyDigits;
    }

    private boolean readBytes(byte[] bytes, int start, int end) {
        long value = 0;
        int point = -1;
        for (int at = start; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit >= 0 && digit <= 9 && value <= MAX_PREFIX) {
                value = value * 10 + digit;
            } else if (bytes[at] == mark && point < 0) {
                point = at;
            } else {
                return false;
            }
        }
        digits = value;
        scale = point < 0 ? 0 : end - point - 1;
        return scale <= MAX_SCALE;
    }

    /** Whether the number has no decimals, and a magnitude of at most {@code max}. */
    boolean isWhole(long max) {
        return scale == 0 && digits <= max;
    }

    /** Whether a double surely keeps the digits: there are at most 17, and at most 15 before the point. */
    boolean suitsDouble() {
        return digits < (scale == 0 ? 1e15 : scale == 1 ? 1e16 : 1e17);
    }

    /** Whether the double that was made of the number has other digits. It has not if there are at most 15. */
    boolean isRounded(double value) {
        return digits >= 1e15 && Losses.rounds(toDecimal(), value);
    }

    boolean hasDecimals() {
        return scale > 0;
    }

    /** Whether the point might as well group digits, as in 1.234. */
    boolean mayBeGrouped() {
        return scale == 3 && digits >= 1_000 && digits < 1_000_000;
    }

    /** The digits without the point. */
    long unscaled() {
        return negative ? -digits : digits;
    }

    /** As {@link Compact#decimal}. */
    long toCompact() {
        return Compact.decimal(unscaled(), scale);
    }

    BigDecimal toDecimal() {
        return BigDecimal.valueOf(unscaled(), scale);
    }

    /**
     * The nearest double, or NaN if it takes more work to find. If digits and power of ten are both exact as doubles,
     * their quotient is rounded correctly.
     */
    double toDouble() {
        double quotient = (double) digits / POWERS_OF_TEN[scale];
        double magnitude = digits <= MAX_EXACT_DOUBLE ? quotient : corrected(quotient);
        return negative ? -magnitude : magnitude;
    }

    /**
     * Corrects a quotient whose digits were rounded too, as those of a double that was printed in full are. It is
     * {@code mantissa / 2^shift}, and at most two steps off. So {@code digits * 2^shift - mantissa * 10^scale} is at
     * most twice the power of ten, and comes out exactly although both products overflow. Gives NaN for a tie, next to
     * a power of two, where the steps change their size, and for a number too large to have a fraction.
     */
    private double corrected(double quotient) {
        int shift = FRACTION_BITS - Math.getExponent(quotient);
        if (shift < 0) {
            return Double.NaN;
        }
        long bits = Double.doubleToRawLongBits(quotient);
        long mantissa = (bits & HIDDEN_BIT - 1) | HIDDEN_BIT;
        long power = (long) POWERS_OF_TEN[scale];
        long error = (digits << shift) - mantissa * power;
        long steps = Math.floorDiv(2 * error + power, 2 * power);
        boolean tie = 2 * error + power == steps * 2 * power;
        boolean sameStep = mantissa + steps > HIDDEN_BIT && mantissa + steps < 2 * HIDDEN_BIT;
        return sameStep && !tie ? Double.longBitsToDouble(bits + steps) : Double.NaN;
    }

    /** Whether digits and power of ten are both exact as floats. */
    boolean isShortFloat() {
        return digits <= MAX_EXACT_FLOAT && scale <= MAX_EXACT_FLOAT_POWER;
    }

    float toFloat() {
        float magnitude = (float) digits / (float) POWERS_OF_TEN[scale];
        return negative ? -magnitude : magnitude;
    }
}

package io.rondo.engine.data.batch;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;

/**
 * Arithmetic of {@link BigDecimal} on {@linkplain Compact#DECIMAL compact} columns. Each operation is a loop over the
 * unscaled values of a batch, which share one scale, and gives the digits and the scale that {@code BigDecimal} gives. A bound
 * on the bits of each result rules out an overflow beforehand. For one thread.
 */
public abstract class DecimalFormula {
    private static final int MAX_BITS = Long.SIZE - 2;
    private static final int MAX_DIGITS = 18;

    /** By the position in the list of rows. */
    final long[] unscaled = new long[Column.BATCH_ROWS];

    int scale;

    /** No magnitude exceeds two to this power. */
    int bits;

    private DecimalFormula() {}

    /** Returns false if {@code BigDecimal} has to do it: for a null, mixed scales, or too many digits. */
    abstract boolean compute(Column[] columns, int[] rows, int count);

    /** Fills the listed rows of a compact column. Returns false if the batch needs {@code BigDecimal} itself. */
    public final boolean evaluate(Column[] columns, int[] rows, int count, Column target) {
        if (!compute(columns, rows, count) || Compact.decimal(1L << bits, scale) == Compact.UNFIT) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            target.numbers[rows[i]] = unscaled[i] << Compact.SCALE_BITS | scale;
        }
        return true;
    }

    private static int bitsOf(long magnitudes) {
        return Long.SIZE - Long.numberOfLeadingZeros(magnitudes);
    }

    private static long magnitude(long number) {
        return number ^ number >> (Long.SIZE - 1);
    }

    /** Too large for any result if the power does not fit a long. */
    private static long tenTo(int power) {
        return power > MAX_DIGITS ? Long.MAX_VALUE : (long) Math.pow(10, power);
    }

    /** The values of a column of decimals, or of whole numbers. */
    public static DecimalFormula column(int index) {
        return new DecimalFormula() {
            @Override
            boolean compute(Column[] columns, int[] rows, int count) {
                Column column = columns[index];
                if (column.numbers == null || column.hasNull(rows, count)) {
                    return false;
                }
                long[] numbers = column.numbers;
                int shift = column.compact == null ? 0 : Compact.SCALE_BITS;
                long first = numbers[rows[0]];
                long differences = 0;
                long magnitudes = 0;
                for (int i = 0; i < count; i++) {
                    long number = numbers[rows[i]];
                    unscaled[i] = number >> shift;
                    differences |= number ^ first;
                    magnitudes |= magnitude(number);
                }
                scale = shift == 0 ? 0 : Compact.scale(first);
                bits = bitsOf(magnitudes >> shift);
                return bits <= MAX_BITS && (shift == 0 || Compact.scale(differences) == 0);
            }
        };
    }

    public static DecimalFormula constant(BigDecimal value) {
        DecimalFormula constant = new DecimalFormula() {
            @Override
            boolean compute(Column[] columns, int[] rows, int count) {
                return bits <= MAX_BITS && scale >= 0 && scale <= MAX_DIGITS;
            }
        };
        constant.scale = value.scale();
        constant.bits = value.unscaledValue().bitLength();
        Arrays.fill(constant.unscaled, value.unscaledValue().longValue());
        return constant;
    }

    public DecimalFormula multiply(DecimalFormula right) {
        DecimalFormula left = this;
        return new DecimalFormula() {
            @Override
            boolean compute(Column[] columns, int[] rows, int count) {
                if (!left.compute(columns, rows, count) || !right.compute(columns, rows, count)) {
                    return false;
                }
                for (int i = 0; i < count; i++) {
                    unscaled[i] = left.unscaled[i] * right.unscaled[i];
                }
                scale = left.scale + right.scale;
                bits = left.bits + right.bits;
                return bits <= MAX_BITS;
            }
        };
    }

    /** @param sign 1 to add, and -1 to subtract */
    public DecimalFormula add(DecimalFormula right, int sign) {
        DecimalFormula left = this;
        return new DecimalFormula() {
            @Override
            boolean compute(Column[] columns, int[] rows, int count) {
                if (!left.compute(columns, rows, count) || !right.compute(columns, rows, count)) {
                    return false;
                }
                scale = Math.max(left.scale, right.scale);
                long leftFactor = tenTo(scale - left.scale);
                long rightFactor = tenTo(scale - right.scale);
                long signed = sign * rightFactor;
                for (int i = 0; i < count; i++) {
                    unscaled[i] = left.unscaled[i] * leftFactor + right.unscaled[i] * signed;
                }
                bits = 1 + Math.max(left.bits + bitsOf(leftFactor - 1), right.bits + bitsOf(rightFactor - 1));
                return bits <= MAX_BITS;
            }
        };
    }

    /** As {@link BigDecimal#divide(BigDecimal, int, RoundingMode)}. */
    public DecimalFormula divide(DecimalFormula right, int resultScale, RoundingMode mode) {
        DecimalFormula left = this;
        return new DecimalFormula() {
            @Override
            boolean compute(Column[] columns, int[] rows, int count) {
                if (resultScale < 0
                        || resultScale > MAX_DIGITS
                        || !left.compute(columns, rows, count)
                        || !right.compute(columns, rows, count)) {
                    return false;
                }
                scale = resultScale;
                int zeros = scale + right.scale - left.scale;
                long leftFactor = tenTo(Math.max(0, zeros));
                long rightFactor = tenTo(Math.max(0, -zeros));
                if (left.bits + bitsOf(leftFactor - 1) > MAX_BITS || right.bits + bitsOf(rightFactor - 1) > MAX_BITS) {
                    return false;
                }
                long magnitudes = 0;
                for (int i = 0; i < count; i++) {
                    long dividend = left.unscaled[i] * leftFactor;
                    long divisor = right.unscaled[i] * rightFactor;
                    if (divisor == 0 || (mode == RoundingMode.UNNECESSARY && dividend % divisor != 0)) {
                        return false;
                    }
                    unscaled[i] = quotient(dividend, divisor, mode);
                    magnitudes |= magnitude(unscaled[i]);
                }
                bits = bitsOf(magnitudes);
                return bits <= MAX_BITS;
            }
        };
    }

    private static long quotient(long dividend, long divisor, RoundingMode mode) {
        long quotient = dividend / divisor;
        long rest = Math.abs(dividend - quotient * divisor);
        long beyondHalf = 2 * rest - Math.abs(divisor);
        int sign = (dividend ^ divisor) < 0 ? -1 : 1;
        boolean awayFromZero = switch (mode) {
            case UP -> true;
            case DOWN, UNNECESSARY -> false;
            case CEILING -> sign > 0;
            case FLOOR -> sign < 0;
            case HALF_UP -> beyondHalf >= 0;
            case HALF_DOWN -> beyondHalf > 0;
            case HALF_EVEN -> beyondHalf + (quotient & 1) > 0;
        };
        return rest != 0 && awayFromZero ? quotient + sign : quotient;
    }
}

package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;

/**
 * Encodes the sign, the exponent of the first digit, the digits without trailing zeros, and the scale. So numbers are
 * ordered by value, and 2.0 and 2.00 are neighbours. In negative numbers everything between the sign and the scale is
 * inverted.
 *
 * @param byValue whether the scale is the {@link Decimals#canonicalScale}, so that 2.0 and 2.00 are equal
 */
record BigDecimalCodec(boolean byValue) implements Codec<BigDecimal> {
    static final BigDecimalCodec EXACT = new BigDecimalCodec(false);
    static final BigDecimalCodec BY_VALUE = new BigDecimalCodec(true);

    private static final byte END = 0;
    /** This many digits always fit a long, whose text is made much faster than that of a BigInteger. */
    private static final int LONG_DIGITS = 18;

    @Override
    public void write(BigDecimal value, ByteOutput out) {
        int sign = value.signum();
        out.writeByte(sign + 1);
        long shortestScale = 0;
        if (sign != 0) {
            String digits = value.precision() <= LONG_DIGITS
                    ? Long.toString(Math.abs(value.unscaledValue().longValue()))
                    : value.unscaledValue().abs().toString();
            int length = digits.length();
            while (digits.charAt(length - 1) == '0') {
                length--;
            }
            long power = (long) digits.length() - value.scale();
            shortestScale = length - power;
            ScalarCodecs.LONG.write(sign < 0 ? ~power : power, out);
            int flip = sign < 0 ? 0xFF : 0;
            for (int i = 0; i < length; i++) {
                out.writeByte(digits.charAt(i) ^ flip);
            }
            out.writeByte(END ^ flip);
        }
        ScalarCodecs.LONG.write(byValue ? Decimals.canonicalScale(shortestScale) : value.scale(), out);
    }

    @Override
    public BigDecimal read(ByteInput in) {
        int sign = in.bytes[in.position++] - 1;
        BigDecimal shortest = BigDecimal.ZERO;
        if (sign != 0) {
            long power = ScalarCodecs.LONG.read(in);
            int flip = sign < 0 ? 0xFF : 0;
            int length = 0;
            while (in.bytes[in.position + length] != (byte) (END ^ flip)) {
                length++;
            }
            char[] digits = new char[length];
            for (int i = 0; i < length; i++) {
                digits[i] = (char) ((in.bytes[in.position + i] ^ flip) & 0xFF);
            }
            in.position += length + 1;
            BigDecimal size =
                    new BigDecimal(digits).scaleByPowerOfTen(Math.toIntExact((sign < 0 ? ~power : power) - length));
            shortest = sign < 0 ? size.negate() : size;
        }
        return shortest.setScale(Math.toIntExact(ScalarCodecs.LONG.read(in)));
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public String name() {
        return "big-decimal";
    }
}

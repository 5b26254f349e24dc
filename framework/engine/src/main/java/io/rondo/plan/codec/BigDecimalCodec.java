package io.rondo.plan.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/**
 * Encodes the sign, the exponent of the first digit, the digits without trailing zeros, and the scale. So numbers are
 * ordered by value, and 2.0 and 2.00, which are not equal, are neighbours. In negative numbers everything between the
 * sign and the scale is inverted.
 */
record BigDecimalCodec() implements Codec<BigDecimal> {
    private static final byte END = 0;

    @Override
    public void write(BigDecimal value, ByteOutput out) {
        int sign = value.signum();
        out.writeByte(sign + 1);
        if (sign != 0) {
            BigDecimal shortest = value.stripTrailingZeros();
            long power = (long) shortest.precision() - shortest.scale();
            ScalarCodecs.LONG.write(sign < 0 ? ~power : power, out);
            byte[] digits = shortest.unscaledValue().abs().toString().getBytes(StandardCharsets.US_ASCII);
            int flip = sign < 0 ? 0xFF : 0;
            for (byte digit : digits) {
                out.writeByte(digit ^ flip);
            }
            out.writeByte(END ^ flip);
        }
        ScalarCodecs.LONG.write((long) value.scale(), out);
    }

    @Override
    public BigDecimal read(ByteInput in) {
        int sign = in.bytes[in.position++] - 1;
        BigDecimal shortest = BigDecimal.ZERO;
        if (sign != 0) {
            long power = ScalarCodecs.LONG.read(in);
            int flip = sign < 0 ? 0xFF : 0;
            StringBuilder digits = new StringBuilder();
            for (byte digit = in.bytes[in.position++]; digit != (byte) (END ^ flip); digit = in.bytes[in.position++]) {
                digits.append((char) ((digit ^ flip) & 0xFF));
            }
            BigInteger unscaled = new BigInteger(digits.toString());
            shortest = new BigDecimal(
                    sign < 0 ? unscaled.negate() : unscaled,
                    Math.toIntExact(digits.length() - (sign < 0 ? ~power : power)));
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

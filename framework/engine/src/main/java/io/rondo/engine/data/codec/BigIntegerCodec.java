package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigInteger;

/** Encodes the number of bytes, negated for a negative number, and then the bytes: two's complement, big-endian. */
record BigIntegerCodec() implements Codec<BigInteger> {
    @Override
    public void write(BigInteger value, ByteOutput out) {
        byte[] bytes = value.toByteArray();
        ScalarCodecs.LONG.write((long) (value.signum() < 0 ? -bytes.length : bytes.length), out);
        out.write(bytes, 0, bytes.length);
    }

    @Override
    public BigInteger read(ByteInput in) {
        int length = (int) Math.abs(ScalarCodecs.LONG.read(in));
        in.position += length;
        return new BigInteger(in.bytes, in.position - length, length);
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public String name() {
        return "big-integer";
    }
}

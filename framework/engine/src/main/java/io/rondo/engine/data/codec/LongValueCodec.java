package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;

/** The codec of a long that is a value: a zigzag varint of one to ten bytes. Not ordered. */
public final class LongValueCodec implements Codec<Long> {
    @Override
    public void write(Long value, ByteOutput out) {
        if (value == null) {
            return;
        }
        out.ensure(10);
        long rest = value << 1 ^ value >> 63;
        while ((rest & ~0x7FL) != 0) {
            out.bytes[out.position++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        out.bytes[out.position++] = (byte) rest;
    }

    @Override
    public Long read(ByteInput in) {
        if (in.position == in.limit) {
            return null;
        }
        long rest = 0;
        for (int shift = 0; ; shift += 7) {
            byte b = in.bytes[in.position++];
            rest |= (long) (b & 0x7F) << shift;
            if (b >= 0) {
                return rest >>> 1 ^ -(rest & 1);
            }
        }
    }

    @Override
    public String name() {
        return "long-value";
    }
}

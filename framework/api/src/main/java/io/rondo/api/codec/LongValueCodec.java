package io.rondo.api.codec;

/**
 * A long as a zigzag varint of one to ten bytes. Not ordered.
 *
 * @deprecated see {@link Codec}
 */
@Deprecated
public final class LongValueCodec implements Codec<Long> {
    @Override
    public void write(Long value, ByteOutput out) {
        long rest = value << 1 ^ value >> 63;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.writeByte((int) rest | 0x80);
        }
        out.writeByte((int) rest);
    }

    @Override
    public Long read(ByteInput in) {
        long rest = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.bytes[in.position++];
            rest |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return rest >>> 1 ^ -(rest & 1);
            }
        }
    }

    @Override
    public boolean ordered() {
        return false;
    }

    @Override
    public String name() {
        return "long-value";
    }
}

package io.rondo.api.codec;

/**
 * A cursor over bytes, from which a {@link Codec} reads.
 *
 * @deprecated see {@link Codec}
 */
@Deprecated
public final class ByteInput {
    public byte[] bytes = new byte[0];
    public int position;
    public int limit;

    public ByteInput reset(byte[] array, int offset, int length) {
        bytes = array;
        position = offset;
        limit = offset + length;
        return this;
    }

    public int remaining() {
        return limit - position;
    }
}

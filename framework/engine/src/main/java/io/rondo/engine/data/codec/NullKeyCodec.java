package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;

/**
 * Adds null to the codec of keys, as no bytes, so that it sorts first and costs other keys nothing.
 *
 * <p>An empty text has no bytes either. It makes way: each encoding that has only zeros, or nothing, gets one more
 * zero. These encodings are the smallest of all, each a prefix of the next, so the order stays. The added zero is not
 * hashed.
 *
 * @param shifts whether the codec encodes a value as no bytes
 */
record NullKeyCodec<T>(Codec<T> codec, boolean shifts) implements WrappingCodec<T> {
    NullKeyCodec(Codec<T> codec) {
        this(codec, codec.plain() || codec.fixedLength() == 0);
    }

    @Override
    public void write(T key, ByteOutput out) {
        if (key != null) {
            int start = out.position;
            codec.write(key, out);
            if (shifts && onlyZeros(out.bytes, start, out.position)) {
                out.writeByte(0);
            }
        }
    }

    @Override
    public T read(ByteInput in) {
        if (in.remaining() == 0) {
            return null;
        }
        if (shifts && onlyZeros(in.bytes, in.position, in.limit)) {
            in.position++;
        }
        return codec.read(in);
    }

    /** The first byte nearly always decides, and spares the hot path the start of a loop. */
    private static boolean onlyZeros(byte[] bytes, int from, int to) {
        if (from < to && bytes[from] != 0) {
            return false;
        }
        int at = from;
        while (at < to && bytes[at] == 0) {
            at++;
        }
        return at == to;
    }

    @Override
    public int groupLength(byte[] bytes, int offset, int length) {
        return length == 0 ? 0 : codec.groupLength(bytes, offset, length);
    }

    @Override
    public int hashedLength(byte[] bytes, int offset, int length) {
        return shifts && length > 0 && onlyZeros(bytes, offset, offset + length)
                ? length - 1
                : groupLength(bytes, offset, length);
    }

    @Override
    public boolean plain() {
        return codec.plain();
    }
}

package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;

/** Writes an encoding with its length + 1 before it, or 0 for null, so that other bytes can follow. For one thread. */
public final class Delimited<T> {
    /** A larger buffer is not kept. */
    private static final int MAX_SCRATCH = 1 << 20;

    private final Codec<T> codec;
    private final String what;
    private final ByteInput part = new ByteInput();
    private ByteOutput scratch = new ByteOutput(32);

    public Delimited(Codec<T> codec) {
        this(codec, "value");
    }

    /** @param what names the values in the message about one that is too large */
    Delimited(Codec<T> codec, String what) {
        this.codec = codec;
        this.what = what;
    }

    public void write(T value, ByteOutput out) {
        if (value == null) {
            out.writeLength(0);
            return;
        }
        scratch.position = 0;
        codec.write(value, scratch);
        BytesCodec.requireSize(scratch.position, what);
        writeEncoded(scratch.bytes, 0, scratch.position, out);
        if (scratch.position > MAX_SCRATCH) {
            scratch = new ByteOutput(32);
        }
    }

    /** Writes a value that the codec has encoded before. */
    public static void writeEncoded(byte[] bytes, int offset, int length, ByteOutput out) {
        out.writeLength(length + 1);
        out.write(bytes, offset, length);
    }

    /** A view that it returns has bytes of its own, so that a record or list with it stays valid. */
    @SuppressWarnings("unchecked")
    public T read(ByteInput in) {
        int length = in.readLength() - 1;
        if (length < 0) {
            return null;
        }
        in.position += length;
        return (T) Copies.detached(codec.read(part.reset(in.bytes, in.position - length, length)));
    }
}

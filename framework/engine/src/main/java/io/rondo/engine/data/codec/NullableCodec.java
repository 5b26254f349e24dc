package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;

/** Adds null, encoded as no bytes, to a codec whose encodings have at least one byte. */
record NullableCodec<T>(Codec<T> codec) implements WrappingCodec<T> {
    @Override
    public void write(T value, ByteOutput out) {
        if (value != null) {
            codec.write(value, out);
        }
    }

    @Override
    public T read(ByteInput in) {
        return in.remaining() == 0 ? null : codec.read(in);
    }

    @Override
    public T copy(T value) {
        return codec.copy(value);
    }

    /** The length of every value except null. */
    @Override
    public int fixedLength() {
        return codec.fixedLength();
    }
}

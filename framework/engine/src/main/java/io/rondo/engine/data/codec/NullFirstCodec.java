package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;

/** Adds null to any codec, as the smallest value. All other values take one byte more. */
public record NullFirstCodec<T>(Codec<T> codec) implements WrappingCodec<T> {
    @Override
    public void write(T value, ByteOutput out) {
        if (value != null) {
            out.writeByte(1);
            codec.write(value, out);
        }
    }

    @Override
    public T read(ByteInput in) {
        if (in.remaining() == 0) {
            return null;
        }
        in.position++;
        return codec.read(in);
    }

    @Override
    public String name() {
        return codec.name() + "?";
    }
}

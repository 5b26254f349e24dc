package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.function.Function;

/** The codec of types that are converted to text and back. */
record TextCodec<T>(String name, boolean ordered, Function<T, String> toText, Function<String, T> fromText)
        implements Codec<T> {
    @Override
    public void write(T value, ByteOutput out) {
        BytesCodec.STRING.write(toText.apply(value), out);
    }

    @Override
    public T read(ByteInput in) {
        return fromText.apply(BytesCodec.STRING.read(in));
    }
}

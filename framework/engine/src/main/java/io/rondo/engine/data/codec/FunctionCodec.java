package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A codec that is made of two functions. */
public record FunctionCodec<T>(
        String name, boolean ordered, BiConsumer<T, ByteOutput> writer, Function<ByteInput, T> reader)
        implements Codec<T> {
    @Override
    public void write(T value, ByteOutput out) {
        writer.accept(value, out);
    }

    @Override
    public T read(ByteInput in) {
        return reader.apply(in);
    }
}

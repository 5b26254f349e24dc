package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A codec without an order, made of two functions. */
public record ValueCodec<T>(String name, BiConsumer<T, ByteOutput> writer, Function<ByteInput, T> reader)
        implements Codec<T> {
    @Override
    public void write(T value, ByteOutput out) {
        writer.accept(value, out);
    }

    @Override
    public T read(ByteInput in) {
        return reader.apply(in);
    }

    @Override
    public boolean ordered() {
        return false;
    }
}

package io.rondo.plan.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;

/** Writes encodings with their length before them, so that other bytes can follow. For one thread. */
public final class Delimited<T> {
    private final Codec<T> codec;
    private final ByteOutput scratch = new ByteOutput(32);
    private final ByteInput part = new ByteInput();

    public Delimited(Codec<T> codec) {
        this.codec = codec;
    }

    public void write(T value, ByteOutput out) {
        scratch.position = 0;
        codec.write(value, scratch);
        out.writeLength(scratch.position);
        out.write(scratch.bytes, 0, scratch.position);
    }

    public T read(ByteInput in) {
        int length = in.readLength();
        in.position += length;
        return codec.read(part.reset(in.bytes, in.position - length, length));
    }
}

package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.function.Function;

/** The codec of types that consist of a fixed number of integers. */
record NumbersCodec<T>(
        String name, int count, boolean ordered, Function<T, long[]> toNumbers, Function<long[], T> fromNumbers)
        implements Codec<T> {
    @Override
    public void write(T value, ByteOutput out) {
        for (long number : toNumbers.apply(value)) {
            NumberCodec.writeLong(number, out);
        }
    }

    @Override
    public T read(ByteInput in) {
        long[] numbers = new long[count];
        for (int i = 0; i < count; i++) {
            numbers[i] = NumberCodec.readLong(in);
        }
        return fromNumbers.apply(numbers);
    }

    @Override
    public int fixedLength() {
        return 8 * count;
    }
}

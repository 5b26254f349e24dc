package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.List;

/**
 * The codec of a sealed interface or class. It writes the index of the value's class among the permitted classes, and
 * the value.
 */
record SealedCodec<T>(String name, List<Class<?>> types, List<Codec<Object>> codecs) implements Codec<T> {
    @Override
    public void write(T value, ByteOutput out) {
        int index = indexOf(value);
        out.ensure(2);
        out.bytes[out.position++] = (byte) (index >>> 8);
        out.bytes[out.position++] = (byte) index;
        codecs.get(index).write(value, out);
    }

    private int indexOf(T value) {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        int index = types.indexOf(type);
        if (index < 0) {
            throw new IllegalArgumentException(
                    "A value has the " + type + ", which is not among the permitted types of " + name
                            + " but extends one of them. Make the permitted types final.");
        }
        return index;
    }

    @Override
    @SuppressWarnings("unchecked")
    public T read(ByteInput in) {
        int index = (in.bytes[in.position] & 0xFF) << 8 | in.bytes[in.position + 1] & 0xFF;
        in.position += 2;
        return (T) codecs.get(index).read(in);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T copy(T value) {
        return (T) codecs.get(indexOf(value)).copy(value);
    }
}

package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.reflect.Array;
import java.lang.reflect.Type;

/** Encodes a key that is an array of primitives as its elements, so that keys sort as {@code Arrays.compare} says. */
record ArrayKeyCodec(Class<?> primitive, Codec<Object> elements) implements Codec<Object> {
    ArrayKeyCodec(Class<?> primitive) {
        this(primitive, Codecs.key(DataType.of(primitive)));
    }

    @Override
    public void write(Object array, ByteOutput out) {
        out.writeByte(1); // no bytes would be the null key
        for (int i = 0, length = Array.getLength(array); i < length; i++) {
            elements.write(Array.get(array, i), out);
        }
    }

    @Override
    public Object read(ByteInput in) {
        in.position++;
        int length = in.remaining() / elements.fixedLength();
        Object array = Array.newInstance(primitive, length);
        for (int i = 0; i < length; i++) {
            Array.set(array, i, elements.read(in));
        }
        return array;
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public String name() {
        return elements.name() + "[]";
    }

    /** Whether a key of this type is compared by its elements, unlike its {@code equals}. */
    static boolean isArrayOfPrimitives(Type type) {
        return type instanceof Class<?> raw
                && raw.isArray()
                && raw.componentType().isPrimitive();
    }
}

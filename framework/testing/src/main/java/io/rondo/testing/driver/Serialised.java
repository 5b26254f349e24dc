package io.rondo.testing.driver;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * Copies and compares objects through their codecs. A type without a codec is used as it is: it can be emitted to a
 * text output, though not from a map to a reduce.
 */
final class Serialised {
    private Serialised() {}

    /** A copy made by the object's codec, so that later changes of the object do not affect it. */
    static <T> T copy(T object) {
        Optional<Codec<T>> codec = codec(object);
        if (codec.isEmpty()) {
            return object;
        }
        byte[] bytes = bytes(codec.get(), object);
        return codec.get().read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    /** Whether both are equal or have the same encoding. The encoding also compares arrays within records. */
    static boolean same(Object a, Object b) {
        if (Objects.deepEquals(a, b)) {
            return true;
        }
        if (a == null || b == null || a.getClass() != b.getClass()) {
            return false;
        }
        Optional<Codec<Object>> codec = codec(a);
        return codec.isPresent() && Arrays.equals(bytes(codec.get(), a), bytes(codec.get(), b));
    }

    @SuppressWarnings("unchecked")
    private static <T> Optional<Codec<T>> codec(T object) {
        if (object == null) {
            return Optional.empty();
        }
        Class<?> type = object instanceof Enum<?> constant ? constant.getDeclaringClass() : object.getClass();
        try {
            return Optional.of((Codec<T>) Codecs.value(type));
        } catch (NoCodecException | IllegalPlan e) {
            return Optional.empty();
        }
    }

    private static <T> byte[] bytes(Codec<T> codec, T object) {
        ByteOutput out = new ByteOutput(64);
        codec.write(object, out);
        return Arrays.copyOf(out.bytes, out.position);
    }
}

package io.rondo.engine.data.codec;

import io.rondo.api.codec.NoCodecException;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;

/**
 * The codec of a Kotlin {@code object} or a Scala {@code case object}, which is the only one of its class. Programs
 * compare it by identity, so reading must not make a second one. It also serves {@code Void}, whose only value is null.
 */
record SingletonCodec<T>(String name, T instance) implements Codec<T> {
    /** Empty if the class is no such object. */
    static Optional<Codec<Object>> of(Class<?> type) {
        String holder = Properties.isKotlin(type) ? "INSTANCE" : type.getName().endsWith("$") ? "MODULE$" : "";
        try {
            Field field = holder.isEmpty() ? null : type.getDeclaredField(holder);
            if (field == null || field.getType() != type || !Modifier.isStatic(field.getModifiers())) {
                return Optional.empty();
            }
            field.setAccessible(true);
            return Optional.of(new SingletonCodec<>(type.getName(), field.get(null)));
        } catch (NoSuchFieldException e) {
            return Optional.empty();
        } catch (IllegalAccessException e) {
            throw new NoCodecException("The object " + type.getName() + " cannot be accessed: " + e);
        }
    }

    @Override
    public void write(T value, ByteOutput out) {
        // there is one value, so no bytes are needed
    }

    @Override
    public T read(ByteInput in) {
        return instance;
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public int fixedLength() {
        return 0;
    }
}

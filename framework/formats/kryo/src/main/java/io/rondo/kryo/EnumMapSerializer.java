package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.MapSerializer;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;

/** Writes the class of an {@link EnumMap}'s keys before its entries. */
final class EnumMapSerializer extends MapSerializer<EnumMap<?, ?>> {
    @Override
    protected void writeHeader(Kryo kryo, Output output, EnumMap<?, ?> map) {
        kryo.writeClass(
                output,
                map.isEmpty()
                        ? keysOfEmpty(map)
                        : map.keySet().iterator().next().getDeclaringClass());
    }

    @Override
    @SuppressWarnings({"unchecked", "rawtypes"}) // writeHeader has written an enum
    protected EnumMap<?, ?> create(Kryo kryo, Input input, Class<? extends EnumMap<?, ?>> type, int size) {
        return new EnumMap(kryo.readClass(input).getType());
    }

    /** An empty map shows that class only to Java's serialisation. */
    private static Class<?> keysOfEmpty(EnumMap<?, ?> map) {
        List<Class<?>> named = new ArrayList<>();
        try (ObjectOutputStream out = new ObjectOutputStream(OutputStream.nullOutputStream()) {
            @Override
            protected void annotateClass(Class<?> type) {
                named.add(type);
            }
        }) {
            out.writeObject(map);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return named.stream().filter(Class::isEnum).findFirst().orElseThrow();
    }
}

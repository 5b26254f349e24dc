package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.RecordSerializer;
import io.rondo.engine.data.codec.Properties;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes a record apart and builds it again by its {@link Properties}, as all of Rondo does, so that its constructor and its
 * accessors do not change it. The bytes are those of Kryo's {@link RecordSerializer}.
 */
final class ComponentsSerializer<T> extends Serializer<T> {
    private final Class<T> type;
    private final Encoding encoding;
    private final Properties properties;
    private final Class<?>[] types;

    /** The components' positions, in the order of their names. */
    private final int[] order;

    private final String hiddenPart;

    ComponentsSerializer(Class<T> type, Encoding encoding) {
        this.type = type;
        this.encoding = encoding;
        this.properties = Properties.of(type).orElseThrow();
        RecordComponent[] components = type.getRecordComponents();
        this.types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        this.order = IntStream.range(0, components.length)
                .boxed()
                .sorted(Comparator.comparing(position -> components[position].getName()))
                .mapToInt(position -> position)
                .toArray();
        this.hiddenPart = "What the accessors of " + type.getName() + " do not show";
    }

    @Override
    public void write(Kryo kryo, Output output, T record) {
        properties.requireRebuildable(record);
        if (encoding.omits(hiddenPart)) { // an accessor may give a plain copy of what cannot be serialised
            if (!accessorsShowAll(record)) {
                encoding.lose(hiddenPart);
            }
            new RecordSerializer<>(type).write(kryo, output, record);
        } else {
            encoding.attempt(hiddenPart, () -> writeComponents(kryo, output, record));
        }
    }

    private boolean accessorsShowAll(T record) {
        try {
            for (int position : order) {
                Method accessor = type.getRecordComponents()[position].getAccessor();
                accessor.setAccessible(true);
                if (!Objects.deepEquals(
                        accessor.invoke(record), properties.all().get(position).of(record))) {
                    return false;
                }
            }
            return true;
        } catch (ReflectiveOperationException e) {
            throw new KryoException(e);
        }
    }

    private void writeComponents(Kryo kryo, Output output, T record) {
        for (int position : order) {
            Object component = properties.all().get(position).of(record);
            if (types[position].isPrimitive()) {
                kryo.writeObject(output, component);
            } else if (kryo.isFinal(types[position])) {
                kryo.writeObjectOrNull(output, component, types[position]);
            } else {
                kryo.writeClassAndObject(output, component);
            }
        }
    }

    @Override
    public T read(Kryo kryo, Input input, Class<? extends T> same) {
        Object[] components = new Object[order.length];
        for (int position : order) {
            if (types[position].isPrimitive()) {
                components[position] = kryo.readObject(input, types[position]);
            } else if (kryo.isFinal(types[position])) {
                components[position] = kryo.readObjectOrNull(input, types[position]);
            } else {
                components[position] = kryo.readClassAndObject(input);
            }
        }
        return type.cast(properties.build(components));
    }
}

package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Encodes a record that is a value. It need not sort, so unlike {@link RecordCodec} it escapes nothing: a primitive
 * component is written as it is, and any other with its length before it.
 */
final class RecordValueCodec<T> implements Codec<T> {
    private final String name;
    private final Properties properties;
    private final List<Part> parts = new ArrayList<>();

    /** @param delimited null if the component is primitive */
    private record Part(Properties.Property property, Codec<Object> codec, Delimited<Object> delimited) {}

    /** @param find finds the codec of a component's type */
    RecordValueCodec(DataType type, Properties properties, Function<DataType, Codec<Object>> find) {
        this.properties = properties;
        StringBuilder text = new StringBuilder(type.toString()).append('(');
        for (Properties.Property property : properties.all()) {
            Codec<Object> codec = find.apply(DataType.of(property.type(), type.bindings()));
            String what = "component " + property.name() + " of " + type;
            parts.add(new Part(property, codec, property.primitive() ? null : new Delimited<>(codec, what)));
            text.append(codec.name()).append(',');
        }
        this.name = text.append(')').toString();
    }

    @Override
    public void write(T value, ByteOutput out) {
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            if (part.delimited == null) {
                part.codec.write(part.property.of(value), out);
            } else {
                part.delimited.write(part.property.of(value), out);
            }
        }
    }

    @SuppressWarnings("unchecked")
    @Override
    public T read(ByteInput in) {
        Object[] values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++) {
            Part part = parts.get(i);
            values[i] = part.delimited == null ? part.codec.read(in) : part.delimited.read(in);
        }
        return (T) properties.build(values);
    }

    @SuppressWarnings("unchecked")
    @Override
    public T copy(T value) {
        Object[] values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++) {
            Part part = parts.get(i);
            values[i] = Copies.of(part.property.of(value), part.codec);
        }
        return (T) properties.build(values);
    }

    /** A record without components has no bytes. */
    @Override
    public int fixedLength() {
        return parts.isEmpty() ? 0 : -1;
    }

    @Override
    public String name() {
        return name;
    }
}

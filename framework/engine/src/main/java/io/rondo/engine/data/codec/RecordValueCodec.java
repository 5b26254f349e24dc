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
record RecordValueCodec<T>(String name, Properties properties, List<Codec<Object>> codecs, RecordParts parts)
        implements Codec<T> {
    /** @param find finds the codec of a component's type */
    static <T> Codec<T> of(DataType type, Properties properties, Function<DataType, Codec<Object>> find) {
        List<Codec<Object>> codecs = new ArrayList<>();
        List<Codec<Object>> delimited = new ArrayList<>();
        StringBuilder text = new StringBuilder(type.toString()).append('(');
        for (Properties.Property property : properties.all()) {
            Codec<Object> codec = find.apply(DataType.of(property.type(), type.bindings()));
            String what = "component " + property.name() + " of " + type;
            codecs.add(codec);
            delimited.add(property.primitive() ? codec : new Delimited<>(codec, what));
            text.append(codec.name()).append(',');
        }
        return new RecordValueCodec<>(text + ")", properties, codecs, new RecordParts(properties, delimited));
    }

    @Override
    public void write(T value, ByteOutput out) {
        parts.next().write(value, out);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T read(ByteInput in) {
        return (T) parts.next().read(in);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T copy(T value) {
        properties.requireRebuildable(value);
        Object[] values = copiesOfParts(value);
        return (T) properties.build(values, properties.changesArguments() ? copiesOfParts(value) : values);
    }

    private Object[] copiesOfParts(T value) {
        Object[] values = new Object[codecs.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = Copies.of(properties.all().get(i).of(value), codecs.get(i));
        }
        return values;
    }

    /** A record without components has no bytes. */
    @Override
    public int fixedLength() {
        return codecs.isEmpty() ? 0 : -1;
    }
}

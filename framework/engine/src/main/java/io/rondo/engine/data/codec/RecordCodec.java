package io.rondo.engine.data.codec;

import io.rondo.api.codec.NoCodecException;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Encodes a key that is a record, or a similar class ({@link Properties}), as the encodings of its components, one after
 * the other. So records are ordered by their components, with null first.
 */
record RecordCodec<T>(
        String type, List<KeyComponent> components, Properties properties, int grouping, RecordParts parts)
        implements Codec<T> {
    private RecordCodec(String type, List<KeyComponent> components, Properties properties, int grouping) {
        this(type, components, properties, grouping, new RecordParts(properties, List.copyOf(components)));
    }

    /** @param find finds the codec of a component's type */
    static <T> RecordCodec<T> of(DataType type, Properties properties, Function<DataType, Codec<Object>> find) {
        Map<TypeVariable<?>, DataType> bound = type.bindings();
        List<KeyComponent> components = new ArrayList<>();
        for (Properties.Property property : properties.all()) {
            components.add(new KeyComponent(property, find.apply(DataType.of(property.type(), bound)), type));
        }
        return new RecordCodec<>(type.toString(), components, properties, components.size());
    }

    /** A record without components has no bytes. */
    @Override
    public int fixedLength() {
        return components.isEmpty() ? 0 : -1;
    }

    /** The same codec, but grouping by the first components, which must be named in their order. */
    RecordCodec<T> groupedBy(List<String> first) {
        List<String> names =
                properties.all().stream().map(Properties.Property::name).toList();
        if (first.isEmpty()
                || first.size() > names.size()
                || !names.subList(0, first.size()).equals(first)) {
            throw new NoCodecException("groupBy(" + first + ") must name the first components of " + type
                    + " in their order, which is " + names + ". Put the components to group by first.");
        }
        for (int i = first.size(); i < components.size(); i++) {
            if (!components.get(i).ordered()) {
                throw new NoCodecException("groupBy(" + first + ") sorts each group by the other components, and "
                        + names.get(i) + " has a type without an order: "
                        + components.get(i).name()
                        + ". Put it into the value, or use a type that has one.");
            }
        }
        return new RecordCodec<>(type, components, properties, first.size());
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
    public int groupLength(byte[] bytes, int offset, int length) {
        if (grouping == components.size()) {
            return length;
        }
        int at = offset;
        for (int i = 0; i < grouping; i++) {
            at = components.get(i).end(bytes, at, offset + length);
        }
        return at - offset;
    }

    @Override
    public boolean ordered() {
        return components.stream().allMatch(KeyComponent::ordered);
    }

    @Override
    public String name() {
        StringBuilder text = new StringBuilder(type).append('(');
        components.forEach(component -> text.append(component.name()).append(','));
        return text.append(grouping).append(')').toString();
    }
}

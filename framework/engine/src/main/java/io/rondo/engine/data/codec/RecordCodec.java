package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Encodes a key that is a record, or a similar class ({@link Properties}), as the encodings of its components, one
 * after the other. So records are ordered by their components, with null first.
 *
 * <p>A primitive component is written as it is. Any other component of fixed length has 0x01 before it, or is 0x00 for
 * null. All other components are escaped and terminated: 0x00 becomes 0x00 0xFF, 0x00 0x01 is the end, and null is 0x00
 * 0x00. So no encoding is a prefix of another, and the order is kept. All bytes of a {@link
 * io.rondo.api.codec.Descending} component are inverted.
 */
final class RecordCodec<T> implements Codec<T> {
    private static final int ESCAPED = 0xFF;
    private static final int END = 0x01;
    private static final int NULL = 0x00;
    private static final int PRESENT = 0x01;
    /** Up to this size, in bytes, the buffer gets room for the worst case of escaping: twice the size. */
    private static final int SMALL = 1 << 20;

    private final String name;
    private final List<Part> parts;
    private final Properties properties;
    private final int groupParts;
    private final ByteOutput scratch = new ByteOutput(64);
    private final ByteInput nested = new ByteInput();

    /**
     * One component.
     *
     * @param fixed the length of its encodings, or -1
     * @param mark the number of bytes before it that tell whether it is null: 0 or 1
     */
    private record Part(
            String name, Properties.Property property, Codec<Object> codec, boolean descending, int fixed, int mark) {}

    private RecordCodec(String name, List<Part> parts, Properties properties, int groupParts) {
        this.name = name;
        this.parts = parts;
        this.properties = properties;
        this.groupParts = groupParts;
    }

    /** @param find finds the codec of a component's type */
    static <T> RecordCodec<T> of(DataType type, Properties properties, Function<DataType, Codec<Object>> find) {
        Map<TypeVariable<?>, DataType> bound = type.bindings();
        List<Part> parts = new ArrayList<>();
        for (Properties.Property property : properties.all()) {
            Codec<Object> codec = find.apply(DataType.of(property.type(), bound));
            int fixed = codec.fixedLength();
            parts.add(new Part(
                    property.name(),
                    property,
                    codec,
                    property.descending(),
                    fixed,
                    property.primitive() || fixed < 0 ? 0 : 1));
        }
        return new RecordCodec<>(type.toString(), List.copyOf(parts), properties, parts.size());
    }

    /** A record without components has no bytes. */
    @Override
    public int fixedLength() {
        return parts.isEmpty() ? 0 : -1;
    }

    /** The same codec, but grouping by the first components, which must be named in their order. */
    RecordCodec<T> groupedBy(List<String> components) {
        List<String> names = parts.stream().map(Part::name).toList();
        if (components.isEmpty()
                || components.size() > names.size()
                || !names.subList(0, components.size()).equals(components)) {
            throw new NoCodecException("groupBy(" + components + ") must name the first components of " + name
                    + " in their order, which is " + names + ". Put the components to group by first.");
        }
        for (Part part : parts.subList(components.size(), parts.size())) {
            if (!part.codec.ordered()) {
                throw new NoCodecException("groupBy(" + components + ") sorts each group by the other components, and "
                        + part.name + " has a type without an order: " + part.codec.name()
                        + ". Put it into the value, or use a type that has one.");
            }
        }
        return new RecordCodec<>(name, parts, properties, components.size());
    }

    @Override
    public void write(T value, ByteOutput out) {
        for (Part part : parts) {
            Object component = part.property.of(value);
            if (part.fixed >= 0 && !part.descending && part.mark == 0) {
                part.codec.write(component, out);
            } else if (part.fixed >= 0) {
                writeFixed(part, component, out);
            } else {
                writeEscaped(part, component, out);
            }
        }
    }

    private void writeFixed(Part part, Object component, ByteOutput out) {
        int flip = part.descending ? 0xFF : 0;
        if (part.mark > 0) {
            out.writeByte((component == null ? NULL : PRESENT) ^ flip);
        }
        if (component != null) {
            out.ensure(part.fixed);
            part.codec.write(component, out);
            for (int i = out.position - part.fixed; part.descending && i < out.position; i++) {
                out.bytes[i] ^= (byte) 0xFF;
            }
        }
    }

    private void writeEscaped(Part part, Object component, ByteOutput out) {
        int flip = part.descending ? 0xFF : 0;
        if (component == null) {
            out.ensure(2);
            out.bytes[out.position++] = (byte) flip;
            out.bytes[out.position++] = (byte) (NULL ^ flip);
            return;
        }
        // A record within this record has its own codec and buffer.
        scratch.position = 0;
        part.codec.write(component, scratch);
        BytesCodec.requireSize(scratch.position, "component " + part.name + " of " + name);
        out.ensure(scratch.position < SMALL ? 2 * scratch.position + 2 : escapedLength());
        for (int i = 0; i < scratch.position; i++) {
            byte b = scratch.bytes[i];
            out.bytes[out.position++] = (byte) (b ^ flip);
            if (b == 0) {
                out.bytes[out.position++] = (byte) (ESCAPED ^ flip);
            }
        }
        out.bytes[out.position++] = (byte) flip;
        out.bytes[out.position++] = (byte) (END ^ flip);
        if (scratch.position > SMALL) {
            scratch.bytes = new byte[64];
            scratch.limit = scratch.bytes.length;
        }
    }

    /** The length of the scratch buffer's content when escaped and terminated. */
    private int escapedLength() {
        long length = scratch.position + 2L;
        for (int i = 0; i < scratch.position; i++) {
            length += scratch.bytes[i] == 0 ? 1 : 0;
        }
        return (int) Math.min(length, Integer.MAX_VALUE); // the output refuses this length
    }

    @Override
    @SuppressWarnings("unchecked")
    public T read(ByteInput in) {
        Object[] values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = readPart(parts.get(i), in);
        }
        return (T) properties.build(values);
    }

    private Object readPart(Part part, ByteInput in) {
        int flip = part.descending ? 0xFF : 0;
        if (part.fixed >= 0) {
            if (part.mark > 0 && (byte) (in.bytes[in.position++] ^ flip) == NULL) {
                return null;
            }
            return part.descending ? readInverted(part, in) : part.codec.read(in);
        }
        if ((byte) (in.bytes[in.position] ^ flip) == 0 && (byte) (in.bytes[in.position + 1] ^ flip) == NULL) {
            in.position += 2;
            return null;
        }
        // A new array each time, since the component's value may be a view of it.
        byte[] plain = new byte[lengthOf(in.bytes, in.position, in.limit, flip)];
        int at = in.position;
        for (int i = 0; i < plain.length; i++) {
            plain[i] = (byte) (in.bytes[at++] ^ flip);
            if (plain[i] == 0) {
                at++;
            }
        }
        in.position = at + 2;
        return part.codec.read(nested.reset(plain, 0, plain.length));
    }

    private Object readInverted(Part part, ByteInput in) {
        byte[] plain = new byte[part.fixed];
        for (int i = 0; i < plain.length; i++) {
            plain[i] = (byte) (in.bytes[in.position++] ^ 0xFF);
        }
        return part.codec.read(nested.reset(plain, 0, plain.length));
    }

    /** The unescaped length of the component at this position. */
    private static int lengthOf(byte[] bytes, int from, int limit, int flip) {
        int length = 0;
        for (int i = from; i + 1 < limit; i++, length++) {
            if ((byte) (bytes[i] ^ flip) == 0) {
                if ((byte) (bytes[i + 1] ^ flip) != (byte) ESCAPED) {
                    return length;
                }
                i++;
            }
        }
        throw new IllegalArgumentException("an encoded component has no end");
    }

    @Override
    public int groupLength(byte[] bytes, int offset, int length) {
        if (groupParts == parts.size()) {
            return length;
        }
        int at = offset;
        for (int i = 0; i < groupParts; i++) {
            at = end(parts.get(i), bytes, at, offset + length);
        }
        return at - offset;
    }

    private static int end(Part part, byte[] bytes, int from, int limit) {
        int flip = part.descending ? 0xFF : 0;
        if (part.fixed >= 0) {
            boolean absent = part.mark > 0 && (byte) (bytes[from] ^ flip) == NULL;
            return from + part.mark + (absent ? 0 : part.fixed);
        }
        for (int i = from; i + 1 < limit; i++) {
            if ((byte) (bytes[i] ^ flip) == 0) {
                if ((byte) (bytes[i + 1] ^ flip) != (byte) ESCAPED) {
                    return i + 2;
                }
                i++;
            }
        }
        throw new IllegalArgumentException("an encoded component has no end");
    }

    @Override
    public boolean ordered() {
        return parts.stream().allMatch(part -> part.codec.ordered());
    }

    @Override
    public String name() {
        StringBuilder text = new StringBuilder(name).append('(');
        for (Part part : parts) {
            text.append(part.descending ? "-" : "").append(part.codec.name()).append(',');
        }
        return text.append(groupParts).append(')').toString();
    }
}

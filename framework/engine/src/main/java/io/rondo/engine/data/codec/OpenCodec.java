package io.rondo.engine.data.codec;

import io.rondo.api.codec.NoCodecException;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Encodes the elements of a list or a pair whose type arguments Java has not kept: each as its class, and then by the
 * codec of that. So an Integer is not equal to a Long, as for {@code equals}, while all kinds of lists are one class.
 * For one thread.
 */
final class OpenCodec implements Codec<Object> {
    /** These are written as their places here. Any other class has its name. */
    private static final List<Class<?>> COMMON = List.of(
            String.class,
            Long.class,
            Integer.class,
            Double.class,
            Boolean.class,
            BigDecimal.class,
            LocalDate.class,
            Instant.class,
            List.class,
            Map.Entry.class);

    /** The classes that implement one of these are equal to each other. */
    private static final List<Class<?>> INTERFACES = List.of(List.class, Map.Entry.class, Set.class, Map.class);

    private record Kind(Class<?> type, Codec<Object> codec) {}

    private final Function<DataType, Codec<Object>> find;
    private final boolean ordered;
    private final ClassLoader loader;
    private final Delimited<String> names = new Delimited<>(BytesCodec.STRING);
    private final Map<Class<?>, Kind> kinds = new HashMap<>();
    private final Map<String, Class<?>> named = new HashMap<>();

    /** @param ordered whether it refuses the classes that have no order */
    OpenCodec(Function<DataType, Codec<Object>> find, boolean ordered, ClassLoader loader) {
        this.find = find;
        this.ordered = ordered;
        this.loader = loader;
    }

    @Override
    public void write(Object value, ByteOutput out) {
        Kind kind = kindOf(value.getClass());
        int common = COMMON.indexOf(kind.type);
        out.writeByte(common + 2);
        if (common < 0) {
            names.write(kind.type.getName(), out);
        }
        kind.codec.write(value, out);
    }

    @Override
    public Object read(ByteInput in) {
        int common = in.bytes[in.position++] - 2;
        Class<?> type = common < 0 ? named.computeIfAbsent(names.read(in), this::load) : COMMON.get(common);
        return kindOf(type).codec.read(in);
    }

    @Override
    public Object copy(Object value) {
        return kindOf(value.getClass()).codec.copy(value);
    }

    private Class<?> load(String name) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "A list or a pair holds a " + name + ", which is not in the job's jars.", e);
        }
    }

    private Kind kindOf(Class<?> exact) {
        Kind kind = kinds.get(exact);
        if (kind == null) {
            Class<?> type = general(exact);
            if (type.isHidden() || type.isAnonymousClass()) {
                throw new NoCodecException(
                        "A " + type.getName() + " cannot be serialised, since a lambda or an anonymous"
                                + " class would lose what it has captured. Use a record.");
            }
            kind = new Kind(type, find.apply(DataType.open(type)));
            if (ordered && !kind.codec.ordered()) {
                throw new NoCodecException("A list or a pair that is sorted holds a " + type.getName()
                        + ", which has no order that Rondo knows. Use standard types, or records of them.");
            }
            kinds.put(exact, kind);
        }
        return kind;
    }

    /** The class by which a program would declare such an object. */
    private Class<?> general(Class<?> exact) {
        if (Enum.class.isAssignableFrom(exact)) {
            return exact.isEnum() ? exact : exact.getSuperclass();
        } else if (exact.isRecord() || ScalarCodecs.of(exact) != null) {
            return exact;
        }
        return Stream.of(
                        RegisteredCodec.all(loader).stream().<Class<?>>map(RegisteredCodec::type),
                        INTERFACES.stream(),
                        Stream.<Class<?>>of(ZoneId.class))
                .flatMap(Function.identity())
                .filter(type -> type.isAssignableFrom(exact))
                .reduce((one, other) -> one.isAssignableFrom(other) ? other : one)
                .orElse(exact);
    }

    @Override
    public boolean ordered() {
        return ordered;
    }

    @Override
    public String name() {
        return "?";
    }
}

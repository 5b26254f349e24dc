package io.rondo.engine.data.codec;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.Descending;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The order of values that a step sorts or ranks by. It is that of keys, with null first. */
public final class Orders {
    /** The order of these types' encodings is that of compareTo, which is faster. */
    private static final Set<Class<?>> NATURAL = Set.of(
            Long.class,
            Integer.class,
            Short.class,
            Byte.class,
            Boolean.class,
            Character.class,
            Double.class,
            Float.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            Duration.class,
            Year.class,
            YearMonth.class);

    private record Reversed<T>(@Descending T value) {}

    private Orders() {}

    /**
     * The codec whose bytes have the order.
     *
     * @throws IllegalPlan if the type has no order; the message begins with {@code step}
     */
    public static Codec<Object> codec(DataType type, String step) {
        Codec<Object> codec = Codecs.sortKey(type);
        if (!codec.ordered()) {
            throw new IllegalPlan(step + " needs a type with an order, and " + type + " has none that Rondo knows."
                    + " Use a standard type or a record of standard types.");
        }
        return new NullFirstCodec<>(codec);
    }

    /** The codec whose bytes have the opposite order, with null last. */
    public static Codec<Object> reversed(DataType type) {
        Codec<Reversed<Object>> codec = Codecs.sortKey(new DataType(Reversed.class, List.of(type)));
        return new ReversedCodec(codec);
    }

    record ReversedCodec(Codec<Reversed<Object>> codec) implements WrappingCodec<Object> {
        @Override
        public void write(Object value, ByteOutput out) {
            codec.write(new Reversed<>(value), out);
        }

        @Override
        public Object read(ByteInput in) {
            return codec.read(in).value;
        }
    }

    /** Compares as {@link #codec} sorts. It encodes no common type, and no record of such types. For one thread. */
    @SuppressWarnings("unchecked")
    public static Comparator<Object> comparator(DataType type, String step) {
        Class<?> raw = type.type();
        if (NATURAL.contains(raw) || raw.isEnum()) {
            return Comparator.nullsFirst((left, right) -> ((Comparable<Object>) left).compareTo(right));
        }
        Comparator<Object> encoded = byBytes(codec(type, step));
        if (raw == String.class) {
            return Comparator.nullsFirst((left, right) -> compareTexts((String) left, (String) right, encoded));
        }
        return raw.isRecord() ? Comparator.nullsFirst(byComponents(type, step)) : encoded;
    }

    /** Like {@link #comparator} for values other than null, but the scales of decimals break ties. */
    public static Comparator<Object> withScales(DataType type, String step) {
        Comparator<Object> order = comparator(type, step);
        if (type.type() == BigDecimal.class) {
            return order.thenComparingInt(number -> ((BigDecimal) number).scale());
        }
        return Decimals.occurIn(type) ? order.thenComparing(byBytes(Codecs.value(type))) : order;
    }

    private static Comparator<Object> byComponents(DataType type, String step) {
        List<Properties.Property> parts =
                Properties.of(type.type()).orElseThrow().all();
        List<Comparator<Object>> orders = new ArrayList<>();
        for (Properties.Property part : parts) {
            Comparator<Object> ascending = comparator(DataType.of(part.type(), type.bindings()), step);
            orders.add(part.descending() ? ascending.reversed() : ascending);
        }
        return (left, right) -> {
            int sign = 0;
            for (int i = 0; sign == 0 && i < parts.size(); i++) {
                sign = orders.get(i).compare(parts.get(i).of(left), parts.get(i).of(right));
            }
            return sign;
        };
    }

    /** UTF-8 has the order of the characters, unless the first that differ include a surrogate. */
    private static int compareTexts(String left, String right, Comparator<Object> encoded) {
        int common = Math.min(left.length(), right.length());
        int at = 0;
        while (at < common && left.charAt(at) == right.charAt(at)) {
            at++;
        }
        if (hasSurrogate(left, at) || hasSurrogate(right, at)) {
            return encoded.compare(left, right);
        }
        return at < common ? left.charAt(at) - right.charAt(at) : left.length() - right.length();
    }

    private static boolean hasSurrogate(String text, int at) {
        return at < text.length() && Character.isSurrogate(text.charAt(at));
    }

    /** Compares encodings. For one thread. */
    public static Comparator<Object> byBytes(Codec<Object> codec) {
        ByteOutput first = new ByteOutput(32);
        ByteOutput second = new ByteOutput(32);
        return (left, right) -> {
            first.position = 0;
            second.position = 0;
            codec.write(left, first);
            codec.write(right, second);
            return Arrays.compareUnsigned(first.bytes, 0, first.position, second.bytes, 0, second.position);
        };
    }
}

package io.rondo.plan.codec;

import io.rondo.api.IllegalPlan;
import io.rondo.plan.bytes.ByteOutput;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;

/** The order of values that a step sorts or ranks by. It is that of keys, with null first. */
public final class Orders {
    /** The order of these types' encodings is that of compareTo, which is faster. */
    private static final Set<Class<?>> NATURAL =
            Set.of(Long.class, Integer.class, Double.class, Instant.class, LocalDate.class);

    private Orders() {}

    /**
     * The codec whose bytes have the order.
     *
     * @throws IllegalPlan if the type has no order; the message begins with {@code step}
     */
    public static Codec<Object> codec(DataType type, String step) {
        Codec<Object> codec = Codecs.key(type);
        if (!codec.ordered()) {
            throw new IllegalPlan(step + " needs a type with an order, and " + type + " has none that Rondo knows."
                    + " Use a standard type or a record of standard types.");
        }
        return new NullFirstCodec<>(codec);
    }

    /** Compares as {@link #codec} sorts. For one thread. */
    @SuppressWarnings("unchecked")
    public static Comparator<Object> comparator(DataType type, String step) {
        return NATURAL.contains(type.type())
                ? Comparator.nullsFirst((left, right) -> ((Comparable<Object>) left).compareTo(right))
                : byBytes(codec(type, step));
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

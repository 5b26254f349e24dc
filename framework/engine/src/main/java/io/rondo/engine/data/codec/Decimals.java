package io.rondo.engine.data.codec;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Decimals in keys, which are equal by value. One form stands for all their scales. */
public final class Decimals {
    /** A whole number that ends in more zeros keeps its exponent, since writing them out could fill the memory. */
    private static final int MAX_ZEROS = 1_000;

    private Decimals() {}

    /**
     * The scale of the same number without zeros at the end of its fraction, and without an exponent: 10.5, 100, 0.
     *
     * @param shortest the scale of a number without any trailing zeros
     */
    static long canonicalScale(long shortest) {
        return shortest < -MAX_ZEROS ? shortest : Math.max(shortest, 0);
    }

    /** Whether keys of a type are decimals, or may contain some. The type must have a codec for keys. */
    public static boolean occurIn(DataType type) {
        return occurIn(type, new HashSet<>());
    }

    private static boolean occurIn(DataType type, Set<Class<?>> seen) {
        Class<?> raw = type.type();
        return raw == BigDecimal.class
                || type.isUnknown()
                || type.arguments().stream().anyMatch(argument -> occurIn(argument, seen))
                || seen.add(raw) && parts(type).anyMatch(part -> occurIn(part, seen));
    }

    private static Stream<DataType> parts(DataType type) {
        if (type.type().isSealed()) {
            return Arrays.stream(type.type().getPermittedSubclasses()).map(DataType::of);
        } else if (ScalarCodecs.of(type.type()) == null
                && Properties.of(type.type()).isEmpty()) {
            return RegisteredCodec.of(type.type(), RegisteredCodec.jobLoader()).map(RegisteredCodec::stored).stream();
        }
        return Properties.of(type.type()).map(Properties::all).orElse(List.of()).stream()
                .map(property -> DataType.of(property.type(), type.bindings()));
    }
}

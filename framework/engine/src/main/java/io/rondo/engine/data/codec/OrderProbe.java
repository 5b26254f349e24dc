package io.rondo.engine.data.codec;

import io.rondo.engine.data.bytecode.FieldCode;
import java.lang.invoke.MethodType;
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
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Tells whether a class's {@code compareTo} gives the order of its encoding, by calling it on made-up objects. That judges every way of
 * writing the method alike, and a pair that it orders otherwise is proof.
 *
 * <p>Each component gets samples in ascending order. The method must order records that differ in that component as the samples are ordered,
 * also while a later component says the opposite. It may leave the last components out, since ties have no promised order.
 */
final class OrderProbe {
    enum Verdict {
        SAME,
        /** The method refuses the samples, or there are none. */
        UNKNOWN,
        OTHER;

        Verdict or(Verdict other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /** The last two are neighbours, since a method may compute {@code 12 * year + month}. */
    private static final List<Integer> NUMBERS = List.of(-100, -2, 0, 1, 2);

    /** Their order differs from that by number, by length, without case, and without spaces. */
    private static final List<String> TEXTS = List.of(" c", "10", "9", "B", "aa", "b", "c");

    @SuppressWarnings("JavaUtilDate")
    private static final Map<Class<?>, IntFunction<Object>> OF_NUMBER = Map.ofEntries(
            Map.entry(Byte.class, n -> (byte) n),
            Map.entry(Short.class, n -> (short) n),
            Map.entry(Integer.class, n -> n),
            Map.entry(Long.class, n -> (long) n),
            Map.entry(Float.class, n -> (float) n),
            Map.entry(Double.class, n -> (double) n),
            Map.entry(BigDecimal.class, BigDecimal::valueOf),
            Map.entry(BigInteger.class, BigInteger::valueOf),
            Map.entry(UUID.class, n -> new UUID(n, -n)),
            Map.entry(Date.class, n -> Date.from(time(n).toInstant())),
            Map.entry(Instant.class, n -> time(n).toInstant()),
            Map.entry(LocalDate.class, n -> time(n).toLocalDate()),
            Map.entry(LocalDateTime.class, n -> time(n).toLocalDateTime()),
            Map.entry(OffsetDateTime.class, n -> time(n).toOffsetDateTime()),
            Map.entry(ZonedDateTime.class, OrderProbe::time),
            Map.entry(LocalTime.class, n -> LocalTime.NOON.plusMinutes(n)),
            Map.entry(YearMonth.class, n -> YearMonth.of(2000, 1).plusMonths(n)),
            Map.entry(Year.class, n -> Year.of(2000 + n)),
            Map.entry(Duration.class, Duration::ofSeconds),
            Map.entry(byte[].class, n -> new byte[] {(byte) (n + 127)}),
            Map.entry(int[].class, n -> new int[] {n}),
            Map.entry(long[].class, n -> new long[] {n}),
            Map.entry(double[].class, n -> new double[] {n}));

    private OrderProbe() {}

    private static ZonedDateTime time(int days) {
        return LocalDate.of(2000, 1, 1).plusDays(days).atStartOfDay(ZoneOffset.UTC);
    }

    /** @param fixed the number of leading components that are equal in all objects whose order matters */
    static Verdict of(DataType type, int fixed) {
        try {
            Optional<Properties> properties = Properties.of(type.type());
            return properties.isPresent() ? ofComponents(type, properties.get(), fixed) : ofPairs(signs(samples(type)));
        } catch (RuntimeException | AssertionError refused) {
            return Verdict.UNKNOWN;
        }
    }

    private static Verdict ofComponents(DataType type, Properties properties, int fixed) {
        List<List<?>> samples = samplesOfComponents(type, properties);
        Verdict verdict = Verdict.SAME;
        boolean leftOut = false;
        for (int i = fixed; i < samples.size(); i++) {
            List<Object> records = new ArrayList<>();
            for (Object sample : samples.get(i)) {
                Object[] components = fromEnd(samples, 1);
                components[i] = sample;
                records.add(properties.madeUp(components));
            }
            List<Integer> signs = signs(records);
            if (signs.stream().allMatch(sign -> sign == 0)
                    && !FieldCode.mayCompare(
                            type.type(), properties.all().get(i).name())) {
                leftOut = true;
                continue;
            }
            if (signs.stream().allMatch(sign -> sign == 0)) {
                verdict = verdict.or(Verdict.UNKNOWN);
                continue;
            }
            for (int later = i + 1; later < samples.size(); later++) {
                Object[] less = fromEnd(samples, 1);
                Object[] greater = fromEnd(samples, 1);
                less[i] = fromEnd(samples, 2)[i];
                greater[later] = fromEnd(samples, 2)[later];
                signs.addAll(signs(List.of(properties.madeUp(less), properties.madeUp(greater))));
            }
            if (misplacesSpecialValue(properties, samples, i)) {
                signs.add(1);
            }
            verdict = verdict.or(leftOut ? Verdict.OTHER : ofPairs(signs));
        }
        return verdict;
    }

    /** Whether null, or a constant of the method such as {@code "*"}, has another place than its encoding. */
    @SuppressWarnings("unchecked")
    private static boolean misplacesSpecialValue(Properties properties, List<List<?>> samples, int index) {
        Properties.Property property = properties.all().get(index);
        List<Object> specials = new ArrayList<>(FieldCode.constantsOfOrder(properties.owner()));
        specials.add(null);
        for (Object special : specials) {
            for (Object sample : samples.get(index)) {
                Object[] one = fromEnd(samples, 1);
                Object[] other = fromEnd(samples, 1);
                one[index] = special;
                other[index] = sample;
                try {
                    int expected =
                            special == null ? -1 : Integer.signum(((Comparable<Object>) special).compareTo(sample));
                    int given = ((Comparable<Object>) properties.madeUp(one)).compareTo(properties.madeUp(other));
                    if (Integer.signum(given) * (property.descending() ? -expected : expected) < 0) {
                        return true;
                    }
                } catch (RuntimeException noValueOfThisComponent) {
                    // other values decide
                }
            }
        }
        return false;
    }

    /** Ties show that the method looks up or rounds what it compares, which the samples cannot judge. */
    private static Verdict ofPairs(List<Integer> signs) {
        return signs.contains(1)
                ? Verdict.OTHER
                : signs.isEmpty() || signs.contains(0) ? Verdict.UNKNOWN : Verdict.SAME;
    }

    /** What the method says of each object and each later one, unless it throws. */
    @SuppressWarnings("unchecked")
    private static List<Integer> signs(List<?> ascending) {
        List<Integer> signs = new ArrayList<>();
        for (int i = 0; i < ascending.size(); i++) {
            for (Object later : ascending.subList(i + 1, ascending.size())) {
                try {
                    signs.add(Integer.signum(((Comparable<Object>) ascending.get(i)).compareTo(later)));
                } catch (RuntimeException outsideItsDomain) {
                    // other pairs decide
                }
            }
        }
        return signs;
    }

    /** Each component's last sample, or its last but one. */
    private static Object[] fromEnd(List<List<?>> samples, int place) {
        return samples.stream()
                .map(all -> all.isEmpty() ? null : all.get(Math.max(0, all.size() - place)))
                .toArray();
    }

    private static List<List<?>> samplesOfComponents(DataType type, Properties properties) {
        List<List<?>> samples = new ArrayList<>();
        for (Properties.Property property : properties.all()) {
            List<?> ascending = samples(DataType.of(property.type(), type.bindings()));
            samples.add(property.descending() ? descending(ascending) : ascending);
        }
        return samples;
    }

    /** The last two stay the last two. */
    private static List<?> descending(List<?> ascending) {
        int size = ascending.size();
        return size < 2 ? ascending : List.of(ascending.get(size - 1), ascending.get(size - 2));
    }

    /** Values in the order of their encodings. Empty for a type that has none here. */
    private static List<?> samples(DataType type) {
        Class<?> raw = MethodType.methodType(type.type()).wrap().returnType();
        if (OF_NUMBER.containsKey(raw)) {
            return NUMBERS.stream().map(OF_NUMBER.get(raw)::apply).toList();
        } else if (raw == String.class || type.isUnknown()) {
            return TEXTS;
        } else if (raw == Boolean.class) {
            return List.of(false, true);
        } else if (raw == Character.class) {
            return List.of('B', 'a', 'b');
        } else if (raw.isEnum()) {
            return Arrays.stream(raw.getEnumConstants()).limit(TEXTS.size()).toList();
        } else if (raw == List.class && !type.arguments().isEmpty()) {
            return samples(type.arguments().get(0)).stream().map(List::of).toList();
        }
        Optional<Properties> properties = Properties.of(raw);
        if (properties.isPresent()) {
            List<List<?>> samples = samplesOfComponents(type, properties.get());
            return IntStream.of(2, 1)
                    .mapToObj(place -> properties.get().madeUp(fromEnd(samples, place)))
                    .toList();
        }
        return RegisteredCodec.of(raw, RegisteredCodec.jobLoader())
                .map(registered -> decoded(type, registered.stored()))
                .orElse(List.of());
    }

    /** The values of a class with a codec whose stored forms are samples. */
    private static List<Object> decoded(DataType type, DataType stored) {
        Codec<Object> codec = Codecs.key(type);
        List<Object> values = new ArrayList<>();
        for (Object sample : samples(stored)) {
            try {
                byte[] bytes = Codecs.key(stored).encode(sample);
                Object value = codec.decode(bytes);
                if (Arrays.equals(bytes, codec.encode(value))) {
                    values.add(value);
                }
            } catch (RuntimeException noStoredForm) {
                // other samples decide
            }
        }
        return values;
    }
}

package io.rondo.minicluster.programs;

import io.rondo.api.codec.Descending;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Values for {@link ProgramSource}. They are close to each other, so that many are equal or differ in one part. */
public final class RandomValues {
    private static final List<String> LETTERS = List.of("", "a", "b", "ab", "\0", "\uffff", "\ud83d\ude00", "é", "A");
    private static final List<ZoneId> ZONES = List.of(ZoneId.of("Europe/Berlin"), ZoneId.of("UTC"), ZoneOffset.UTC);

    private RandomValues() {}

    /** A generic record, for keys such as {@code Pair<String, List<Long>>}. */
    public record Pair<A, B>(A first, B second) {}

    /** An enum with a constant that has a class of its own. */
    public enum Size {
        SMALL,
        LARGE {
            @Override
            public String toString() {
                return "large";
            }
        }
    }

    static <T> T one(Random random, List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    public static String text(Random random) {
        return one(random, LETTERS) + one(random, LETTERS);
    }

    public static double real(Random random) {
        return one(random, List.of(-1.5, -0.0, 0.0, 2.0, Double.NaN, Double.POSITIVE_INFINITY));
    }

    public static BigInteger integer(Random random) {
        return BigInteger.valueOf(random.nextInt(3) - 1).shiftLeft(random.nextInt(3) * 50);
    }

    public static BigDecimal decimal(Random random) {
        return new BigDecimal(BigInteger.valueOf(10L * (random.nextInt(5) - 2)), random.nextInt(3));
    }

    public static LocalDate date(Random random) {
        return LocalDate.of(2024, 1 + random.nextInt(2), 1 + random.nextInt(3));
    }

    public static LocalTime time(Random random) {
        return LocalTime.of(random.nextInt(2) * 23, random.nextInt(2), 0, random.nextInt(2));
    }

    public static LocalDateTime dateTime(Random random) {
        return date(random).atTime(time(random));
    }

    public static Instant instant(Random random) {
        return Instant.ofEpochSecond(random.nextInt(3) - 1, random.nextInt(2));
    }

    public static Duration duration(Random random) {
        return Duration.ofSeconds(random.nextInt(3) - 1, random.nextInt(2));
    }

    public static ZoneOffset offset(Random random) {
        return ZoneOffset.ofHours(random.nextInt(3) - 1);
    }

    public static OffsetDateTime offsetDateTime(Random random) {
        return dateTime(random).atOffset(offset(random));
    }

    public static OffsetTime offsetTime(Random random) {
        return time(random).atOffset(offset(random));
    }

    public static ZonedDateTime zonedDateTime(Random random) {
        return dateTime(random).atZone(one(random, ZONES));
    }

    public static <T> T orNull(Random random, Supplier<T> value) {
        return random.nextInt(6) == 0 ? null : value.get();
    }

    public static <T> Optional<T> optional(Random random, Supplier<T> value) {
        return random.nextInt(3) == 0 ? Optional.empty() : Optional.of(value.get());
    }

    public static <T> List<T> list(Random random, Supplier<T> value) {
        List<T> list = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            list.add(value.get());
        }
        return list;
    }

    /** Equal sets may list their elements in different orders. */
    public static <T> Set<T> set(Random random, Supplier<T> value) {
        return random.nextBoolean()
                ? new HashSet<>(list(random, value))
                : new java.util.LinkedHashSet<>(list(random, value));
    }

    public static <K, V> Map<K, V> map(Random random, Supplier<K> key, Supplier<V> value) {
        Map<K, V> map = new LinkedHashMap<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            map.put(key.get(), value.get());
        }
        return map;
    }

    /**
     * The order that users are promised: that of {@code compareTo}, but strings by code point and records by component.
     * Zero also if it is not defined, as between two lists.
     */
    public static int compare(Object left, Object right) {
        if (left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        } else if (left instanceof String text) {
            return Arrays.compareUnsigned(bytes(text), bytes((String) right));
        } else if (left instanceof Record && left.getClass() == right.getClass()) {
            return compareComponents(left, right);
        }
        return compareComparables(left, right);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @SuppressWarnings("unchecked")
    private static int compareComparables(Object left, Object right) {
        boolean comparable =
                left instanceof Comparable<?> && (left instanceof Enum<?> || left.getClass() == right.getClass());
        return comparable ? ((Comparable<Object>) left).compareTo(right) : 0;
    }

    private static int compareComponents(Object left, Object right) {
        for (RecordComponent component : left.getClass().getRecordComponents()) {
            Object a = component(component, left);
            Object b = component(component, right);
            if (!Objects.equals(byValue(a), byValue(b))) {
                // If the first difference has no defined order, the later ones do not count.
                return component.isAnnotationPresent(Descending.class) ? compare(b, a) : compare(a, b);
            }
        }
        return 0;
    }

    /** A stand-in for a key, which equals that of another if they differ at most in the scales of their decimals. */
    static Object byValue(Object key) {
        if (key instanceof BigDecimal number) {
            return number.stripTrailingZeros();
        } else if (key instanceof Optional<?> optional) {
            return optional.map(RandomValues::byValue);
        } else if (key instanceof List<?> list) {
            return list.stream().map(RandomValues::byValue).toList();
        } else if (key instanceof Set<?> set) {
            return set.stream().collect(Collectors.groupingBy(RandomValues::byValue, Collectors.counting()));
        } else if (key instanceof Map<?, ?> map) {
            return byValue(map.entrySet());
        } else if (key instanceof Map.Entry<?, ?> entry) {
            return byValue(Arrays.asList(entry.getKey(), entry.getValue()));
        } else if (key instanceof Record) {
            Stream<Object> components =
                    Stream.of(key.getClass().getRecordComponents()).map(one -> byValue(component(one, key)));
            return List.of(key.getClass(), components.toList());
        }
        return key;
    }

    static Object component(RecordComponent component, Object of) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(of);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}

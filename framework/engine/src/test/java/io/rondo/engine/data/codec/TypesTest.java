package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.NoCodecException;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Checks all types that can be keys: encodings are equal exactly if the values are, and sort as the values do if these
 * have an order.
 */
class TypesTest {
    enum Colour {
        RED,
        GREEN
    }

    record Pair<A, B>(A first, B second) {}

    sealed interface Shape permits Circle, Box, Colour2 {}

    record Circle(double radius) implements Shape {}

    record Box(int width, Optional<String> label) implements Shape {}

    enum Colour2 implements Shape {
        BLUE
    }

    /** Has a component for each kind of generic type. */
    record Everything(
            List<String> texts,
            Set<Long> numbers,
            Map<String, List<Integer>> lists,
            Optional<LocalDate> day,
            Pair<String, Pair<Integer, List<Colour>>> pair,
            Shape shape,
            TreeSet<String> sorted) {}

    private static byte[] encode(Codec<Object> codec, Object value) {
        ByteOutput out = new ByteOutput(1);
        codec.write(value, out);
        return Arrays.copyOf(out.bytes, out.position);
    }

    private static Object decode(Codec<Object> codec, byte[] bytes) {
        return codec.read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    private static final List<ZoneId> ZONES =
            List.of(ZoneId.of("Europe/Berlin"), ZoneId.of("UTC"), ZoneOffset.UTC, ZoneOffset.ofHours(2));

    /** Values of a type that are close to each other, so that many are equal or differ in one part. */
    private static List<?> samples(Class<?> type, Random random) {
        List<Object> samples = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            int a = random.nextInt(5) - 2;
            int b = random.nextInt(3);
            ZoneOffset offset = ZoneOffset.ofHours(a);
            LocalDateTime time = LocalDateTime.of(2024, 10, 27, 1 + b, 30, 0, b);
            samples.add(
                    type == UUID.class
                            ? (Object) new UUID(a, b)
                            : type == BigInteger.class
                                    ? BigInteger.valueOf(a).shiftLeft(b * 7 + random.nextInt(60))
                                    : type == BigDecimal.class
                                            ? new BigDecimal(BigInteger.valueOf(a * 10L + b * 100L), a + b)
                                            : type == LocalDate.class
                                                    ? LocalDate.ofEpochDay(a)
                                                    : type == LocalTime.class
                                                            ? LocalTime.of(b, a + 2)
                                                            : type == LocalDateTime.class
                                                                    ? time
                                                                    : type == Instant.class
                                                                            ? Instant.ofEpochSecond(a, b)
                                                                            : type == Duration.class
                                                                                    ? Duration.ofSeconds(a, b)
                                                                                    : type == OffsetDateTime.class
                                                                                            ? OffsetDateTime.of(
                                                                                                    time.plusHours(a),
                                                                                                    offset)
                                                                                            : type == OffsetTime.class
                                                                                                    ? OffsetTime.of(
                                                                                                            LocalTime
                                                                                                                    .of(
                                                                                                                            10
                                                                                                                                    + a,
                                                                                                                            b),
                                                                                                            offset)
                                                                                                    : type
                                                                                                                    == ZonedDateTime
                                                                                                                            .class
                                                                                                            ? ZonedDateTime
                                                                                                                    .of(
                                                                                                                            time,
                                                                                                                            ZONES
                                                                                                                                    .get(
                                                                                                                                            random
                                                                                                                                                    .nextInt(
                                                                                                                                                            4)))
                                                                                                            : type
                                                                                                                            == ZoneOffset
                                                                                                                                    .class
                                                                                                                    ? offset
                                                                                                                    : type
                                                                                                                                    == Year
                                                                                                                                            .class
                                                                                                                            ? Year
                                                                                                                                    .of(
                                                                                                                                            a)
                                                                                                                            : type
                                                                                                                                            == YearMonth
                                                                                                                                                    .class
                                                                                                                                    ? YearMonth
                                                                                                                                            .of(
                                                                                                                                                    a,
                                                                                                                                                    b
                                                                                                                                                            + 1)
                                                                                                                                    : type
                                                                                                                                                    == MonthDay
                                                                                                                                                            .class
                                                                                                                                            ? MonthDay
                                                                                                                                                    .of(
                                                                                                                                                            b
                                                                                                                                                                    + 1,
                                                                                                                                                            a
                                                                                                                                                                    + 3)
                                                                                                                                            : type
                                                                                                                                                            == DayOfWeek
                                                                                                                                                                    .class
                                                                                                                                                    ? DayOfWeek
                                                                                                                                                            .of(
                                                                                                                                                                    b
                                                                                                                                                                            + 1)
                                                                                                                                                    : type
                                                                                                                                                                    == Month
                                                                                                                                                                            .class
                                                                                                                                                            ? Month
                                                                                                                                                                    .of(
                                                                                                                                                                            b
                                                                                                                                                                                    + 1)
                                                                                                                                                            : type
                                                                                                                                                                            == Colour
                                                                                                                                                                                    .class
                                                                                                                                                                    ? Colour
                                                                                                                                                                            .values()[
                                                                                                                                                                            b
                                                                                                                                                                                    % 2]
                                                                                                                                                                    : Float
                                                                                                                                                                            .valueOf(
                                                                                                                                                                                    a
                                                                                                                                                                                            / 2f));
        }
        return samples;
    }

    @Test
    void typesWithAnOrderSortByItAndTiesByTheirBytes() {
        Random random = new Random(1);
        for (Class<?> type : List.of(
                UUID.class,
                BigInteger.class,
                BigDecimal.class,
                LocalDate.class,
                LocalTime.class,
                LocalDateTime.class,
                Instant.class,
                Duration.class,
                OffsetDateTime.class,
                OffsetTime.class,
                ZonedDateTime.class,
                ZoneOffset.class,
                Year.class,
                YearMonth.class,
                MonthDay.class,
                DayOfWeek.class,
                Month.class,
                Colour.class,
                Float.class)) {
            @SuppressWarnings("unchecked")
            Codec<Object> codec = (Codec<Object>) Codecs.exactKey(type);
            Codec<Object> sorting = Orders.codec(DataType.of(type), "sortedBy");
            Comparator<Object> order = Orders.comparator(DataType.of(type), "top");
            assertTrue(codec.ordered(), type.getName());
            List<?> samples = samples(type, random);
            for (Object a : samples) {
                byte[] bytes = encode(codec, a);
                assertEquals(a, decode(codec, bytes));
                for (Object b : samples) {
                    requireOrder(a, b, Arrays.compareUnsigned(bytes, encode(codec, b)));
                    assertEquals(
                            Integer.signum(Arrays.compareUnsigned(encode(sorting, a), encode(sorting, b))),
                            Integer.signum(order.compare(a, b)),
                            a + " and " + b);
                }
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static void requireOrder(Object a, Object b, int bytes) {
        int order = ((Comparable<Object>) a).compareTo(b);
        if (order == 0) {
            assertEquals(a.equals(b), bytes == 0, a + " and " + b);
        } else {
            assertEquals(Integer.signum(order), Integer.signum(bytes), a + " and " + b);
        }
    }

    private static Everything everything(Random random) {
        int n = random.nextInt(2);
        List<Integer> numbers = new ArrayList<>(Arrays.asList(1, null, n));
        Set<Long> set = random.nextBoolean() ? new HashSet<>() : new LinkedHashSet<>();
        for (long i = random.nextInt(3); i < 40; i += 13) {
            set.add(random.nextBoolean() ? i : 40 - i);
        }
        Map<String, List<Integer>> map = random.nextBoolean() ? new HashMap<>() : new LinkedHashMap<>();
        for (String key : random.nextBoolean() ? List.of("a", "b", "c") : List.of("c", "b", "a")) {
            map.put(key, numbers);
        }
        List<Shape> shapes =
                List.of(new Circle(n), new Box(n, Optional.empty()), new Box(1, Optional.of("x")), Colour2.BLUE);
        return new Everything(
                random.nextBoolean() ? List.of("a", "b") : new ArrayList<>(List.of("a", "b")),
                set,
                map,
                n == 0 ? Optional.empty() : Optional.of(LocalDate.EPOCH),
                new Pair<>(n == 0 ? null : "p", new Pair<>(n, List.of(Colour.RED))),
                shapes.get(random.nextInt(4)),
                new TreeSet<>(List.of("y", "x")));
    }

    @Test
    void equalValuesHaveEqualEncodings() {
        Random random = new Random(2);
        Codec<Object> codec = Codecs.key(DataType.of(Everything.class));
        assertFalse(codec.ordered());
        int equal = 0;
        for (int i = 0; i < 3_000; i++) {
            Everything a = everything(random);
            Everything b = everything(random);
            assertEquals(a, decode(codec, encode(codec, a)));
            assertEquals(a.equals(b), Arrays.equals(encode(codec, a), encode(codec, b)), a + " and " + b);
            equal += a.equals(b) ? 1 : 0;
        }
        assertTrue(equal > 10, "equal pairs: " + equal);
    }

    @Test
    void valuesMayBeNullAndKeepTheirOrder() {
        for (Class<?> type : List.of(
                String.class, byte[].class, Long.class, Integer.class, Double.class, Circle.class, UUID.class)) {
            Codec<Object> codec = Codecs.value(DataType.of(type));
            assertNull(decode(codec, encode(codec, null)), type.getName());
        }
        Codec<Object> texts = Codecs.value(DataType.of(String.class));
        assertEquals("", decode(texts, encode(texts, "")));
        Codec<Object> maps =
                Codecs.value(new DataType(Map.class, List.of(DataType.of(String.class), DataType.of(Integer.class))));
        Map<String, Integer> ranked = new LinkedHashMap<>();
        ranked.put("z", 1);
        ranked.put("a", 2);
        assertEquals(List.of("z", "a"), List.copyOf(((Map<?, ?>) decode(maps, encode(maps, ranked))).keySet()));
    }

    @Test
    void aSortedCollectionWithAComparatorOfItsOwnIsRefused() {
        DataType text = DataType.of(String.class);
        Codec<Object> sets = Codecs.value(new DataType(SortedSet.class, List.of(text)));
        Codec<Object> maps = Codecs.value(new DataType(TreeMap.class, List.of(text, text)));
        assertEquals(new TreeSet<>(List.of("b", "a")), decode(sets, encode(sets, new TreeSet<>(List.of("b", "a")))));
        Comparator<String> byLength = Comparator.comparing(String::length);
        assertThrows(IllegalArgumentException.class, () -> encode(sets, new TreeSet<>(byLength)));
        assertThrows(IllegalArgumentException.class, () -> encode(maps, new TreeMap<>(byLength)));
        Codec<Object> plain = Codecs.value(new DataType(Set.class, List.of(text)));
        SortedSet<String> descending = new TreeSet<>(Comparator.reverseOrder());
        descending.addAll(List.of("a", "b"));
        assertEquals(List.of("b", "a"), List.copyOf((Set<?>) decode(plain, encode(plain, descending))));
    }

    static final class Plain {}

    record Holder(Plain plain) {}

    record ByPeriod(String name, Period period) {}

    @Test
    void typesThatCannotBeKeysAreRefusedByName() {
        for (Type type : List.of(Plain.class, Holder.class, Object.class, Plain[].class, List.class, Number.class)) {
            NoCodecException refused =
                    assertThrows(NoCodecException.class, () -> Codecs.key(DataType.of(type, Map.of())));
            String name = type == Holder.class ? Plain.class.getName() : type.getTypeName();
            assertTrue(refused.getMessage().contains(name), refused::getMessage);
        }
        Codec<ByPeriod> codec = Codecs.key(ByPeriod.class);
        NoCodecException refused = assertThrows(NoCodecException.class, () -> Codecs.grouped(codec, List.of("name")));
        assertTrue(refused.getMessage().contains("period"), refused::getMessage);
    }

    @Test
    void theApiReturnsTheEncodingOfAValue() {
        io.rondo.api.codec.ByteOutput out = new io.rondo.api.codec.ByteOutput(1);
        io.rondo.api.codec.Codecs.value(String.class).write("abc", out);
        assertArrayEquals(new byte[] {'a', 'b', 'c'}, Arrays.copyOf(out.bytes, out.position));
    }
}

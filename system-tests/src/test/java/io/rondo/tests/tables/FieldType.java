package io.rondo.tests.tables;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;

/**
 * A type of components, with its values by number. Generated code calls the public methods. Floating-point values are
 * multiples of a quarter, so that their sums are exact in any order.
 */
public enum FieldType {
    BOOLEAN("boolean", "Boolean", n -> n % 2 == 0),
    BYTE("byte", "Byte", n -> (byte) (37 * n)),
    SHORT("short", "Short", n -> (short) (1021 * n)),
    CHAR("char", "Character", n -> (char) (n % 2 == 0 ? 'a' + n % 26 : 0xAC00 + n)),
    INT("int", "Integer", n -> n == 7 ? Integer.MIN_VALUE : n == 11 ? Integer.MAX_VALUE : n - 2),
    LONG("long", "Long", n -> n == 7 ? Long.MIN_VALUE : n == 11 ? Long.MAX_VALUE : (n - 2L) << (n % 3 == 0 ? 32 : 0)),
    FLOAT("float", "Float", n -> (float) quarters(n)),
    DOUBLE("double", "Double", FieldType::quarters),
    STRING("String", FieldType::text),
    DATE("LocalDate", n -> LocalDate.ofEpochDay(13L * n - 30)),
    INSTANT("Instant", n -> Instant.ofEpochMilli(86_400_123L * (n - 2))),
    /** Neighbours may be equal but for their scale. */
    DECIMAL("BigDecimal", n -> BigDecimal.valueOf(25L * (n / 2 - 3), 1).setScale(1 + n % 2)),
    COLOR("Color", n -> Color.values()[n % Color.values().length]),
    POINT("Point", n -> new Point(n / 3, n % 3 == 0 ? null : text(n % 3))),
    CELL("Cell", n -> new Cell(n / 4L, n % 4 == 0 ? null : n % 4)),
    BYTES("byte[]", n -> text(n + 1).getBytes(StandardCharsets.UTF_8)),
    WORDS("List<String>", n -> new ArrayList<>(List.of(text(n), text(n / 2)).subList(0, n % 3)));

    public enum Color {
        RED,
        GREEN,
        BLUE {}
    }

    public record Point(int x, String label) {}

    public record Cell(long row, Integer column) {}

    final String primitive;
    final String boxed;
    private final IntFunction<Object> values;

    FieldType(String primitive, String boxed, IntFunction<Object> values) {
        this.primitive = primitive;
        this.boxed = boxed;
        this.values = values;
    }

    FieldType(String name, IntFunction<Object> values) {
        this(name, name, values);
    }

    private static double quarters(int n) {
        return n == 13 ? -0.0 : n == 217 ? Double.NaN : (n - 2) / 4.0;
    }

    private static String text(int n) {
        List<String> beginnings = List.of("", "a", "Zürich ", "a \"quote\", and a comma ", "\uD83D\uDE00", "\uFFFD");
        return n == 0 ? "" : beginnings.get(n % beginnings.size()) + n;
    }

    boolean isMutable() {
        return this == BYTES || this == WORDS;
    }

    boolean isNested() {
        return this == POINT || this == CELL || this == WORDS;
    }

    /** One of this many values. */
    public Object of(long number, int count) {
        return values.apply(Math.floorMod(number, count));
    }

    /** The same, or null. */
    public Object orNull(long number, int count) {
        return Math.floorMod(number, 7) == 3 ? null : of(number, count);
    }

    /** The same in each run for equal contents. */
    public static int hash(Object value) {
        return print(value).hashCode() >>> 8;
    }

    public static String print(Object value) {
        return value instanceof byte[] bytes ? Arrays.toString(bytes) : Objects.toString(value);
    }

    /** A combiner for any type. */
    public static <T> T larger(T one, T other) {
        return print(one).compareTo(print(other)) >= 0 ? one : other;
    }

    /** Changes the array, which the function's caller must not have shared. */
    public static void scramble(byte[] bytes) {
        if (bytes != null) {
            bytes[0]++;
        }
    }
}

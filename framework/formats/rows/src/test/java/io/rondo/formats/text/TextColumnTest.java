package io.rondo.formats.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@link ScalarType#parse} uses the JDK's parsers, and is the oracle. */
class TextColumnTest {
    record Numbers(byte b, short s, int i, long l, float f, double d, BigDecimal exact, BigInteger huge) {}

    record Times(LocalDate day, Instant instant, LocalDateTime local, LocalTime time) {}

    record Text(String text) {}

    private static final int TEXTS = Integer.getInteger("rondo.tries", 800);

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void numbersAreThoseOfTheJdk() {
        assertLikeOracle(Numbers.class, texts(() -> {
            var text = new StringBuilder(Long.toString(random.nextLong() >> random.nextInt(64)));
            if (random.nextBoolean()) {
                text.insert(random.nextInt(text.length() + 1), pick(".", ".", ","));
            }
            return mutated(text.toString(), "0-+.,e /:>ë");
        }));
    }

    @Test
    void numbersAtTheLimitsOfTheirTypesAreThoseOfTheJdk() {
        assertLikeOracle(
                Numbers.class,
                List.of(
                        ("15.332/-1.000/0.123/1234.567//./-/-./-0/-0.0/0./.0/1.2.3/127/128/-128/-129/32768/2147483648/-2147483648/16777217/1677721.7"
                                        + "/9007199254740993/900719925474099.3/9223372036854775807/9223372036854775808"
                                        + "/-9223372036854775808/18446744073709551617/.000000000000000001/0.00000000001")
                                .split("/", -1)));
    }

    @Test
    void decimalsAtAndBetweenNeighbouringDoublesAreRoundedAsByTheJdk() {
        record Real(double value) {}
        assertLikeOracle(Real.class, texts(() -> {
            double mantissa = random.nextBoolean() ? 1 + random.nextDouble() : 1 + (random.nextInt(7) - 3) * 0x1p-53;
            double near = Math.scalb(mantissa, random.nextInt(72) - 8);
            return new BigDecimal(near)
                    .add(new BigDecimal(Math.ulp(near) / 4 * random.nextInt(4)))
                    .round(new MathContext(16 + random.nextInt(4)))
                    .toPlainString();
        }));
    }

    @Test
    void timesAreThoseOfTheJdk() {
        assertLikeOracle(Times.class, texts(() -> {
            String date = digits(4, 10_000) + "-" + digits(2, 14) + "-" + digits(2, 33);
            String time = digits(2, 25) + ":" + digits(2, 61) + ":" + digits(2, 61)
                    + pick("", ".1234567891".substring(0, random.nextInt(12)));
            String offset = pick("+", "-") + digits(2, 20) + pick("", ":00", ":" + digits(2, 61), "30");
            return mutated(pick(date, time, date + pick("T", " ") + time + pick("", "Z", offset)), "0-+:.TZ /");
        }));
    }

    @Test
    void textsThatDifferInAnyByteOrInLengthAreToldApart() {
        assertLikeOracle(Text.class, texts(() -> mutated("\0".repeat(random.nextInt(27)), "\1aë")));
    }

    @Test
    void theCacheStaysOnOnlyWhileItPays() {
        var cache = new ValueCache((bytes, start, end) -> new Object(), 1000);
        for (int i = 0; i < 1000; i++) {
            assertSame(get(cache, "twice " + i), get(cache, "twice " + i));
        }
        for (int i = 0; i < 1000; i++) {
            get(cache, "once " + i);
        }
        assertNotSame(get(cache, "a"), get(cache, "a"));
    }

    @Test
    void aValueWithoutANumberKeepsTheRowsBeforeIt() {
        for (List<Object> values : List.<List<Object>>of(
                List.of(new BigDecimal("1.50"), new BigDecimal("1e40")),
                List.of(Instant.ofEpochSecond(-1, 1000), Instant.ofEpochSecond(1, 1)),
                List.of("ü", "\uDCC3\uDCA9"))) {
            Class<?> type = values.getFirst().getClass();
            Column column = Column.ofObjects(3);
            column.makeCompact(Compact.of(type));
            column.set(0, values.getFirst());
            column.set(1, null);
            assertSame(Compact.of(type), column.compact);
            column.set(2, values.getLast());
            assertEquals(Arrays.asList(values.getFirst(), null, values.getLast()), Arrays.asList(column.objects));
        }
    }

    private static Object get(ValueCache cache, String text) {
        return cache.get((text + " ".repeat(ValueCache.KEY_BYTES)).getBytes(StandardCharsets.UTF_8), 0, text.length());
    }

    private static List<String> texts(Supplier<String> text) {
        return Stream.generate(text).limit(TEXTS).toList();
    }

    private String digits(int length, int bound) {
        return Integer.toString(100_000 + random.nextInt(bound)).substring(6 - length);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String mutated(String text, String letters) {
        if (text.isEmpty() || random.nextInt(4) > 0) {
            return text;
        }
        int at = random.nextInt(text.length());
        return text.substring(0, at)
                + letters.charAt(random.nextInt(letters.length()))
                + text.substring(at + random.nextInt(2));
    }

    private void assertLikeOracle(Class<?> record, List<String> texts) {
        for (NumberStyle style : NumberStyle.values()) {
            assertLikeOracle(record, texts, style);
        }
    }

    private void assertLikeOracle(Class<?> record, List<String> texts, NumberStyle style) {
        for (ScalarType type : RowType.of(record).scalars("text")) {
            Column column = Column.of(type.javaClass(), 1);
            var parser = new TextColumn(type, column, 1, style, null);
            for (String text : texts) {
                byte[] bytes = ("7" + text + "7".repeat(TextColumn.PADDING)).getBytes(StandardCharsets.UTF_8);
                Column compact = Column.of(type.javaClass(), 1);
                var ofBatch = new TextColumn(type, compact, 1000, style, null);
                ofBatch.beginBatch(0);
                Object inBatch = outcome(() -> {
                    ofBatch.set(0, bytes, 1, bytes.length - TextColumn.PADDING);
                    return compact.get(0, type.javaClass());
                });
                Object found = outcome(() -> {
                    parser.set(0, bytes, 1, bytes.length - TextColumn.PADDING);
                    return column.get(0, type.javaClass());
                });
                assertEquals(
                        outcome(() -> type.parse(text, style)), found, () -> text + " as " + type + ", seed " + seed);
                assertEquals(found, inBatch, () -> text + " as a compact " + type + ", seed " + seed);
            }
        }
    }

    private static Object outcome(Supplier<Object> parse) {
        try {
            return parse.get();
        } catch (BadValue e) {
            return e.getMessage();
        }
    }
}

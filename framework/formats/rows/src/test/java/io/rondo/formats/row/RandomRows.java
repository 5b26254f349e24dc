package io.rondo.formats.row;

import io.rondo.engine.data.batch.Column;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rows of a random schema, whose columns differ in their nulls, their order and the number of distinct values. */
public final class RandomRows {
    /** Holds the values of any nested record. */
    record Any<T>(T first, T second) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Scalars(
            boolean z,
            Boolean maybe,
            byte b,
            Short s,
            int i,
            Integer boxed,
            long l,
            Long wide,
            float f,
            Float single,
            double d,
            Double real,
            char c,
            Character letter,
            String text,
            String more,
            byte[] bytes,
            DayOfWeek constant,
            UUID id,
            @Decimal(precision = 9, scale = 2) BigDecimal small,
            @Decimal(precision = 18, scale = 4) BigDecimal medium,
            BigDecimal large,
            BigInteger whole,
            LocalDate date,
            LocalTime time,
            Instant instant,
            LocalDateTime local) {}

    private record Source(ColumnType type, Supplier<Object> values) {}

    private static final List<ScalarType> SCALARS = RowType.of(Scalars.class).scalars("a test");
    private static final String[] PIECES = {
        "a", "b", "0", "N", " ", ",", "\"", "\n", "\r", "\\", "\0", "\177", "\u00BF", "ë", "語", "\uFEFF", "😀"
    };
    private static final double[] ODD = {
        0.0, -0.0, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, 1e7, 1e-3, Double.MIN_VALUE
    };

    public final RowType<?> type;
    /** For each row its fields. */
    public final List<List<Object>> rows;

    private final Random random;

    public RandomRows(Random random, boolean nested, int count) {
        this.random = random;
        List<Source> columns = Stream.generate(() -> source(nested ? 3 : 0))
                .limit(random.nextInt(1, 9))
                .toList();
        type = rowType(columns);
        rows = Stream.generate(() ->
                        columns.stream().map(column -> column.values.get()).toList())
                .limit(count)
                .toList();
    }

    /** The columns of some rows, at the places that {@code at} names. The other places hold what no row has. */
    public Column[] batch(int first, int[] at, int count) {
        Column[] columns = new Column[type.fields().size()];
        for (int field = 0; field < columns.length; field++) {
            columns[field] = Column.of(type.classOf(field), at.length);
            for (int i = 0; i < at.length; i++) {
                Object unused = columns[field].numbers == null ? this : Long.MIN_VALUE;
                columns[field].set(at[i], i < count ? rows.get(first + i).get(field) : unused);
            }
        }
        return columns;
    }

    private static RowType<?> rowType(List<Source> columns) {
        return new RowType<>(
                Any.class,
                IntStream.range(0, columns.size())
                        .mapToObj(i -> new RowType.Field("c" + i, "c" + i, columns.get(i).type, false))
                        .toList());
    }

    private Source source(int depth) {
        Source present = switch (depth == 0 ? -1 : random.nextInt(9)) {
            case 0 -> list(source(depth - 1));
            case 1 -> map(scalar(), source(depth - 1));
            case 2 -> record(source(depth - 1), source(depth - 1));
            default -> scalar();
        };
        double share = present.type.nullable() ? new double[] {0, 0, 0.001, 0.3, 0.99, 1}[random.nextInt(6)] : 0;
        return new Source(present.type, () -> random.nextDouble() < share ? null : present.values.get());
    }

    private Source list(Source element) {
        return new Source(
                new ListType(List.class, element.type),
                () -> Stream.generate(element.values).limit(random.nextInt(4)).toList());
    }

    private Source map(Source key, Source value) {
        return new Source(new MapType((ScalarType) key.type, value.type), () -> {
            Map<Object, Object> map = new LinkedHashMap<>();
            Set<String> texts = new HashSet<>(); // equal arrays would be two keys
            Stream.generate(key.values)
                    .limit(random.nextInt(3))
                    .filter(each -> texts.add(ScalarType.format(each)))
                    .forEach(each -> map.put(each, value.values.get()));
            return map;
        });
    }

    private static Source record(Source first, Source second) {
        return new Source(rowType(List.of(first, second)), () -> new Any<>(first.values.get(), second.values.get()));
    }

    private Source scalar() {
        ScalarType scalar = SCALARS.get(random.nextInt(SCALARS.size()));
        long[] counter = {random.nextInt(2000) - 1000};
        int distinct = 1 << random.nextInt(18);
        int run = 1 + random.nextInt(40);
        List<LongSupplier> shapes = List.of(
                () -> random.nextLong() >> random.nextInt(Long.SIZE),
                () -> random.nextInt(distinct) - distinct / 2,
                () -> counter[0]++ / run,
                () -> counter[0]-- / run,
                () -> ++counter[0] < 10_000 ? random.nextInt(9) : random.nextLong());
        LongSupplier numbers = shapes.get(random.nextInt(shapes.size()));
        LongFunction<Object> values = valuesOf(scalar);
        return new Source(scalar, () -> values.apply(numbers.getAsLong()));
    }

    private LongFunction<Object> valuesOf(ScalarType scalar) {
        boolean odd = random.nextInt(3) == 0;
        String prefix = PIECES[random.nextInt(PIECES.length)].repeat(odd ? 70 : 0);
        LongFunction<Double> real = n -> odd && n % 5 == 0 ? ODD[Math.floorMod(n, ODD.length)] : n / 100.0;
        return n -> switch (scalar.kind()) {
            case BOOLEAN -> Boolean.valueOf(n % 2 == 0);
            case BYTE -> Byte.valueOf((byte) n);
            case SHORT -> Short.valueOf((short) n);
            case INT -> Integer.valueOf((int) n);
            case LONG -> Long.valueOf(n);
            case FLOAT -> Float.valueOf(real.apply(n).floatValue());
            case DOUBLE -> real.apply(n);
            case STRING -> n % 7 == 0 ? prefix + text(n) : (prefix + text(n)).intern();
            case BYTES -> BigInteger.valueOf(n).shiftLeft(odd ? 600 : 0).not().toByteArray();
            case DECIMAL ->
                scalar.javaClass() == BigInteger.class
                        ? BigInteger.valueOf(n).pow(odd ? 2 : 1)
                        : BigDecimal.valueOf(n % (scalar.precision() == 9 ? 10_000_000 : 1L << 45), odd ? 1 : 2);
            case DATE -> LocalDate.ofEpochDay(n % 4_000_000);
            case TIME -> LocalTime.ofSecondOfDay(Math.floorMod(n, 86_400));
            case INSTANT -> Instant.ofEpochMilli(n % (1L << 50));
            case LOCAL_DATE_TIME -> LocalDateTime.ofEpochSecond(n % (1L << 40), 1000, ZoneOffset.UTC);
            case FORMATTED -> formatted(scalar.javaClass(), n);
        };
    }

    private static Object formatted(Class<?> type, long n) {
        if (type == Character.class) {
            return (char) Math.floorMod(n, Character.MIN_SURROGATE);
        }
        return type == UUID.class ? new UUID(n, n) : DayOfWeek.of(1 + Math.floorMod(n, 7));
    }

    private static String text(long n) {
        List<String> pieces = new ArrayList<>();
        for (long rest = n; rest != 0; rest /= PIECES.length) {
            pieces.add(PIECES[Math.floorMod(rest, PIECES.length)]);
        }
        return String.join("", pieces);
    }
}

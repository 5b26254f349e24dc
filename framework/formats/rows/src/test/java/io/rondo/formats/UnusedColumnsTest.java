package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.InputFormat;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.formats.avro.AvroInput;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.Decimal;
import io.rondo.formats.row.RowType;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Batches fail where the reader of records does, and with its words, whichever columns and rows are asked for. */
@SuppressWarnings("ArrayRecordComponent")
class UnusedColumnsTest {
    private static final int ROUNDS = Integer.getInteger("rondo.rounds", 30);
    private static final String READ = "all rows are read";

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private final Random random = new Random(seed);

    record Typed(
            long id,
            int count,
            Short small,
            double price,
            Float share,
            BigDecimal amount,
            boolean paid,
            LocalDate day,
            Instant time,
            DayOfWeek weekday,
            String note) {}

    record Texts(
            String id,
            String count,
            String small,
            String price,
            String share,
            String amount,
            String paid,
            String day,
            String time,
            String weekday,
            String note) {}

    private static final List<String> USUAL = List.of(
            "12", "7", "-3", "2.5", "0.25", "10.50", "true", "2024-01-31", "2024-01-31T12:00:00Z", "MONDAY", "a");

    private static final List<String> ODD = Arrays.asList(
            null,
            "",
            "NA",
            "Total",
            "-",
            ".",
            "1.5",
            "1.234",
            "1,5",
            "1.2.3",
            "40000",
            "3000000000",
            "99999999999999999999",
            "1e400",
            " 4 ",
            "2023-02-29",
            "2024-02-29",
            "2024-13-01",
            "01/02/2024");

    @ParameterizedTest
    @EnumSource(Format.class)
    void textsFailAsTheyDoInRecords(Format format) throws IOException {
        int refused = 0;
        for (int round = 0; round < ROUNDS; round++) {
            Object[][] rows = new Object[1 + random.nextInt(round % 30 == 0 ? 2500 : 20)][];
            Arrays.setAll(rows, row -> USUAL.toArray(new Object[0]));
            for (int odd = random.nextInt(3); odd > 0; odd--) {
                rows[random.nextInt(rows.length)][random.nextInt(USUAL.size())] = any(ODD);
            }
            var file = MemoryFile.of(
                    format.output(),
                    Texts.class,
                    Arrays.stream(rows).map(RowType.of(Texts.class)::create).toList());
            refused += failsAlike(file, format.input(Typed.class).format(), USUAL.size()) ? 1 : 0;
        }
        assertTrue(refused > 0 && refused < ROUNDS, "seed " + seed);
    }

    record Point(Long x) {}

    record PrimitivePoint(int x) {}

    record PositivePoint(Long x) {
        PositivePoint {
            if (x != null && x < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    record WiderPoint(Long x, int y) {}

    record Stored(
            Boolean flag,
            Integer small,
            Long whole,
            Float single,
            Double real,
            @Decimal(precision = 15, scale = 2) BigDecimal price,
            BigDecimal wide,
            String text,
            byte[] bytes,
            LocalDate day,
            LocalTime clock,
            Instant time,
            LocalDateTime local,
            UUID id,
            Point point,
            List<Long> list,
            Map<String, Long> map) {}

    /** For each component of {@link Stored}, a value that suits many types and one that suits few. */
    private static final Object[][] VALUES = {
        {true, false},
        {1, Integer.MIN_VALUE},
        {1L, 1L << 40},
        {1f, Float.NaN},
        {1.0, 1e300},
        {BigDecimal.ONE, new BigDecimal("0.25")},
        {BigDecimal.ONE, new BigDecimal("1e19")},
        {"1", "NA"},
        {new byte[] {'1'}, new byte[] {-1}},
        {LocalDate.EPOCH, LocalDate.of(-5000, 1, 1)},
        {LocalTime.NOON, LocalTime.of(23, 59, 59)},
        {Instant.EPOCH, Instant.ofEpochSecond(-1)},
        {LocalDate.EPOCH.atStartOfDay(), LocalDate.EPOCH.atTime(1, 2)},
        {new UUID(0, 1), new UUID(-1, -1)},
        {new Point(1L), new Point(null), new Point(-1L), new Point(1L << 40)},
        {List.of(1L), Collections.singletonList(null), List.of(1L << 40)},
        {Map.of("1", 1L), Map.of("x", 1L), Map.of("1", 1L << 40)}
    };

    record Wanted(
            boolean a,
            byte b,
            int c,
            long d,
            float e,
            double f,
            Boolean g,
            Short h,
            Integer i,
            Long j,
            Float k,
            Double l,
            BigDecimal m,
            BigInteger n,
            String o,
            byte[] p,
            LocalDate q,
            LocalTime r,
            Instant s,
            LocalDateTime t,
            UUID u,
            DayOfWeek v,
            Duration w,
            Point point,
            PrimitivePoint primitivePoint,
            PositivePoint positivePoint,

            List<Long> longs,
            List<Integer> integers,
            long[] array,
            Map<String, Long> map,
            Map<Integer, Long> byNumber,
            Map<String, Integer> ofIntegers) {}

    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PARQUET"})
    void eachPairOfTypesFailsAsItDoesInRecords(Format format) throws IOException {
        RowType<Stored> stored = RowType.of(Stored.class);
        for (int round = 0; round < ROUNDS / 15; round++) {
            List<Stored> rows = new ArrayList<>();
            for (int row = 0; row < 6; row++) {
                Object[] values = new Object[VALUES.length];
                for (int field = 0; field < values.length; field++) {
                    boolean isNull = round % 2 == 1 && random.nextInt(6) == 0;
                    values[field] = isNull ? null : VALUES[field][random.nextInt(VALUES[field].length)];
                }
                rows.add(stored.create(values));
            }
            var file = MemoryFile.of(format.output(), Stored.class, rows);
            for (RowType.Field column : stored.fields()) {
                for (RowType.Field wanted : RowType.of(Wanted.class).fields()) {
                    var type =
                            RowType.untyped(List.of(new RowType.Field(column.name(), "value", wanted.type(), false)));
                    failsAlike(
                            file,
                            format == Format.AVRO ? new AvroInput<>(type) : new ParquetInput<>(type, Where.ALL),
                            0);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void aColumnThatADirectoryGivesIsCheckedToo(Format format) throws IOException {
        byte[] bytes = MemoryFile.of(format.output(), Point.class, List.of(new Point(1L))).bytes;
        for (String value : List.of("1", "one", "__HIVE_DEFAULT_PARTITION__")) {
            var file = new MemoryFile("y=" + value + "/part", bytes);
            assertEquals(
                    !value.equals("1"),
                    failsAlike(file, format.input(WiderPoint.class).format(), 1));
        }
    }

    record Loose(Long id, Long line, BigDecimal price, LocalDate day, String note, List<Long> parts, Point at) {}

    record Tight(long id, int line, double price, LocalDate day, String note, List<Long> parts, Point at) {}

    record Id(long id) {}

    @Test
    void parquetDoesNotReadWhatItsTypesAndStatisticsProveHarmless() throws IOException {
        List<Loose> rows = IntStream.range(0, 3000)
                .mapToObj(i -> new Loose(
                        random.nextLong(),
                        (long) random.nextInt(),
                        BigDecimal.valueOf(i, 2),
                        LocalDate.ofEpochDay(i),
                        "note " + i,
                        List.of((long) i),
                        new Point((long) i)))
                .toList();
        var file = MemoryFile.of(Format.PARQUET.output(), Loose.class, rows);
        file.rows(Parquet.rows("in", Id.class));
        long ofOneColumn = file.bytesRead;
        try (var reader = Parquet.rows("in", Tight.class).format().open(file, file.slice(0, file.bytes.length))) {
            var batches = (BatchReader) reader;
            batches.select(BitSet.valueOf(new long[] {1}));
            int[] listed = new int[Column.BATCH_ROWS];
            for (int count = batches.nextBatch(listed); count >= 0; count = batches.nextBatch(listed)) {
                batches.column(0, listed, count);
            }
        }
        assertEquals(ofOneColumn, file.bytesRead - ofOneColumn);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Asks for some rows of some of the first components, and returns whether the file is refused. */
    private boolean failsAlike(MemoryFile file, InputFormat<Long, ?> format, int components) throws IOException {
        String ofRecords = READ;
        try {
            file.rows(format, file.bytes.length);
        } catch (UnreadableInput e) {
            ofRecords = e.getMessage();
        }
        String ofBatches = READ;
        long half = random.nextLong();
        BitSet used = BitSet.valueOf(new long[] {half & random.nextLong()}).get(0, components);
        try (var reader = format.open(file, file.slice(0, file.bytes.length))) {
            var batches = (BatchReader) reader;
            batches.select(used);
            int[] rows = new int[Column.BATCH_ROWS];
            for (int count = batches.nextBatch(rows); count >= 0; count = batches.nextBatch(rows)) {
                int[] left = Arrays.copyOf(rows, count);
                for (int component : used.stream().toArray()) {
                    left = IntStream.of(left)
                            .filter(row -> random.nextBoolean())
                            .toArray();
                    batches.column(component, left, left.length);
                }
            }
        } catch (UnreadableInput e) {
            ofBatches = e.getMessage();
        }
        assertEquals(ofRecords, ofBatches, "seed " + seed);
        return !ofRecords.equals(READ);
    }
}

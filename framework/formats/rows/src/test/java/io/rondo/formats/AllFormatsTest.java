package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.engine.planned.io.ColumnCheck;
import io.rondo.formats.file.RowOutput;
import io.rondo.formats.parquet.ParquetEncoding;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import io.rondo.plan.compress.UnreadableInput;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What holds for each format. */
@SuppressWarnings("ArrayRecordComponent")
class AllFormatsTest {
    enum Format {
        CSV,
        JSON,
        AVRO,
        PARQUET;

        <R extends Record> Input<Long, R> input(Class<R> type) {
            return switch (this) {
                case CSV -> Csv.rows("in", type);
                case JSON -> Json.rows("in", type);
                case AVRO -> Avro.rows("in", type);
                case PARQUET -> Parquet.rows("in", type);
            };
        }

        Output<Object, Record> output() {
            return switch (this) {
                case CSV -> Csv.rows("out");
                case JSON -> Json.rows("out");
                case AVRO -> Avro.rows("out");
                case PARQUET -> new Output<>("out", new RowOutput(new ParquetEncoding("snappy", 20_000)));
            };
        }

        <R extends Record> void assertKeeps(Class<R> type, List<R> rows) throws IOException {
            assertEquals(rows, MemoryFile.of(output(), type, rows).rows(input(type)));
        }
    }

    record Primitives(boolean z, byte b, short s, int i, long l, float f, double d, char c) {}

    record Scalars(
            Long count,
            String text,
            Format constant,
            @Decimal(precision = 9, scale = 2) BigDecimal price,
            BigDecimal exact,
            BigInteger huge,
            UUID id) {}

    record Times(
            LocalDate day,
            LocalTime time,
            Instant instant,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Duration duration,
            YearMonth month) {}

    record Item(long itemId, String name) {}

    record Pair<T>(T left, T right) {}

    record Nested(Pair<Item> pair, List<List<Item>> lists, Map<Integer, Set<String>> map) {}

    static final List<Primitives> PRIMITIVES = List.of(
            new Primitives(true, (byte) -128, (short) 32767, Integer.MIN_VALUE, Long.MIN_VALUE, 0.1f, -0.0, ' '),
            new Primitives(false, (byte) 0, (short) 0, 0, Long.MAX_VALUE, Float.NaN, Double.NEGATIVE_INFINITY, '語'));
    static final List<Scalars> SCALARS = List.of(
            new Scalars(
                    1L,
                    " \"Zoë\", 😀\r",
                    Format.AVRO,
                    new BigDecimal("-1234567.80"),
                    new BigDecimal("-1.000000000000000001"),
                    BigInteger.TEN.pow(37),
                    new UUID(-1, 2)),
            new Scalars(null, "", null, null, null, null, null),
            new Scalars(null, null, null, null, null, null, null));
    static final List<Times> TIMES = List.of(new Times(
            LocalDate.of(1500, 2, 28),
            LocalTime.NOON,
            Instant.ofEpochSecond(-1, 1000),
            LocalDateTime.of(2024, 2, 29, 0, 0),
            OffsetDateTime.parse("2024-01-01T00:00-05:30"),
            ZonedDateTime.parse("2024-10-27T02:30+01:00[Europe/Berlin]"),
            Duration.ofNanos(-1),
            YearMonth.of(2024, 2)));
    static final List<Nested> NESTED = List.of(
            new Nested(
                    new Pair<>(new Item(1, null), null),
                    Arrays.asList(List.of(), null, Arrays.asList(null, new Item(2, "b"))),
                    Map.of(1, Set.of("a"), 2, Set.of())),
            new Nested(null, null, null),
            new Nested(new Pair<>(null, null), List.of(), Collections.singletonMap(3, null)));
    private static final List<Item> MANY = IntStream.range(0, 12_000)
            .mapToObj(i -> new Item(i, (i % 3 == 0 ? "a, \"b\" " : "name ") + i * 7919))
            .toList();

    @ParameterizedTest
    @EnumSource
    void scalarsAndNullsComeBack(Format format) throws IOException {
        format.assertKeeps(Primitives.class, PRIMITIVES);
        format.assertKeeps(Scalars.class, SCALARS);
        format.assertKeeps(Times.class, TIMES);
        record Blob(byte[] data) {}
        byte[] data = {0, -1, '\n'};
        var blobs = MemoryFile.of(format.output(), Blob.class, List.of(new Blob(data), new Blob(null)))
                .rows(format.input(Blob.class));
        assertArrayEquals(data, blobs.get(0).data());
        assertNull(blobs.get(1).data());
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "AVRO", "PARQUET"})
    void nestedValuesComeBack(Format format) throws IOException {
        format.assertKeeps(Nested.class, NESTED);
        record Point(double[] x) {}
        double[] x = {1, 2.5};
        assertArrayEquals(
                x,
                MemoryFile.of(format.output(), Point.class, List.of(new Point(x)))
                        .rows(format.input(Point.class))
                        .get(0)
                        .x());
    }

    @ParameterizedTest
    @EnumSource
    void filesWithoutRowsOrBytesAreEmpty(Format format) throws IOException {
        format.assertKeeps(Item.class, List.of());
        assertEquals(List.of(), MemoryFile.text("").rows(format.input(Item.class)));
    }

    @ParameterizedTest
    @CsvSource({
        "CSV,none",
        "CSV,bzip2",
        "JSON,none",
        "AVRO,none",
        "AVRO,snappy",
        "AVRO,zstd",
        "AVRO,gzip",
        "PARQUET,none",
        "PARQUET,snappy",
        "PARQUET,zstd",
        "PARQUET,gzip"
    })
    void slicesReadEachRowOnce(Format format, String compression) throws IOException {
        var file = MemoryFile.of(format.output().compressed(compression), Item.class, MANY);
        assertEquals(MANY, file.rows(format.input(Item.class).format(), file.bytes.length / 7));
    }

    @ParameterizedTest
    @EnumSource
    void slicesMayEndAtAnyByte(Format format) throws IOException {
        List<Item> few = MANY.subList(0, 4);
        assertEquals(
                few,
                MemoryFile.of(format.output(), Item.class, few)
                        .rows(format.input(Item.class).format(), 1));
    }

    @ParameterizedTest
    @CsvSource({"CSV,gzip,part.csv.gz", "JSON,zstd,part.json.zst", "AVRO,bzip2,part.avro", "PARQUET,zstd,part.parquet"})
    void onlyTextIsCompressedAsAWhole(Format format, String compression, String name) throws IOException {
        var file = MemoryFile.of(format.output().compressed(compression), Item.class, MANY);
        assertEquals(name, file.name);
        assertEquals(MANY, file.rows(format.input(Item.class)));
    }

    @ParameterizedTest
    @EnumSource
    void columnsAreFoundByNameAndAnEqualNameWins(Format format) throws IOException {
        record Old(
                @Column("ID") String key,
                int id,
                @Column("FULL_NAME") String name) {}
        record Now(String fullName, @Column(optional = true) Long age, long id) {}
        assertEquals(
                List.of(new Now("a", null, 1)),
                MemoryFile.of(format.output(), Old.class, List.of(new Old("k", 1, "a")))
                        .rows(format.input(Now.class)));
    }

    @ParameterizedTest
    @CsvSource({"CSV,line 3", "JSON,line 2", "AVRO,row 2 of the block", "PARQUET,row 2"})
    void errorsNameFilePlaceAndColumn(Format format, String place) throws IOException {
        record Narrow(int itemId) {}
        record Required(long name) {}
        record Misspelt(long nmae) {}
        var file =
                MemoryFile.of(format.output(), Item.class, List.of(new Item(1, "1"), new Item(5_000_000_000L, null)));
        file.assertRefused(format.input(Narrow.class), "at " + place);
        file.assertRefused(format.input(Narrow.class), "in column itemId, \"5000000000\" cannot be read as int");
        file.assertRefused(format.input(Required.class), "in column name, the value is missing");
        file.assertRefused(format.input(Misspelt.class), "column nmae");
    }

    @ParameterizedTest
    @EnumSource
    void filesOfOtherFormatsAreRefused(Format format) throws IOException {
        for (Format other : EnumSet.complementOf(EnumSet.of(format))) {
            MemoryFile.of(other.output(), Item.class, MANY.subList(0, 2))
                    .assertRefused(format.input(Item.class), "cannot be read");
        }
        MemoryFile.text("SEQ\6\31org.apache.hadoop.io.Text")
                .assertRefused(format.input(Item.class), "HadoopFormats.sequenceFile");
    }

    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PARQUET"})
    void truncatedAndDamagedFilesAreRefused(Format format) throws IOException {
        var file = MemoryFile.of(format.output(), Item.class, MANY);
        new MemoryFile("cut", Arrays.copyOf(file.bytes, file.bytes.length / 2))
                .assertRefused(format.input(Item.class), "cut short");
        file.bytes[2000] ^= 1;
        file.assertRefused(format.input(Item.class), "damaged");
    }

    @ParameterizedTest
    @EnumSource
    void aFailureOfTheStorageIsNotTheUsersError(Format format) throws IOException {
        var file = MemoryFile.of(format.output().compressed("none"), Item.class, MANY);
        file.rows(format.input(Item.class));
        file.failAfter = 2 * file.bytesRead - 1;
        assertThrows(EOFException.class, () -> file.rows(format.input(Item.class)));
    }

    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PARQUET"})
    void decimalsAreNeverRounded(Format format) {
        record Price(@Decimal(precision = 4, scale = 2) BigDecimal euros) {}
        for (String euros : List.of("0.001", "100", "1e999999999", "1e-999999999")) {
            var refusal = assertThrows(
                    IllegalArgumentException.class,
                    () -> MemoryFile.of(format.output(), Price.class, List.of(new Price(new BigDecimal(euros)))));
            assertTrue(refusal.getMessage().contains("in column euros"), refusal.getMessage());
        }
    }

    @ParameterizedTest
    @EnumSource
    void typesWithoutColumnsAreRefusedWhenTheProgramIsDefined(Format format) {
        record Tree(List<Tree> children) {}
        record Vague(Number anything) {}
        assertThrows(IllegalPlan.class, () -> format.input(Tree.class));
        assertThrows(IllegalPlan.class, () -> format.output().format().forValues(Vague.class));
        assertThrows(IllegalPlan.class, () -> format.output().format().forValues(String.class));
    }

    @ParameterizedTest
    @EnumSource
    void freeFormJsonComesBack(Format format) throws IOException {
        record Free(long id, Object any, Map<String, Object> map) {}
        List<Free> rows = List.of(
                new Free(1, "2", Map.of("a", List.of(2L, "2"))), new Free(2, 2L, Map.of()), new Free(3, null, null));
        assertEquals(rows, MemoryFile.of(format.output(), Free.class, rows).rows(format.input(Free.class)));
    }

    @ParameterizedTest
    @EnumSource
    void theFirstRecordShowsAClassThatTheProgramDoesNot(Format format) throws IOException {
        assertEquals(
                SCALARS,
                MemoryFile.of(format.output().format().forValues(Object.class), null, SCALARS)
                        .rows(format.input(Scalars.class)));
    }

    @ParameterizedTest
    @EnumSource
    void columnsThatAFileLacksComeFromTheNamesOfItsDirectories(Format format) throws IOException {
        record Sale(long itemId, int year, String homeTown, LocalDate day) {}
        byte[] bytes = MemoryFile.of(format.output(), Item.class, List.of(new Item(1, "a"))).bytes;
        String directories =
                "year=1/itemId=none/year=2024/home_town=K%C3%B6ln%252FA+B%20100%25/day=__HIVE_DEFAULT_PARTITION__/";
        assertEquals(
                List.of(new Sale(1, 2024, "Köln/A+B 100%", null)),
                new MemoryFile(directories + "year=3", bytes).rows(format.input(Sale.class)));
        new MemoryFile(directories + "year=last/part", bytes)
                .assertRefused(format.input(Sale.class), "in column year, \"last\"");
    }

    @ParameterizedTest
    @EnumSource
    void aNumberBeyondAFloatDoesNotBecomeInfinite(Format format) throws IOException {
        record Wide(double x) {}
        record Narrow(float x) {}
        MemoryFile.of(format.output(), Wide.class, List.of(new Wide(1e300)))
                .assertRefused(format.input(Narrow.class), "cannot be read as float");
    }

    @ParameterizedTest
    @EnumSource
    void smallDecimalsHaveNoExponentAsText(Format format) throws IOException {
        record Exact(@Decimal(precision = 9, scale = 8) BigDecimal x) {}
        record Shown(String x) {}
        assertEquals(
                List.of(new Shown("0.00000000")),
                MemoryFile.of(format.output(), Exact.class, List.of(new Exact(new BigDecimal("0E-8"))))
                        .rows(format.input(Shown.class)));
    }

    /** No checksum covers the numbers of rows. */
    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PARQUET"})
    void aDamagedCountLosesNoRows(Format format) throws IOException {
        List<Item> rows = MANY.subList(0, 21);
        byte[] bytes = MemoryFile.of(format.output(), Item.class, rows).bytes;
        int refused = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] != 2 * rows.size()) { // both formats write a small count so
                continue;
            }
            for (byte wrong : new byte[] {0, 1, 40, 44}) {
                byte[] damaged = bytes.clone();
                damaged[at] = wrong;
                try {
                    assertEquals(
                            rows,
                            new MemoryFile("damaged", damaged).rows(format.input(Item.class)),
                            wrong + " at " + at);
                } catch (UnreadableInput e) {
                    refused++;
                }
            }
        }
        assertTrue(refused >= 4);
    }

    @Test
    void theIdOfMongoDbDoesNotStandInForAMissingOne() throws IOException {
        record User(String id) {}
        assertEquals(
                List.of(new User("ann"), new User(null)),
                MemoryFile.text("{\"_id\":\"5f1\",\"id\":\"ann\"}\n{\"_id\":\"5f2\"}")
                        .rows(Json.rows("in", User.class)));
    }

    @ParameterizedTest
    @EnumSource
    void aNullInTheOnlyColumnOfAPartitionIsARow(Format format) throws IOException {
        record Note(String note) {}
        record Dated(int year, String note) {}
        byte[] bytes = MemoryFile.of(format.output(), Note.class, List.of(new Note(null), new Note("a"))).bytes;
        assertEquals(
                List.of(new Dated(2024, null), new Dated(2024, "a")),
                new MemoryFile("year=2024/part", bytes).rows(format.input(Dated.class)));
    }

    @Test
    void aNestedRecordMayGainAnOptionalMember() throws IOException {
        record Old(String os) {}
        record Grown(String os, @Column(optional = true) String model) {}
        record Strict(String os, String model) {}
        record Before(List<Old> devices) {}
        record After(List<Grown> devices) {}
        record Refused(List<Strict> devices) {}
        for (var output : List.of(Parquet.rows("out"), Avro.rows("out"))) {
            MemoryFile old = MemoryFile.of(output, Before.class, List.of(new Before(List.of(new Old("a")))));
            for (Class<?> type : List.of(After.class, Refused.class)) {
                var check = (ColumnCheck) output.addingColumns().format().forValues(type);
                assertEquals(
                        type == After.class,
                        check.compareWith(old, old.slice(0, old.bytes.length)).isEmpty());
            }
        }
    }
}

package io.rondo.orc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.formats.Orc;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.row.Column;
import io.rondo.plan.compress.UnreadableInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.hive.common.type.HiveDecimal;
import org.apache.hadoop.hive.ql.exec.vector.BytesColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.ColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.DateColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.DecimalColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.ListColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.LongColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.MapColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.StructColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.TimestampColumnVector;
import org.apache.hadoop.hive.ql.exec.vector.VectorizedRowBatch;
import org.apache.orc.CompressionKind;
import org.apache.orc.OrcFile;
import org.apache.orc.OrcProto;
import org.apache.orc.TypeDescription;
import org.apache.orc.Writer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Files that the library has written, read in small slices. */
class OrcTest {
    private static final int STRIPES = 3;
    private static final int ROWS = 1500;

    @TempDir
    Path directory;

    record Place(String town) {}

    record Sale(
            long id,
            String firstName,
            BigDecimal amount,
            LocalDate day,
            Instant paid,
            List<Integer> floors,
            Map<String, Long> counts,
            Place place) {
        static Sale of(int id) {
            return new Sale(
                    id,
                    id % 3 == 0 ? null : "Köln " + id,
                    BigDecimal.valueOf(10L * id, 2),
                    LocalDate.ofEpochDay(id - 9),
                    Instant.ofEpochSecond(id - 9, 1001),
                    List.of(id),
                    Map.of("k", 7L),
                    id % 2 == 0 ? null : new Place(""));
        }
    }

    private static void set(ColumnVector vector, int row, Object value) {
        if (value == null) {
            vector.noNulls = false;
            vector.isNull[row] = true;
        } else if (vector instanceof BytesColumnVector texts) {
            texts.setVal(row, value.toString().getBytes(StandardCharsets.UTF_8));
        } else if (value instanceof BigDecimal number) {
            ((DecimalColumnVector) vector).set(row, HiveDecimal.create(number));
        } else if (value instanceof Instant time) {
            ((TimestampColumnVector) vector).set(row, Timestamp.from(time));
        } else if (value instanceof Place place) {
            set(((StructColumnVector) vector).fields[0], row, place.town());
        } else if (vector instanceof ListColumnVector lists) {
            lists.offsets[row] = lists.childCount++;
            lists.lengths[row] = 1;
            set(lists.child, row, ((List<?>) value).get(0));
        } else if (vector instanceof MapColumnVector maps) {
            maps.offsets[row] = maps.childCount++;
            maps.lengths[row] = 1;
            set(maps.keys, row, "k");
            set(maps.values, row, ((Map<?, ?>) value).get("k"));
        } else {
            ((LongColumnVector) vector).vector[row] =
                    value instanceof LocalDate day ? day.toEpochDay() : ((Number) value).longValue();
        }
    }

    /** As Hive names it. */
    private Path sales(CompressionKind compression) throws Exception {
        var type = TypeDescription.fromString(
                "struct<id:bigint,first_name:string,amount:decimal(9,2),day:date,paid:timestamp with local time zone,floors:array<int>,counts:map<string,bigint>,place:struct<town:string>>");
        var settings = new Configuration();
        Path file = directory.resolve("000000_0");
        try (var disk = new RawLocalFileSystem()) {
            disk.initialize(URI.create("file:///"), settings);
            try (Writer writer = OrcFile.createWriter(
                    new org.apache.hadoop.fs.Path(file.toUri()),
                    OrcFile.writerOptions(settings)
                            .fileSystem(disk)
                            .setSchema(type)
                            .compress(compression))) {
                for (int stripe = 0; stripe < STRIPES; stripe++) {
                    VectorizedRowBatch batch = type.createRowBatch(ROWS);
                    batch.reset();
                    for (; batch.size < ROWS; batch.size++) {
                        Sale sale = Sale.of(stripe * ROWS + batch.size);
                        Object[] values = {
                            sale.id(),
                            sale.firstName(),
                            sale.amount(),
                            sale.day(),
                            sale.paid(),
                            sale.floors(),
                            sale.counts(),
                            sale.place()
                        };
                        for (int i = 0; i < values.length; i++) {
                            set(batch.cols[i], batch.size, values[i]);
                        }
                    }
                    writer.addRowBatch(batch);
                    writer.writeIntermediateFooter();
                }
            }
        }
        return file;
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "ZLIB", "SNAPPY", "LZO", "LZ4", "ZSTD"})
    void eachRowIsReadOnce(CompressionKind compression) throws Exception {
        assertEquals(
                IntStream.range(0, STRIPES * ROWS).mapToObj(Sale::of).toList(),
                rows(sales(compression), Orc.rows("in", Sale.class)));
    }

    @Test
    void aFractionBefore1970MayHaveEitherSign() {
        var times = new TimestampColumnVector(2);
        Arrays.fill(times.time, -1750);
        times.nanos[0] = 250_000_000;
        times.nanos[1] = -750_000_000;
        assertEquals(Instant.parse("1969-12-31T23:59:58.250Z"), VectorReaders.instant(times, 0));
        assertEquals(Instant.parse("1969-12-31T23:59:58.250Z"), VectorReaders.instant(times, 1));
    }

    @Test
    void aFunctionThatThrowsNamesTheRow() throws Exception {
        record Id(long id) {}
        String file = sales(CompressionKind.NONE).toString();
        Throwable failure = assertThrows(
                ArithmeticException.class,
                () -> LocalJobRunner.collect(
                        plan -> plan.read(Orc.rows(file, Id.class)).map(row -> 1 / (row.id() - 2000))));
        String where = failure.getSuppressed()[0].getMessage();
        assertTrue(where.endsWith("/000000_0, row 2001: Id[id=2000]"), where);
    }

    /** The library in C++ names no calendar and counts Gregorian days; old Hive names none and counts Julian ones. */
    @Test
    void aDayBefore1582IsReadInItsWritersCalendar() throws Exception {
        record Event(LocalDate day) {}
        LocalDate day = LocalDate.of(1500, 1, 1);
        Path file = directory.resolve("days");
        var type = TypeDescription.fromString("struct<day:date>");
        var settings = new Configuration();
        try (var disk = new RawLocalFileSystem()) {
            disk.initialize(URI.create("file:///"), settings);
            try (Writer writer = OrcFile.createWriter(
                    new org.apache.hadoop.fs.Path(file.toUri()),
                    OrcFile.writerOptions(settings)
                            .fileSystem(disk)
                            .setSchema(type)
                            .compress(CompressionKind.NONE)
                            .setProlepticGregorian(true))) {
                VectorizedRowBatch batch = type.createRowBatch();
                ((DateColumnVector) batch.cols[0]).setUsingProlepticCalendar(true);
                set(batch.cols[0], batch.size++, day);
                writer.addRowBatch(batch);
            }
        }
        var events = Orc.rows("in", Event.class);
        assertEquals(List.of(new Event(day)), rows(file, events));
        assertEquals(
                List.of(new Event(day)), rows(withoutCalendar(file, OrcFile.WriterImplementation.ORC_CPP), events));
        assertEquals(List.of(new Event(day)), rows(withoutCalendar(file, OrcFile.WriterImplementation.TRINO), events));
        assertEquals(
                List.of(new Event(day.minusDays(9))),
                rows(withoutCalendar(file, OrcFile.WriterImplementation.ORC_JAVA), events));
    }

    /** Writes the footer of an uncompressed file anew. */
    private static Path withoutCalendar(Path file, OrcFile.WriterImplementation writer) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int scriptStart = bytes.length - 1 - bytes[bytes.length - 1];
        var script = OrcProto.PostScript.parseFrom(Arrays.copyOfRange(bytes, scriptStart, bytes.length - 1));
        int footerStart = scriptStart - (int) script.getFooterLength();
        byte[] footer = OrcProto.Footer.parseFrom(Arrays.copyOfRange(bytes, footerStart, scriptStart)).toBuilder()
                .clearCalendar()
                .setWriter(writer.getId())
                .build()
                .toByteArray();
        byte[] newScript =
                script.toBuilder().setFooterLength(footer.length).build().toByteArray();
        var out = new ByteArrayOutputStream();
        out.write(bytes, 0, footerStart);
        out.write(footer);
        out.write(newScript);
        out.write(newScript.length);
        return Files.write(file, out.toByteArray());
    }

    @Test
    void whatDoesNotFitIsNamed() throws Exception {
        record Small(byte id) {}
        record Missing(long other) {}
        record Flat(long floors) {}
        record Later(int id, @Column(optional = true) String other) {}
        Path file = sales(CompressionKind.ZLIB);
        assertRefused(file, Orc.rows("in", Small.class), "row 129", "in column id");
        assertRefused(file, Orc.rows("in", Missing.class), "no column other");
        assertRefused(file, Orc.rows("in", Flat.class), "in column floors, array cannot be read as long");
        assertEquals(new Later(5, null), rows(file, Orc.rows("in", Later.class)).get(5));
        byte[] whole = Files.readAllBytes(file);
        assertRefused(Files.write(file, Arrays.copyOf(whole, 50)), Orc.rows("in", Later.class), "damaged");
    }

    @Test
    void showKnowsAFileWithoutASuffix() throws Exception {
        Preview shown = show(sales(CompressionKind.ZSTD));
        assertEquals("plan.read(Orc.rows(\"in\", Row.class))", shown.read());
        assertEquals(
                List.of(
                        "Long",
                        "String",
                        "BigDecimal",
                        "LocalDate",
                        "Instant",
                        "List<Integer>",
                        "Map<String, Long>",
                        "PlaceRow"),
                shown.columns().stream().map(Preview.Column::type).toList());
        assertEquals("Köln 1", shown.rows().get(1).get(1));
    }

    private static InputFile open(Path file) throws IOException {
        return new LocalStorage().open(slice(file, 0, Files.size(file)));
    }

    private static FileSlice slice(Path file, long start, long length) throws IOException {
        return new FileSlice(file.toUri().toString(), "", start, length, Files.size(file), List.of());
    }

    private static Preview show(Path file) throws Exception {
        return Preview.of(
                List.of(slice(file, 0, Files.size(file))),
                slice -> open(file),
                new Preview.Request("in", Optional.empty(), "", 10, OptionalInt.empty(), ""));
    }

    private static void assertRefused(Path file, Input<Long, ?> input, String... words) {
        String message =
                assertThrows(UnreadableInput.class, () -> rows(file, input)).getMessage();
        Stream.of(words).forEach(part -> assertTrue(message.contains(part), message));
    }

    private static <R> List<R> rows(Path file, Input<Long, R> input) throws Exception {
        List<R> rows = new ArrayList<>();
        long step = input.format().splittable() ? 200 : Files.size(file);
        for (long start = 0; start < Files.size(file); start += step) {
            try (var reader =
                    input.format().open(open(file), slice(file, start, Math.min(step, Files.size(file) - start)))) {
                while (reader.next()) {
                    rows.add(reader.value());
                }
            }
        }
        return rows;
    }
}

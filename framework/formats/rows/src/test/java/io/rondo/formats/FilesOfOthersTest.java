package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.batch.BatchReader;
import io.rondo.plan.compress.UnreadableInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.avro.file.DataFileConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what DuckDB, Arrow and fastavro wrote; see {@code others/make.py} among the resources. */
class FilesOfOthersTest {
    record Flat(
            Long smallCount,
            BigInteger largeCount,
            BigDecimal price,
            BigDecimal debt,
            String fullName,
            LocalDate day,
            Instant seen) {}

    record Address(int zipCode) {}

    record Nested(Address address, List<Long> marks, Map<String, Double> weights) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "duckdb.parquet",
                "duckdb-v2-zstd.parquet",
                "duckdb.json",
                "duckdb.csv",
                "arrow-int96-gzip.parquet",
                "arrow-v2-lz4.parquet",
                "arrow-brotli.parquet",
                "fastavro-deflate.avro",
                "fastavro-xz.avro"
            })
    void allHoldTheSameRows(String name) throws IOException {
        assertEquals(
                List.of(
                        new Flat(
                                4294967295L,
                                new BigInteger("18446744073709551615"),
                                new BigDecimal("-12.34"),
                                new BigDecimal("1234567890123456789012.345"),
                                "Zoë, \"Z\"",
                                LocalDate.of(1969, 12, 31),
                                Instant.parse("1969-12-31T23:59:59.123456Z")),
                        new Flat(null, null, null, null, null, null, null)),
                rows(name, Flat.class));
        if (!name.endsWith(".csv")) {
            assertEquals(
                    List.of(
                            new Nested(new Address(7), Arrays.asList(1L, null, 3L), Map.of("a", 1.5)),
                            new Nested(null, null, null)),
                    rows(name, Nested.class));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"duckdb-empty.parquet", "arrow-empty.parquet", "fastavro-empty.avro"})
    void emptyFilesHaveNoRows(String name) throws IOException {
        assertEquals(List.of(), rows(name, Flat.class));
    }

    @Test
    void durationsHaveTheUnitOfArrowsSchema() throws IOException {
        record Times(Duration seconds, Duration millis, List<Duration> nanos, Long micros) {}
        assertEquals(
                List.of(new Times(Duration.ofSeconds(-90), Duration.ofMillis(90), List.of(Duration.ofNanos(90)), 90L)),
                rows("arrow-odd-types.parquet", Times.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"duckdb-intervals.parquet", "fastavro-intervals.avro"})
    void anIntervalIsADurationOrAPeriod(String name) throws IOException {
        record Lengths(Duration took, Period term) {}
        record Inexact(Duration term) {}
        assertEquals(List.of(new Lengths(Duration.parse("P1DT1.5S"), Period.of(1, 2, 3))), rows(name, Lengths.class));
        assertTrue(assertThrows(UnreadableInput.class, () -> rows(name, Inexact.class))
                .getMessage()
                .contains("14 months"));
    }

    @Test
    void columnsOfOnlyNullsFitAnyType() throws IOException {
        record Unknown(List<Address> nothing, List<Address> empty) {}
        record Wrong(Address micros) {}
        assertEquals(List.of(new Unknown(null, List.of())), rows("arrow-odd-types.parquet", Unknown.class));
        file("arrow-odd-types.parquet").assertRefused(Parquet.rows("in", Wrong.class), "a single value cannot be read");
    }

    @Test
    void aRowOfAvroMayBeNull() throws IOException {
        assertEquals(
                Arrays.asList(new Address(7), null, new Address(8)), rows("fastavro-null-rows.avro", Address.class));
        MemoryFile file = file("fastavro-null-rows.avro");
        try (var reader = Avro.rows("in", Address.class).format().open(file, file.slice(0, file.bytes.length))) {
            assertNotEquals(Address.class, ((BatchReader) reader).rowClass(), "a batch has no null rows");
        }
    }

    @Test
    void anAvroBlockOfNoRowsDoesNotEndTheFile() throws IOException {
        record Only(int x) {}
        var output = Avro.rows("out").compressed("none");
        int header = MemoryFile.of(output, Only.class, List.of()).bytes.length;
        byte[] whole = MemoryFile.of(output, Only.class, List.of(new Only(1))).bytes;
        int marker = header - DataFileConstants.SYNC_SIZE;
        ByteArrayOutputStream padded = new ByteArrayOutputStream();
        padded.write(whole, 0, header);
        padded.writeBytes(new byte[] {0, 0});
        padded.write(whole, marker, whole.length - marker);
        assertEquals(
                List.of(new Only(1)), new MemoryFile("padded", padded.toByteArray()).rows(Avro.rows("in", Only.class)));
    }

    private static <R extends Record> List<R> rows(String name, Class<R> type) throws IOException {
        var format = AllFormatsTest.Format.valueOf(
                name.substring(name.indexOf('.') + 1).toUpperCase(Locale.ROOT));
        return file(name).rows(format.input(type).format(), 50);
    }

    private static MemoryFile file(String name) throws IOException {
        try (InputStream in = FilesOfOthersTest.class.getResourceAsStream("/others/" + name)) {
            return new MemoryFile(name, in.readAllBytes());
        }
    }
}

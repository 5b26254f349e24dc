package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What is not asked for is not decoded unless it could be bad, and what fails names its row. */
class LazyColumnsTest {
    record Pair(int left, long right) {}

    record Texts(String left, String right) {}

    @Test
    void aPageWithoutWantedRowsIsNotLookedAt() throws Exception {
        MemoryFile file = file(row -> "" + row, row -> row == 150 ? "damage me" : "" + row, bytes -> {
            bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("149\t") + 7] ^= 1;
        });
        try (var reader = open(file, Texts.class, Where.ALL)) {
            assertEquals("250", first(reader).column(1, new int[] {5, 250}, 2).get(250, String.class));
        }
        try (var reader = open(file, Texts.class, Where.ALL)) {
            assertRefused(
                    "at row 121: in column right, a page is damaged (its checksum is wrong)",
                    () -> first(reader).column(1, new int[] {5, 120}, 2));
        }
    }

    @Test
    void anEntryThatDoesNotConvertEndsTheBatchBeforeItsRow() throws Exception {
        MemoryFile file = file(row -> row == 7 ? "seven" : "1", row -> "2", bytes -> {});
        try (var reader = open(file, Pair.class, Where.ALL)) {
            BatchReader batches = (BatchReader) reader;
            batches.select(new BitSet());
            int[] rows = new int[Column.BATCH_ROWS];
            assertEquals(7, batches.nextBatch(rows));
            assertRefused("at row 8: in column left, \"seven\"", () -> batches.nextBatch(rows));
        }
    }

    @Test
    void recordsComeUpToTheFirstBadRowOfAnyColumn() throws Exception {
        MemoryFile file = file(row -> row == 1500 ? "x" : "1", row -> row == 1400 ? null : "2", bytes -> {});
        for (Where condition : List.of(Where.ALL, Where.equalTo("left", 1))) {
            try (var reader = open(file, Pair.class, condition)) {
                for (int row = 0; row < 1400; row++) {
                    assertTrue(reader.next());
                    assertEquals(new Pair(1, 2), reader.value());
                }
                assertRefused("at row 1401: in column right, the value is missing", reader::next);
            }
        }
        try (var reader = open(file, Pair.class, Where.equalTo("left", 3).or(Where.equalTo("left", 0)))) {
            assertRefused("at row 1501: in column left, \"x\"", reader::next);
        }
    }

    @Test
    @SuppressWarnings("ArrayRecordComponent")
    void rowsShareStringsButNoArrays() throws IOException {
        record Both(String left, byte[] right) {}
        List<Both> rows = file(row -> "a", row -> "b", bytes -> {}).rows(Parquet.rows("in", Both.class));
        assertSame(rows.get(0).left, rows.get(1999).left);
        assertNotSame(rows.get(0).right, rows.get(1).right);
    }

    @Test
    void textsOfALargeDictionaryKeepTheirLettersInAnyOrder() throws IOException {
        IntFunction<String> text = row -> row % 100 == 50 ? "caf\u00e9" : "a text that repeats " + row / 4;
        List<Texts> rows = file(text, row -> "b", bytes -> {}).rows(Parquet.rows("in", Texts.class));
        for (int row = 0; row < rows.size(); row++) {
            assertEquals(text.apply(row), rows.get(row).left);
        }
    }

    @Test
    void rowsShareALongTextOfALargeDictionary() throws IOException {
        String large = "x".repeat(5000);
        IntFunction<String> text = row -> row % 2 == 0 ? large : "a text that repeats " + row / 4;
        List<Texts> rows = file(text, row -> "b", bytes -> {}).rows(Parquet.rows("in", Texts.class));
        assertSame(rows.get(0).left, rows.get(2).left);
    }

    @Test
    void tasksShareAFooterOnlyWhileItsBytesAreTheSame() throws IOException {
        Footer footer = Footer.of(file(row -> "1", row -> "2", bytes -> {}), true);
        assertSame(footer, Footer.of(file(row -> "1", row -> "2", bytes -> {}), true));
        assertNotSame(footer, Footer.of(file(row -> "1", row -> "3", bytes -> {}), true));
    }

    /** 2,000 rows of two texts, in pages of 100. */
    private static MemoryFile file(IntFunction<String> left, IntFunction<String> right, Consumer<byte[]> damage)
            throws IOException {
        byte[] bytes = RandomFile.write(
                MessageTypeParser.parseMessageType("message m { optional binary left; optional binary right; }"),
                IntStream.range(0, 2000)
                        .mapToObj(row -> new Object[] {utf8(left.apply(row)), utf8(right.apply(row))})
                        .toList(),
                ParquetProperties.builder().withPageRowCountLimit(100).build(),
                CompressionCodecName.UNCOMPRESSED,
                2000);
        damage.accept(bytes);
        return new MemoryFile("pairs", bytes);
    }

    private static byte[] utf8(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private static <R extends Record> RecordReader<Long, R> open(MemoryFile file, Class<R> type, Where condition)
            throws IOException {
        var slice = new FileSlice("file:/pairs", "", 0, file.length(), file.length(), List.of());
        return Parquet.rows("in", type, condition).format().open(file, slice);
    }

    private static BatchReader first(RecordReader<Long, ?> reader) throws IOException {
        BatchReader batches = (BatchReader) reader;
        batches.select(BitSet.valueOf(new long[] {3}));
        assertEquals(Column.BATCH_ROWS, batches.nextBatch(new int[Column.BATCH_ROWS]));
        return batches;
    }

    private static void assertRefused(String part, Executable read) {
        String message = assertThrows(UnreadableInput.class, read).getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void manyRepeatedTextsPassAsBytesAndShareTheirStrings() throws Exception {
        record City(String name) {}
        List<City> cities = IntStream.range(0, 25_000)
                .mapToObj(i -> new City(i % 7 == 6 ? null : "c" + i / 2 % 1500))
                .toList();
        MemoryFile file = MemoryFile.of(Parquet.rows("out"), City.class, cities);
        assertEquals(cities, file.rows(Parquet.rows("in", City.class)));
        try (var reader = open(file, City.class, Where.ALL)) {
            ((BatchReader) reader).nextBatch(new int[Column.BATCH_ROWS]);
            Column names = ((BatchReader) reader).column(0, Column.ALL_ROWS, 2);
            assertEquals(Compact.TEXT, names.compact);
            assertSame(names.get(0, String.class), names.get(1, String.class));
        }
    }
}

package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;

/** Cases that files of apache/parquet-testing have shown. */
class OddFilesTest {
    record Marks(List<Integer> x) {}

    private static MemoryFile ofPage(String column, int entries, Encoding levels, byte[] page) throws IOException {
        var schema = MessageTypeParser.parseMessageType("message m { " + column + " }");
        return new MemoryFile("odd", RandomFile.ofPage(schema, entries, levels, page));
    }

    @Test
    void aColumnThatBeginsWithinAListIsRefused() throws IOException {
        byte[] page = {2, 0, 0, 0, 2, 1, 2, 0, 0, 0, 2, 1, 7, 0, 0, 0};
        ofPage("repeated int32 x;", 1, Encoding.RLE, page)
                .assertRefused(
                        Parquet.rows("in", Marks.class), "in column x, a page is damaged (a row begins within a list)");
    }

    @Test
    void aLevelAboveTheHighestIsRefused() throws IOException {
        byte[] page = {2, 0, 0, 0, 2, 0, 2, 0, 0, 0, 2, 3, 7, 0, 0, 0};
        ofPage("optional group x (LIST) { repeated int32 array; }", 1, Encoding.RLE, page)
                .assertRefused(Parquet.rows("in", Marks.class), "in column x.array, a page is damaged (it has a level");
    }

    @Test
    void aListWithFewerValuesThanLevelsIsRefused() throws IOException {
        byte[] page = {2, 0, 0, 0, 4, 0, 2, 0, 0, 0, 4, 1, 7, 0, 0, 0};
        ofPage("repeated int32 x;", 2, Encoding.RLE, page)
                .assertRefused(Parquet.rows("in", Marks.class), "in column x, a page is damaged (it has fewer values");
    }

    @Test
    @SuppressWarnings("deprecation")
    void theOldestLevelsOfListsHaveTheirHighestBitFirst() throws IOException {
        byte[] page = {0, (byte) 0b10_01_00_10, 7, 0, 0, 0, 9, 0, 0, 0};
        assertEquals(
                List.of(new Marks(List.of(7)), new Marks(List.of()), new Marks(null), new Marks(List.of(9))),
                ofPage("optional group x (LIST) { repeated int32 array; }", 4, Encoding.BIT_PACKED, page)
                        .rows(Parquet.rows("in", Marks.class)));
    }

    @Test
    @SuppressWarnings("deprecation")
    void theOldestLevelsHaveTheirHighestBitFirst() throws IOException {
        record Only(Integer x) {}
        byte[] page = {(byte) 0b1010_0000, 7, 0, 0, 0, 9, 0, 0, 0};
        byte[] file = RandomFile.ofPage(
                MessageTypeParser.parseMessageType("message m { optional int32 x; }"), 4, Encoding.BIT_PACKED, page);
        assertEquals(
                List.of(new Only(7), new Only(null), new Only(9), new Only(null)),
                new MemoryFile("old", file).rows(Parquet.rows("in", Only.class)));
    }

    @Test
    void theTextsOfADictionaryNeedNotLieInTheOrderOfTheirRows() throws IOException {
        record Word(String x) {}
        // The second page begins and ends with the dictionary's first entry, which is ASCII.
        List<Word> words =
                Stream.of("a", "b", "a", "a", "ë", "a").map(Word::new).toList();
        byte[] file = RandomFile.write(
                MessageTypeParser.parseMessageType("message m { required binary x (STRING); }"),
                words.stream()
                        .map(word -> new Object[] {word.x.getBytes(StandardCharsets.UTF_8)})
                        .toList(),
                ParquetProperties.builder()
                        .withPageRowCountLimit(3)
                        .withMinRowCountForPageSizeCheck(1)
                        .build(),
                CompressionCodecName.UNCOMPRESSED,
                words.size());
        assertEquals(words, new MemoryFile("words", file).rows(Parquet.rows("in", Word.class)));
    }

    @Test
    void aTimestampThatOverflowedInSparkComesBack() {
        Instant time = Instant.parse("+290000-12-30T23:00:00Z");
        long day = 86_400_000_000L;
        long julianMicros = StoredValues.micros(time) + 2_440_588 * day;
        ByteBuffer stored = ByteBuffer.allocate(12).order(ByteOrder.LITTLE_ENDIAN);
        stored.putLong(julianMicros % day * 1000).putInt((int) (julianMicros / day));
        assertEquals(time, LogicalValues.int96(stored.flip()));
    }
}

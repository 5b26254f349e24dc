package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Input;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CsvTest {
    record Note(long id, String text) {}

    private static final Input<Long, Note> NOTES = Csv.rows("in", Note.class);
    private static final Input<Long, Note> MULTILINE = Csv.rows("in", Note.class, CsvOptions.DEFAULT.withMultiline());

    @Test
    void aFileFromExcelIsReadInSlicesOfAnySize() throws IOException {
        var file = MemoryFile.text("\uFEFF\"Text\";ID\r\n\"a;\"\"b\"\"\";1\r\n\r\n5\" disk; 2 \r\n;3\r\n\"\";4.0");
        var format = Csv.rows("in", Note.class, CsvOptions.DEFAULT.withDelimiter(';'))
                .format();
        for (int size = 1; size <= file.bytes.length; size++) {
            assertEquals(
                    List.of(new Note(1, "a;\"b\""), new Note(2, "5\" disk"), new Note(3, null), new Note(4, "")),
                    file.rows(format, size));
        }
    }

    @Test
    void quotedLineFeedsThatLookLikeRowsAreRefusedWhereverSlicesEnd() throws IOException {
        var file = MemoryFile.text("id,text\n1,\"a\n2,b\r\n3,c\"\n");
        IntStream.rangeClosed(1, file.bytes.length)
                .forEach(size -> assertThrows(UnreadableInput.class, () -> file.rows(NOTES.format(), size)));
        file.assertRefused(NOTES, "withMultiline");
        assertFalse(MULTILINE.format().splittable());
        assertEquals(List.of(new Note(1, "a\n2,b\r\n3,c")), file.rows(MULTILINE));
    }

    @Test
    void aVeryLongFieldLeavesTheOtherTextsOfItsBatchWhole() throws IOException {
        List<Note> notes = IntStream.range(0, 200_000)
                .mapToObj(id -> new Note(id, id % 7 == 0 ? null : id == 150_500 ? "ë".repeat(2 << 20) : "note " + id))
                .toList();
        assertTrue(
                notes.equals(MemoryFile.of(Csv.rows("out"), Note.class, notes).rows(NOTES)));
    }

    @Test
    void malformedRowsAreRefused() {
        MemoryFile.text("id,text\n1,\"a\n").assertRefused(MULTILINE, "line 2: a quote is open until the end");
        MemoryFile.text("id,text\n1,\"a\"b\n").assertRefused(NOTES, "line 2: its quotes are wrong");
        MemoryFile.text("id,text\n1,a,b\n").assertRefused(NOTES, "3 fields");
        MemoryFile.text("id,text\n1.5,a\n").assertRefused(NOTES, "\"1.5\" cannot be read as long");
        MemoryFile.text("id,text,id\n").assertRefused(NOTES, "both match");
        MemoryFile.text("id,text,x\n1,a,b\r2,c,d\r").assertRefused(NOTES, "CR alone");
    }

    @Test
    void anyBytesPassThroughAsLatin1() throws IOException {
        byte[] latin = "id,text\n1,Zoë\u0081\n2,\"é,\"\n".getBytes(StandardCharsets.ISO_8859_1);
        CsvOptions options = CsvOptions.DEFAULT.withCharset(StandardCharsets.ISO_8859_1);
        List<Note> notes = new MemoryFile("a.csv", latin).rows(Csv.rows("in", Note.class, options));
        assertArrayEquals(latin, MemoryFile.of(Csv.rows("out", options), Note.class, notes).bytes);
    }

    @Test
    void bytesOfLinesThatAreNotUtf8PassIntoCsvButNotIntoParquet() throws IOException {
        List<Note> notes = List.of(new Note(1, Utf8.decode(new byte[] {'Z', 'o', (byte) 0xEB}, 0, 3)));
        assertArrayEquals(
                "id,text\n1,Zoë\n".getBytes(StandardCharsets.ISO_8859_1),
                MemoryFile.of(Csv.rows("out"), Note.class, notes).bytes);
        assertThrows(IllegalArgumentException.class, () -> MemoryFile.of(Parquet.rows("out"), Note.class, notes));
    }

    @Test
    void randomRowsComeBackInEachDialect() throws IOException {
        record Row(String first, double number, String last) {}
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        String letters = "\"\r\n,\t#N ë\uFEFF";
        Supplier<String> text = () -> random.nextInt(9) == 0
                ? null
                : random.ints(random.nextInt(random.nextInt(1000) == 0 ? 40_000 : 5), 0, letters.length())
                        .mapToObj(i -> letters.substring(i, i + 1))
                        .collect(Collectors.joining());
        List<Row> rows = Stream.generate(() -> new Row(
                        text.get(),
                        (random.nextLong() >> random.nextInt(64)) / Math.pow(10, random.nextInt(16)),
                        text.get()))
                .limit(5000)
                .toList();
        CsvOptions commas = CsvOptions.DEFAULT.withMultiline();
        for (CsvOptions options : List.of(
                commas,
                commas.withDelimiter('#'),
                commas.withDelimiter('\t').withoutHeader().withNullText("N"))) {
            assertTrue(
                    rows.equals(MemoryFile.of(Csv.rows("out", options), Row.class, rows)
                            .rows(Csv.rows("in", Row.class, options))),
                    "seed " + seed + ", " + options);
        }
    }

    @Test
    void timestampsOfBigQueryAndSnowflakeAreRead() throws IOException {
        record Event(Instant at) {}
        assertEquals(
                Collections.nCopies(2, new Event(Instant.parse("2024-01-31T12:00:00.5Z"))),
                MemoryFile.text("at\n2024-01-31 12:00:00.5 UTC\n2024-01-31 04:00:00.500 -0800")
                        .rows(Csv.rows("in", Event.class)));
    }

    @Test
    void aNumberOfEndlessDigitsIsRefusedBeforeItIsComputed() {
        record Price(BigDecimal euros) {}
        MemoryFile.text("euros\n" + "9".repeat(200_000))
                .assertRefused(Csv.rows("in", Price.class), "cannot be read as BigDecimal");
    }
}

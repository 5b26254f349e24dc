package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads with a low {@code rondo.max-record-size}. What needs a small heap is among the system tests. */
class RecordLimitTest {
    private static final String TOO_LONG = " is longer than 1000 bytes, the limit of rondo.max-record-size";

    private RecordLimit.Use limit;

    record Note(long id, String text) {}

    record Words(List<String> words) {}

    @BeforeEach
    void lowerTheLimit() {
        limit = new RecordLimit(1000).use();
    }

    @AfterEach
    void restoreTheLimit() {
        limit.close();
    }

    @ParameterizedTest
    @EnumSource
    void shortRowsMayFillALongerBlock(Format format) throws IOException {
        format.assertKeeps(
                Note.class,
                IntStream.range(0, 300)
                        .mapToObj(i -> new Note(i, i + "é".repeat(i % 200)))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CSV     | at line 3: the row
            AVRO    | at row 2 of the block at byte
            PARQUET | at row 2: in column text, the value
            """)
    void aLongValueIsRefusedWithItsPlace(Format format, String place) throws IOException {
        var file = MemoryFile.of(format.output(), Note.class, List.of(new Note(1, "a"), new Note(2, "x".repeat(1001))));
        file.assertRefused(format.input(Note.class), place);
        file.assertRefused(format.input(Note.class), TOO_LONG);
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "AVRO", "PARQUET"})
    void theElementsOfAListCountTogether(Format format) throws IOException {
        format.assertKeeps(Words.class, Collections.nCopies(50, words(20)));
        MemoryFile.of(format.output(), Words.class, List.of(words(500)))
                .assertRefused(format.input(Words.class), TOO_LONG);
    }

    private static Words words(int count) {
        return new Words(IntStream.range(0, count).mapToObj(i -> "word " + i).toList());
    }

    @Test
    void aLongLineInTheHeadOfCsvIsNamed() {
        String line = "x".repeat(5 << 20);
        MemoryFile.text(line).assertRefused(Csv.rows("in", Note.class), "line 1" + TOO_LONG);
        MemoryFile.text("id,text\n1," + line).assertRefused(Csv.rows("in", Note.class), "line 2" + TOO_LONG);
        MemoryFile.text("id,text\n1,\"a\n" + line).assertRefused(Csv.rows("in", Note.class), "line 3" + TOO_LONG);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "snappy", "zstd", "deflate", "bzip2"})
    void aBlockOfAvroMayOutgrowItsBuffer(String compression) throws IOException {
        restoreTheLimit();
        List<Note> notes = List.of(new Note(1, "a".repeat(70_000)), new Note(2, "ab".repeat(150_000)), new Note(3, ""));
        var file = MemoryFile.of(Avro.rows("out").compressed(compression), Note.class, notes);
        assertEquals(notes, file.rows(Avro.rows("in", Note.class)));
    }

    @Test
    void aBadRowThatQuotesTheLimitIsNotTooLong() {
        MemoryFile log = MemoryFile.text("id,text\nx,\"a row" + TOO_LONG + ". Raise it\"\n");
        assertFalse(RecordLimit.hasRefused(
                assertThrows(UnreadableInput.class, () -> log.rows(Csv.rows("in", Note.class)))));
    }
}

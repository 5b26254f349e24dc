package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Input;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The batches of the formats that store a row's values together: CSV, JSON and Avro. */
class RowBatchesTest {
    record Cells(String a, String b, String c) {}

    record Note(Long id, String text) {}

    record Count(Long id, int text) {}

    private static final Input<Long, Note> NOTES = Csv.rows("in", Note.class);
    private static final Input<Long, Note> MULTILINE = Csv.rows("in", Note.class, CsvOptions.DEFAULT.withMultiline());

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void rowsWithAnyQuotingAndLineEndsComeBackWhereverTheFileIsCut() throws IOException {
        for (int round = 0; round < 40; round++) {
            boolean multiline = round % 4 == 0;
            var text = new StringBuilder(random.nextBoolean() ? "\uFEFFa,\"b\",c" : "a,b,c");
            List<Cells> rows = new ArrayList<>();
            for (int row = random.nextInt(40); row > 0; row--) {
                text.append(List.of("\n", "\r\n", "\n\n", "\n\r\n").get(random.nextInt(4)));
                String letters = multiline ? "xxxxë\",\r\n" : "xxxxë\",\r";
                rows.add(new Cells(
                        cell(letters, text), cell(letters, text.append(',')), cell(letters, text.append(','))));
            }
            var file = MemoryFile.text(text + (random.nextBoolean() ? "\n" : ""));
            var format = Csv.rows("in", Cells.class, new CsvOptions(',', true, multiline, ""))
                    .format();
            assertEquals(
                    rows, file.rows(format, multiline ? file.bytes.length : 1 + random.nextInt(500)), "seed " + seed);
        }
    }

    /** Appends a random field, and returns its value. */
    private String cell(String letters, StringBuilder text) {
        var chosen = new StringBuilder();
        random.ints(random.nextInt(random.nextInt(8) == 0 ? 150 : 6), 0, letters.length())
                .forEach(i -> chosen.append(letters.charAt(i)));
        String value = chosen.toString();
        boolean needsQuotes =
                value.startsWith("\"") || value.endsWith("\r") || value.contains(",") || value.contains("\n");
        if (needsQuotes || random.nextInt(3) == 0) {
            text.append('"').append(value.replace("\"", "\"\"")).append('"');
            return value;
        }
        text.append(value);
        return value.isEmpty() ? null : value;
    }

    @Test
    void wrongQuotesAreFoundAtEachPlaceOfABlock() {
        for (int length = 0; length < 70; length++) {
            String start = "id,text\n1,a\n2,\"" + "x".repeat(length);
            MemoryFile.text(start + "\"y\n3,c\n").assertRefused(NOTES, "line 3: its quotes are wrong");
            MemoryFile.text(start + "\"\ry\n").assertRefused(NOTES, "line 3: its quotes are wrong");
            MemoryFile.text(start + "\n3,c\"\n").assertRefused(NOTES, "line 3: a quote is open at the end of the line");
        }
    }

    @Test
    void linesAreCountedThroughBatchesBlankLinesAndQuotedLineFeeds() {
        MemoryFile.text("id,text\n" + "1,\"a\nb\"\n\n".repeat(1500) + "x,c\n")
                .assertRefused(MULTILINE, "line 4502: in column id");
        MemoryFile.text("{\"id\":1}\n \r\n".repeat(1500) + "{\"id\":\n1}\n")
                .assertRefused(Json.rows("in", Note.class), "line 3001: ");
    }

    @Test
    void aCellMayBeLongerThanTheBufferButAnOpenQuoteEndsBeforeTheMemory() throws IOException {
        String cell = ("x".repeat(999) + "\n").repeat(2500);
        assertTrue(List.of(new Note(1L, cell), new Note(2L, "\r"))
                .equals(MemoryFile.text("id,text\n1,\"" + cell + "\"\n2,\r").rows(MULTILINE)));
        RecordLimit.Use limit = new RecordLimit(1 << 20).use();
        try (limit) {
            MemoryFile.text("id,text\n1,\"" + cell.repeat(7)).assertRefused(MULTILINE, "line 2: a quote is not closed");
            MemoryFile.text("id,text\n1,a\n2," + "x".repeat(1 << 20)).assertRefused(NOTES, "line 3: the row is longer");
        }
        MemoryFile.text("id,text\n1,\"" + cell + "\"\n").assertRefused(NOTES, "withMultiline()");
    }

    @Test
    void theShapeOfARowIsCheckedInColumnsThatAreNotSelected() {
        for (String row : List.of("2", "2,b,c", "2,\"b\"c", "2,\"b")) {
            var file = MemoryFile.text("id,text\n1,a\n" + row + "\n3,c\n");
            String message = assertThrows(UnreadableInput.class, () -> ids(file, NOTES, any -> true))
                    .getMessage();
            assertTrue(message.contains("at line 3"), message);
        }
    }

    @Test
    void aBadValueOfCsvIsNoticedInARowThatIsNotAskedFor() {
        var file = MemoryFile.text("id,text\n1,a\nx,b\n3,c\n");
        String message = assertThrows(IOException.class, () -> ids(file, NOTES, row -> row != 1))
                .getMessage();
        assertTrue(message.contains("at line 3") && message.contains("in column id"), message);
    }

    @ParameterizedTest
    @EnumSource(names = {"CSV", "JSON", "AVRO"})
    void componentsThatAreNotSelectedAreChecked(Format format) throws IOException {
        List<Note> notes = IntStream.range(0, 2500)
                .mapToObj(i -> new Note(i % 1500 == 7 ? null : Long.valueOf(i), "no number"))
                .toList();
        var file = MemoryFile.of(format.output(), Note.class, notes);
        assertEquals(notes.stream().map(Note::id).toList(), ids(file, format.input(Note.class), row -> true));
        String message = assertThrows(UnreadableInput.class, () -> ids(file, format.input(Count.class), row -> true))
                .getMessage();
        assertTrue(message.contains("in column text"), message);
    }

    @Test
    void aBatchOfAvroEndsEarlyIfItsRowsAreLarge() throws IOException {
        List<Note> notes = IntStream.range(0, 30)
                .mapToObj(i -> new Note(1L, "x".repeat(100_000)))
                .toList();
        var file = MemoryFile.of(Avro.rows("out"), Note.class, notes);
        try (var reader = Avro.rows("in", Note.class).format().open(file, file.slice(0, file.bytes.length))) {
            assertEquals(11, ((BatchReader) reader).nextBatch(new int[Column.BATCH_ROWS]));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CSV", "JSON", "AVRO"})
    void batchesDoNotDependOnHowManyBytesAFileGivesAtOnce(Format format) throws IOException {
        List<Note> notes =
                IntStream.range(0, 2500).mapToObj(i -> new Note(1L, "note")).toList();
        var file = MemoryFile.of(format.output(), Note.class, notes);
        InputFile hesitant = new InputFile() {
            @Override
            public long length() {
                return file.bytes.length;
            }

            @Override
            public int read(long position, byte[] target, int offset, int length) throws IOException {
                return file.read(position, target, offset, Math.min(length, 1 + random.nextInt(500)));
            }

            @Override
            public void close() {}
        };
        try (var reader = format.input(Note.class).format().open(hesitant, file.slice(0, file.bytes.length))) {
            int[] rows = new int[Column.BATCH_ROWS];
            for (int expected : new int[] {1024, 1024, 452, -1}) {
                assertEquals(expected, ((BatchReader) reader).nextBatch(rows));
            }
        }
    }

    /** Reads component 0 alone, for some rows of each batch. */
    private static List<Object> ids(MemoryFile file, Input<Long, ?> input, IntPredicate wanted) throws IOException {
        List<Object> ids = new ArrayList<>();
        try (var reader = input.format().open(file, file.slice(0, file.bytes.length))) {
            var batches = (BatchReader) reader;
            batches.select(BitSet.valueOf(new long[] {1}));
            int[] rows = new int[Column.BATCH_ROWS];
            for (int count = batches.nextBatch(rows); count >= 0; count = batches.nextBatch(rows)) {
                int[] chosen = IntStream.of(rows).limit(count).filter(wanted).toArray();
                Column column = batches.column(0, chosen, chosen.length);
                IntStream.of(chosen).forEach(row -> ids.add(column.get(row, Long.class)));
            }
        }
        return ids;
    }
}

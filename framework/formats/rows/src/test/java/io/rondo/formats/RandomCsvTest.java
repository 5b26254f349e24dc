package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.InputFormat;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Random files in random dialects, cut at random places. {@code -Drondo.files=N} makes a longer search. */
class RandomCsvTest {
    record Item(long id, String name, BigDecimal price, String note) {}

    private static final int FILES = Integer.getInteger("rondo.files", 60);

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void rowsComeBackFromAnyDialect() throws Exception {
        for (int round = 0; round < FILES; round++) {
            var saved = new Saved(random.nextInt(30));
            assertEquals(saved.items, read(saved.file(), saved.format(), 6), () -> saved + ", seed " + seed);
        }
    }

    @Test
    void rowsComeBackAsTheyWereWrittenWithAnyOptions() throws IOException {
        for (int round = 0; round < FILES; round++) {
            CsvOptions options = CsvOptions.DEFAULT.withDelimiter(pick(',', ';', '\t', ' '));
            options = pick(
                    options, options.withQuote('\''), options.withoutQuotes().withBackslashEscapes());
            options = pick(options, options.withBackslashEscapes(), options.withComments('#'));
            options = pick(options, options.withDecimalMark(','), options.withoutHeader());
            options = options.withCharset(Charset.forName(pick("UTF-8", "UTF-16", "ISO-8859-15", "GB18030")));
            List<Item> items = IntStream.range(0, 10)
                    .mapToObj(id -> new Item(id, "x" + text("a\"\\,;\t\n#é€ "), price(), "y" + text("n\\'\r")))
                    .toList();
            var file = MemoryFile.of(Csv.rows("out", options), Item.class, items);
            assertEquals(items, file.rows(Csv.rows("in", Item.class, options.withMultiline())), "seed " + seed);
        }
    }

    @Test
    void damageGivesTheSameRowsAndRejectsOrAClearErrorWhereverTheFileIsCut() throws Exception {
        for (int round = 0; round < FILES; round++) {
            var saved = new Saved(1 + random.nextInt(30));
            MemoryFile file = saved.file();
            for (int count = 1 + random.nextInt(4); count > 0; count--) {
                file.bytes[random.nextInt(file.bytes.length)] = (byte)
                        (int) pick((int) '"', (int) '\n', (int) '\r', (int) saved.delimiter, random.nextInt(256));
            }
            assertEquals(outcome(file, saved.format(), 0), outcome(file, saved.format(), 6), "seed " + seed);
        }
    }

    /** Here a slice cannot go back to the first row, and quotes and line feeds are all that it sees. */
    @Test
    void slicesFindTheirFirstRowDeepInAFile() throws Exception {
        record Cell(long id, String text) {}
        var format = Csv.rows("in", Cell.class).format();
        for (String letters : List.of("\n\n\",x", "\n")) {
            var text = new StringBuilder("\"id\",text\n");
            List<Cell> cells = new ArrayList<>();
            while (text.length() < 400_000) {
                String value = text(letters).repeat(random.nextInt(100) == 0 ? 100 : 1) + "z".repeat(200) + "\n";
                cells.add(new Cell(cells.size(), value));
                text.append(cells.size() - 1 + ",\"" + value.replace("\"", "\"\"") + "\"\n");
            }
            assertTrue(cells.equals(read(MemoryFile.text(text.toString()), format, 5)), "seed " + seed);
        }
        // Each line might open a field or close one, so only the start of the file can tell.
        record Word(String text) {}
        String value = "\n" + "\"\"".repeat(500) + "\n";
        assertTrue(IntStream.range(0, 400)
                .mapToObj(any -> new Word(value.replace("\"\"", "\"")))
                .toList()
                .equals(read(
                        MemoryFile.text("\"text\"\n" + ("\"" + value + "\"\n").repeat(400)),
                        Csv.rows("in", Word.class).format(),
                        4)));
    }

    private List<Object> outcome(MemoryFile file, InputFormat<Long, ?> format, int cuts) throws Exception {
        try {
            return read(file, format, cuts);
        } catch (UnreadableInput e) {
            assertFalse(e.getMessage().contains("Exception"), e + ", seed " + seed);
            return List.of(e.getMessage());
        }
    }

    /** The rows of a file that is cut at this many places, and then its rejects with their lines. */
    private List<Object> read(MemoryFile file, InputFormat<Long, ?> format, int cuts) throws Exception {
        List<Object> rows = new ArrayList<>();
        List<String> rejects = new ArrayList<>();
        int[] ends = IntStream.concat(random.ints(cuts, 1, file.bytes.length), IntStream.of(file.bytes.length))
                .sorted()
                .distinct()
                .toArray();
        long lines = 0;
        for (int i = 0, start = 0; i < ends.length; start = ends[i++]) {
            try (var reader = format.open(file, file.slice(start, ends[i] - start))) {
                long before = lines;
                var rejecting = (RejectingReader) reader;
                rejecting.setAside((key, line, text, column, reason) ->
                        rejects.add("line " + (before + line) + ": " + text + ": " + reason));
                while (reader.next()) {
                    rows.add(reader.value());
                }
                lines += rejecting.lines();
            }
        }
        rejects.stream().sorted().forEach(rows::add);
        return rows;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String text(String letters) {
        return random.ints(random.nextInt(8), 0, letters.length())
                .mapToObj(i -> letters.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private BigDecimal price() {
        return BigDecimal.valueOf(random.nextInt(100_000), 2);
    }

    /** Rows as some program saves them. Only backslashes and a character set without a mark need an option. */
    private final class Saved {
        final List<Item> items = new ArrayList<>();
        final char delimiter = pick(',', ';', '\t', '|');
        private final String lineEnd = pick("\n", "\r\n", "\r");
        private final String charset = pick("UTF-8", "UTF-8", "windows-1252", "UTF-16LE", "UTF-16BE");
        private final String between = delimiter + pick("", "", " ");
        private final String last = pick("", "", String.valueOf(delimiter));
        private final String quote = pick("\"", "\"", "'");
        private final boolean quotesAll = quote.equals("'") || random.nextInt(4) == 0;
        private final boolean escapes = random.nextInt(5) == 0;
        private final boolean decimalComma = delimiter == ';' && random.nextBoolean();
        private final StringBuilder text = new StringBuilder();

        Saved(int rows) {
            text.append(charset.startsWith("UTF") ? pick("", "\uFEFF") : "");
            String blank = String.valueOf(delimiter).repeat(3);
            text.append(
                    pick("", "", "sep=" + delimiter + "\n", "Stock" + blank + "\n" + blank + "\n", "# a\n# b\n", "\n")
                            .replace("\n", lineEnd));
            String header = line("ID", "name", "Price", "note");
            text.append(header);
            for (int id = 0; id < rows; id++) {
                String letters = "abc ö€\"'\\,;\t|#";
                var item = new Item(
                        id, "x" + text(letters + "\n"), price(), random.nextBoolean() ? null : text(letters) + "z");
                items.add(item);
                String price = item.price().toString().replace('.', decimalComma ? ',' : '.');
                text.append(line(String.valueOf(id), item.name(), price, item.note()));
                text.append(random.nextInt(6) > 0 ? "" : pick(lineEnd, "  " + lineEnd, blank + lineEnd, header));
            }
        }

        private String line(String... values) {
            List<String> fields = new ArrayList<>();
            for (String value : values) {
                fields.add(value == null ? "" : field(value));
            }
            return String.join(between, fields) + last + lineEnd;
        }

        private String field(String value) {
            if (!quotesAll && value.matches("[^\"'\\\\\n \t" + delimiter + "]*")) {
                return value;
            }
            String escaped = escapes
                    ? value.replace("\\", "\\\\").replace(quote, "\\" + quote)
                    : value.replace(quote, quote + quote);
            return quote + escaped + quote;
        }

        MemoryFile file() {
            return new MemoryFile("a.csv", text.toString().getBytes(Charset.forName(charset)));
        }

        InputFormat<Long, Item> format() {
            CsvOptions options = charset.equals("UTF-8") || text.charAt(0) == '\uFEFF'
                    ? CsvOptions.DEFAULT
                    : CsvOptions.DEFAULT.withCharset(Charset.forName(charset));
            return Csv.rows("in", Item.class, escapes ? options.withBackslashEscapes() : options)
                    .format();
        }

        @Override
        public String toString() {
            return charset + ": " + text;
        }
    }
}

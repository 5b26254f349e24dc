package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.json.JsonFile;
import io.rondo.formats.json.JsonSample;
import io.rondo.formats.json.PlaceSearch;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.TextCharset;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The formats that can be told apart by a file's first bytes, its suffix, or its first rows. */
public enum FileFormat {
    CSV("CSV"),
    JSON("JSON"),
    AVRO("Avro"),
    PARQUET("Parquet"),
    ORC("ORC"),
    EXCEL("Excel"),
    TEXT("text");

    /** The dialect of {@code Text.table}, as the setting {@code rondo.csv} says it. */
    static final String TEXT_TABLE = "delimiter=tab header=false quote=none";

    private static final int HEAD_BYTES = 1024;
    /** The end of a ZIP archive names its files. */
    private static final int DIRECTORY_BYTES = 1 << 16;

    private static final int TRIED_ROWS = 100;

    /** A text is taken for CSV only if it has this many good rows for each bad one. */
    private static final int GOOD_PER_BAD = 10;

    private final String title;

    FileFormat(String title) {
        this.title = title;
    }

    /** The name for people. */
    public String title() {
        return title;
    }

    /** The name in options and in JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether its files are never compressed as a whole. */
    boolean isBinary() {
        return this != CSV && this != JSON && this != TEXT;
    }

    static FileFormat of(InputFile file, FileSlice slice, Preview.Request request) throws Exception {
        String magic = new String(FileStreams.bytes(file, 0, 5), StandardCharsets.ISO_8859_1);
        String name = name(slice).toLowerCase(Locale.ROOT);
        if (magic.startsWith("Obj\1") || name.endsWith(".avro")) {
            return AVRO;
        } else if (magic.equals("PAR1\25") || name.endsWith(".parquet")) {
            return PARQUET;
        } else if (name.endsWith(".orc")
                || (magic.startsWith("ORC") && tail(file, 4).matches("(?s)ORC[^\\n\\r]"))) {
            return ORC;
        } else if (name.matches(".*\\.xls[xm]")
                || (magic.startsWith("PK\3\4") && tail(file, DIRECTORY_BYTES).contains("xl/workbook.xml"))) {
            return EXCEL;
        }
        String head = head(file, slice);
        Optional<Charset> known = TextCharset.named(request.settings())
                .or(() -> TextCharset.marked(head.getBytes(StandardCharsets.ISO_8859_1)));
        // Any bytes do to tell the format, whose reader then refuses those that are invalid.
        Charset charset = known.orElse(StandardCharsets.ISO_8859_1);
        if (known.isEmpty() && !request.namesDialect() && isBinary(head)) {
            throw new UnreadableInput(
                    "The file " + slice.uri() + " is binary, in a format that cannot be read here. Convert it"
                            + " to CSV, JSON, Avro or Parquet. " + TextCharset.IF_UTF_16
                            + ". For other text, name its format with --format.");
        } else if (name.matches(".*\\.(json|jsonl|ndjson|geojson)(\\.\\w+)?")) {
            return JSON;
        } else if (name.matches(".*\\.(csv|tsv|psv)(\\.\\w+)?") || request.namesDialect()) {
            return CSV;
        } else if (isJson(new JsonFile(file, slice, Optional.of(charset)), head, request.part())) {
            return JSON;
        } else if (isTextOutput(file, slice)) {
            return hasEvenTabs(LineColumn.firstLines(file, slice, request, TRIED_ROWS)) ? CSV : TEXT;
        }
        return !hasCommaInTime(head) && isCsv(file, slice, charset, name.matches(".*\\.log(\\..*)?")) ? CSV : TEXT;
    }

    private static String tail(InputFile file, int bytes) throws IOException {
        return new String(
                FileStreams.bytes(file, Math.max(0, file.length() - bytes), bytes), StandardCharsets.ISO_8859_1);
    }

    private static String name(FileSlice slice) {
        return slice.uri().substring(slice.uri().lastIndexOf('/') + 1);
    }

    /** Whether the name is one that Rondo and Hadoop give to text, which has no header and no quotes. Hive's has Ctrl-A. */
    static boolean isTextOutput(InputFile file, FileSlice slice) throws IOException {
        return name(slice).matches("part-([mr]-)?\\d+(-[0-9a-f-]{36,45})?(\\.(gz|bz2|zst|deflate|lz4|snappy))?")
                && !head(file, slice).matches("(?s)[^\\t\\n]*\\x01.*");
    }

    private static boolean hasEvenTabs(List<String> lines) {
        List<Long> tabs = lines.stream()
                .map(line -> line.chars().filter(c -> c == '\t').count())
                .distinct()
                .toList();
        return tabs.size() == 1 && tabs.get(0) > 0;
    }

    /** The first bytes after any decompression, as characters. */
    private static String head(InputFile file, FileSlice slice) throws IOException {
        Optional<Decompression> compression = Compressions.of(file, slice);
        try (InputFile text = compression.isEmpty() ? file : new DecompressedSlice(compression.get(), file, slice)) {
            return new String(FileStreams.bytes(text, 0, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        }
    }

    /** Hive's delimiters are below 4. */
    private static boolean isBinary(String head) {
        long controls = head.chars()
                .filter(each -> each == 0 || (each > 3 && each < 8) || (each > 13 && each < 26))
                .count();
        return controls > 2 && 20 * controls > head.length();
    }

    /** Log4j and Python's logging write a comma before the milliseconds. */
    private static boolean hasCommaInTime(String head) {
        return head.lines()
                .limit(3)
                .anyMatch(line -> line.matches("[^,]{0,40}\\d\\d:\\d\\d:\\d\\d,\\d{3}[\\s\\]|:].*"));
    }

    private static boolean isJson(JsonFile file, String head, String path) throws IOException {
        try { // white space, the bytes of a byte order mark and the zeros of UTF-16 may come first
            return head.matches("(?s)[\\s\\x00\\xbb\\xbf\\xef\\xfe\\xff]*+[{\\[].*")
                    && !JsonSample.of(file, PlaceSearch.in(file, path), 1)
                            .rows()
                            .isEmpty();
        } catch (UnreadableInput | BadValue notJson) {
            return false;
        }
    }

    /** @param namedAsLog whether only a table with a header and without a bad row counts */
    private static boolean isCsv(InputFile file, FileSlice slice, Charset charset, boolean namedAsLog)
            throws IOException {
        try {
            CsvPreview sample = CsvPreview.of(file, slice, "charset=" + charset, TRIED_ROWS);
            return sample.names().size() > 1
                    && sample.rows().size() > GOOD_PER_BAD * sample.badRows()
                    && (!namedAsLog || (sample.header() && sample.badRows() == 0));
        } catch (UnreadableInput | BadValue notCsv) {
            return false;
        }
    }
}

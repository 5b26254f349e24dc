package io.rondo.formats.csv;

import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The first lines of a file, as rows in whichever syntax is tried. They are the same for each slice. */
final class CsvHead {
    static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    /** How far rows are read where a sample is not enough. */
    static final int SURVEY_BYTES = 2 * CsvText.WINDOW;

    private static final int SAMPLE_ROWS = 100;

    private final CsvText text;
    private final CsvCharset charset;

    /** The index of the first line that is not skipped. */
    private int start;

    private long skipped;
    private boolean multiline;

    /**
     * A row of the head.
     *
     * @param start its index in the text
     * @param next the index of the row after it
     * @param fault null if its quotes are right
     * @param raw its fields as they stand
     * @param values the same without padding, quotes and escapes
     */
    record Row(int start, int next, int lines, RowParser.Fault fault, List<String> raw, List<String> values) {
        int width() {
            return values.size();
        }

        /** The number of fields up to the last that has a value. */
        int filledWidth() {
            int width = width();
            while (width > 0 && values.get(width - 1).isBlank()) {
                width--;
            }
            return width;
        }

        int filledFields() {
            int filled = 0;
            for (String value : values) {
                filled += value.isBlank() ? 0 : 1;
            }
            return filled;
        }

        boolean fits(CsvHeader header) {
            return fault == null && width() >= header.namedWidth() && filledWidth() <= header.width();
        }

        boolean isBlank() {
            return filledWidth() == 0;
        }

        boolean beginsWith(int character) {
            return !raw.get(0).isEmpty() && raw.get(0).charAt(0) == character;
        }
    }

    CsvHead(CsvText text, CsvCharset charset) throws IOException {
        this.text = text;
        this.charset = charset;
        text.nameLongLine(() -> "line " + (linesBefore(text.end()) + 1));
        start = text.hasLine(0) ? afterMark(text.bytes(), 0) : 0;
    }

    /** The index after a byte order mark, or the same index if there is none. */
    static int afterMark(byte[] bytes, int at) {
        int end = at + BYTE_ORDER_MARK.length;
        return Arrays.equals(bytes, at, end, BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length) ? end : at;
    }

    /** Skips the first line. Returns false if there is none. Indexes that were known are then void. */
    boolean skipLine() throws IOException {
        if (!text.hasLine(start)) {
            return false;
        }
        start = text.nextLine(start);
        skipped++;
        if (start == text.end()) {
            text.dropBefore(start);
            start = 0;
        }
        return true;
    }

    /** Lets rows have as many lines as with the option {@code multiline}. */
    void allowManyLines() {
        multiline = true;
    }

    int start() {
        return start;
    }

    boolean hasLine(int at) throws IOException {
        return text.hasLine(at);
    }

    /** Whether the lines that have been read have this character of ASCII. */
    boolean hasRead(char character) {
        return ByteScan.indexOf(character, text.bytes(), start, text.end()) >= 0;
    }

    int nextLine(int at) {
        return text.nextLine(at);
    }

    /** The text of a line, without its line end. */
    String line(int at) {
        return charset.decode(text.bytes(), at, beforeLineEnd(at, text.nextLine(at) - 1));
    }

    private int beforeLineEnd(int from, int separator) {
        byte[] bytes = text.bytes();
        return separator > from && bytes[separator] == '\n' && bytes[separator - 1] == '\r' ? separator - 1 : separator;
    }

    /** The bytes of a row, without its line end. */
    byte[] bytes(Row row) {
        return Arrays.copyOfRange(text.bytes(), row.start(), beforeLineEnd(row.start(), row.next() - 1));
    }

    long position(int at) {
        return text.position(at);
    }

    /** The number of lines of the file before an index. */
    long linesBefore(int index) {
        long lines = skipped;
        for (int at = start; at < index; at = text.nextLine(at)) {
            lines++;
        }
        return lines;
    }

    /** The lines of the file in which rows begin, from 1. */
    long[] linesOf(List<Row> ascending) {
        long[] lines = new long[ascending.size()];
        long line = skipped + 1;
        for (int row = 0, at = start; row < lines.length; row++) {
            for (; at < ascending.get(row).start(); at = text.nextLine(at)) {
                line++;
            }
            lines[row] = line;
        }
        return lines;
    }

    String charsetName() {
        return charset.ofFile().name();
    }

    /** Parses the row that begins with a line. */
    Row row(CsvSyntax syntax, int at) throws IOException {
        var parser = new RowParser(text, syntax, false);
        int next = parser.parseWhole(at);
        if (multiline && parser.fault() == RowParser.Fault.OPEN_FOR_TOO_LONG && endsInSight(syntax, at)) {
            parser = new RowParser(text, syntax, true);
            next = parser.parseWhole(at);
        }
        byte[] bytes = text.bytes();
        for (int line = at; line < next; line = text.nextLine(line)) {
            if (!charset.isValid(bytes, line, text.nextLine(line))) {
                throw charset.problemAt(linesBefore(line) + 1);
            }
        }
        var field = new CsvField(syntax);
        boolean oneLine = parser.fault() != null || bytes[at] == syntax.comment();
        List<String> raw = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (int i = 0, from = at; i < parser.fields(); from = parser.separator(i++) + 1) {
            int to = beforeLineEnd(from, parser.separator(i));
            raw.add(startOf(bytes, from, to));
            if (!oneLine) {
                field.set(bytes, from, to, true);
            }
            boolean same = oneLine || field.end - field.start == to - from;
            values.add(same ? raw.get(i) : startOf(field.bytes, field.start, field.end));
        }
        return new Row(at, next, parser.lines(), parser.fault(), raw, values);
    }

    /** The search is bounded, since in a wrong syntax a quote may stay open until the end of the file. */
    private boolean endsInSight(CsvSyntax syntax, int at) throws IOException {
        var parser = new RowParser(text, syntax, true);
        while (parser.parse(at) == RowParser.UNFINISHED) {
            if (text.end() - at >= SURVEY_BYTES) {
                return false;
            }
            text.extend();
        }
        return parser.fault() == null;
    }

    /** Decodes a field up to the size of a window. A row is parsed in several syntaxes, and may be near its limit. */
    private String startOf(byte[] bytes, int from, int to) {
        int end = (int) Math.min(to, (long) from + CsvText.WINDOW);
        while (end < to && (bytes[end] & 0xC0) == 0x80) { // within a character of UTF-8
            end++;
        }
        return charset.decode(bytes, from, end);
    }

    /** The rows from which a dialect is judged. */
    List<Row> sample(CsvSyntax syntax, int from) throws IOException {
        return rows(syntax, from, SAMPLE_ROWS, CsvText.SAMPLE_BYTES / 2);
    }

    /** Rows other than blank ones and comments, which begin within this many bytes. They end at a quote left open. */
    List<Row> rows(CsvSyntax syntax, int from, int most, int bytes) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (int at = from; rows.size() < most && at - from < bytes && text.hasLine(at); ) {
            Row row = row(syntax, at);
            if (!row.isBlank() && !row.beginsWith(syntax.comment())) {
                rows.add(row);
            }
            if (row.fault() == RowParser.Fault.OPEN_FOR_TOO_LONG) {
                break;
            }
            at = row.next();
        }
        return rows;
    }
}

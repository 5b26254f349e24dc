package io.rondo.formats.csv;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Finds the fields of one row, byte by byte. It defines where a row ends, and knows each syntax; {@link CsvScanner}
 * is a quicker way for the usual rows. A row whose quotes are wrong ends with its first line, and so does a comment.
 * Both count as one field.
 */
final class RowParser {
    /** The result for a row that goes on after the window. */
    static final int UNFINISHED = -1;

    /** Unless one task reads the file, a row's last line begins within this many bytes. {@link RowStarts} needs that. */
    static final int MAX_SPAN = 128 << 10;

    /** Bounds the work for a file in which each line opens a quote. */
    static final int MAX_LINES = 1000;

    /** Each field takes memory, so a file without line ends would fill the heap before its row is too long. */
    static final int MAX_FIELDS = 1_000_000;

    static final Advice MULTILINE = CsvOption.advice("withMultiline()", "multiline");
    static final Advice BACKSLASHES = CsvOption.advice("withBackslashEscapes()", "backslash-escapes");
    static final Advice NO_QUOTES = CsvOption.advice("withoutQuotes()", "quote=none");

    static final String DOUBLE_THEM = "A quote within a quoted field must be doubled, so correct that line";

    /** What can be wrong with the quotes or the width of a row. */
    enum Fault {
        OPEN_AT_END_OF_FILE,
        OPEN_FOR_TOO_LONG,
        TEXT_AFTER_QUOTE,
        BACKSLASH_BEFORE_QUOTE,
        TOO_MANY_FIELDS
    }

    private final CsvText text;
    private final CsvSyntax syntax;
    private final boolean unbounded;
    private int[] separators = new int[16];
    private int fields;
    private int start;
    private int lines;
    private Fault fault;
    private int afterQuote;

    /** Whether the last quoted field went on after a backslash and a quote. */
    private boolean openAfterBackslash;

    /** @param unbounded whether a row may have any number of lines */
    RowParser(CsvText text, CsvSyntax syntax, boolean unbounded) {
        this.text = text;
        this.syntax = syntax;
        this.unbounded = unbounded;
    }

    /** Parses the row that begins at an index. Returns the index of the next one, or {@link #UNFINISHED}. */
    int parse(int rowStart) {
        byte[] bytes = text.bytes();
        start = rowStart;
        fields = 0;
        lines = 1;
        fault = null;
        if (bytes[start] == syntax.comment()) {
            return firstLine();
        }
        for (int at = start; ; at++) {
            while (syntax.trims() && syntax.isSpace(bytes[at])) {
                at++;
            }
            at = bytes[at] == syntax.quote() ? endOfQuoted(bytes, at + 1) : endOfBare(bytes, at);
            if (at == UNFINISHED) {
                return fault == null ? UNFINISHED : firstLine();
            }
            add(at);
            if (bytes[at] == '\n') {
                return at + 1;
            } else if (fields == MAX_FIELDS) {
                fault = Fault.TOO_MANY_FIELDS;
                return firstLine();
            }
        }
    }

    /** The same, but reads as many lines as the row needs. */
    int parseWhole(int rowStart) throws IOException {
        int next = parse(rowStart);
        while (next == UNFINISHED) {
            text.extend();
            next = parse(rowStart);
        }
        return next;
    }

    /** Like {@link #parseWhole}, for a caller that wants no fields. */
    int skip(int rowStart) throws IOException {
        int next = text.nextLine(rowStart);
        boolean plain = syntax.quote() == CsvSyntax.NONE
                ? !syntax.escapes()
                : ByteScan.indexOf((char) syntax.quote(), text.bytes(), rowStart, next) < 0;
        return plain ? next : parseWhole(rowStart);
    }

    private int endOfBare(byte[] bytes, int from) {
        int at = from;
        for (; bytes[at] != syntax.delimiter() && bytes[at] != '\n'; at++) {
            if (bytes[at] == '\\' && syntax.escapesBare()) {
                at++;
                if (bytes[at] == '\n' && !goesOn(at)) {
                    return UNFINISHED;
                }
            }
        }
        return at;
    }

    private int endOfQuoted(byte[] bytes, int from) {
        int quote = syntax.quote();
        int at = from;
        openAfterBackslash = false;
        for (; bytes[at] != quote || bytes[at + 1] == quote; at++) {
            if (bytes[at] == quote
                    || (bytes[at] == '\\' && syntax.escapes() && (bytes[at + 1] == quote || bytes[at + 1] == '\\'))) {
                openAfterBackslash |= bytes[at + 1] == quote && bytes[syntax.escapes() ? at : at - 1] == '\\';
                at++;
            } else if (bytes[at] == '\n' && !goesOn(at)) {
                return UNFINISHED;
            }
        }
        int closing = at++;
        while (syntax.isSpace(bytes[at]) || (bytes[at] == '\t' && syntax.delimiter() != '\t')) {
            at++;
        }
        if (bytes[at] == '\r' && bytes[at + 1] == '\n') {
            return at + 1;
        } else if (bytes[at] == syntax.delimiter() || bytes[at] == '\n') {
            return at;
        }
        fault = bytes[closing - 1] == '\\' && !syntax.escapes() ? Fault.BACKSLASH_BEFORE_QUOTE : Fault.TEXT_AFTER_QUOTE;
        afterQuote = bytes[closing + 1] & 0xFF;
        return UNFINISHED;
    }

    /** Whether the window has the line after a line feed within a field, and the row may have it too. */
    private boolean goesOn(int feed) {
        if (!unbounded && (lines >= MAX_LINES || feed - start >= MAX_SPAN)) {
            fault = Fault.OPEN_FOR_TOO_LONG;
        } else if (feed + 1 < text.end()) {
            lines++;
            return true;
        } else if (text.exhausted()) {
            fault = Fault.OPEN_AT_END_OF_FILE;
        }
        return false;
    }

    private int firstLine() {
        int next = text.nextLine(start);
        fields = 0;
        add(next - 1);
        return next;
    }

    private void add(int separator) {
        if (fields == separators.length) {
            separators = Arrays.copyOf(separators, 2 * fields);
        }
        separators[fields++] = separator;
    }

    int fields() {
        return fields;
    }

    /** The index of the delimiter or line feed after a field. */
    int separator(int field) {
        return separators[field];
    }

    /** The lines of the row; after a fault, those that were looked at. */
    int lines() {
        return lines;
    }

    /** Null if the quotes are right. */
    Fault fault() {
        return fault;
    }

    /** Words the fault. */
    BadValue problem(CsvDialect dialect) {
        if (fault == Fault.TEXT_AFTER_QUOTE
                && !openAfterBackslash
                && !dialect.mayHaveNoQuotes(
                        new String(text.bytes(), start, text.nextLine(start) - start, StandardCharsets.ISO_8859_1))) {
            return new BadValue(wrongQuotes() + DOUBLE_THEM);
        }
        return MULTILINE.on(NO_QUOTES.on(BACKSLASHES.on(new BadValue(wordsOfFault()))));
    }

    private String wordsOfFault() {
        String asText =
                (openAfterBackslash ? "The quote stays open after a backslash. " + backslashAdvice() + ". " : "")
                        + "If quotes are text in this file, use " + NO_QUOTES;
        if (syntax.quote() == CsvSyntax.NONE && fault != Fault.TOO_MANY_FIELDS) {
            return fault == Fault.OPEN_AT_END_OF_FILE
                    ? "a backslash escapes the end of the file"
                    : "backslashes join too many lines. To allow any number, use " + MULTILINE;
        }
        return switch (fault) {
            case OPEN_AT_END_OF_FILE -> "a quote is open until the end of the file. " + asText;
            case OPEN_FOR_TOO_LONG ->
                "a quote is open for more than " + MAX_LINES + " lines or " + (MAX_SPAN >> 10) + " KiB. " + asText
                        + ". If a field is that long, use " + MULTILINE;
            case TOO_MANY_FIELDS -> "it has more than " + MAX_FIELDS + " fields. Check the file's line ends";
            case TEXT_AFTER_QUOTE -> wrongQuotes() + asText;
            case BACKSLASH_BEFORE_QUOTE -> wrongQuotes() + backslashAdvice();
        };
    }

    private String backslashAdvice() {
        return (syntax.escapes()
                        ? "If backslashes are text in this file, leave out "
                        : "If a backslash escapes quotes, as Spark writes them, use ")
                + BACKSLASHES;
    }

    private String wrongQuotes() {
        String shown = afterQuote < ' ' || afterQuote > '~'
                ? "the byte 0x" + Integer.toHexString(afterQuote)
                : "'" + (char) afterQuote + "'";
        return "its quotes are wrong (" + shown + " follows a closing quote" + (lines > 1 ? " in a later line" : "")
                + "). ";
    }
}

package io.rondo.formats.csv;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.csv.CsvDialect.Habit;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Judges the rows that a scanner has found: which are skipped, which have a wrong shape, and which are in doubt. */
final class RowCheck {
    /** DOS ended its files with this byte. */
    static final byte END_OF_FILE = 0x1A;

    /** More lines than these are not suspected of being a footer. */
    static final int MAX_FOOTER_LINES = 50;

    private final CsvScanner scanner;
    private final CsvText text;
    private final CsvCharset charset;
    private final CsvDialect dialect;
    private final CsvSyntax syntax;
    private final CsvHeader header;

    /** The header as the file has it; null if a row that equals it is data. */
    private final byte[] headerLine;

    private final boolean keepsEmptyRows;

    /** By byte: whether a row that begins with it might be skipped. */
    private final boolean[] suspect = new boolean[256];

    /** @param headerLine null if there is none */
    RowCheck(CsvScanner scanner, CsvText text, CsvCharset charset, CsvDialect dialect, byte[] headerLine) {
        this.scanner = scanner;
        this.text = text;
        this.charset = charset;
        this.dialect = dialect;
        syntax = dialect.syntax();
        header = dialect.header();
        this.headerLine = headerLine == null || header.mayBeRow() ? null : headerLine;
        keepsEmptyRows = header.holdsNulls() && !dialect.options().isOn(CsvOption.SKIP_EMPTY_ROWS);
        for (int first :
                new int[] {syntax.delimiter(), syntax.quote(), syntax.comment(), ' ', '\t', '\r', '\n', END_OF_FILE}) {
            suspect[first & 0xFF] = true;
        }
        if (this.headerLine != null) {
            suspect[headerLine[0] & 0xFF] = true;
            suspect[CsvHead.BYTE_ORDER_MARK[0] & 0xFF] = true;
        }
    }

    /** A quick test for a row of a regular batch. If it fails, the other methods decide. */
    boolean isOrdinary(int row) {
        return scanner.fields(row) == header.width() && !suspect[text.bytes()[scanner.start(row)] & 0xFF];
    }

    /** Whether a row is a comment, is empty, or repeats the header, as in files that were joined. */
    boolean isSkipped(int row) {
        byte[] bytes = text.bytes();
        int start = scanner.start(row);
        int end = scanner.end(row);
        boolean wellShaped = scanner.fault(row) == null && scanner.fields(row) == header.width();
        if (bytes[start] == syntax.comment() || (bytes[start] == '#' && !wellShaped && isComment(row))) {
            return true;
        } else if (wellShaped && keepsEmptyRows) {
            // An empty line is a row only where that is how a null in the file's only column is written.
            if (start == end) {
                return !dialect.options().nullTexts().contains("") || !header.holdsEmptyLine();
            }
        } else if (isEmpty(bytes, start, end)) {
            return true;
        }
        return headerLine != null
                && end - start >= headerLine.length
                && Arrays.equals(
                        bytes, Math.min(end, CsvHead.afterMark(bytes, start)), end, headerLine, 0, headerLine.length);
    }

    boolean isEmpty(int row) {
        return isEmpty(text.bytes(), scanner.start(row), scanner.end(row));
    }

    /** Whether the window has only empty rows from an index on, as it has at the end of the file. */
    boolean isEmptyFrom(int start) {
        return isEmpty(text.bytes(), start, text.filled(), " \t\r\n");
    }

    private boolean isComment(int row) {
        return dialect.isComment(charset.decode(text.bytes(), scanner.start(row), scanner.end(row)));
    }

    private boolean isEmpty(byte[] bytes, int start, int end) {
        return isEmpty(bytes, start, end, " \t");
    }

    private boolean isEmpty(byte[] bytes, int start, int end, String blanks) {
        for (int at = start; at < end; at++) {
            byte each = bytes[at];
            if (each == syntax.quote() && bytes[at + 1] == each && bytes[at + 2] != each) {
                at++;
            } else if (each != syntax.delimiter() && blanks.indexOf(each) < 0 && each != END_OF_FILE) {
                return false;
            }
        }
        return true;
    }

    /**
     * What is wrong with the quotes or the number of fields of a row; null if nothing is.
     *
     * @param first whether it is the file's first row, from which a footer would leave none
     */
    BadValue problem(int row, boolean first) {
        int fields = scanner.fields(row);
        if (scanner.fault(row) != null) {
            return scanner.fault(row);
        } else if (fields == header.width() || (fields < header.width() ? mayBeShort(row) : mayBeLong(row))) {
            return null;
        }
        return advised(
                "the row has " + fields + (fields == 1 ? " field" : " fields") + ", and "
                        + (dialect.options().header() ? "the header" : "the record") + " has " + header.width(),
                row,
                first);
    }

    /** The header may have delimiters at its end that rows lack. But a row that ends with one may have lost another. */
    private boolean mayBeShort(int row) {
        int fields = scanner.fields(row);
        return dialect.options().isOn(CsvOption.SHORT_ROWS)
                || (fields >= header.namedWidth()
                        && (fields == dialect.usualWidth()
                                || dialect.options().isOn(CsvOption.LONG_ROWS)
                                || scanner.start(row, fields - 1) < scanner.end(row)));
    }

    /** A row may have delimiters at its end, unless one within a value may have pushed an empty field there. */
    private boolean mayBeLong(int row) {
        return dialect.options().isOn(CsvOption.LONG_ROWS)
                || (isEmpty(text.bytes(), scanner.start(row, header.width()), scanner.end(row))
                        && (scanner.fields(row) == dialect.usualWidth() || dialect.has(Habit.FILLS_LAST_COLUMN)));
    }

    private BadValue advised(String problem, int row, boolean first) {
        byte[] bytes = text.bytes();
        int start = scanner.start(row);
        int end = scanner.end(row);
        if (bytes[start] == '#') {
            return use(problem + ". If it is a comment", CsvOption.advice("withComments('#')", "comment=#"));
        } else if (scanner.hasSeveralLines(row) && !dialect.has(Habit.QUOTES) && !dialect.has(Habit.LONG_ROWS)) {
            return use(
                    problem + ". Its quotes span several lines. If quotes are text in this file", RowParser.NO_QUOTES);
        } else if (scanner.fields(row) < header.width()) {
            Optional<Advice> footer = first ? Optional.empty() : footerAdvice(start);
            BadValue shortRow = use(
                    problem
                            + footer.map(advice -> ". If the file ends with a footer from here on, use " + advice)
                                    .orElse("")
                            + ". To read the missing fields as nulls",
                    CsvOption.advice("withShortRows()", "short-rows"));
            return footer.map(advice -> advice.on(shortRow)).orElse(shortRow);
        }
        String line = charset.decode(bytes, start, end);
        if (line.contains("\r")) {
            return new BadValue(
                    problem + ". It holds a CR alone, which ends a line only in a file whose first line ends so");
        } else if (line.contains("\\") && !syntax.escapes()) {
            return use(problem + ". If backslashes escape", RowParser.BACKSLASHES);
        } else if (line.contains(syntax.delimiter() + " \"") && !syntax.trims()) {
            return use(problem + ". If spaces precede quotes", CsvOption.advice("withTrimming(true)", "trim"));
        } else if (line.startsWith("'") || line.contains(syntax.delimiter() + "'")) {
            return use(
                    problem + ". If fields stand in single quotes",
                    CsvOption.advice("withQuote('\\'')", "quote=single"));
        } else if (header.width() == 1 && header.isNumber(0) && syntax.delimiter() == ',') {
            return use(problem + ". If that is a decimal comma", CsvOption.advice("withDecimalMark(',')", "decimal=,"));
        } else if (dialect.has(Habit.LONG_ROWS) && dialect.options().header()) {
            Advice advice = CsvOption.advice("withLongRows()", "long-rows");
            return advice.on(
                    new BadValue(problem + ". Most rows are that long. To ignore their last fields, use " + advice
                            + ". If the header lacks a name for the first field, as R writes it, add the component "
                            + ColumnNames.OF_ROW_NAMES));
        }
        return new BadValue(problem);
    }

    private static BadValue use(String condition, Advice advice) {
        return advice.on(new BadValue(condition + ", use " + advice));
    }

    /** Empty unless only a few narrow lines are left of the file. */
    private Optional<Advice> footerAdvice(int start) {
        int lines = 0;
        for (int at = start; at < text.end(); at = text.nextLine(at)) {
            String line = charset.decode(text.bytes(), at, text.nextLine(at));
            lines += line.chars().allMatch(WithoutFooter::isBlank) ? 0 : 1;
            long fields =
                    1 + line.chars().filter(each -> each == syntax.delimiter()).count();
            if (!text.exhausted() || lines > MAX_FOOTER_LINES || !mayBeFooter(fields, header.width())) {
                return Optional.empty();
            }
        }
        lines += dialect.options().footerLines();
        return Optional.of(CsvOption.advice("withFooterLines(" + lines + ")", "footer=" + lines));
    }

    static boolean mayBeFooter(long fields, int width) {
        return 2 * fields <= width + 1 && fields < width;
    }

    /** Whether a row of several lines would be several rows if quotes were text. */
    boolean isAmbiguous(int row) {
        if (dialect.options().multiline() || dialect.has(Habit.QUOTES) || syntax.quote() == CsvSyntax.NONE) {
            return false;
        }
        byte[] bytes = text.bytes();
        String delimiter = Pattern.quote(String.valueOf(syntax.delimiter()));
        for (int at = scanner.start(row), end = scanner.end(row), feed; at < end; at = feed + 1) {
            feed = ByteScan.indexOf('\n', bytes, at, text.end());
            int fields = 1;
            for (int i = at; i < feed; i++) {
                fields += bytes[i] == syntax.delimiter() ? 1 : 0;
            }
            if (fields != header.width() && fields > 1 && bytes[at] > ' ') { // the usual case, which needs no strings
                return false;
            }
            String line = charset.decode(bytes, at, feed);
            if (!line.isBlank()
                    && (line.indexOf(syntax.delimiter()) < 0
                            ? header.width() > 1 || header.evidenceOfRow(List.of(line)) < 0
                            : header.evidenceOfRow(List.of(line.split(delimiter, -1))) < 0)) {
                return false;
            }
        }
        return true;
    }
}

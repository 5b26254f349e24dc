package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.NumberStyle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The dialect, the columns and the first rows of a CSV file, for someone who has no record for it yet.
 *
 * @param dialect in words
 * @param options the {@link CsvOptions} that a job needs for the file, as Java source; empty if it needs none
 * @param names as the header has them; without one, column1 and so on; none if the file has no rows
 * @param rows each with a text or a null for each name
 * @param badRows how many rows among them were left out for their quotes or their number of fields
 * @param warnings clauses on the first lines that a job would fail at
 * @param numbers what is known of the decimal mark without a look at the numbers
 * @param complete whether the file has no further rows
 */
public record CsvPreview(
        String dialect,
        String options,
        char delimiter,
        boolean header,
        List<String> names,
        List<List<String>> rows,
        int badRows,
        List<String> warnings,
        NumberStyle numbers,
        boolean complete) {

    /**
     * Reads the head of a file, which may be compressed.
     *
     * @param setting the value of {@code rondo.csv}
     * @throws io.rondo.api.IllegalPlan if the setting is wrong
     */
    public static CsvPreview of(InputFile file, FileSlice whole, String setting, int maxRows) throws IOException {
        CsvOptions given = CsvSetting.addTo(CsvOptions.DEFAULT, setting);
        try (var source = new CsvSource(file, whole)) {
            var head = new CsvHead(source.head(given), source.charset());
            CsvTable table = TableGuess.of(head, given, DialectSearch.begin(head, given));
            CsvDialect dialect = DialectSearch.complete(head, given, table);
            int needed = table.header().namedWidth();
            // Names must show that a column without one has rivals at the end.
            int width = table.header().names().subList(0, needed).contains("")
                    ? table.header().width()
                    : needed;
            boolean shortRows = given.isOn(CsvOption.SHORT_ROWS);
            List<List<String>> rows = new ArrayList<>();
            List<Row> found = head.rows(dialect.syntax(), table.firstRow(), maxRows, CsvHead.SURVEY_BYTES);
            List<Row> bad = new ArrayList<>();
            boolean severalLines = false;
            for (Row row : found) {
                if (row.fault() != null
                        || row.filledWidth() > table.header().width()
                        || (row.width() < needed && !shortRows)) {
                    if (!(row.beginsWith('#') && dialect.has(CsvDialect.Habit.COMMENTS))
                            && !row.beginsWith(RowCheck.END_OF_FILE)) {
                        bad.add(row);
                    }
                } else if (table.names() == null || width == 1 || !repeats(row, table.names())) {
                    rows.add(cells(row, width, given.nullTexts()));
                    severalLines |= row.lines() > 1;
                }
            }
            List<String> calls = CsvSetting.calls(table.names() == null ? given.withoutHeader() : given);
            if (table.names() == null && table.firstRow() > head.start()) {
                calls.removeIf(call -> call.startsWith("withSkippedLines"));
                calls.add("withSkippedLines(" + dialect.linesBefore() + ")");
            }
            if (width == 1 && dialect.syntax().delimiter() == ';' && !given.gives(CsvOption.DELIMITER)) {
                calls.add("withDelimiter(';')");
            }
            if (width > 1 && !given.gives(CsvOption.SKIP_EMPTY_ROWS) && hasRowOfDelimiters(head, table, found)) {
                calls.add("withoutEmptyRows()");
            }
            return new CsvPreview(
                    describe(dialect, table, head, source.returnsEndLines(), severalLines),
                    calls.isEmpty() ? "" : "CsvOptions.DEFAULT." + String.join(".", calls),
                    dialect.syntax().delimiter(),
                    table.names() != null,
                    table.header().names().subList(0, width),
                    rows,
                    bad.size(),
                    warnings(head, table, found, bad),
                    dialect.numbers(),
                    found.size() < maxRows
                            && (found.isEmpty()
                                    || found.get(found.size() - 1).next() - table.firstRow() < CsvHead.SURVEY_BYTES));
        }
    }

    /** In files that were joined, a byte order mark may precede the header. */
    private static boolean repeats(Row row, Row names) {
        return row.raw().get(0).replace("\uFEFF", "").equals(names.raw().get(0))
                && row.raw().subList(1, row.width()).equals(names.raw().subList(1, names.width()));
    }

    /** Whether one of the blank rows that are not shown is one that a job might read as nulls. */
    private static boolean hasRowOfDelimiters(CsvHead head, CsvTable table, List<Row> shown) throws IOException {
        int at = table.firstRow();
        for (Row row : shown) {
            if (at < row.start() && isRowOfDelimiters(head, table, at)) {
                return true;
            }
            at = row.next();
        }
        return head.hasLine(at) && isRowOfDelimiters(head, table, at);
    }

    private static boolean isRowOfDelimiters(CsvHead head, CsvTable table, int at) throws IOException {
        Row row = head.row(table.syntax(), at);
        return row.isBlank() && row.width() == table.header().width();
    }

    private static List<String> warnings(CsvHead head, CsvTable table, List<Row> all, List<Row> bad) {
        List<String> warnings = new ArrayList<>();
        for (Row row : bad.subList(0, Math.min(1, bad.size()))) {
            String problem = row.fault() == null
                    ? "does not have " + table.header().width() + " fields, but " + row.width()
                    : "has wrong quotes. See whether -D rondo.csv="
                            + (row.fault() == RowParser.Fault.BACKSLASH_BEFORE_QUOTE
                                    ? "backslash-escapes"
                                    : "quote=none")
                            + " fits";
            warnings.add("line " + (head.linesBefore(row.start()) + 1) + " " + problem);
        }
        all.stream()
                .filter(head::isUndecodable)
                .limit(1)
                .forEach(row -> warnings.add("line " + (head.linesBefore(row.start()) + 1)
                        + " is damaged or in another character set, so a job cannot read it. Name the character set, as in"
                        + " -D rondo.csv=charset=windows-1251"));
        return warnings;
    }

    private static List<String> cells(Row row, int width, List<String> nullTexts) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            boolean isNull = i >= row.width()
                    || (nullTexts.contains(row.values().get(i))
                            && row.raw().get(i).strip().equals(row.values().get(i)));
            cells.add(isNull ? null : row.values().get(i));
        }
        return cells;
    }

    private static String describe(
            CsvDialect dialect, CsvTable table, CsvHead head, boolean returns, boolean severalLines) {
        CsvSyntax syntax = dialect.syntax();
        List<String> words = new ArrayList<>();
        words.add(table.header().width() == 1 ? "one column" : syntax.delimiters());
        words.add(head.charsetName());
        words.add(
                table.names() == null
                        ? "no header"
                        : "header in line " + (head.linesBefore(table.names().start()) + 1));
        if (syntax.quote() != '"') {
            words.add(syntax.quote() == CsvSyntax.NONE ? "quotes are text" : "quoted with " + (char) syntax.quote());
        }
        if (syntax.trims()) {
            words.add("padded with spaces");
        }
        if (returns) {
            words.add("lines end with CR");
        }
        if (severalLines) {
            words.add("fields of several lines");
        }
        return String.join(", ", words);
    }
}

package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.NumberStyle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The dialect, the columns and the first rows of a CSV file, for someone who has no record for it yet.
 *
 * @param dialect in words
 * @param options the {@link CsvOptions} that a job needs for the file, as Java source; empty if it needs none
 * @param names as the header has them; without one, column1 and so on
 * @param rows each with a text or a null for each name
 * @param badRows how many rows among them were left out for their quotes or their number of fields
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
        NumberStyle numbers,
        boolean complete) {

    /** Rows that begin after so many bytes are not read. */
    private static final int MAX_BYTES = 2 * CsvText.WINDOW;

    /**
     * Reads the head of a file, which may be compressed.
     *
     * @param setting the value of {@code rondo.csv}
     * @throws BadValue if the file has no rows
     * @throws io.rondo.api.IllegalPlan if the setting is wrong
     */
    public static CsvPreview of(InputFile file, FileSlice whole, String setting, int maxRows) throws IOException {
        CsvOptions given = CsvSetting.addTo(CsvOptions.DEFAULT, setting);
        try (var source = new CsvSource(file, whole)) {
            var head = new CsvHead(source.head(given), source.charset());
            CsvTable table = TableGuess.of(head, given, DialectSearch.begin(head, given));
            CsvDialect dialect = DialectSearch.complete(head, given, table);
            int width = table.header().namedWidth();
            boolean shortRows = given.isOn(CsvOption.SHORT_ROWS);
            List<List<String>> rows = new ArrayList<>();
            List<Row> found = head.rows(dialect.syntax(), table.firstRow(), maxRows, MAX_BYTES);
            int bad = 0;
            boolean severalLines = false;
            for (Row row : found) {
                if (row.fault() != null
                        || row.filledWidth() > table.header().width()
                        || (row.width() < width && !shortRows)) {
                    bad += row.beginsWith('#') && dialect.has(CsvDialect.Habit.COMMENTS) ? 0 : 1;
                } else if (table.names() == null
                        || width == 1
                        || !row.raw().equals(table.names().raw())) {
                    rows.add(cells(row, width, given.nullTexts()));
                    severalLines |= row.lines() > 1;
                }
            }
            List<String> calls = CsvSetting.calls(table.names() == null ? given.withoutHeader() : given);
            if (table.names() == null && table.firstRow() > head.start()) {
                calls.removeIf(call -> call.startsWith("withSkippedLines"));
                calls.add("withSkippedLines(" + dialect.linesBefore() + ")");
            }
            return new CsvPreview(
                    describe(dialect, table, head, source.returnsEndLines(), severalLines),
                    calls.isEmpty() ? "" : "CsvOptions.DEFAULT." + String.join(".", calls),
                    dialect.syntax().delimiter(),
                    table.names() != null,
                    table.header().names().subList(0, width),
                    rows,
                    bad,
                    dialect.numbers(),
                    found.size() < maxRows
                            && (found.isEmpty() || found.get(found.size() - 1).next() - table.firstRow() < MAX_BYTES));
        }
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

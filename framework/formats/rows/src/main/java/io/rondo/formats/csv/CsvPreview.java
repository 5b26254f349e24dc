package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.file.Note;
import io.rondo.formats.row.NumberStyle;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The dialect, the columns and the first rows of a CSV file or a sheet, for someone who has no record for it yet.
 *
 * @param dialect in words
 * @param needed the options that a job needs for the file
 * @param names as {@link ColumnNames} numbers them; none if the file has no rows
 * @param rows each with a text or a null for each name
 * @param badRows how many rows among them were left out for their quotes or their number of fields
 * @param warnings clauses on what is in doubt or left out, and on the first lines that a job would fail at
 * @param numbers what is known of the decimal mark without a look at the numbers
 * @param complete whether the file has no further rows
 */
public record CsvPreview(
        String dialect,
        CsvOptions needed,
        char delimiter,
        boolean header,
        List<String> names,
        List<List<String>> rows,
        int badRows,
        List<Note> warnings,
        NumberStyle numbers,
        boolean complete) {

    /** More than the usual sample: these are read as far as memory allows. */
    private static final int MANY_ROWS = 25_000;

    /** That limit follows the heap, and rows of strings take many times their bytes. */
    private static final int SHARE_OF_RECORD_LIMIT = 32;

    /**
     * Reads the head of a file, which may be compressed.
     *
     * @param setting the value of {@code rondo.csv}
     * @throws io.rondo.api.IllegalPlan if the setting is wrong
     */
    public static CsvPreview of(InputFile file, FileSlice whole, String setting, int maxRows) throws IOException {
        CsvOptions given = CsvSetting.addTo(CsvOptions.DEFAULT, setting);
        return of(file, whole, given, CsvSetting.assertsHeader(setting), maxRows, List.of());
    }

    /** The needed options as Java source; empty if there are none. */
    public String options() {
        return new GridOptions(needed).source();
    }

    /** @param earlier the notes on options that an earlier look at the file has added */
    private static CsvPreview of(
            InputFile file, FileSlice whole, CsvOptions given, boolean hasHeader, int maxRows, List<Note> earlier)
            throws IOException {
        try (var source = new CsvSource(file, whole)) {
            var head = new CsvHead(source.head(given), source.charset());
            List<Note> notes = new ArrayList<>(earlier);
            CsvTable guessed = TableGuess.of(head, given, DialectSearch.begin(head, given), hasHeader, notes::add);
            CsvTable table = guessed.withoutSubheader(head, given);
            CsvDialect dialect = DialectSearch.complete(head, given, table);
            int bytes = Math.max(
                    CsvHead.SURVEY_BYTES,
                    maxRows > MANY_ROWS ? RecordLimit.current().bytes() / SHARE_OF_RECORD_LIMIT : 0);
            List<Row> found = head.rows(dialect.syntax(), table.firstRow(), maxRows, bytes);
            boolean complete = found.size() < maxRows
                    && (found.isEmpty() || found.get(found.size() - 1).next() - table.firstRow() < bytes);
            var sorted = new SampledRows(head, table, dialect, found, complete);
            Optional<SampledRows.Remedy> remedy = sorted.remedy(complete);
            if (remedy.isPresent()) {
                List<Note> all = new ArrayList<>(earlier);
                all.add(remedy.get().note());
                return of(file, whole, remedy.get().options(), hasHeader, maxRows, all);
            }
            sorted.explain(notes::add);
            List<Row> good = complete ? withEmptyLastRows(head, dialect.syntax(), sorted.good()) : sorted.good();
            long[] lines = head.linesOf(good);
            noteOtherRows(
                    good.stream().map(Row::values).toList(),
                    row -> lines[row],
                    table.names() != null,
                    complete,
                    given,
                    dialect.numbers(),
                    notes::add);
            int width = sorted.width();
            CsvOptions needed = table.names() == null ? given.withoutHeader() : given;
            if (table.names() == null && hasTitle(head, guessed, given)) {
                needed = needed.withSkippedLines(Math.toIntExact(head.linesBefore(guessed.firstRow())));
            }
            if (width == 1 && dialect.syntax().delimiter() == ';' && !given.gives(CsvOption.DELIMITER)) {
                needed = needed.withDelimiter(';');
            }
            if (width > 1 && !given.gives(CsvOption.SKIP_EMPTY_ROWS) && hasRowOfDelimiters(head, table, found)) {
                needed = needed.withoutEmptyRows();
                notes.add(
                        Note.notice(
                                "rows of nothing but delimiters are left out. To read them as nulls, use -D rondo.csv=skip-empty-rows=false"));
            }
            return new CsvPreview(
                    describe(
                            dialect,
                            table,
                            head,
                            source.returnsEndLines(),
                            sorted.good().stream().anyMatch(row -> row.lines() > 1)),
                    needed,
                    dialect.syntax().delimiter(),
                    table.names() != null,
                    sorted.names(),
                    sorted.good().stream()
                            .map(row -> cells(row, width, given.nullTexts()))
                            .toList(),
                    sorted.badRows(),
                    notes,
                    dialect.numbers(),
                    complete);
        }
    }

    /**
     * Refuses the rows of a sample that are no data: units or questions below the header, and totals at the end.
     *
     * @param lines gives the line of a row
     * @param complete whether the table has no further rows
     */
    public static void noteOtherRows(
            List<List<String>> rows,
            IntToLongFunction lines,
            boolean header,
            boolean complete,
            CsvOptions options,
            NumberStyle numbers,
            Consumer<Note> notes) {
        int top = header && !options.gives(CsvOption.SUBHEADER) ? Subheader.rowsOf(rows) : 0;
        if (top > 0) {
            long last = lines.applyAsLong(top - 1);
            notes.accept(Note.refusal(
                    (top == 1 ? "line " + last + " has" : "lines " + lines.applyAsLong(0) + " to " + last + " have")
                            + " words where the other rows have numbers or dates, as units or questions below a header do."
                            + " To leave that out, use -D rondo.csv=subheader=" + top
                            + " if each file begins so, and otherwise copy this file apart with that option. If line "
                            + last
                            + " is the header, use -D rondo.csv=skip=" + (last - 1)
                            + ". If it is a row, use -D rondo.csv=subheader=0"));
        } else if (complete) {
            Totals.among(
                            rows.subList(Math.max(0, rows.size() - 2 * Totals.LAST_ROWS), rows.size()),
                            options,
                            numbers,
                            false)
                    .filter(totals -> IntStream.range(0, rows.size())
                            .allMatch(row -> totals.add(rows.get(row), lines.applyAsLong(row))))
                    .flatMap(totals -> totals.problem(options))
                    .map(Note::refusal)
                    .ifPresent(notes);
        }
    }

    /** Adds the rows of delimiters among and after the last rows, since a footer counts them. */
    private static List<Row> withEmptyLastRows(CsvHead head, CsvSyntax syntax, List<Row> rows) throws IOException {
        if (rows.isEmpty() || WithoutFooter.isBlank(syntax.delimiter())) {
            return rows;
        }
        int from = Math.min(rows.size() - 1, Math.max(Subheader.MAX_ROWS, rows.size() - Totals.LAST_ROWS));
        List<Row> all = new ArrayList<>(rows);
        for (int at = rows.get(from).next(); head.hasLine(at); ) {
            Row row = head.row(syntax, at);
            if (row.isBlank() && row.width() > 1) {
                all.add(row);
            }
            at = row.next();
        }
        all.sort(Comparator.comparingInt(Row::start));
        return all;
    }

    /** Comments need not be counted, and another file may have more of them. */
    private static boolean hasTitle(CsvHead head, CsvTable table, CsvOptions given) throws IOException {
        int above = table.firstRow() - head.start();
        return above > 0
                && !(given.gives(CsvOption.COMMENT)
                        && head.rows(table.syntax(), head.start(), 1, above).isEmpty());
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

    private static List<String> cells(Row row, int width, List<String> nullTexts) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            boolean isNull = i >= row.width()
                    || (nullTexts.contains(row.values().get(i))
                            && row.raw()
                                    .get(i)
                                    .strip()
                                    .equals(row.values().get(i).strip()));
            cells.add(isNull ? null : row.values().get(i));
        }
        return cells;
    }

    private static String describe(
            CsvDialect dialect, CsvTable table, CsvHead head, boolean returns, boolean severalLines) {
        CsvSyntax syntax = dialect.syntax();
        List<String> words = new ArrayList<>();
        CsvOptions options = dialect.options();
        words.add(
                options.gives(CsvOption.WIDTHS)
                        ? "fixed widths"
                        : options.isOn(CsvOption.SPACES)
                                ? "spaces"
                                : options.gives(CsvOption.LONG_DELIMITER)
                                        ? "'" + options.delimiterText() + "'"
                                        : table.header().width() == 1 ? "one column" : syntax.delimiters());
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

package io.rondo.formats.csv;

import io.rondo.formats.file.Note;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The header of a table that is already cut into cells, found by the rules for CSV. Both searches take the texts of the
 * first rows by their numbers from 1, without comments and without the rows that the options skip.
 */
public final class GridHeader {
    private static final CsvOptions LINES = CsvOptions.DEFAULT
            .withDelimiter('\t')
            .withoutQuotes()
            .withBackslashEscapes()
            .withTrimming(false);
    private static final List<CsvSyntax> SYNTAX = List.of(CsvSyntax.of(LINES));

    private final CsvHeader header;
    private final boolean hasNames;
    private final int rowsAbove;

    private GridHeader(CsvHead head, CsvTable table) {
        header = table.header();
        hasNames = table.names() != null;
        rowsAbove = (int) head.linesBefore(table.firstRow());
    }

    /** Throws {@link BadValue} if there are rows, but no header for the record. */
    public static GridHeader find(SortedMap<Integer, List<String>> rows, GridOptions options, RowType<?> type)
            throws IOException {
        CsvHead head = head(rows);
        return new GridHeader(
                head,
                options.given().header()
                        ? new HeaderSearch(head, ofLines(options), type, SYNTAX).find()
                        : HeaderlessTable.find(head, type, SYNTAX));
    }

    /**
     * For someone who has no record yet.
     *
     * @param hasHeader whether that is known
     * @param notes is told, in clauses, what is in doubt or left out
     */
    public static GridHeader guess(
            SortedMap<Integer, List<String>> rows, GridOptions options, boolean hasHeader, Consumer<Note> notes)
            throws IOException {
        CsvHead head = head(rows);
        return new GridHeader(head, TableGuess.of(head, ofLines(options), SYNTAX, hasHeader, notes));
    }

    private static CsvOptions ofLines(GridOptions options) {
        CsvOptions lines = options.givesFirstRow() ? LINES.withSkippedLines(0) : LINES;
        return options.given().header() ? lines : lines.withoutHeader();
    }

    /** Each row is the line of its number. Lines are made on demand, since many cells may share one long text. */
    private static CsvHead head(SortedMap<Integer, List<String>> rows) throws IOException {
        int width = rows.values().stream().mapToInt(List::size).max().orElse(0);
        var lines = new Enumeration<InputStream>() {
            private int last;

            @Override
            public boolean hasMoreElements() {
                return !rows.tailMap(last + 1).isEmpty();
            }

            @Override
            public InputStream nextElement() {
                int next = rows.tailMap(last + 1).firstKey();
                String text = "\n".repeat(next - last - 1) + line(rows.get(next), width) + "\n";
                last = next;
                return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
            }
        };
        var head = new CsvHead(
                new CsvText(new SequenceInputStream(lines), 0, CsvText.SAMPLE_BYTES),
                new CsvCharset("", StandardCharsets.UTF_8));
        for (int row = 1; !rows.isEmpty() && row < rows.firstKey(); row++) {
            head.skipLine();
        }
        return head;
    }

    /** Cells as one line of at least so many fields, with tabs and backslash escapes. */
    public static String line(List<String> cells, int width) {
        return cells.stream()
                .map(cell -> cell.replace("\\", "\\\\")
                        .replace("\t", "\\t")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r"))
                .collect(Collectors.joining("\t", "", "\t".repeat(Math.max(0, width - cells.size()))));
    }

    /** Whether the last of the {@link #rowsAbove} names the columns. */
    public boolean hasNames() {
        return hasNames;
    }

    /** The number of rows above the data. */
    public int rowsAbove() {
        return rowsAbove;
    }

    public List<String> names() {
        return header.names();
    }

    /** The same for at least so many columns, with numbers for the names that are repeated or missing. */
    public List<String> distinctNames(int width) {
        List<String> all = new ArrayList<>(names());
        all.addAll(Collections.nCopies(Math.max(0, width - all.size()), ""));
        return ColumnNames.numbered(all);
    }

    /** The column of a record's field; -1 if the table lacks it. */
    public int position(int field) {
        return header.position(field);
    }

    /** Whether a row that equals the header is left out. */
    public boolean skipsRepeats() {
        return hasNames && !header.mayBeRow();
    }
}

package io.rondo.formats.sheet;

import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.csv.GridHeader;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.sheet.Workbook.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the columns and the first rows of a sheet, for someone who has no record for it yet. */
public final class SheetPreview {
    /** The sample ends at this number of cells and characters. */
    private static final int MAX_SIZE = 4 << 20;

    private final List<String> notes = new ArrayList<>();
    private final List<SheetRow> rows = new ArrayList<>();
    private final GridOptions options;

    private SheetPreview(GridOptions options) {
        this.options = options;
    }

    /**
     * @param reference as {@link io.rondo.formats.Excel} takes it. Of several sheets, the first is read.
     * @param setting the value of {@code rondo.csv}
     */
    public static CsvPreview of(Workbook workbook, String reference, String setting, int maxRows) throws IOException {
        var preview = new SheetPreview(new GridOptions(CsvOptions.DEFAULT).withSetting(setting));
        if (workbook.hasDataModel()) {
            preview.notes.add("the data model of Power Pivot is not read. To get its rows, load them into a sheet");
        }
        List<Area> areas = Area.named(workbook, reference);
        if (areas.isEmpty()) {
            return new CsvPreview(
                    "",
                    CsvOptions.DEFAULT,
                    '\t',
                    false,
                    List.of(),
                    List.of(),
                    0,
                    preview.notes,
                    NumberStyle.POINT,
                    true);
        } else if (areas.size() > 1) {
            preview.notes.add("only the first of the sheets "
                    + areas.stream().map(Area::sheet).toList() + " is looked at");
        }
        SheetTable table = preview.guess(areas.get(0), GridOptions.assertsHeader(setting));
        return preview.describe(table, preview.sample(table, maxRows) && areas.size() == 1);
    }

    private SheetTable guess(Area area, boolean hasHeader) throws IOException {
        Optional<Table> declared = area.tables().stream()
                .filter(table -> table.hasHeader() && options.given().header() && !options.givesFirstRow())
                .findFirst();
        declared.ifPresent(table ->
                notes.add("the table " + table + " is read" + (table.totalsRows() > 0 ? ", without its totals" : "")
                        + ". For other cells, give --sheet a range such as B7:H200"));
        CellRange range = declared.map(Table::range).orElse(area.range());
        GridOptions placed = range.equals(CellRange.ALL) || options.givesFirstRow()
                ? options
                : new GridOptions(options.given().withSkippedLines(range.firstRow() - 1));
        var head = AreaRows.head(area, placed);
        // The cells beside a table must not change its names.
        declared.ifPresent(table -> head.computeIfPresent(
                range.firstRow(),
                (row, texts) -> IntStream.range(0, texts.size())
                        .mapToObj(column -> range.hasColumn(column) ? texts.get(column) : "")
                        .toList()));
        boolean known = hasHeader || declared.isPresent() || area.beginsWithHeader();
        return new SheetTable(area, GridHeader.guess(head, placed, known, notes::add), declared);
    }

    /** Returns whether the table has no further rows. */
    private boolean sample(SheetTable table, int maxRows) throws IOException {
        try (var data = new DataRows(table, options, notes::add)) {
            long size = 0;
            SheetRow row;
            while ((row = data.next()) != null && rows.size() < maxRows && size < MAX_SIZE) {
                rows.add(row);
                size += table.header().names().size()
                        + row.texts().stream()
                                .mapToLong(text -> text.length() + 1L)
                                .sum();
            }
            data.firstRepeat()
                    .ifPresent(line -> notes.add("repeats of the header, such as line " + line + ", are left out"));
            return row == null;
        }
    }

    private CsvPreview describe(SheetTable table, boolean complete) {
        GridHeader header = table.header();
        List<String> names = header.distinctNames();
        List<Integer> columns = IntStream.range(0, names.size())
                .filter(column -> isShown(table, column))
                .boxed()
                .toList();
        columns.stream()
                .filter(column -> !names.get(column).equals(header.names().get(column)))
                .findFirst()
                .ifPresent(column -> notes.add("columns with a repeated name or none are numbered, as "
                        + Area.quoted(names.get(column)) + " is"));
        rows.stream()
                .filter(row -> table.declared().isEmpty() && row.cells().size() > names.size())
                .findFirst()
                .ifPresent(row -> notes.add("line " + row.number() + " has values beyond the last column"));
        CsvOptions needed = options.given();
        if (!header.hasNames()) {
            boolean hasTitle = header.rowsAbove() >= table.area().range().firstRow();
            needed = (hasTitle ? needed.withSkippedLines(header.rowsAbove()) : needed).withoutHeader();
        }
        return new CsvPreview(
                header.hasNames() ? "header in line " + header.rowsAbove() : "no header",
                needed,
                '\t',
                header.hasNames(),
                columns.stream().map(names::get).toList(),
                rows.stream()
                        .map(row -> columns.stream()
                                .map(column -> text(row.cell(column)))
                                .toList())
                        .toList(),
                0,
                notes,
                options.numbers(),
                complete);
    }

    /** A margin has neither a name nor values. */
    private boolean isShown(SheetTable table, int column) {
        return table.declared()
                .map(declared -> declared.range().hasColumn(column))
                .orElseGet(() -> !table.header().names().get(column).isBlank()
                        || rows.stream().anyMatch(row -> !row.cell(column).isBlank()));
    }

    /** A number is shown with the decimal mark of the texts beside it. */
    private String text(Cell cell) {
        String text = cell.text();
        if (options.nullTexts().contains(text)) {
            return null;
        }
        return cell.value() instanceof Number && options.numbers() == NumberStyle.COMMA ? text.replace('.', ',') : text;
    }
}

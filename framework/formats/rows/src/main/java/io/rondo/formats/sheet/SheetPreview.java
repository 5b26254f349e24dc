package io.rondo.formats.sheet;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.csv.GridHeader;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.sheet.Workbook.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the columns and the first rows of a sheet, for someone who has no record for it yet. */
public final class SheetPreview {
    /** The sample ends at this number of cells and characters. */
    private static final int MAX_SIZE = 4 << 20;

    /** More rows of several cells above a declared table are a table of their own. */
    private static final int MAX_WIDE_TITLES = 2;

    private final List<Note> notes = new ArrayList<>();
    private final List<SheetRow> rows = new ArrayList<>();
    private final GridOptions options;
    private final boolean lossless;

    private SheetPreview(GridOptions options, boolean lossless) {
        this.lossless = lossless;
        this.options = options;
    }

    /**
     * @param reference as {@link io.rondo.formats.Excel} takes it. Of several sheets, the first is read.
     * @param setting the value of {@code rondo.csv}
     * @param lossless whether numbers keep the digits that Excel does not show
     */
    public static CsvPreview of(Workbook workbook, String reference, String setting, int maxRows, boolean lossless)
            throws IOException {
        var preview = new SheetPreview(new GridOptions(CsvOptions.DEFAULT).withSetting(setting), lossless);
        if (workbook.hasDataModel()) {
            preview.notes.add(
                    Note.notice("the data model of Power Pivot is not read. To get its rows, load them into a sheet"));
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
            preview.notes.add(Note.notice("only the first of the sheets "
                    + areas.stream().map(Area::sheet).toList() + " is looked at"));
        }
        SheetTable table = preview.guess(areas.get(0), GridOptions.assertsHeader(setting));
        boolean complete = preview.sample(table, maxRows) && areas.size() == 1;
        preview.noteCellsAround(table);
        return preview.describe(table, complete);
    }

    private SheetTable guess(Area area, boolean hasHeader) throws IOException {
        Optional<Table> declared = area.tables().stream()
                .filter(table -> table.hasHeader() && options.given().header() && !options.givesFirstRow())
                .findFirst();

        CellRange range = declared.map(Table::range).orElse(area.range());
        GridOptions placed = range.equals(CellRange.ALL) || options.givesFirstRow()
                ? options
                : new GridOptions(options.given().withSkippedLines(range.firstRow() - 1));
        var head = AreaRows.textsByNumber(AreaRows.head(area, placed));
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
                    .ifPresent(line ->
                            notes.add(Note.notice("repeats of the header, such as line " + line + ", are left out")));
            return row == null;
        }
    }

    /** Tells of the cells that a declared table leaves out. {@link DataRows} tells of those below it. */
    private void noteCellsAround(SheetTable table) throws IOException {
        Area area = table.area();
        area.workbook().tables(area.sheet()).stream()
                .filter(declared ->
                        area.tables().contains(declared) || area.range().equals(declared.withoutTotals()))
                .filter(declared -> declared.totalsRows() > 0)
                .forEach(declared -> notes.add(Note.notice("the totals of the table " + declared + " are left out")));
        if (table.declared().isEmpty()) {
            return;
        }
        Table declared = table.declared().get();
        CellRange range = declared.range();
        List<SheetRow> head = AreaRows.head(area, options);
        List<SheetRow> above =
                head.stream().filter(row -> row.number() < range.firstRow()).toList();
        String allCells = "To read all cells as rows, use -D rondo.csv='skip=0 header=false'";
        boolean anyBeside = Stream.concat(head.stream(), rows.stream())
                .anyMatch(row ->
                        row.number() >= range.firstRow() && !row.without(range).isBlank());
        if (anyBeside
                || above.stream().filter(row -> row.filled().count() > 1).count() > MAX_WIDE_TITLES
                || !above.stream().flatMap(SheetRow::filled).allMatch(Cell::isText)) {
            notes.add(Note.refusal(
                    "the table " + declared + " has values above or beside it. To read the table alone, give --sheet "
                            + Connectors.shellWord(declared.name()) + ". " + allCells));
        } else if (!above.isEmpty()) {
            notes.add(Note.notice("the lines above the table " + declared + " are left out as a title. " + allCells));
        }
    }

    private CsvPreview describe(SheetTable table, boolean complete) {
        GridHeader header = table.header();
        List<String> names = header.distinctNames(
                rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0));
        List<Integer> columns = IntStream.range(0, names.size())
                .filter(column -> isShown(table, column))
                .boxed()
                .toList();
        columns.stream()
                .filter(column -> column >= header.names().size()
                        || !names.get(column).equals(header.names().get(column)))
                .findFirst()
                .ifPresent(column -> notes.add(Note.notice("columns with a repeated name or none are numbered, as "
                        + Area.quoted(names.get(column)) + " is")));

        rows.stream()
                .flatMap(row -> table.uncomputedIn(row, columns.stream()).stream())
                .findFirst()
                .ifPresent(problem -> notes.add(Note.refusal(problem)));
        CsvPreview.noteOtherRows(
                rows.stream().map(SheetRow::texts).toList(),
                row -> rows.get(row).number(),
                header.hasNames(),
                complete,
                options.given(),
                NumberStyle.POINT,
                notes::add);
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

    /** A margin has neither a name nor values. Readers find the columns beyond the header only if none is missing. */
    private boolean isShown(SheetTable table, int column) {
        return table.declared()
                .map(declared -> declared.range().hasColumn(column))
                .orElseGet(() -> column >= table.header().names().size()
                        || !table.header().names().get(column).isBlank()
                        || rows.stream().anyMatch(row -> !row.cell(column).isBlank()));
    }

    /** A number is shown with the decimal mark of the texts beside it. */
    private String text(Cell cell) {
        String text = lossless ? cell.storedText() : cell.text();
        if (options.nullTexts().contains(text)) {
            return null;
        }
        return cell.value() instanceof Number && options.numbers() == NumberStyle.COMMA ? text.replace('.', ',') : text;
    }
}

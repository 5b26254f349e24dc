package io.rondo.formats.sheet;

import io.rondo.formats.csv.GridHeader;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.sheet.Workbook.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a workbook has the rows of a record.
 *
 * @param declared the table of the area that has the header, if any
 */
record SheetTable(Area area, GridHeader header, Optional<Table> declared) {
    /** One for each sheet that is read. Of several sheets, those without the record's columns are left out. Throws {@link BadValue}. */
    static List<SheetTable> find(
            Workbook workbook, String reference, GridOptions options, RowType<?> type, Consumer<Note> notes)
            throws IOException {
        List<Area> areas = Area.named(workbook, reference);
        List<SheetTable> found = new ArrayList<>();
        Map<String, BadValue> others = new LinkedHashMap<>();
        for (Area area : areas) {
            try {
                found.add(find(area, options, type));
            } catch (BadValue e) {
                var problem = new BadValue("in the sheet " + Area.quoted(area.sheet()) + ", " + e.getMessage(), e);
                if (areas.size() == 1 || (namesHalfOfColumns(area, options, type) && Area.isPattern(reference))) {
                    throw problem;
                }
                others.put(area.sheet(), problem);
            }
        }
        if (found.size() > 1 && !Area.isPattern(reference)) {
            throw Area.unnamed(found.stream().map(table -> table.area.sheet()).toList());
        } else if (found.isEmpty() && !others.isEmpty()) {
            BadValue example = others.values().iterator().next();
            throw new BadValue(
                    "none of the sheets " + others.keySet() + " has the columns of " + type + ". For example, "
                            + example.getMessage(),
                    example);
        } else if (!others.isEmpty()) {
            notes.accept(Note.warning(
                    "the sheets " + others.keySet() + " lack the columns of " + type + ", and are left out"));
        }
        return found;
    }

    /** Such a sheet is meant to be read, and a slip in its header must not drop its rows. */
    private static boolean namesHalfOfColumns(Area area, GridOptions options, RowType<?> type) throws IOException {
        return AreaRows.head(area, options).stream()
                .map(SheetRow::texts)
                .anyMatch(row ->
                        2 * row.stream().filter(text -> type.fieldOf(text) >= 0).count()
                                >= type.fields().size());
    }

    private static SheetTable find(Area area, GridOptions options, RowType<?> type) throws IOException {
        GridHeader header;
        try {
            header = GridHeader.find(AreaRows.textsByNumber(AreaRows.head(area, options)), options, type);
        } catch (BadValue e) {
            // The cells around a table may hide its header, as by repeating a name.
            List<Table> fitting = area.tables().stream()
                    .filter(table -> hasColumns(table, type))
                    .toList();
            if (fitting.isEmpty()) {
                throw e;
            } else if (fitting.size() > 1) {
                throw new BadValue("the tables " + fitting + " have the columns. Give the name of one as the sheet", e);
            }
            return find(Area.of(area.workbook(), area.sheet(), fitting.get(0)), options, type);
        }
        Optional<Table> declared = area.tables().stream()
                .filter(table ->
                        header.hasNames() && table.hasHeader() && table.range().firstRow() == header.rowsAbove())
                .filter(table -> IntStream.range(0, type.fields().size())
                        .map(header::position)
                        .allMatch(column -> column < 0 || table.range().hasColumn(column)))
                .findFirst();
        return new SheetTable(area, header, declared);
    }

    /** A clause on the first of some cells whose formula has no result. */
    Optional<String> uncomputedIn(SheetRow row, Stream<Integer> columns) {
        return columns.filter(column -> column >= 0 && row.cell(column).value() instanceof Cell.Uncomputed)
                .findFirst()
                .map(
                        column -> "the formula in "
                                + CellRange.address(row.number(), area.range().firstColumn() + column)
                                + " has no stored result. Open and save the workbook to compute it, or give a range without that cell as the sheet");
    }

    private static boolean hasColumns(Table table, RowType<?> type) {
        try {
            return table.hasHeader()
                    && IntStream.of(type.positionsIn(table.columns())).anyMatch(column -> column >= 0);
        } catch (BadValue e) {
            return false;
        }
    }
}

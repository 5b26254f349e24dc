package io.rondo.excel;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.sheet.Cell;
import io.rondo.formats.sheet.CellRange;
import io.rondo.formats.sheet.SheetRow;
import io.rondo.formats.sheet.Workbook;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Streams the rows of a sheet. A row or a cell without an address follows the one before it. */
final class SheetReader implements Workbook.Rows {
    private static final String OLD_RESULT =
            "the workbook asks to be computed again, and results such as \"%2$s\" in %1$s are read as they are stored. To be sure of them, open and save it";
    private static final String ERROR =
            "errors such as %2$s in %1$s are read as text. To read one as null, use -D rondo.csv='null= null=%2$s'";

    private final XmlPart xml;
    private final ExcelWorkbook workbook;
    private final CellValues values;
    private final Consumer<String> notes;
    private final Set<String> told = new HashSet<>();
    private int row;
    private int column;

    SheetReader(XmlPart xml, ExcelWorkbook workbook, CellValues values, Consumer<String> notes) {
        this.xml = xml;
        this.workbook = workbook;
        this.values = values;
        this.notes = notes;
        xml.next("sheetData", XmlPart.ROOT);
    }

    @Override
    public SheetRow next() throws IOException {
        while (nextRow()) {
            List<Cell> cells = cells();
            if (!cells.isEmpty()) {
                return new SheetRow(row, cells);
            }
        }
        return null;
    }

    private boolean nextRow() {
        if (!xml.next("row", XmlPart.ROOT + 1)) {
            return false;
        }
        row = Math.max(row + 1, xml.number("r", 0));
        if (row > CellRange.MAX_ROWS) {
            throw new BadValue("it has a row " + row + ", which no sheet can have");
        }
        return true;
    }

    private List<Cell> cells() throws IOException {
        List<Cell> cells = new ArrayList<>();
        column = -1;
        for (int element = xml.depth(); xml.next("c", element); ) {
            String address = xml.attribute("r");
            column = address.isEmpty() ? column + 1 : CellRange.columnOf(address.replace("$", ""));
            if (column < 0 || column >= CellRange.MAX_COLUMNS) {
                throw new BadValue("row " + row + " has a cell in a column that no sheet can have");
            }
            var cell = new Cell(valueOf(StoredCell.read(xml)));
            if (!cell.equals(Cell.EMPTY)) {
                while (cells.size() <= column) {
                    cells.add(Cell.EMPTY);
                }
                cells.set(column, cell);
            }
        }
        return cells;
    }

    private Object valueOf(StoredCell cell) throws IOException {
        if (cell.formula() != null && (cell.lacksValue() || (workbook.recalculates() && cell.mayBePlaceholder()))) {
            if (cell.lacksValue() || !workbook.hasResults()) {
                return new Cell.Uncomputed(cell.formula());
            }
            tell(OLD_RESULT, cell);
        } else if (cell.lacksValue()) {
            return "";
        } else if (cell.type().equals("e")) {
            tell(ERROR, cell);
        }
        try {
            return values.of(cell);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
            throw new BadValue(
                    "it is damaged: the value of " + CellRange.address(row, column) + " does not fit the cell's type",
                    e);
        }
    }

    private void tell(String note, StoredCell cell) {
        if (told.add(note)) {
            notes.accept(note.formatted(CellRange.address(row, column), cell.value()));
        }
    }

    @Override
    public void close() throws IOException {
        xml.close();
    }
}

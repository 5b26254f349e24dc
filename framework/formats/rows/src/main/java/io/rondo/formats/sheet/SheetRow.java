package io.rondo.formats.sheet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * @param number from 1
 * @param position as {@link PositionedRows} gives it, or else 0
 * @param cells up to the last that has a value
 */
public record SheetRow(int number, long position, List<Cell> cells) {
    public SheetRow {
        int filled = cells.size();
        while (filled > 0 && cells.get(filled - 1).equals(Cell.EMPTY)) {
            filled--;
        }
        cells = List.copyOf(cells.subList(0, filled));
    }

    public SheetRow(int number, List<Cell> cells) {
        this(number, 0, cells);
    }

    /** @param column from 0 */
    Cell cell(int column) {
        return column < cells.size() ? cells.get(column) : Cell.EMPTY;
    }

    List<String> texts() {
        return cells.stream().map(Cell::text).toList();
    }

    Stream<Cell> filled() {
        return cells.stream().filter(cell -> !cell.isBlank());
    }

    boolean isBlank() {
        return cells.stream().allMatch(Cell::isBlank);
    }

    /** The cells in the columns of a range, of which the first becomes column 0. */
    SheetRow within(CellRange range) {
        return new SheetRow(number, position, part(cells, range));
    }

    /** The same row with empty cells in the columns of a range. */
    SheetRow without(CellRange range) {
        List<Cell> others = new ArrayList<>(cells);
        Collections.fill(part(others, range), Cell.EMPTY);
        return new SheetRow(number, position, others);
    }

    private static List<Cell> part(List<Cell> all, CellRange range) {
        return all.subList(Math.min(range.firstColumn(), all.size()), Math.min(range.lastColumn() + 1, all.size()));
    }

    SheetRow trimmed() {
        return new SheetRow(number, position, cells.stream().map(Cell::trimmed).toList());
    }
}

package io.rondo.formats.sheet;

import io.rondo.formats.row.BadValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A rectangle of cells, with its bounds. Rows count from 1, and columns from 0. */
public record CellRange(int firstRow, int firstColumn, int lastRow, int lastColumn) {
    public static final int MAX_ROWS = 1 << 20;
    public static final int MAX_COLUMNS = 1 << 14;

    static final CellRange ALL = new CellRange(1, 0, MAX_ROWS, MAX_COLUMNS - 1);

    private static final String CORNER = "\\$?([A-Za-z]{1,3})(?:\\$?([1-9]\\d{0,6}))?";
    private static final Pattern FORM = Pattern.compile(CORNER + ":" + CORNER);
    private static final int LETTERS = 26;

    /** Takes {@code B7:H200}, in which a missing row is the sheet's first or last. Throws {@link BadValue}. */
    public static CellRange parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (parts.matches()) {
            var range = new CellRange(
                    parts.group(2) == null ? 1 : Integer.parseInt(parts.group(2)),
                    columnOf(parts.group(1)),
                    parts.group(4) == null ? MAX_ROWS : Integer.parseInt(parts.group(4)),
                    columnOf(parts.group(3)));
            if (range.firstRow <= range.lastRow && range.firstColumn <= range.lastColumn) {
                return range;
            }
        }
        throw new BadValue(
                text
                        + " is no range of cells. Give its top left and bottom right corners, as in B7:H200, or B7:H to the last row");
    }

    /** The column of an address such as {@code B7}. It lies outside the sheet if the address has no letter, or too many. */
    public static int columnOf(String address) {
        int column = 0;
        for (int i = 0; i < address.length() && Character.isLetter(address.charAt(i)) && column <= MAX_COLUMNS; i++) {
            column = LETTERS * column + Character.toUpperCase(address.charAt(i)) - 'A' + 1;
        }
        return column - 1;
    }

    public static String address(int row, int column) {
        return letters(column) + row;
    }

    private static String letters(int column) {
        return column < 0 ? "" : letters(column / LETTERS - 1) + (char) ('A' + column % LETTERS);
    }

    boolean hasRow(int row) {
        return row >= firstRow && row <= lastRow;
    }

    boolean hasColumn(int column) {
        return column >= firstColumn && column <= lastColumn;
    }

    int width() {
        return lastColumn - firstColumn + 1;
    }

    CellRange toLastRow() {
        return new CellRange(firstRow, firstColumn, MAX_ROWS, lastColumn);
    }

    @Override
    public String toString() {
        return address(firstRow, firstColumn) + ":"
                + (lastRow == MAX_ROWS ? letters(lastColumn) : address(lastRow, lastColumn));
    }
}

package io.rondo.formats.sheet;

import io.rondo.formats.csv.GridHeader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Gives the rows of a sheet their keys: the offsets of their lines if the sheet were text with tabs. Programs may have stored them. */
final class PositionedRows implements Workbook.Rows {
    /** The widest of so many rows gives the least number of fields in a line. */
    private static final int MEASURED_ROWS = 1000;

    private final Workbook.Rows rows;
    private int width;

    /** The length of the lines so far, without their line ends. */
    private long bytes;

    PositionedRows(Workbook workbook, String sheet, Consumer<String> notes) throws IOException {
        try (Workbook.Rows first = workbook.rows(sheet, note -> {})) {
            SheetRow row;
            for (int i = 0; i < MEASURED_ROWS && (row = first.next()) != null; i++) {
                width = Math.max(width, row.cells().size());
            }
        }
        rows = workbook.rows(sheet, notes);
    }

    @Override
    public SheetRow next() throws IOException {
        SheetRow row = rows.next();
        if (row == null) {
            return null;
        }
        long position = bytes + row.number() - 1;
        String line = GridHeader.line(row.cells().stream().map(Cell::storedText).toList(), width);
        bytes += line.getBytes(StandardCharsets.UTF_8).length;
        return new SheetRow(row.number(), position, row.cells());
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}

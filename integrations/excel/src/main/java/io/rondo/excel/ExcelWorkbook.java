package io.rondo.excel;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.sheet.Workbook;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** A workbook as fastexcel reads it. */
final class ExcelWorkbook implements Workbook {
    private static final int MAX_ROWS = 1 << 20;

    private final ReadableWorkbook workbook;
    private final Archive archive;

    ExcelWorkbook(Path file, Archive archive) throws IOException {
        workbook = new ReadableWorkbook(file.toFile(), new ReadingOptions(archive.hasStyles(), false));
        this.archive = archive;
    }

    @Override
    public List<String> sheets() throws IOException {
        List<String> names = new ArrayList<>();
        for (Sheet sheet : workbook.getSheets().toList()) {
            try (Stream<Row> rows = rows(sheet, note -> {})) {
                rows.findFirst().ifPresent(any -> names.add(sheet.getName()));
            }
        }
        return names;
    }

    @Override
    public boolean isHidden(String name) {
        return sheet(name).getVisibility() != SheetVisibility.VISIBLE;
    }

    /** Excel tells no names apart by their case. */
    private Sheet sheet(String name) {
        return workbook.getSheets()
                .filter(sheet -> sheet.getName().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new BadValue("it has no sheet " + name + ", but "
                        + workbook.getSheets().map(Sheet::getName).toList()));
    }

    @Override
    public Iterator<Row> rows(String name, Consumer<String> notes) throws IOException {
        return rows(sheet(name), notes).iterator();
    }

    private Stream<Row> rows(Sheet sheet, Consumer<String> notes) throws IOException {
        var texts = new CellTexts(archive, notes);
        return sheet.openStream()
                .map(row -> {
                    if (row.getRowNum() > MAX_ROWS) {
                        throw new BadValue("it has a row " + row.getRowNum() + ", which no sheet can have");
                    }
                    List<String> cells = new ArrayList<>();
                    int filled = 0;
                    for (Cell cell : row) {
                        String text = cell == null ? "" : texts.of(cell);
                        cells.add(text);
                        filled = text.isEmpty() ? filled : cells.size();
                    }
                    return new Row(row.getRowNum(), cells.subList(0, filled));
                })
                .filter(row -> !row.cells().isEmpty());
    }

    @Override
    public void close() throws IOException {
        workbook.close();
    }
}

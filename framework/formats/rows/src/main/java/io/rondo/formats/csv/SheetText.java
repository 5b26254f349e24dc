package io.rondo.formats.csv;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.InputFile;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.sheet.Workbook;
import io.rondo.formats.sheet.Workbook.Row;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A sheet as text with tabs and backslash escapes, in which each row is the line of its number. */
final class SheetText extends InputStream {
    /** The widest of so many rows gives the width of all. */
    private static final int MEASURED_ROWS = 1000;

    private final Workbook workbook;
    private final String name;
    private final Iterator<Row> rows;
    private final Deque<Row> ahead = new ArrayDeque<>();
    private final int width;
    private int lines;
    private byte[] text = {};
    private int next;

    private SheetText(Workbook workbook, String name, Iterator<Row> rows) {
        this.name = name;
        this.workbook = workbook;
        this.rows = rows;
        while (ahead.size() < MEASURED_ROWS && rows.hasNext()) {
            ahead.add(rows.next());
        }
        width = ahead.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
    }

    /** @param sheet empty for the only one */
    static SheetText open(Workbook.Opener library, InputFile file, String sheet, Consumer<String> notes)
            throws IOException {
        Workbook workbook = library.open(file);
        try {
            Optional<String> name = sheet.isEmpty() ? onlySheet(workbook) : Optional.of(sheet);
            return new SheetText(
                    workbook,
                    name.orElse(""),
                    name.isEmpty() ? Collections.emptyIterator() : workbook.rows(name.get(), notes));
        } catch (IOException | RuntimeException e) {
            try (workbook) {
                throw e;
            }
        }
    }

    private static Optional<String> onlySheet(Workbook workbook) throws IOException {
        List<String> all = workbook.sheets();
        List<String> visible =
                all.stream().filter(name -> !workbook.isHidden(name)).toList();
        if (visible.size() != 1 && !all.isEmpty()) {
            throw new BadValue("it has the sheets " + all + ". Name one, as in Excel.rows(path, type, "
                    + CsvSetting.literal(all.get(0), '"') + ")");
        }
        return visible.stream().findFirst();
    }

    String name() {
        return name;
    }

    /** The options for this text, with those of the user on its table. */
    static CsvOptions syntax(CsvOptions given) {
        if (",".equals(given.text(CsvOption.DECIMAL))) {
            throw new IllegalPlan(
                    "A sheet's numbers have a decimal point. Leave out decimal=, and read texts with a comma as String.");
        }
        CsvOptions all = given.withDelimiter('\t')
                .withoutQuotes()
                .withBackslashEscapes()
                .withCharset(StandardCharsets.UTF_8)
                .withDecimalMark('.')
                .withoutEmptyRows()
                .withMultiline();
        return given.gives(CsvOption.TRIM) ? all : all.withTrimming(false);
    }

    @Override
    public int read() {
        return next < text.length || nextRow() ? text[next++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (next == text.length && !nextRow()) {
            return -1;
        }
        int count = Math.min(length, text.length - next);
        System.arraycopy(text, next, target, offset, count);
        next += count;
        return count;
    }

    private boolean nextRow() {
        if (ahead.isEmpty() && !rows.hasNext()) {
            return false;
        }
        Row row = ahead.isEmpty() ? rows.next() : ahead.remove();
        int missing = Math.max(0, row.number() - lines - 1);
        lines += missing + 1;
        String line = row.cells().stream()
                .map(cell -> cell.replace("\\", "\\\\")
                        .replace("\t", "\\t")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r"))
                .collect(Collectors.joining(
                        "\t",
                        "\n".repeat(missing),
                        "\t".repeat(Math.max(0, width - row.cells().size())) + "\n"));
        text = line.getBytes(StandardCharsets.UTF_8);
        next = 0;
        return true;
    }

    @Override
    public void close() throws IOException {
        workbook.close();
    }
}

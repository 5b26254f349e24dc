package io.rondo.formats.sheet;

import io.rondo.formats.csv.HeaderEvidence;
import io.rondo.formats.file.Note;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the types and styles of cells show of a header. People put anything into a sheet, so what they leave open is refused.
 *
 * @param head the area's first rows
 */
record SheetEvidence(Area area, List<SheetRow> head) implements HeaderEvidence {
    /** More rows of several cells are a table of their own, and no groups of names. */
    private static final int MAX_WIDE_TITLES = 2;

    private static final int MAX_TITLES = 10;

    /** A column of categories has at least so many cells for each value that occurs once. */
    private static final int CELLS_PER_SINGLE = 20;

    /** A title is a few rows of text. Where a header is missed, it may be that header. */
    @Override
    public boolean hasRowsAbove(int line, boolean missesHeader) {
        List<SheetRow> above = head.stream().filter(row -> row.number() < line).toList();
        return missesHeader
                || above.size() > MAX_TITLES
                || above.stream().flatMap(SheetRow::filled).anyMatch(cell -> !cell.isText())
                || above.stream().filter(row -> row.filled().count() > 1).count() > MAX_WIDE_TITLES;
    }

    /** Names are all text, and one of them stands above a column of mostly numbers or dates. */
    @Override
    public boolean hasNamesBelow(int line) {
        List<SheetRow> below = head.stream().filter(row -> row.number() > line).toList();
        return below.size() > 2
                && below.get(0).filled().allMatch(Cell::isText)
                && below.get(0).filled().count() > 1
                && IntStream.range(0, below.get(0).cells().size()).anyMatch(column -> namesValues(below, column));
    }

    private static boolean namesValues(List<SheetRow> table, int column) {
        Cell first = table.get(0).cell(column);
        List<Cell> below = cellsBelowFirst(table, column);
        long texts = below.stream().filter(Cell::isText).count();
        return !first.isBlank() && !below.contains(first) && 2 * texts < below.size();
    }

    private static List<Cell> cellsBelowFirst(List<SheetRow> table, int column) {
        return table.stream()
                .skip(1)
                .map(row -> row.cell(column))
                .filter(cell -> !cell.isBlank())
                .toList();
    }

    @Override
    public Optional<Note.Level> doubtAbout(int line) throws IOException {
        List<SheetRow> table = head.stream().filter(row -> row.number() >= line).toList();
        SheetRow names = table.get(0);
        boolean byValues = names.filled().allMatch(Cell::isText)
                && IntStream.range(0, names.cells().size()).anyMatch(column -> beginsWithName(table, column));
        return byValues || standsOut(table) ? Optional.empty() : Optional.of(Note.Level.REFUSAL);
    }

    /** Whether a column's first cell is its only text, or none of its categories. */
    private static boolean beginsWithName(List<SheetRow> table, int column) {
        Cell first = table.get(0).cell(column);
        List<Cell> below = cellsBelowFirst(table, column);
        if (first.isBlank() || below.isEmpty() || below.contains(first)) {
            return false;
        }
        int singles = Collections.frequency(
                below.stream()
                        .collect(Collectors.groupingBy(cell -> cell, Collectors.counting()))
                        .values(),
                1L);
        return below.stream().noneMatch(Cell::isText) || (singles + 1) * CELLS_PER_SINGLE <= below.size();
    }

    /** Whether most names have another font or fill than the cells of the next three rows, which are alike or striped. */
    private boolean standsOut(List<SheetRow> table) throws IOException {
        List<IntFunction<String>> looks = new ArrayList<>();
        for (SheetRow row : table.subList(0, Math.min(4, table.size()))) {
            looks.add(area.workbook().looks(area.sheet(), row.number()));
        }
        SheetRow names = table.get(0);
        long different = IntStream.range(0, names.cells().size())
                .filter(column -> !names.cell(column).isBlank())
                .map(column -> area.range().firstColumn() + column)
                .filter(column -> looks.size() < 4
                        || looks.get(1).apply(column).equals(looks.get(3).apply(column)))
                .filter(column -> looks.stream()
                        .skip(1)
                        .noneMatch(row -> row.apply(column).equals(looks.get(0).apply(column))))
                .count();
        return looks.size() > 1 && 2 * different > names.filled().count();
    }

    @Override
    public String wayToEarlierLines() {
        return "To read all cells as rows, use -D rondo.csv='skip=0 header=false'";
    }
}

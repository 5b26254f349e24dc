package io.rondo.formats.sheet;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.csv.GridHeader;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.csv.Totals;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.file.Note;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.shape.Sampled;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Converts the cells of a workbook's tables into the fields of a record. No batch has rows of two sheets. */
final class SheetBatches implements SliceBatches {
    private static final Pattern GROUP_OR_FRACTION = Pattern.compile("\\s*[-+]?[1-9]\\d{0,2},\\d{3}\\s*");
    private static final long KEYS_PER_SHEET = 1L << 44;

    private final Workbook workbook;
    private final List<SheetTable> tables;
    private final GridOptions options;
    private final Set<String> nullTexts;
    private final RowType<?> type;
    private final List<ScalarType> types;
    private final Consumer<Note> notes;
    private final Column[] columns;
    private final List<SheetRow> batch = new ArrayList<>();

    /** The last rows so far of the current table. */
    private final Deque<SheetRow> end = new ArrayDeque<>();

    private BadRows badRows;
    private boolean toldOfComma;
    private int current = -1;

    /** Null before and after those of a table. */
    private DataRows rows;

    /** Closes the workbook when it is closed. */
    SheetBatches(
            Workbook workbook, List<SheetTable> tables, GridOptions options, RowType<?> type, Consumer<Note> notes) {
        this.workbook = workbook;
        this.tables = tables;
        this.options = options;
        this.type = type;
        this.notes = notes;
        nullTexts = Set.copyOf(options.nullTexts());
        types = type.scalars("Excel");
        columns = new Column[types.size()];
    }

    private GridHeader header() {
        return tables.get(current).header();
    }

    @Override
    public void reportTo(BadRows taker) {
        badRows = taker;
    }

    @Override
    public boolean mayBeBad(int field) {
        return types.get(field).kind() != ScalarType.Kind.STRING;
    }

    @Override
    public void select(BitSet fields) {
        Arrays.setAll(columns, field -> Column.of(type.classOf(field), Column.BATCH_ROWS));
    }

    @Override
    public int nextBatch(int[] listed) throws IOException {
        batch.clear();
        while (batch.isEmpty()) {
            if (rows == null && current + 1 == tables.size()) {
                return -1;
            } else if (rows == null) {
                rows = new DataRows(tables.get(++current), options, notes);
            }
            batch.addAll(nextRows());
        }
        int width = header().names().size();
        Optional<BitSet> known = sampledColumns();
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            int cells = batch.get(row).cells().size();
            int stray = known.isPresent() ? firstValueOutside(known.get(), batch.get(row)) : -1;
            Optional<String> uncomputed = tables.get(current)
                    .uncomputedIn(
                            batch.get(row), IntStream.range(0, types.size()).mapToObj(header()::position));
            if (uncomputed.isPresent()) {
                badRows.add(row, BadValue.ambiguous(uncomputed.get()));
            } else if (stray >= 0) {
                badRows.add(row, strayCell(batch.get(row).number(), stray));
            } else if (cells <= width || header().hasNames() || options.allowsLongRows()) {
                listed[count++] = row;
            } else {
                badRows.add(
                        row,
                        new BadValue("the row has " + cells + " cells, and the record has " + width
                                + ". To read only some columns, give a range such as \"B:H\" as the sheet"));
            }
        }
        return count;
    }

    private BadValue strayCell(int row, int column) {
        Area area = tables.get(current).area();
        int left = area.range().firstColumn();
        int top = header().rowsAbove() + (header().hasNames() ? 0 : 1);
        var above = new CellRange(top, left, row - 1, area.range().lastColumn());
        return new BadValue("the cell " + CellRange.address(row, left + column)
                + " is in none of the columns that were found. Give its column a name or, if the table ends above it, give "
                + area.referenceTo(above) + " as the sheet");
    }

    /** The columns that are read, if they stand for all. Cells beside a declared table are no part of it. */
    private Optional<BitSet> sampledColumns() {
        if (!Sampled.class.isAssignableFrom(type.javaClass())
                || tables.get(current).declared().isPresent()) {
            return Optional.empty();
        }
        BitSet read = new BitSet();
        IntStream.range(0, types.size())
                .map(header()::position)
                .filter(column -> column >= 0)
                .forEach(read::set);
        return Optional.of(read);
    }

    private static int firstValueOutside(BitSet read, SheetRow row) {
        for (int column = read.nextClearBit(0); column < row.cells().size(); column = read.nextClearBit(column + 1)) {
            if (!row.cell(column).isBlank()) {
                return column;
            }
        }
        return -1;
    }

    private List<SheetRow> nextRows() throws IOException {
        List<SheetRow> next = new ArrayList<>();
        for (SheetRow row; next.size() < Column.BATCH_ROWS && (row = rows.next()) != null; ) {
            next.add(row);
            end.add(row);
            if (end.size() > Totals.LAST_ROWS) {
                end.remove();
            }
        }
        if (next.size() < Column.BATCH_ROWS) {
            rows.close();
            rows = null;
            refuseTotals();
            end.clear();
        }
        return next;
    }

    private void refuseTotals() throws IOException {
        Optional<Totals> totals = Totals.among(
                end.stream().map(SheetRow::texts).toList(),
                options.given(),
                NumberStyle.POINT,
                !Sampled.class.isAssignableFrom(type.javaClass()));
        if (totals.isPresent()
                && end.stream().anyMatch(row -> row.texts().equals(totals.get().cells()) && passesAsData(row))) {
            try (var all = new DataRows(tables.get(current), options, note -> {})) {
                for (SheetRow row; (row = all.next()) != null; ) {
                    if (!totals.get().add(row.texts(), row.number())) {
                        return;
                    }
                }
            }
            totals.get().problem(options.given()).map(Note::refusal).ifPresent(notes);
        }
    }

    /** Totals that do not fit a program's record are a bad row, which the program may set aside. */
    private boolean passesAsData(SheetRow row) {
        return Sampled.class.isAssignableFrom(type.javaClass())
                || IntStream.range(0, types.size())
                        .filter(field -> header().position(field) >= 0)
                        .allMatch(field -> fits(row.cell(header().position(field)), types.get(field)));
    }

    private boolean fits(Cell cell, ScalarType wanted) {
        try {
            return (!nullTexts.contains(cell.text()) && cell.as(wanted, options.numbers()) != null)
                    || wanted.nullable();
        } catch (BadValue e) {
            return false;
        }
    }

    @Override
    public void decode(int field, int[] listed, int count) {
        int position = header().position(field);
        columns[field].nulls = null;
        for (int i = 0; i < count; i++) {
            int row = listed[i];
            if (position < 0) {
                columns[field].set(row, type.absent(field));
                continue;
            }
            try {
                columns[field].set(row, value(row, position, types.get(field)));
            } catch (BadValue e) {
                badRows.add(row, e.in(type.fields().get(field).name()));
            }
        }
    }

    private Object value(int row, int position, ScalarType wanted) {
        Cell cell = batch.get(row).cell(position);
        if (nullTexts.contains(cell.text())) {
            return null;
        }
        Object value = cell.as(wanted, options.numbers());
        boolean mayHaveFraction = value instanceof Double || value instanceof Float || value instanceof BigDecimal;
        if (mayHaveFraction
                && !toldOfComma
                && cell.value() instanceof String text
                && !options.givesDecimalMark()
                && wanted.pattern().isEmpty()
                && GROUP_OR_FRACTION.matcher(text).matches()) {
            toldOfComma = true;
            notes.accept(Note.warning("the text " + text.strip() + " in " + place(row) + " is read as " + value
                    + ". Give the decimal mark of texts with -D rondo.csv=decimal=comma or decimal=point"));
        }
        return value;
    }

    @Override
    public Column column(int field) {
        return columns[field];
    }

    @Override
    public long key(int row) {
        return current * KEYS_PER_SHEET + batch.get(row).position();
    }

    @Override
    public long offset(int row) {
        return 0;
    }

    @Override
    public long line(int row) {
        return batch.get(row).number();
    }

    @Override
    public String place(int row) {
        return row < batch.size() ? nameOfLine(line(row)) : nameOfSheet();
    }

    @Override
    public String nameOfLine(long line) {
        return "row " + line + " of " + nameOfSheet();
    }

    private String nameOfSheet() {
        return "the sheet " + Area.quoted(tables.get(current).area().sheet());
    }

    @Override
    public String text(int row) {
        return row < batch.size()
                ? GridHeader.line(batch.get(row).texts(), header().names().size())
                : null;
    }

    @Override
    public void close() throws IOException {
        try (workbook) {
            if (rows != null) {
                rows.close();
            }
        }
    }
}

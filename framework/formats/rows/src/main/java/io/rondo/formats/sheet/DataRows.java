package io.rondo.formats.sheet;

import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.sheet.Workbook.Table;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The rows below a header, without its repeats. If it is the header of a declared table, they end with that table,
 * unless rows were appended without extending its range, as libraries do.
 */
final class DataRows implements Workbook.Rows {
    private final SheetTable table;
    private final GridOptions options;
    private final AreaRows rows;
    private final Consumer<Note> notes;
    private final boolean skipsRepeats;

    /** Null until the header has passed, and if a row may equal it. */
    private List<Cell> names;

    /** Null before the first row. */
    private SheetRow previous;

    /** Null until it matters. */
    private Boolean onlyRemarksBelow;

    private Optional<Integer> firstRepeat = Optional.empty();
    private int passed;
    private boolean hasAppended;
    private boolean hasLeftOut;

    DataRows(SheetTable table, GridOptions options, Consumer<Note> notes) throws IOException {
        this.table = table;
        this.options = options;
        this.notes = notes;
        skipsRepeats = table.header().skipsRepeats();
        rows = new AreaRows(table.area(), options, clause -> notes.accept(Note.warning(clause)));
    }

    @Override
    public SheetRow next() throws IOException {
        Table declared = table.declared().orElse(null);
        for (SheetRow row; (row = rows.next()) != null; ) {
            SheetRow own = declared == null ? row : row.within(declared.range());
            if (row.number() <= table.header().rowsAbove()) {
                names = skipsRepeats ? own.cells() : null;
            } else if (own.cells().equals(names)) {
                firstRepeat = firstRepeat.or(() -> Optional.of(own.number()));
            } else if (!own.isBlank() && (declared == null || belongsTo(declared, own))) {
                previous = own;
                if (passed++ >= options.subheaderRows()) {
                    return row;
                }
            }
        }
        return null;
    }

    /** The number of the first row so far that has repeated the header. */
    Optional<Integer> firstRepeat() {
        return firstRepeat;
    }

    private boolean belongsTo(Table declared, SheetRow row) throws IOException {
        if (declared.range().hasRow(row.number())) {
            return true;
        }
        boolean belongs = continues(declared, row);
        String below = "the table " + declared + " has values below it. Those such as row " + row.number();
        if (belongs && !hasAppended) {
            notes.accept(Note.notice(below + " are read as its rows. To read the table alone, give "
                    + Area.quoted(declared.name()) + " as the sheet"));
        } else if (!belongs && !hasLeftOut && tableAt(row, declared.range()).isEmpty()) {
            hasLeftOut = true;
            notes.accept(Note.refusal(below + " may be remarks or rows. To read the table alone, give "
                    + Area.quoted(declared.name()) + " as the sheet. If they are rows, give "
                    + table.area().referenceTo(declared.range().toLastRow())));
        }
        hasAppended |= belongs;
        return belongs;
    }

    private boolean continues(Table declared, SheetRow row) throws IOException {
        CellRange range = declared.range();
        Optional<Table> other = tableAt(row, range);
        if (other.isPresent()) {
            return other.get().range().firstColumn() == range.firstColumn()
                    && other.get().columns().equals(declared.columns());
        }
        boolean adjoinsTexts = previous != null && previous.number() + 1 == row.number() && hasOnlyTexts(previous);
        return declared.totalsRows() == 0 && (hasAppended || adjoinsTexts || !hasOnlyRemarksBelow(range));
    }

    private Optional<Table> tableAt(SheetRow row, CellRange columns) {
        return table.area().tables().stream()
                .filter(other -> other.range().hasRow(row.number()))
                .filter(other -> other.range().hasColumn(columns.firstColumn())
                        || columns.hasColumn(other.range().firstColumn()))
                .findFirst();
    }

    /** Reads ahead, since an appended row with empty cells looks like a remark. */
    private boolean hasOnlyRemarksBelow(CellRange range) throws IOException {
        if (onlyRemarksBelow == null) {
            onlyRemarksBelow = true;
            try (var all = new AreaRows(table.area(), options, note -> {})) {
                for (SheetRow row; onlyRemarksBelow && (row = all.next()) != null; ) {
                    onlyRemarksBelow = row.number() <= range.lastRow()
                            || tableAt(row, range).isPresent()
                            || mayBeRemark(row.within(range), range.width());
                }
            }
        }
        return onlyRemarksBelow;
    }

    private static boolean mayBeRemark(SheetRow row, int width) {
        return hasOnlyTexts(row) && 2 * row.filled().count() <= width;
    }

    private static boolean hasOnlyTexts(SheetRow row) {
        return row.cells().stream().allMatch(Cell::isText);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}

package io.rondo.formats.sheet;

import io.rondo.api.io.InputFile;
import io.rondo.formats.file.Libraries;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** An open workbook. For one thread. */
public interface Workbook extends Closeable {
    /** The service that opens them. */
    interface Opener {
        Workbook open(InputFile file) throws IOException;
    }

    static Opener library() {
        return Libraries.provider(Opener.class, "rondo-excel");
    }

    /** Rows that have a value, by rising number. */
    interface Rows extends Closeable {
        /** Null after the last. */
        SheetRow next() throws IOException;
    }

    /**
     * A table that a sheet declares.
     *
     * @param range with its header and its totals
     */
    record Table(String name, CellRange range, boolean hasHeader, int totalsRows, List<String> columns) {
        CellRange withoutTotals() {
            return new CellRange(
                    range.firstRow(), range.firstColumn(), range.lastRow() - totalsRows, range.lastColumn());
        }

        @Override
        public String toString() {
            return name + " (" + range + ")";
        }
    }

    /** The names of all sheets, in their order. */
    List<String> sheets();

    default List<String> sheetsWithValues() throws IOException {
        List<String> names = new ArrayList<>();
        for (String sheet : sheets()) {
            try (Rows rows = rows(sheet, note -> {})) {
                if (rows.next() != null) {
                    names.add(sheet);
                }
            }
        }
        return names;
    }

    boolean isHidden(String sheet);

    List<Table> tables(String sheet) throws IOException;

    /** Whether the workbook has a model of Power Pivot, whose rows are in no sheet. */
    boolean hasDataModel();

    /** @param notes is told, in a clause, of the first cell of each kind that has no proper value */
    Rows rows(String sheet, Consumer<String> notes) throws IOException;
}

package io.rondo.formats.sheet;

import io.rondo.api.io.InputFile;
import io.rondo.formats.file.Libraries;
import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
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

    /**
     * A row with a value.
     *
     * @param number from 1
     * @param cells up to the last value; each in a form that the parsers of text read without doubt, or empty
     */
    record Row(int number, List<String> cells) {}

    /** The names of the sheets that have values, in their order. */
    List<String> sheets() throws IOException;

    boolean isHidden(String sheet);

    /**
     * Throws {@link io.rondo.formats.row.BadValue} if there is no such sheet.
     *
     * @param notes is told, in a clause, of the first cell of each kind that has no proper value
     */
    Iterator<Row> rows(String sheet, Consumer<String> notes) throws IOException;
}

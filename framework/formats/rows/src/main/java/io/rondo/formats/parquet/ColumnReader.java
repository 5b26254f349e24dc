package io.rondo.formats.parquet;

import io.rondo.engine.data.batch.Column;
import java.util.List;

/** Reads the values of one component from row groups. It touches the file only when rows are asked for. */
interface ColumnReader {
    /** All ways in which the column could make a row bad, a null for a primitive among them. */
    List<Risk> risks();

    /** Goes to the start of a row group. */
    void open(Footer.RowGroup group);

    /**
     * Reads the first {@code count} of {@code rows}, one at least, which all lie after those that have been read.
     *
     * @param first the number in the row group of the batch's row 0
     * @throws io.rondo.formats.file.BadRow when the target has the rows before the bad one
     */
    void read(long first, int[] rows, int count, Column target);
}

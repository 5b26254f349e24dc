package io.rondo.engine.data.batch;

import java.io.IOException;
import java.util.BitSet;

/**
 * Reads rows in batches, as a {@link Column} for each component of their record class. A format offers this by
 * returning a {@link io.rondo.api.io.RecordReader} that also implements this interface. The engine then uses either
 * these methods or {@code next}, never both. For one thread.
 *
 * <p>A column is asked for only when a step needs it, and only for the rows that earlier steps have left. A reader
 * may put off decoding until then, but not the search for bad rows: {@link #nextBatch} fails at the row at which
 * {@code next} would, whatever is selected or asked for. Only the record's constructor is left to the caller, and only
 * damage to bytes that nobody needs may go unnoticed. A failure names file, row and column.
 */
public interface BatchReader {
    /** The record class of the rows. */
    Class<?> rowClass();

    /** Names the components that may be asked for; the others are only checked. Called before the first batch. */
    void select(BitSet components);

    /**
     * Goes on to the next batch.
     *
     * @param rows gets the numbers of the batch's rows: ascending, and below {@link Column#BATCH_ROWS}
     * @return how many there are, which may be 0; -1 at the end
     */
    int nextBatch(int[] rows) throws IOException;

    /**
     * The values of a component, each at the number of its row. Called at most once for each component and batch. The
     * caller does not change the column, and uses it until the next batch. A primitive component has no nulls. Only
     * immutable objects may be shared between rows.
     *
     * @param rows begins with {@code count} of the batch's rows, ascending; the values of the others may be missing
     */
    Column column(int component, int[] rows, int count) throws IOException;

    /** The key that {@code key()} would give for a row of the batch. */
    long key(int row);

    /** What {@code offset()} would give for a row of the batch. */
    long offset(int row);

    /** The failure to report when the record's constructor has thrown for a row of the batch. */
    IOException refusal(int row, Throwable cause);
}

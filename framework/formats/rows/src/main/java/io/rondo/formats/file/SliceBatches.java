package io.rondo.formats.file;

import io.rondo.plan.batch.BatchReader;
import io.rondo.plan.batch.Column;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;

/**
 * What a format implements to be read in batches and record by record. The methods are those of {@link BatchReader},
 * and a field is a component of the record. They may throw any exception for bad data, and name its row with a
 * {@link BadRow}. A primitive's column may have nulls: {@link BatchedRows} refuses them.
 */
public interface SliceBatches extends Closeable {
    /** Called once, before the first batch. */
    void select(BitSet fields);

    /**
     * Goes on to the next batch.
     *
     * @throws BadRow if the rows from 0 up to the bad one are good; they become the last batch
     */
    int nextBatch(int[] rows) throws IOException;

    /**
     * Fills a field's column for the first {@code count} of {@code rows}, unless {@link #nextBatch} has.
     *
     * @throws BadRow if the column has the values of the rows before the bad one
     */
    void decode(int field, int[] rows, int count) throws IOException;

    /** The column that {@link #decode} has filled. */
    Column column(int field);

    long key(int row);

    long offset(int row);

    /** Where a row of the batch is, for messages, such as "row 7". A failure without a row is put at row 0. */
    String place(int row);
}

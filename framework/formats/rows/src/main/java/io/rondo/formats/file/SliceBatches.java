package io.rondo.formats.file;

import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Ranges;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.Set;

/**
 * What a format implements to be read in batches and record by record. The methods are those of {@link BatchReader},
 * and a field is a component of the record. A primitive's column may have nulls: {@link BatchedRows} refuses them.
 *
 * <p>A problem that concerns one row alone goes to {@link BadRows}, and a job may set that row aside. For other bad
 * data the methods throw any exception, and name its row with a {@link BadRow}; that always fails the job.
 */
public interface SliceBatches extends Closeable {
    /**
     * Called once, before {@link #select}. A row that {@link #nextBatch} reports has a number of its own in the batch,
     * and is not listed. One that {@link #decode} reports may have any value in the column.
     */
    default void reportTo(BadRows badRows) {}

    /**
     * Whether a field has to be decoded to find the bad rows of the batch, be it selected or not. False only if
     * {@link #decode} would report no row, and give no null for a primitive.
     */
    boolean mayBeBad(int field);

    /** As in {@link io.rondo.engine.data.batch.SkippingReader}. Called at most once, before any other method. */
    default void skipOutside(Ranges ranges) {}

    default long skippedRows() throws IOException {
        return 0;
    }

    default Set<String> checkedColumns() {
        return Set.of();
    }

    /** Names the fields whose values are needed. Called once, before the first batch. */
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

    /** Like {@link #decode} for a field that is not selected: only its bad rows and its nulls have to be found. */
    default void check(int field, int[] rows, int count) throws IOException {
        decode(field, rows, count);
    }

    /** The column that {@link #decode} has filled. */
    Column column(int field);

    /** Whether a row itself may be null, as in Avro. Such a file is read record by record. */
    default boolean hasNullRows() {
        return false;
    }

    /** Whether a listed row is null. Its columns then hold anything. */
    default boolean isNull(int row) {
        return false;
    }

    long key(int row);

    long offset(int row);

    /** Where a row of the batch is, for messages, such as "row 7". A failure without a row is put at row 0. */
    String place(int row);

    /** The text of a row of the batch as the file has it, without its line end; null in a binary format. */
    default String text(int row) {
        return null;
    }

    /**
     * The line in which a row of the batch begins, from 1, or its number in a binary format. The {@link #lines} of all
     * slices before this one are to be added.
     */
    default long line(int row) {
        return key(row) + 1;
    }

    /** What messages call a line of the file, in a format that has {@link #text}. */
    default String nameOfLine(long line) {
        return "line " + line;
    }

    /** After the last batch, the lines that belong to this slice, be they rows or not; 0 if {@link #line} has them. */
    default long lines() {
        return 0;
    }
}

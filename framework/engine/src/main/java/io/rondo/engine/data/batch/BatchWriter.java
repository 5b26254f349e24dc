package io.rondo.engine.data.batch;

import java.io.IOException;

/**
 * Writes rows from columns, without their objects. A format offers this by returning a
 * {@link io.rondo.api.io.RecordWriter} that also implements this interface. Batches and single records may come in any
 * mix, and the file is the same as if all had been single records. For one thread.
 */
public interface BatchWriter {
    /**
     * Appends rows, none of which is null. The caller may use all arrays again afterwards.
     *
     * @param components a column for each component of the record class that the output was opened for; any may
     *     be {@linkplain Column#compact compact}
     * @param rows begins with the {@code count} rows to write, in their order
     */
    void write(Column[] components, int[] rows, int count) throws IOException;

    /** After a failure: the first row of the batch that cannot be written, or -1 if no row was the cause. */
    default int refusedRow() {
        return -1;
    }
}

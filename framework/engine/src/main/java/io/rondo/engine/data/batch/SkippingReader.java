package io.rondo.engine.data.batch;

import java.io.IOException;
import java.util.Set;

/** A reader of rows that can pass over parts of its slice. It skips no bad row, and the others keep their keys. */
public interface SkippingReader {
    /** Allows it to leave out rows that lie outside. Called before anything is read. */
    void skipOutside(Ranges ranges);

    /** How many rows of the whole slice it leaves out. No row is read to find that. */
    long skippedRows() throws IOException;

    /** After {@link #skippedRows}: the columns whose values must be checked, and so keep it from leaving out rows. */
    default Set<String> checkedColumns() {
        return Set.of();
    }
}

package io.rondo.engine.recorded.reject;

/**
 * A reader of a slice that can go on after a bad row. Lines count from 1 within the slice, and the {@link #lines} of
 * the slices before it are to be added.
 */
public interface RejectingReader {
    /** Takes the rows that the reader leaves out, in their order. */
    interface Rejects {
        /** @param key the one that the row would have had */
        void add(long key, long line, String text, String column, String reason);
    }

    /**
     * Has the reader check all values of all rows, whichever are used, and leave the bad rows out. A file that is bad
     * as a whole, or cannot be read, still fails. Called before the first row.
     */
    void setAside(Rejects rejects);

    /** Has the failure at a bad row say how such rows are set aside. */
    void adviseRejects();

    /** The line of the current record, or of a row of the current batch. */
    long lineOf(long key);

    /** What messages call a line of the file, such as "line 7". It may be asked after the reader is closed. */
    String nameOfLine(long line);

    /** Its text in the file; null in a binary format. */
    String textOf(long key);

    /** After the last row, the lines of the slice. */
    long lines();

    /** After the last row, the rows of the slice, good and bad. */
    long rows();
}

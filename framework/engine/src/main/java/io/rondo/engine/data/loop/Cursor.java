package io.rondo.engine.data.loop;

/**
 * The record that a task works on. A loop only notes its row here; where that came from is found out when a failure
 * or a mapper asks. For one thread.
 */
public final class Cursor {
    /** In place of an offset, for a record that came through a shuffle. Its place is its key. */
    public static final long BY_KEY = Long.MIN_VALUE;

    /** Where the rows of a batch came from. */
    public interface Origins {
        /** The name of a row's file or source, or its key; null if that is not known. */
        Object place(int row);

        /** The row's offset in its file or source, or {@link #BY_KEY}. */
        long offset(int row);

        /** The key that the row had when it was read, if that is a number; else {@link #BY_KEY}. */
        default long position(int row) {
            return BY_KEY;
        }

        /** A number that changes while a step takes the values of the row's group. For any thread, and any row. */
        default long progress(int row) {
            return 0;
        }
    }

    private final Origins single;
    public Origins origins;
    public int row;

    private long largestRecord;

    /** @param single tells the task's position while no batch is worked on */
    public Cursor(Origins single) {
        this.single = single;
        this.origins = single;
    }

    public boolean isInBatch() {
        return origins != single;
    }

    /** Says that no batch is worked on. */
    public void leave() {
        origins = single;
    }

    /** Notes the size of a record that may be unusually large, in case memory runs out. */
    public void sawRecord(long bytes) {
        largestRecord = Math.max(largestRecord, bytes);
    }

    /** The most bytes that were noted. */
    public long largestRecord() {
        return largestRecord;
    }

    public Object place() {
        return origins.place(row);
    }

    public long position() {
        return origins.position(row);
    }

    public long offset() {
        return origins.offset(row);
    }
}

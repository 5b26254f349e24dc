package io.rondo.formats.file;

/** Says in which row of a batch a failure lies. The cause is the failure. */
public final class BadRow extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What a failure is known to concern. */
    enum Extent {
        /** This row and no other, so a job could set it aside. */
        ROW,
        /** The file from this row on. */
        REST,
        /** The file, somewhere from this row on. */
        UNKNOWN
    }

    private final int row;
    private final Extent extent;

    public BadRow(int row, Throwable cause) {
        this(row, cause, Extent.REST);
    }

    private BadRow(int row, Throwable cause, Extent extent) {
        super(null, cause, false, false);
        this.row = row;
        this.extent = extent;
    }

    static BadRow alone(int row, Throwable cause) {
        return new BadRow(row, cause, Extent.ROW);
    }

    static BadRow somewhereFrom(int row, Throwable cause) {
        return new BadRow(row, cause, Extent.UNKNOWN);
    }

    /** The failure in the earlier row, or {@code one} if they are in the same. Either may be null. */
    static BadRow earlier(BadRow one, BadRow other) {
        return one == null || (other != null && other.row < one.row) ? other : one;
    }

    public int row() {
        return row;
    }

    Extent extent() {
        return extent;
    }
}

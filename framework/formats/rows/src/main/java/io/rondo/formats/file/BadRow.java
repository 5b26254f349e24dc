package io.rondo.formats.file;

/** Says in which row of a batch a failure lies. The cause is the failure. */
public final class BadRow extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int row;

    public BadRow(int row, Throwable cause) {
        super(null, cause, false, false);
        this.row = row;
    }

    public int row() {
        return row;
    }
}

package io.rondo.formats.file;

import io.rondo.formats.row.BadValue;

/** Says which row of a batch cannot be written. It does not leave {@link RowOutput}. */
public final class RefusedRow extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int index;

    /** @param index the row's place in the batch's list of rows */
    public RefusedRow(int index, RuntimeException problem) {
        super(problem);
        this.index = index;
    }

    public int index() {
        return index;
    }

    public RuntimeException problem() {
        return (RuntimeException) getCause();
    }

    /** The same within a column, as by {@link BadValue#in}. */
    public RefusedRow in(String column) {
        return getCause() instanceof BadValue bad ? new RefusedRow(index, bad.in(column)) : this;
    }
}

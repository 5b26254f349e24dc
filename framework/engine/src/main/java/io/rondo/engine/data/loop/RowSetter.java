package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;

/** Takes objects apart into the rows of columns. {@link RowClasses} writes a subclass for each {@link Shape}. */
public abstract class RowSetter {
    private Column[] columns;
    private int capacity;

    /** The last column of a record; null while no record was null. */
    private long[] absent;

    protected RowSetter() {}

    /**
     * Takes the columns of its shape. To be called again when their arrays have been replaced.
     *
     * @param capacity the rows that they have room for
     */
    public final void bind(Column[] columns, int capacity) {
        this.columns = columns;
        this.capacity = capacity;
        Column last = columns.length == 0 ? null : columns[columns.length - 1];
        absent = last == null ? null : last.numbers;
        bindArrays(columns);
    }

    protected abstract void bindArrays(Column[] columns);

    public abstract void set(int row, Object value);

    /** Notes that a record is not null. */
    protected final void present(int row) {
        if (absent != null) {
            absent[row] = 0;
        }
    }

    /** Notes that a record is null, and clears its components, so that all such rows are equal. */
    protected final void absent(int row) {
        if (absent == null) {
            columns[columns.length - 1] = Column.ofNumbers(capacity);
            absent = columns[columns.length - 1].numbers;
        }
        for (Column column : columns) {
            if (column != null && column.numbers != null) {
                column.setNumber(row, 0);
            } else if (column != null) {
                column.objects[row] = null;
            }
        }
        absent[row] = 1;
    }
}

package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;

/** Makes objects of the rows of columns. {@link RowClasses} writes a subclass for each {@link Shape}. */
public abstract class RowGetter {
    protected RowGetter() {}

    /** Takes the columns of its shape. To be called again when their arrays may have been replaced. */
    public abstract void bind(Column[] columns);

    public boolean isNull(int row) {
        return get(row) == null;
    }

    /** The row's object. Components that the shape leaves out are 0 or null, or a bean's initial values. */
    public abstract Object get(int row);
}

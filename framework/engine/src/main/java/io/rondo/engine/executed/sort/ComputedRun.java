package io.rondo.engine.executed.sort;

import io.rondo.engine.data.batch.Column;
import java.io.IOException;

/** A run that makes its batches, and so can make them in any columns. For one thread at a time. */
abstract class ComputedRun implements Run {
    private final Column[] own;

    ComputedRun(int width) {
        this.own = new Column[width];
    }

    /**
     * Makes the next batch, which shares nothing with the run, and returns its number of rows: 0 after the last.
     *
     * @param batch has the columns of an earlier batch, or nulls
     */
    abstract int fill(Column[] batch) throws IOException;

    @Override
    public final int next() throws IOException {
        return fill(own);
    }

    @Override
    public final Column[] columns() {
        return own;
    }
}

package io.rondo.jdbc;

import io.rondo.api.io.Split;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Range;
import java.util.Optional;

/** A {@link Range} as a split. Stored jobs have this class name and these components. */
record RowRange(int number, Clause where, long rows, Range.Order order, String snapshot, Optional<Range.Edges> edges)
        implements Split {
    Range range() {
        return new Range(number, where, rows, order, snapshot, edges);
    }

    RowRange in(String named) {
        return new RowRange(number, where, rows, order, named, edges);
    }

    @Override
    public long length() {
        return rows * Range.ROW_BYTES;
    }

    @Override
    public String toString() {
        return range().toString();
    }
}

package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;

/**
 * Gives the states of a fold of longs in new boxes. The JIT compiler removes those, and would keep one that may come
 * from a cache.
 */
final class LongStates extends RowGetter {
    private Column states;
    private long[] numbers;

    @Override
    public void bind(Column[] columns) {
        states = columns[0];
        numbers = states.numbers;
    }

    @Override
    public boolean isNull(int row) {
        return states.isNull(row);
    }

    /** Only for a row that is not null. */
    @Override
    @SuppressWarnings({"removal", "BoxedPrimitiveConstructor"})
    public Object get(int row) {
        return new Long(numbers[row]);
    }
}

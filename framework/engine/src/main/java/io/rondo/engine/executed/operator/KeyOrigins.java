package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import java.util.Arrays;

/** Names rows that came through a shuffle by their keys. */
final class KeyOrigins implements Cursor.Origins {
    private final Shape keys;
    private final RowGetter getter;

    KeyOrigins(Shape keys) {
        this.keys = keys;
        this.getter = keys.getter();
    }

    /** The batch of the first rows of these columns, which are those of the keys and then those of the values. */
    Batch batch(Column[] columns, int count) {
        getter.bind(columns);
        Column[] values = Arrays.copyOfRange(columns, keys.width(), columns.length);
        return new Batch(Column.ALL_ROWS, count, Batch.Columns.of(columns), Batch.Columns.of(values), this);
    }

    @Override
    public Object place(int row) {
        return getter.get(row);
    }

    @Override
    public long offset(int row) {
        return Cursor.BY_KEY;
    }
}

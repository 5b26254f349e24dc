package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Pair;
import java.util.Arrays;

/** Makes pairs of the columns of two shapes that lie side by side. */
final class PairGetter extends RowGetter {
    private final int keyWidth;
    private final RowGetter keys;
    private final RowGetter values;

    PairGetter(Shape key, Shape value) {
        this.keyWidth = key.width();
        this.keys = key.getter();
        this.values = value.getter();
    }

    @Override
    public void bind(Column[] columns) {
        keys.bind(columns);
        values.bind(Arrays.copyOfRange(columns, keyWidth, columns.length));
    }

    @Override
    public Object get(int row) {
        return new Pair(keys.get(row), values.get(row));
    }
}

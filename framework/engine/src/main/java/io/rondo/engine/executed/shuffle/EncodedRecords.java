package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.plan.bytes.ByteOutput;

/** Single records as two columns, of their encoded keys and values. For one thread at a time. */
final class EncodedRecords {
    private final long maxKeptBytes;

    private final Column keys = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private final Column values = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private int size;

    /** @param maxKeptBytes a larger array, which a very large record has left, is not used again */
    EncodedRecords(long maxKeptBytes) {
        this.maxKeptBytes = maxKeptBytes;
        values.packed = keys.packed;
    }

    /** Adds a record, unless a codec throws. */
    <K, V> void encode(ShuffleShape<K, V> shape, K key, V value) {
        if (size == keys.numbers.length) {
            keys.resize(2 * size);
            values.resize(2 * size);
        }
        ByteOutput out = keys.packed;
        int start = out.position;
        shape.writeKey(key, out);
        int middle = out.position;
        shape.writeValue(value, out);
        keys.numbers[size] = Column.span(start, middle);
        values.numbers[size++] = Column.span(middle, out.position);
    }

    int partition(ShuffleShape<?, ?> shape, int row) {
        return shape.partition(keys.packed.bytes, keys.start(row), keys.length(row));
    }

    /** Drops the records from this row on. */
    void truncate(int rows) {
        size = rows;
    }

    int size() {
        return size;
    }

    int bytes() {
        return keys.packed.position;
    }

    Column[] columns() {
        return new Column[] {keys, values};
    }

    void clear() {
        size = 0;
        keys.packed.position = 0;
        if (keys.packed.limit > maxKeptBytes) {
            keys.packed = new ByteOutput(Column.BATCH_ROWS);
            values.packed = keys.packed;
        }
    }
}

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

    /** The last number among the values, or null. Counting jobs emit the same box for every record, so it is encoded once. */
    private Object number;

    private long spanOfNumber;

    /** The bytes that its repetitions would have taken. */
    private int saved;

    /** @param maxKeptBytes a larger array, which a very large record has left, is not used again */
    EncodedRecords(long maxKeptBytes) {
        this.maxKeptBytes = maxKeptBytes;
        values.packed = keys.packed;
    }

    /** Adds a record, unless a codec throws. */
    @SuppressWarnings("ReferenceEquality")
    <K, V> void encode(ShuffleShape<K, V> shape, K key, V value) {
        if (size == keys.numbers.length) {
            keys.resize(2 * size);
            values.resize(2 * size);
        }
        ByteOutput out = keys.packed;
        int start = out.position;
        shape.writeKey(key, out);
        int middle = out.position;
        keys.numbers[size] = Column.span(start, middle);
        if (value == number && value != null) {
            saved += (int) spanOfNumber;
            values.numbers[size++] = spanOfNumber;
            return;
        }
        shape.writeValue(value, out);
        values.numbers[size++] = Column.span(middle, out.position);
        if (value instanceof Integer || value instanceof Long) {
            number = value;
            spanOfNumber = Column.span(middle, out.position);
        }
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
        return keys.packed.position + saved;
    }

    Column[] columns() {
        return new Column[] {keys, values};
    }

    void clear() {
        size = 0;
        number = null;
        saved = 0;
        keys.packed.position = 0;
        if (keys.packed.limit > maxKeptBytes) {
            keys.packed = new ByteOutput(Column.BATCH_ROWS);
            values.packed = keys.packed;
        }
    }
}

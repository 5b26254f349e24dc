package io.rondo.engine.executed.shuffle;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.shuffle.RawKey;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * Scatters {@link FlatRows} into the partitions of their normalised keys. It collects rows until each partition gets a
 * chunk of a good size. A sender takes either batches or single records. For one thread at a time.
 */
public final class RowSender<K, V> implements Emitter<K, V> {
    private static final long BYTES_PER_PARTITION = 48 << 10;
    private static final long MIN_BYTES = 256 << 10;
    private static final long MAX_BYTES = 8 << 20;

    private final ShuffleShape<K, V> shape;
    private final Scatter scatter;
    private final Scatter.Buckets target;
    private final long maxBytes;
    private final ColumnBuffer batches;

    // The encodings of single records.
    private final Column keys = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private final Column values = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);

    private int[] partitions = new int[Column.BATCH_ROWS];
    private int size;

    public RowSender(ShuffleShape<K, V> shape, FlatRows flat, Scatter.Buckets target) {
        this(shape, flat, MAX_BYTES, target);
    }

    /** @param allowed the bytes of rows that may wait; it decides where chunks end */
    public RowSender(ShuffleShape<K, V> shape, FlatRows flat, long allowed, Scatter.Buckets target) {
        this.shape = shape;
        this.scatter = Scatter.ofChosen(flat.schema(), shape.partitions());
        this.target = target;
        this.maxBytes =
                Math.max(MIN_BYTES, Math.min(Math.min(allowed, MAX_BYTES), BYTES_PER_PARTITION * shape.partitions()));
        this.batches = new ColumnBuffer(flat.width(), Column.BATCH_ROWS);
        values.packed = keys.packed;
    }

    /** That of the waiting rows, of their arrays' room to grow, and of their chunks. */
    public long memory() {
        return 3 * maxBytes;
    }

    /** Encodes a record straight into the columns. If a codec or the partitioner throws, no row is added. */
    @Override
    public void emit(K key, V value) {
        if (size == partitions.length) {
            partitions = Arrays.copyOf(partitions, 2 * size);
            keys.resize(2 * size);
            values.resize(2 * size);
        }
        ByteOutput out = keys.packed;
        int start = out.position;
        shape.writeKey(key, out);
        int middle = out.position;
        shape.writeValue(value, out);
        partitions[size] =
                key instanceof RawKey raw ? raw.partition : shape.partition(out.bytes, start, middle - start);
        keys.numbers[size] = Column.span(start, middle);
        values.numbers[size++] = Column.span(middle, out.position);
        if (out.position + 2L * Long.BYTES * size >= maxBytes) {
            flush();
        }
    }

    /** Adds the listed rows of a batch. If the partitioner throws, the cursor stands at its row. */
    public void add(Column[] flat, int[] rows, int count, Cursor cursor) {
        if (size + count > partitions.length) {
            partitions = Arrays.copyOf(partitions, 2 * (size + count));
        }
        Column normalised = flat[FlatRows.KEYS];
        for (int i = 0; i < count; i++) {
            cursor.row = rows[i];
            partitions[size + i] =
                    shape.partition(normalised.packed.bytes, normalised.start(rows[i]), normalised.length(rows[i]));
        }
        batches.append(flat, rows, count);
        size += count;
        if (batches.bytes() >= maxBytes) {
            flush();
        }
    }

    /** Sends the rows that wait. */
    public void flush() {
        try {
            scatter.write(
                    batches.size() > 0 ? batches.columns() : new Column[] {keys, values}, 0, size, partitions, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        batches.clear();
        size = 0;
        keys.packed.position = 0;
        if (keys.packed.limit > 4 * MAX_BYTES) { // after a very large record
            keys.packed = new ByteOutput((int) MIN_BYTES);
            values.packed = keys.packed;
        }
    }
}

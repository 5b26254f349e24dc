package io.rondo.engine.executed.shuffle;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.shuffle.RawKey;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.Scatter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Scatters {@link FlatRows} into the partitions of their normalised keys. It collects rows until each partition gets a
 * chunk of a good size. A sender takes either batches or single records. For one thread at a time.
 */
public final class RowSender<K, V> implements Emitter<K, V> {
    private static final long BYTES_PER_PARTITION = 48 << 10;
    private static final long MIN_BYTES = 256 << 10;
    private static final long MAX_BYTES = 8 << 20;

    /** The partition of a record that gets one when it is sent. The processor would stall on a key that was only just written. */
    private static final int NOT_CHOSEN = -1;

    private final ShuffleShape<K, V> shape;
    private final FlatRows flat;
    private final Scatter scatter;
    private final Scatter.Buckets target;
    private final long maxBytes;
    private final ColumnBuffer batches;

    private final EncodedRecords records;

    private int[] partitions = new int[Column.BATCH_ROWS];
    private int size;

    /** The partition of the next null key; {@link #NOT_CHOSEN} if they are keys like any other. */
    private int ofNull = NOT_CHOSEN;

    public RowSender(ShuffleShape<K, V> shape, FlatRows flat, Scatter.Buckets target) {
        this(shape, flat, MAX_BYTES, target);
    }

    /** @param allowed the bytes of rows that may wait; it decides where chunks end */
    public RowSender(ShuffleShape<K, V> shape, FlatRows flat, long allowed, Scatter.Buckets target) {
        this.shape = shape;
        this.flat = flat;
        this.scatter = Scatter.ofChosen(flat.schema(), shape.partitions());
        this.target = target;
        this.maxBytes =
                Math.max(MIN_BYTES, Math.min(Math.min(allowed, MAX_BYTES), BYTES_PER_PARTITION * shape.partitions()));
        this.records = new EncodedRecords(4 * maxBytes);
        this.batches = new ColumnBuffer(flat.width(), Column.BATCH_ROWS);
    }

    /**
     * Returns a sender that takes this one's place, and sends a repeated key once for each block of records. The shape
     * must have no partitioner, which would have to see each record.
     *
     * @param blockBytes decides where chunks end
     * @param account is told the memory of a block before the first is made
     */
    public GroupingSender<K, V> grouping(long blockBytes, LongConsumer account) {
        return new GroupingSender<>(shape, flat, this, blockBytes, account, target);
    }

    /** Deals the single records with a null key to all partitions in turn. */
    public void spreadNullKeys() {
        ofNull = 0;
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
        }
        records.truncate(size); // the partitioner may have refused the last record
        records.encode(shape, key, value);
        if (key instanceof RawKey raw) {
            partitions[size] = raw.partition;
        } else if (key == null && ofNull != NOT_CHOSEN) {
            partitions[size] = ofNull;
            ofNull = (ofNull + 1) % shape.partitions();
        } else {
            partitions[size] = shape.partitioner().isPresent() ? records.partition(shape, size) : NOT_CHOSEN;
        }
        size++;
        if (records.bytes() + 2L * Long.BYTES * size >= maxBytes) {
            flush();
        }
    }

    /** Adds the listed rows of a batch. If the partitioner throws, the cursor stands at its row. */
    public void add(Column[] columns, int[] rows, int count, Cursor cursor) {
        if (size + count > partitions.length) {
            partitions = Arrays.copyOf(partitions, 2 * (size + count));
        }
        Column normalised = columns[FlatRows.KEYS];
        for (int i = 0; i < count; i++) {
            cursor.row = rows[i];
            partitions[size + i] =
                    shape.partition(normalised.packed.bytes, normalised.start(rows[i]), normalised.length(rows[i]));
        }
        batches.append(columns, rows, count);
        size += count;
        if (batches.bytes() >= maxBytes) {
            flush();
        }
    }

    /** Sends the rows that wait. */
    public void flush() {
        if (batches.size() > 0) {
            write(batches.columns(), size, partitions);
        } else {
            write(records, size, partitions);
        }
        batches.clear();
        records.clear();
        size = 0;
    }

    /** Sends and removes records that were encoded elsewhere. No row may be waiting. */
    void send(EncodedRecords others) {
        int[] chosen = new int[others.size()];
        Arrays.fill(chosen, NOT_CHOSEN);
        write(others, chosen.length, chosen);
        others.clear();
    }

    private void write(EncodedRecords encoded, int count, int[] chosen) {
        for (int row = 0; row < count; row++) {
            chosen[row] = chosen[row] == NOT_CHOSEN ? encoded.partition(shape, row) : chosen[row];
        }
        write(encoded.columns(), count, chosen);
    }

    private void write(Column[] columns, int count, int[] chosen) {
        try {
            scatter.write(columns, 0, count, chosen, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

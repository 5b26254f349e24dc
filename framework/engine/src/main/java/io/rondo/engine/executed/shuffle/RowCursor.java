package io.rondo.engine.executed.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.LongValueCodec;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.recorded.aggregate.Spillable;
import io.rondo.plan.bytes.ByteInput;
import java.io.IOException;
import java.util.Arrays;

/** Goes through the batches of a partition row by row, and makes objects on request. For one thread. */
public final class RowCursor<K, V> {
    private final Batches source;
    private final FlatRows flat;
    private final ShuffleShape<K, V> shape;
    private final ByteInput in = new ByteInput();

    /** Null if the values are encoded whole. */
    private final RowGetter components;

    /** Whether {@link #components} reads the present batch. A batch that only passes on to a range makes no objects. */
    private boolean isBound;

    private SortedBatch batch;
    private int count;
    private int row;

    /** See {@link SortedBatch#further}. */
    private long[] further;

    /** Gives batches as {@link Partition#nextBatch} does. */
    interface Batches {
        SortedBatch next() throws IOException;
    }

    public RowCursor(Partition partition, ShuffleShape<K, V> shape) {
        this(partition::nextBatch, partition.flat(), shape);
    }

    RowCursor(Batches source, FlatRows flat, ShuffleShape<K, V> shape) {
        this.source = source;
        this.flat = flat;
        this.shape = shape;
        Shape values = flat.layout().values();
        this.components = values.isPacked() ? null : values.getter();
    }

    /** Whether the cursor stands at a row. Views of earlier rows are not valid after this call. */
    public boolean hasRow() throws IOException {
        return row < count || nextBatch();
    }

    private boolean nextBatch() throws IOException {
        in.release();
        batch = source.next();
        row = 0;
        count = batch == null ? 0 : batch.count();
        further = batch == null ? null : batch.further(flat);
        isBound = false;
        return batch != null;
    }

    public void advance() {
        row++;
    }

    /** See {@link SortedBatch#changes}. */
    byte change() {
        return batch.changes()[row];
    }

    /** Points a view at the encoding of the row's key or value. */
    public ByteView view(int column, ByteView view) {
        Column bytes = batch.columns()[column];
        return view.set(bytes.packed.bytes, bytes.start(row), bytes.length(row));
    }

    /** The row's key, which stays valid. */
    K key() {
        byte[] own = batch.key(row);
        return shape.keys().read(in.reset(own, 0, own.length));
    }

    /** Moves past the row, and returns its value. A fold takes in the further rows of the same key, from left to right. */
    @SuppressWarnings("unchecked") // the columns are those of the shuffle's values
    V take() throws IOException {
        if (components != null) {
            if (!isBound) {
                components.bind(flat.restore(batch.columns(), count));
                isBound = true;
            }
            return (V) components.get(row++);
        } else if (shape.fold().isEmpty()) {
            return takeAs(shape.values());
        }
        V folded = takeDetached();
        while (hasRow() && change() == SortedBatch.SAME_KEY) {
            // Such states may be large, and keep no view of their encodings.
            V next = folded instanceof Spillable ? takeAs(shape.values()) : takeDetached();
            folded = shape.fold().get().combine(folded, next);
        }
        return folded;
    }

    /** If the row has a list, opens that and moves past the row. The list is valid until the next {@link #hasRow}. */
    boolean takeList(ValueList list) {
        if (further == null || further[row] == 0) {
            return false;
        }
        list.open(batch.columns()[FlatRows.VALUES], row, further[row]);
        row++;
        return true;
    }

    /**
     * Moves past some rows of this batch, and returns a copy of them. They end before the first group that begins after so many
     * records, and are at least one.
     */
    SortedBatch takeRows(long records) {
        int first = row;
        long taken = 0;
        do {
            taken += further == null ? 1 : 1 + further[row];
        } while (++row < count && (taken < records || change() != SortedBatch.NEW_GROUP));
        ColumnBuffer copy = new ColumnBuffer(batch.columns().length, row - first);
        copy.append(batch.columns(), Arrays.copyOfRange(Column.ALL_ROWS, first, row), row - first);
        return new SortedBatch(copy.columns(), Arrays.copyOfRange(batch.changes(), first, row), row - first);
    }

    FlatRows flat() {
        return flat;
    }

    <T> T takeAs(Codec<T> codec) {
        Column values = batch.columns()[FlatRows.VALUES];
        in.reset(values.packed.bytes, values.start(row), values.length(row));
        row++;
        return codec.read(in);
    }

    /** A value may be a view of its encoding, and a fold keeps it beyond its batch. */
    private V takeDetached() {
        if (shape.values() instanceof LongValueCodec) {
            return takeAs(shape.values());
        }
        byte[] own = view(FlatRows.VALUES, new ByteView()).copy();
        row++;
        V value = shape.values().read(in.reset(own, 0, own.length));
        in.release();
        return value;
    }
}

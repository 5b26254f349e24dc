package io.rondo.engine.executed.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.LongValueCodec;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.recorded.aggregate.Spillable;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;

/** Goes through the batches of a partition row by row, and makes objects on request. For one thread. */
public final class RowCursor<K, V> {
    private final Partition partition;
    private final ShuffleShape<K, V> shape;
    private final ByteInput in = new ByteInput();

    /** Null if the values are encoded whole. */
    private final RowGetter components;

    private SortedBatch batch;
    private int count;
    private int row;

    public RowCursor(Partition partition, ShuffleShape<K, V> shape) {
        this.partition = partition;
        this.shape = shape;
        Shape values = partition.flat().layout().values();
        this.components = values.isPacked() ? null : values.getter();
    }

    /** Whether the cursor stands at a row. Views of earlier rows are not valid after this call. */
    public boolean hasRow() throws IOException {
        return row < count || nextBatch();
    }

    private boolean nextBatch() throws IOException {
        batch = partition.nextBatch();
        row = 0;
        count = batch == null ? 0 : batch.count();
        if (batch != null && components != null) {
            components.bind(partition.flat().restore(batch.columns(), count));
        }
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

    /** Whether each row has the encoding of one value that {@link #take} would return. */
    boolean hasEncodedValues() {
        return components == null && shape.fold().isEmpty();
    }

    /** Moves past the rows of this group in this batch, and writes each value after its length. Returns their number. */
    int copyValuesOfGroup(ByteOutput out) {
        Column values = batch.columns()[FlatRows.VALUES];
        byte[] changes = batch.changes();
        int first = row;
        int at = first;
        do {
            out.writeLength(values.length(at));
            out.write(values.packed.bytes, values.start(at), values.length(at));
        } while (++at < count && changes[at] != SortedBatch.NEW_GROUP);
        row = at;
        return at - first;
    }

    <T> T takeAs(Codec<T> codec) {
        Column values = batch.columns()[FlatRows.VALUES];
        in.reset(values.packed.bytes, values.start(row), values.length(row));
        row++;
        return codec.read(in);
    }

    /** A value may be a view of its encoding, and a fold keeps it beyond its batch. */
    V takeDetached() {
        if (shape.values() instanceof LongValueCodec) {
            return takeAs(shape.values());
        }
        byte[] own = view(FlatRows.VALUES, new ByteView()).copy();
        row++;
        return shape.values().read(in.reset(own, 0, own.length));
    }
}

package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.shuffle.SortedBatch;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.recorded.graph.Form;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Turns sorted batches into those of the steps. A key that lies within the normalised one is decoded only on request. */
final class SortedRows implements Batch.Columns, Cursor.Origins {
    private static final int EARLIER_BATCH = -1;
    private static final int NONE = -2;

    private final FlatRows flat;
    private final ShuffleShape<Object, Object> shape;
    private final int partition;

    /** Null if the records' own keys have travelled as columns. */
    private final UnaryOperator<Object> ownKey;

    /** Null unless the node leaves batches. */
    private final NarrowSteps.Results keys;

    private SortedBatch batch;
    private Column[] columns;
    private boolean hasKeys;

    /** For each row, the first row of its group. */
    private final int[] firstRows = new int[Column.BATCH_ROWS];

    // The normalised keys with which the groups began that are open at the start and at the end of the batch.
    private byte[] openAtStart;
    private byte[] openAtEnd;

    private int decodedRow;
    private Object decoded;

    SortedRows(OperatorContext context) {
        Optional<Form.SortKey> form = context.shuffle().sortKey(context.plan());
        this.flat = FlatRows.of(context.shuffle(), context.plan());
        this.shape = context.shuffle().receiving(context.plan());
        this.partition = context.task().index();
        this.ownKey = context.step().form() instanceof Form.Asof asof
                ? asof.ownKey()
                : form.isEmpty()
                        ? UnaryOperator.identity()
                        : form.get().ownKey().orElse(null);
        this.keys = context.node().output().isPresent()
                ? NarrowSteps.Results.of(context.output().keys())
                : null;
    }

    static Operator restoring(OperatorContext context) {
        SortedRows sorted = new SortedRows(context);
        BatchOperator next = context.batches();
        Cursor cursor = context.cursor();
        return new ObjectOperator() {
            @Override
            public void emit(Object none, Object batch) {
                rows += ((SortedBatch) batch).count();
                try {
                    next.accept(sorted.restore((SortedBatch) batch));
                    cursor.leave();
                } catch (Exception e) {
                    throw Unchecked.rethrow(e);
                }
            }
        };
    }

    FlatRows flat() {
        return flat;
    }

    /** To be given all batches in their order. The result is valid until the next. */
    Batch restore(SortedBatch next) {
        batch = next;
        hasKeys = false;
        decodedRow = NONE;
        int first = EARLIER_BATCH;
        for (int row = 0; row < next.count(); row++) {
            first = next.changes()[row] == SortedBatch.NEW_GROUP ? row : first;
            firstRows[row] = first;
            if (shape.partitioner().isPresent() && first == row) {
                shape.requirePartition(partition, place(row));
            }
        }
        openAtStart = openAtEnd;
        openAtEnd = first == EARLIER_BATCH ? openAtEnd : next.key(first);
        columns = flat.restore(next.columns(), next.count());
        Column[] values = Arrays.copyOfRange(columns, flat.layout().keys().width(), columns.length);
        return new Batch(
                Column.ALL_ROWS,
                next.count(),
                ownKey == null ? Batch.Columns.of(columns) : this,
                Batch.Columns.of(values),
                this);
    }

    /** The columns of the last batch, in the layout of its flat rows. */
    Column[] columns() {
        return columns;
    }

    /** The key of a row's group. */
    Object key(int row) {
        return ownKey.apply(place(row));
    }

    @Override
    public Column get(int index, int[] rows, int count) {
        for (int row = 0; !hasKeys && row < batch.count(); row++) {
            keys.setter().set(row, key(row));
        }
        hasKeys = true;
        return keys.columns()[index];
    }

    @Override
    public Object place(int row) {
        if (decodedRow != firstRows[row]) {
            decoded = shape.keys().decode(firstRows[row] == EARLIER_BATCH ? openAtStart : batch.key(firstRows[row]));
            decodedRow = firstRows[row];
        }
        return decoded;
    }

    @Override
    public long offset(int row) {
        return Cursor.BY_KEY;
    }
}

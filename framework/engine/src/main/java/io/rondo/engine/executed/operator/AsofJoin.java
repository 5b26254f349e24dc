package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.shuffle.SortedBatch;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.engine.recorded.graph.Form;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Matches the sides of an as-of join in one pass. The rows of a key come in the order of their times, and at one time the
 * right side comes first. So a left row's match is the last right row before it in its group.
 */
final class AsofJoin extends ObjectOperator implements Cursor.Origins {
    private static final int NONE = -1;

    private final Form.Asof form;
    private final Comparator<Object> ties;
    private final Codec<Object> moments;
    private final SortedRows sorted;
    private final Cursor cursor;
    private final RowGetter rights;
    private final BatchOperator call;
    private final int[] leftRows = new int[Column.BATCH_ROWS];

    /** Has each left row's match. */
    private final Column matches = Column.ofObjects(Column.BATCH_ROWS);

    private SortedBatch batch;

    /** Whether the present group has had a right row. */
    private boolean found;

    /** The latest right row is this row of the batch, or else, if that is {@link #NONE}, the object {@link #latest}. */
    private int latestRow = NONE;

    private Object latest;

    AsofJoin(OperatorContext context) {
        this.form = context.form(Form.Asof.class);
        this.ties = form.ties().get();
        this.moments = context.shuffle().format(context.plan()).keys();
        this.sorted = new SortedRows(context);
        this.cursor = context.cursor();
        this.rights = sorted.flat().layout().keys().getter();
        RowGetter partners = Shape.of(Object.class).getter();
        partners.bind(new Column[] {matches});
        Shape left = sorted.flat().layout().values();
        this.call = new RowResults(
                        form.result(), left, partners, cursor, (failed, row) -> FailedAt.row(failed.value(left, row)))
                .toColumns(context.output().values(), context.batches());
    }

    @Override
    public void emit(Object none, Object next) {
        batch = (SortedBatch) next;
        rows += batch.count();
        try {
            Batch all = sorted.restore(batch);
            rights.bind(Arrays.copyOf(
                    sorted.columns(), sorted.flat().layout().keys().width()));
            int count = match();
            if (count > 0) {
                call.accept(new Batch(leftRows, count, all.keys(), all.values(), this));
                cursor.leave();
            }
            Arrays.fill(matches.objects, 0, batch.count(), null);
        } catch (Exception e) {
            throw Unchecked.rethrow(e);
        }
    }

    /** Lists the left rows that give a result, and returns their number. */
    private int match() {
        Column keys = batch.columns()[FlatRows.KEYS];
        int count = 0;
        for (int row = 0; row < batch.count(); row++) {
            found &= batch.changes()[row] != SortedBatch.NEW_GROUP;
            boolean isLeft =
                    (keys.packed.bytes[keys.start(row) + keys.length(row) - 1] & 1) == 1; // the key's last part
            if (!isLeft) {
                boolean wins =
                        batch.changes()[row] != SortedBatch.SAME_KEY || ties.compare(rights.get(row), latest()) < 0;
                latestRow = wins ? row : latestRow;
                found = true;
            } else if (found || form.outer()) {
                matches.objects[row] = found ? latest() : null;
                leftRows[count++] = row;
            }
        }
        latest(); // the next batch may need it
        return count;
    }

    private Object latest() {
        if (latestRow != NONE) {
            latest = rights.get(latestRow);
            latestRow = NONE;
        }
        return latest;
    }

    @Override
    public Object place(int row) {
        return moments.decode(batch.key(row));
    }

    @Override
    public long offset(int row) {
        return Cursor.BY_KEY;
    }
}

package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;

/**
 * Joins batches of the left side with a table. It looks at their keys first, so the other columns are decoded, and
 * records built, only for rows that are kept. Results come in the order of their left rows.
 */
final class JoinProbe implements BatchSink {
    private static final int NO_MATCH = -1;

    private final Action.Join join;
    private final Layouts.Join layout;
    private final BatchHost host;
    private final RowGetter left;
    private final RowGetter right;
    private final Results results;
    private final PairLoop withMatch;
    private final PairLoop alone;
    private final BatchSink probe;
    private final long[] hashes = new long[Column.BATCH_ROWS];
    private final int[] matched = new int[Column.BATCH_ROWS];
    /** For each matched row, the number of its key, and its only row in the table if there is one. */
    private final int[] matchedKeys = new int[Column.BATCH_ROWS];

    private final int[] buildRows = new int[Column.BATCH_ROWS];
    private final int[] unmatched = new int[Column.BATCH_ROWS];
    private final Pairs pairs;
    private final BatchSizer sizer;
    private JoinTable table;
    private JoinType type;

    JoinProbe(Action.Join join, Layouts.Join layout, BatchHost host, BatchSink next) {
        this.join = join;
        this.layout = layout;
        this.host = host;
        this.sizer = new BatchSizer(layout.result().orElseThrow().values());
        if (join.type().filters()) {
            left = null;
            right = null;
            results = null;
            withMatch = null;
            alone = null;
            pairs = null;
            probe = batch -> filter(batch, next);
            return;
        }
        left = layout.left().values().getter();
        right = layout.right().values().getter();
        results = Results.of(layout.result().orElseThrow().values());
        withMatch = loop(right);
        alone = join.type().keepsLeft() ? loop(Shape.NOTHING.getter()) : null;
        pairs = new Pairs();
        probe = sizer.around(results.columns(), next, sized -> batch -> join(batch, sized));
    }

    private PairLoop loop(RowGetter matches) {
        return join.exchanged()
                ? PairLoop.of(join.result(), matches, left, results.setter())
                : PairLoop.of(join.result(), left, matches, results.setter());
    }

    /**
     * Sets the table for the next batches.
     *
     * @param how the join's own type; or, if the table is only a piece of the right side, one that keeps only the rows
     *     with a match
     */
    void use(JoinTable next, JoinType how) {
        table = next;
        type = how;
        if (right != null) {
            right.bind(table.values());
        }
    }

    @Override
    public void accept(Batch batch) throws Exception {
        probe.accept(batch);
    }

    /** The rows of a batch that have a match. */
    Batch matching(Batch batch) throws Exception {
        Column[] keys = batch.tableKeys(layout.left().keys());
        return batch.withRows(matched, table.find(keys, batch.rows(), batch.count(), matched, matchedKeys, hashes));
    }

    private Batch others(Batch batch, Batch some) {
        int count = 0;
        for (int i = 0, next = 0; i < batch.count(); i++) {
            int row = batch.rows()[i];
            int isAmong = next < some.count() && some.rows()[next] == row ? 1 : 0;
            unmatched[count] = row;
            next += isAmong;
            count += 1 - isAmong;
        }
        return batch.withRows(unmatched, count);
    }

    private void filter(Batch batch, BatchSink next) throws Exception {
        Batch kept = type.keepsLeft() ? others(batch, matching(batch)) : matching(batch);
        if (kept.count() > 0) {
            next.accept(kept);
        }
    }

    private void join(Batch batch, BatchSink next) throws Exception {
        Batch found = matching(batch);
        Batch kept = type.keepsLeft() ? batch : found;
        if (kept.count() == 0) {
            return;
        }
        left.bind(kept.values(layout.left().values()));
        if (!table.isUnique()) {
            pairs.join(kept, found, next);
            return;
        }
        for (int i = 0; i < found.count(); i++) {
            buildRows[i] = table.row(matchedKeys[i]);
        }
        call(withMatch, matched, buildRows, matched, found.count(), kept);
        if (kept.count() > found.count()) {
            call(alone, unmatched, unmatched, unmatched, others(kept, found).count(), kept);
        }
        next.accept(kept.withValues(results.columns()));
    }

    private void call(PairLoop loop, int[] leftRows, int[] rightRows, int[] rows, int count, Batch of)
            throws Exception {
        Cursor cursor = of.enter(host.cursor());
        try {
            loop.run(
                    join.exchanged() ? rightRows : leftRows,
                    join.exchanged() ? leftRows : rightRows,
                    rows,
                    count,
                    cursor);
        } catch (Exception e) {
            RowGetter keys = layout.left().keys().getter();
            keys.bind(of.keys(layout.left().keys()));
            host.failedAt(keys.get(cursor.row));
            throw e;
        }
    }

    /** If a row may have several matches, the results get rows of their own, and may fill several batches. */
    private final class Pairs implements Cursor.Origins {
        private final int[] leftRows = new int[Column.BATCH_ROWS];
        private final int[] rightRows = new int[Column.BATCH_ROWS];
        // The pairs with a match, or those without, and the rows of their results.
        private final int[] chosenLeft = new int[Column.BATCH_ROWS];
        private final int[] chosenRight = new int[Column.BATCH_ROWS];
        private final int[] chosenResults = new int[Column.BATCH_ROWS];

        private final ColumnBuffer keys = new ColumnBuffer(layout.left().keys().width(), Column.BATCH_ROWS);
        private Batch source;
        private int count;

        void join(Batch kept, Batch found, BatchSink next) throws Exception {
            source = kept;
            for (int i = 0, match = 0; i < kept.count(); i++) {
                int row = kept.rows()[i];
                if (match < found.count() && matched[match] == row) {
                    int number = matchedKeys[match++];
                    for (int place = table.start(number), end = table.start(number + 1); place < end; place++) {
                        add(row, table.row(place), next);
                    }
                } else {
                    add(row, NO_MATCH, next);
                }
            }
            if (count > 0) {
                flush(next);
            }
        }

        private void add(int leftRow, int rightRow, BatchSink next) throws Exception {
            leftRows[count] = leftRow;
            rightRows[count] = rightRow;
            if (++count >= sizer.rows()) {
                flush(next);
            }
        }

        private void flush(BatchSink next) throws Exception {
            host.progress();
            keys.clear();
            keys.append(source.keys(layout.left().keys()), leftRows, count);
            Batch batch = new Batch(
                    Batch.ALL_ROWS, count, Batch.Columns.of(keys.columns()), Batch.Columns.of(results.columns()), this);
            if (type.keepsLeft()) {
                callFor(withMatch, true, batch);
                callFor(alone, false, batch);
            } else {
                call(withMatch, leftRows, rightRows, Batch.ALL_ROWS, count, batch);
            }
            count = 0;
            next.accept(batch);
        }

        private void callFor(PairLoop loop, boolean hasMatch, Batch batch) throws Exception {
            int chosen = 0;
            for (int row = 0; row < count; row++) {
                chosenLeft[chosen] = leftRows[row];
                chosenRight[chosen] = rightRows[row];
                chosenResults[chosen] = row;
                chosen += (rightRows[row] != NO_MATCH) == hasMatch ? 1 : 0;
            }
            call(loop, chosenLeft, chosenRight, chosenResults, chosen, batch);
        }

        @Override
        public Object place(int row) {
            return source.origins().place(leftRows[row]);
        }

        @Override
        public long offset(int row) {
            return source.origins().offset(leftRows[row]);
        }
    }
}

package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.RowSetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.planned.analysis.CopiedComponents;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;
import java.io.IOException;
import java.util.List;

/**
 * Joins batches of the left side with a table. It looks at their keys first, so the other columns are decoded, and
 * records built, only for rows that are kept. Results come in the order of their left rows.
 */
final class JoinProbe implements BatchOperator {
    private static final int NO_MATCH = -1;

    private final Action.Join join;
    private final JoinLayout layout;
    private final BatchHost host;
    private final Results results;

    /** Null unless the function copies components. */
    private final PassingColumns passing;

    // The parameters of the function that take each side.
    private final int leftParameter;
    private final int rightParameter;

    /** Each is made when it is first needed. */
    private Calls whole;

    private Calls withoutCopied;

    /** The one of the two for the present batch. */
    private Calls calls;

    private final BatchOperator probe;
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

    JoinProbe(Action.Join join, JoinLayout layout, BatchHost host, BatchOperator next) {
        this.join = join;
        this.layout = layout;
        this.host = host;
        this.sizer = new BatchSizer(layout.result().orElseThrow().values());
        this.leftParameter = join.leftInput();
        this.rightParameter = join.rightInput();
        if (join.type().filters()) {
            results = null;
            passing = null;
            pairs = null;
            probe = batch -> filter(batch, next);
            return;
        }
        Shape result = layout.result().orElseThrow().values();
        Shape left = layout.left().values();
        Shape right = layout.right().values();
        results = Results.of(result);
        passing = PassingColumns.of(
                        join.result(),
                        join.exchanged() ? List.of(right, left) : List.of(left, right),
                        result,
                        join.type().keepsLeft() ? rightParameter : CopiedComponents.NONE,
                        results.columns())
                .orElse(null);
        pairs = new Pairs();
        probe = sizer.around(
                results.columns(),
                () -> calls == whole ? results.columns() : passing.withGathered(),
                next,
                sized -> batch -> join(batch, sized));
    }

    /** The loops that call the function with these components of both sides. */
    private final class Calls {
        final Shape leftShape;
        final RowGetter left;
        final RowGetter right;
        final PairLoop withMatch;
        final PairLoop alone;

        Calls(Shape leftShape, Shape rightShape, RowSetter setter) {
            this.leftShape = leftShape;
            left = leftShape.getter();
            right = rightShape.getter();
            withMatch = loop(right, setter);
            alone = join.type().keepsLeft() ? loop(Shape.NOTHING.getter(), setter) : null;
        }

        private PairLoop loop(RowGetter matches, RowSetter setter) {
            return join.exchanged()
                    ? PairLoop.of(join.result(), matches, left, setter)
                    : PairLoop.of(join.result(), left, matches, setter);
        }
    }

    /** Chooses and binds the loops for a batch. Returns whether copied components pass the function by. */
    private boolean prepare(Batch kept) throws IOException {
        Shape left = layout.left().values();
        Shape right = layout.right().values();
        boolean passes = passing != null
                && !PassingColumns.mayHaveNull(kept, left)
                && !(right.isRecord() && right.nullsAmong(table.values()) != null);
        if (passes && withoutCopied == null) {
            withoutCopied =
                    new Calls(passing.read(leftParameter, left), passing.read(rightParameter, right), passing.setter());
        } else if (!passes && whole == null) {
            whole = new Calls(left, right, results.setter());
        }
        calls = passes ? withoutCopied : whole;
        calls.left.bind(kept.values(calls.leftShape));
        calls.right.bind(table.values());
        return passes;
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
    }

    @Override
    public void accept(Batch batch) throws Exception {
        probe.accept(batch);
    }

    /** The rows of a batch that have a match. */
    Batch matching(Batch batch) throws Exception {
        Column[] keys = batch.joinKeys(layout.left().keys());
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

    /** The rows of a batch that give a result. */
    private Batch kept(Batch batch, Batch found) {
        if (!type.keepsLeft()) {
            return found;
        }
        return type.keepsMatches() ? batch : others(batch, found);
    }

    private void filter(Batch batch, BatchOperator next) throws Exception {
        Batch kept = kept(batch, matching(batch));
        if (kept.count() > 0) {
            next.accept(kept);
        }
    }

    private void join(Batch batch, BatchOperator next) throws Exception {
        Batch found = matching(batch);
        Batch kept = kept(batch, found);
        if (kept.count() == 0) {
            return;
        }
        boolean passes = prepare(kept);
        if (!table.isUnique()) {
            pairs.join(kept, found, passes, next);
            return;
        }
        for (int i = 0; i < found.count(); i++) {
            buildRows[i] = table.row(matchedKeys[i]);
        }
        call(calls.withMatch, matched, buildRows, matched, found.count(), kept);
        if (kept.count() > found.count()) {
            call(
                    calls.alone,
                    unmatched,
                    unmatched,
                    unmatched,
                    others(kept, found).count(),
                    kept);
        }
        if (passes) {
            passing.gather(
                    rightParameter, table.values(), buildRows, matched, found.count(), kept.count() > found.count());
        }
        next.accept(kept.withValues(
                passes ? passing.results(leftParameter, kept.values()) : Batch.Columns.of(results.columns())));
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
        private boolean passes;
        private int count;

        void join(Batch kept, Batch found, boolean copiesPass, BatchOperator next) throws Exception {
            source = kept;
            passes = copiesPass;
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

        private void add(int leftRow, int rightRow, BatchOperator next) throws Exception {
            leftRows[count] = leftRow;
            rightRows[count] = rightRow;
            if (++count >= sizer.rows()) {
                flush(next);
            }
        }

        private void flush(BatchOperator next) throws Exception {
            host.progress();
            keys.clear();
            keys.append(source.keys(layout.left().keys()), leftRows, count);
            Batch batch = new Batch(
                    Column.ALL_ROWS,
                    count,
                    Batch.Columns.of(keys.columns()),
                    passes ? passing.results(PassingColumns.NONE, null) : Batch.Columns.of(results.columns()),
                    this);
            int matches = choose(true);
            call(calls.withMatch, chosenLeft, chosenRight, chosenResults, matches, batch);
            if (passes) {
                passing.gather(
                        leftParameter, source.values(layout.left().values()), leftRows, Column.ALL_ROWS, count, false);
                passing.gather(rightParameter, table.values(), chosenRight, chosenResults, matches, matches < count);
            }
            if (matches < count) {
                call(calls.alone, chosenLeft, chosenRight, chosenResults, choose(false), batch);
            }
            count = 0;
            next.accept(batch);
        }

        private int choose(boolean hasMatch) {
            int chosen = 0;
            for (int row = 0; row < count; row++) {
                chosenLeft[chosen] = leftRows[row];
                chosenRight[chosen] = rightRows[row];
                chosenResults[chosen] = row;
                chosen += (rightRows[row] != NO_MATCH) == hasMatch ? 1 : 0;
            }
            return chosen;
        }

        @Override
        public Object place(int row) {
            return source.origins().place(leftRows[row]);
        }

        @Override
        public long position(int row) {
            return source.origins().position(leftRows[row]);
        }

        @Override
        public long offset(int row) {
            return source.origins().offset(leftRows[row]);
        }
    }
}

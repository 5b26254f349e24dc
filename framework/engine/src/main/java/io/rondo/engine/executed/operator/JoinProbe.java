package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.executed.table.Texts;
import io.rondo.engine.planned.analysis.CopiedComponents;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;
import java.io.IOException;
import java.util.Arrays;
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
    private final ResultBudget budget;
    private final Schema ofResults;

    /** Whether the results have components of any size besides texts and byte arrays. */
    private final boolean nested;

    private JoinTable table;
    private JoinType type;

    JoinProbe(Action.Join join, JoinLayout layout, BatchHost host, BatchOperator next) {
        this.join = join;
        this.layout = layout;
        this.host = host;
        this.sizer = new BatchSizer(layout.result().orElseThrow().values());
        this.ofResults = new Schema(List.of(layout.result().orElseThrow().values()));
        this.nested = Arrays.stream(ofResults.varying())
                .mapToObj(ofResults::type)
                .anyMatch(of -> of.isRecord() || of.isInterface());
        this.leftParameter = join.leftInput();
        this.rightParameter = join.rightInput();
        if (join.type().filters()) {
            results = null;
            budget = null;
            passing = null;
            pairs = null;
            probe = batch -> filter(batch, next);
            return;
        }
        Shape result = layout.result().orElseThrow().values();
        Shape left = layout.left().values();
        Shape right = layout.right().values();
        results = Results.of(result);
        budget = new ResultBudget(results, host.cursor());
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

        Calls(Shape leftShape, Shape rightShape, Results stored) {
            this.leftShape = leftShape;
            left = leftShape.getter();
            right = rightShape.getter();
            withMatch = loop(right, stored);
            alone = join.type().keepsLeft() ? loop(Shape.NOTHING.getter(), stored) : null;
        }

        private PairLoop loop(RowGetter matches, Results stored) {
            PairLoop loop = join.exchanged()
                    ? PairLoop.of(join.result(), matches, left, stored.setter())
                    : PairLoop.of(join.result(), left, matches, stored.setter());
            return loop.until(budget.endOf(stored));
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
                    new Calls(passing.read(leftParameter, left), passing.read(rightParameter, right), passing.stored());
        } else if (!passes && whole == null) {
            whole = new Calls(left, right, results);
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
        if (passes) {
            passing.gather(
                    rightParameter, table.values(), buildRows, matched, found.count(), kept.count() > found.count());
        }
        int alone = kept.count() > found.count() ? others(kept, found).count() : 0;
        passOn(
                kept.withValues(
                        passes ? passing.results(leftParameter, kept.values()) : Batch.Columns.of(results.columns())),
                new Pending(calls.withMatch, matched, buildRows, matched, found.count()),
                new Pending(calls.alone, unmatched, unmatched, unmatched, alone),
                passes && (nested || table.hasLongTexts()),
                next);
    }

    /** The calls of one loop that a batch still needs. */
    private final class Pending {
        private final PairLoop loop;
        private int[] leftRows;
        private int[] rightRows;
        private int[] rows;
        private int count;

        Pending(PairLoop loop, int[] leftRows, int[] rightRows, int[] rows, int count) {
            this.loop = loop;
            this.leftRows = leftRows;
            this.rightRows = rightRows;
            this.rows = rows;
            this.count = count;
        }

        /** The first of its rows that has no result. */
        int nextRow() {
            return count == 0 ? Column.BATCH_ROWS : rows[0];
        }

        /** Makes as many results as one batch may have. */
        void advance(Batch batch) throws Exception {
            if (count == 0) {
                return;
            }
            budget.begin();
            call(loop, leftRows, rightRows, rows, count, batch);
            int taken = budget.taken(rows, count);
            if (taken < count) {
                leftRows = Arrays.copyOfRange(leftRows, taken, count);
                rightRows = Arrays.copyOfRange(rightRows, taken, count);
                rows = Arrays.copyOfRange(rows, taken, count);
            }
            count -= taken;
        }
    }

    /**
     * Computes the results of a batch and passes them on, in parts if they are large.
     *
     * @param copiesLarge whether results may share a large component, of which a later step would make a copy for each
     */
    private void passOn(Batch batch, Pending withMatch, Pending alone, boolean copiesLarge, BatchOperator next)
            throws Exception {
        withMatch.advance(batch);
        alone.advance(batch);
        if (withMatch.count + alone.count == 0 && !copiesLarge) {
            next.accept(batch);
            return;
        }
        RowWeights weights = copiesLarge ? new RowWeights(ofResults, passing.withGathered()) : null;
        int[] rows = batch.rows();
        for (int from = 0, to = 0; from < batch.count(); from = to) {
            Pending first = withMatch.nextRow() < alone.nextRow() ? withMatch : alone;
            if (first.nextRow() == rows[from]) {
                first.advance(batch);
            }
            int missing = Math.min(withMatch.nextRow(), alone.nextRow());
            for (long bytes = 0; to < batch.count() && rows[to] < missing && bytes <= BatchSizer.MAX_BYTES; to++) {
                bytes += copiesLarge ? weights.of(rows[to]) : 0;
            }
            if (from == 0 && to < batch.count()) {
                batch.load();
            }
            Batch part = batch.part(from, to);
            next.accept(part);
            BatchSizer.forget(results.columns(), part.rows(), part.count());
        }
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
        private final Chosen withMatch = new Chosen();
        private final Chosen alone = new Chosen();

        private final ColumnBuffer keys = new ColumnBuffer(layout.left().keys().width(), Column.BATCH_ROWS);
        private Batch source;
        private boolean passes;
        private boolean copiesLarge;
        private int count;

        void join(Batch kept, Batch found, boolean copiesPass, BatchOperator next) throws Exception {
            source = kept;
            passes = copiesPass;
            copiesLarge = passes
                    && (nested
                            || table.hasLongTexts()
                            || Texts.bytesOfLong(kept.values(layout.left().values()), kept.rows(), 0, kept.count())
                                    > 0);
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
            int matches = withMatch.choose(true);
            if (passes) {
                passing.gather(
                        leftParameter, source.values(layout.left().values()), leftRows, Column.ALL_ROWS, count, false);
                passing.gather(
                        rightParameter, table.values(), withMatch.right, withMatch.rows, matches, matches < count);
            }
            int others = matches < count ? alone.choose(false) : 0;
            count = 0;
            passOn(
                    batch,
                    new Pending(calls.withMatch, withMatch.left, withMatch.right, withMatch.rows, matches),
                    new Pending(calls.alone, alone.left, alone.right, alone.rows, others),
                    copiesLarge,
                    next);
        }

        /** The pairs with a match, or those without, and the rows of their results. */
        private final class Chosen {
            final int[] left = new int[Column.BATCH_ROWS];
            final int[] right = new int[Column.BATCH_ROWS];
            final int[] rows = new int[Column.BATCH_ROWS];

            int choose(boolean hasMatch) {
                int chosen = 0;
                for (int row = 0; row < count; row++) {
                    left[chosen] = leftRows[row];
                    right[chosen] = rightRows[row];
                    rows[chosen] = row;
                    chosen += (rightRows[row] != NO_MATCH) == hasMatch ? 1 : 0;
                }
                return chosen;
            }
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

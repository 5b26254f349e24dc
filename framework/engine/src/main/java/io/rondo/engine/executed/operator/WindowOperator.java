package io.rondo.engine.executed.operator;

import io.rondo.api.Function2;
import io.rondo.api.Window;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.shuffle.SortedBatch;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.recorded.aggregate.Spills;
import io.rondo.engine.recorded.aggregate.WindowAggregate;
import io.rondo.engine.recorded.aggregate.WindowFunction;
import io.rondo.engine.recorded.graph.Form;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Computes any number of windows in one pass over the sorted batches of a partition. A batch takes three steps:
 *
 * <ol>
 *   <li>Its groups are cut where the program says, and added to the totals. If there are totals, the batch waits until
 *       its last group has ended, in a file if that group is large.
 *   <li>Each window takes its rows and queues the results. If a window looks ahead, the batch waits in memory until all
 *       its rows have their results.
 *   <li>{@link WindowResults} calls the program's function.
 * </ol>
 *
 * Each function gets objects of its own, with only the components that it reads.
 */
final class WindowOperator extends ObjectOperator {
    private final Cursor cursor;
    private final boolean byRow;
    private final Spills spills;

    // The batch of the first and of the second step.
    private final SortedRows arriving;
    private final SortedRows framed;

    /** Null unless the program cuts the groups. */
    private final Split split;

    private final List<Total> totals = new ArrayList<>();
    private final List<Frame> frames = new ArrayList<>();
    private final HeldBatches awaitingTotals;
    private final Deque<SortedBatch> awaitingResults = new ArrayDeque<>();
    private final WindowResults results;

    /** The components of the values that some functions read. */
    private record Values(Shape shape, RowGetter getter) {
        static Values of(List<Form.Reader> readers, Shape all) {
            Shape read = readers.isEmpty() ? Shape.NOTHING : Argument.readBy(readers, all);
            return new Values(read, read.getter());
        }

        RowGetter in(Batch batch) throws IOException {
            getter.bind(batch.values(shape));
            return getter;
        }
    }

    private record Frame(WindowFunction function, Values values, Consumer<Object> results) {}

    WindowOperator(OperatorContext context) {
        Form.Windows form = context.form(Form.Windows.class);
        this.cursor = context.cursor();
        this.byRow = context.node().operator() == OperatorKind.WINDOW_BY_ROW;
        this.spills = context.plan().binding().spills();
        this.arriving = new SortedRows(context);
        this.framed = new SortedRows(context);
        this.awaitingTotals = new HeldBatches(arriving.flat(), context.batchHost());
        this.results = new WindowResults(context);
        Shape all = arriving.flat().layout().values();
        this.split = form.split()
                .map(test -> new Split(test, Values.of(Form.readersOf(form.split()), all)))
                .orElse(null);
        for (Window<?, ?> window : form.windows()) {
            Values values = Values.of(form.readers().get(frames.size()), all);
            Consumer<Object> queue = results.queue(frames.size());
            if (window.kind() == Window.Kind.TOTAL) {
                Total total = new Total(new WindowAggregate(window.aggregate(), spills), values);
                totals.add(total);
                frames.add(new Frame(total, Values.of(List.of(), all), queue));
            } else {
                frames.add(new Frame(WindowFunction.of(window), values, queue));
            }
        }
    }

    @Override
    public void emit(Object none, Object batch) {
        try {
            SortedBatch sorted = (SortedBatch) batch;
            for (int row = 0; row < (byRow ? sorted.count() : 1); row++) {
                cutAndSum(byRow ? sorted.only(row) : sorted);
            }
            cursor.leave();
        } catch (Exception e) {
            throw Unchecked.rethrow(e);
        }
    }

    private void cutAndSum(SortedBatch sorted) throws Exception {
        rows += sorted.count();
        Batch batch = split == null && totals.isEmpty() ? null : arriving.restore(sorted);
        if (split != null) {
            split.cut(batch, sorted.changes());
        }
        if (totals.isEmpty()) {
            frame(sorted);
            return;
        }
        boolean groupEnded = false;
        for (Total total : totals) {
            groupEnded = total.sum(batch, sorted.changes());
        }
        if (groupEnded) {
            awaitingTotals.release(this::frame);
        }
        awaitingTotals.add(sorted);
    }

    private void frame(SortedBatch sorted) throws Exception {
        Batch batch = framed.restore(sorted);
        for (Frame frame : frames) {
            frame(frame, batch, sorted.changes());
        }
        passOnWhatIsReady();
        if (awaitingResults.isEmpty() && results.areReady(sorted)) {
            results.passOn(sorted);
        } else {
            awaitingResults.add(totals.isEmpty() ? HeldBatches.copyOf(sorted) : sorted);
        }
    }

    private void frame(Frame frame, Batch batch, byte[] changes) throws Exception {
        RowGetter values = frame.values.in(batch);
        batch.enter(cursor);
        for (int row = 0; row < batch.count(); row++) {
            if (changes[row] >= SortedBatch.NEW_PART) {
                frame.function.endGroup(frame.results);
            }
            cursor.row = row;
            frame.function.add(values.get(row), changes[row] == SortedBatch.SAME_KEY, frame.results);
        }
    }

    private void passOnWhatIsReady() throws Exception {
        while (!awaitingResults.isEmpty() && results.areReady(awaitingResults.element())) {
            results.passOn(awaitingResults.remove());
        }
    }

    @Override
    public void finish() throws Exception {
        for (Total total : totals) {
            total.endSum();
        }
        awaitingTotals.release(this::frame);
        for (Frame frame : frames) {
            frame.function.endGroup(frame.results);
        }
        passOnWhatIsReady();
        cursor.leave();
    }

    @Override
    public void close() throws IOException {
        awaitingTotals.close();
    }

    private final class Split {
        private final Function2<Object, Object, Boolean> test;
        private final Values values;
        private Object previous;

        Split(Function2<Object, Object, Boolean> test, Values values) {
            this.test = test;
            this.values = values;
        }

        void cut(Batch batch, byte[] changes) throws Exception {
            RowGetter getter = values.in(batch);
            batch.enter(cursor);
            for (int row = 0; row < batch.count(); row++) {
                cursor.row = row;
                Object value = getter.get(row);
                if (changes[row] != SortedBatch.NEW_GROUP && test.apply(previous, value)) {
                    changes[row] = SortedBatch.NEW_PART;
                }
                previous = value;
            }
        }
    }

    /** Sums up each group in the first step, and gives the sum to each of its rows in the second. */
    private final class Total extends WindowFunction {
        private final WindowAggregate aggregate;
        private final Values values;
        private final Deque<Optional<Object>> sums = new ArrayDeque<>();
        private Object state;
        private boolean summing;
        private boolean giving;

        Total(WindowAggregate aggregate, Values values) {
            this.aggregate = aggregate;
            this.values = values;
        }

        /** Returns whether a group has ended. */
        boolean sum(Batch batch, byte[] changes) throws Exception {
            int before = sums.size();
            RowGetter getter = values.in(batch);
            batch.enter(cursor);
            for (int row = 0; row < batch.count(); row++) {
                if (changes[row] >= SortedBatch.NEW_PART) {
                    endSum();
                }
                cursor.row = row;
                state = aggregate.add(state, getter.get(row));
                spills.limit(state, totals.size());
                summing = true;
            }
            return sums.size() > before;
        }

        void endSum() throws Exception {
            if (summing) {
                sums.add(Optional.ofNullable(aggregate.result(state)));
                state = null;
            }
        }

        @Override
        public void add(Object value, boolean ties, Consumer<Object> queue) {
            giving = true;
            queue.accept(aggregate.copyOfResult(sums.element().orElse(null)));
        }

        @Override
        public void endGroup(Consumer<Object> queue) {
            if (giving) {
                sums.remove();
            }
        }
    }
}

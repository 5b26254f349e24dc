package io.rondo.engine.executed.table;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.ColumnFold;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.FoldLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.loop.StateRows;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.aggregate.DecimalTotal;
import io.rondo.engine.recorded.aggregate.Spillable;
import io.rondo.engine.recorded.aggregate.Spills;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Has a state for each group and each part of a fold. Each part merges a batch in a loop of its own.
 */
public final class FoldTable extends GroupTable {

    /** With more groups, the columns of a usual table no longer fit into a core's own cache. */
    public static final int CACHED_GROUPS = 1 << 14;

    @SuppressWarnings("unused") // see Column.readAhead
    private long touched;

    private final List<Part> parts = new ArrayList<>();

    private final StateRows primitives;
    private final ColumnBuffer range;

    private int capacity;

    /** The rows of a batch whose values are not null, and their groups. */
    private final int[] presentRows = new int[Column.BATCH_ROWS];

    private final int[] presentGroups = new int[Column.BATCH_ROWS];

    /** The groups that {@link #bytes} has counted, and the rows that were added since it counted the first. */
    private int weighed;

    private long rowsSinceWeighed;
    private long rowsInAll;
    private long bytes;

    /**
     * @param sums null unless the part adds a column of decimals, or their totals
     * @param inPlace as in {@link Input}
     */
    private record Part(
            Shape shape, StateRows.State state, RowGetter values, FoldLoop loop, DecimalSums sums, ColumnFold inPlace) {
        Column[] states() {
            return state.columns();
        }
    }

    /**
     * The values that a part is given, and how a state is made of one; see {@link Columnar.Part}.
     *
     * @param inPlace null unless the values are one column, which it can add to the states
     */
    public record Input(
            Shape values, Function1<Object, Object> of, Function1<Object, Object> start, ColumnFold inPlace) {}

    public FoldTable(Shape keyShape, Columnar fold, List<Input> inputs) {
        super(keyShape, fold.parts().stream().map(Columnar.Part::state).toList());
        this.primitives =
                new StateRows(fold.parts().stream().map(Columnar.Part::state).toList());
        for (Columnar.Part part : fold.parts()) {
            Input input = inputs.get(parts.size());
            RowGetter in = input.values.getter();
            StateRows.State state = primitives.add(part.state());
            RowGetter getter = part.state().type() == Long.class ? new LongStates() : state.getter();
            boolean addsDecimals = part.state().type() == DecimalTotal.class
                    && part.state().isRecord()
                    && (input.values.type() == BigDecimal.class || input.start == FoldLoop.SAME)
                    && input.of == FoldLoop.SAME;
            FoldLoop loop = FoldLoop.of(input.of, input.start, part.merge(), in, getter, state.setter());
            DecimalSums sums = addsDecimals ? new DecimalSums(state, loop::begun) : null;
            parts.add(new Part(part.state(), state, in, loop, sums, input.inPlace));
        }
        this.range = new ColumnBuffer(ofStates.width(), 0);
    }

    @Override
    public int rows() {
        return size();
    }

    @Override
    public Column[] columns() {
        return Schema.concat(keys.columns(), withPrimitives(ownColumns(), 0, size()));
    }

    @Override
    public Column[] range(int from, int count) {
        return Schema.concat(
                keys.range(from, count),
                withPrimitives(range.borrow(ownColumns(), from, count).clone(), from, count));
    }

    /** The columns of all states, with null for the primitives. */
    private Column[] ownColumns() {
        List<Column> all = new ArrayList<>();
        for (Part part : parts) {
            for (int i = 0; i < part.shape.width(); i++) {
                all.add(part.state.owns(i) ? part.states()[i] : null);
            }
        }
        return all.toArray(new Column[0]);
    }

    /** Fills those in, with a range of groups. */
    private Column[] withPrimitives(Column[] all, int from, int count) {
        Column[] copies = primitives.toColumns(from, count);
        int index = 0;
        for (Part part : parts) {
            for (int i = 0; i < part.shape.width(); i++, index++) {
                all[index] = part.state.owns(i) ? all[index] : copies[part.state.indexOf(i)];
            }
        }
        return all;
    }

    @Override
    void grouped(int firstNew, int rows) {
        rowsSinceWeighed += rows;
        rowsInAll += rows;
        if (size() > firstNew) {
            addStates(firstNew);
        }
        touched += size() > CACHED_GROUPS ? primitives.readAhead(groups, rows) : 0;
    }

    @Override
    public void mergeStates(Column[] states, int[] rows, int count, Cursor cursor) throws Exception {
        for (int part = 0, first = 0;
                part < parts.size();
                first += parts.get(part++).states().length) {
            merge(
                    part,
                    Arrays.copyOfRange(states, first, first + parts.get(part).states().length),
                    rows,
                    count,
                    cursor);
        }
    }

    /** Makes the states of new groups null. */
    private void addStates(int from) {
        boolean grows = size() > capacity;
        capacity = grows ? Math.max(size(), 2 * capacity) : capacity;
        primitives.reset(capacity, from, size());
        for (Part part : parts) {
            for (int i = 0; i < part.shape.width(); i++) {
                if (part.state.owns(i) && grows) {
                    part.states()[i].resize(capacity);
                }
                if (part.state.owns(i) && part.shape.isRecord()) {
                    erase(part.states()[i], from, size());
                }
            }
            Column last = part.states()[part.shape.width() - 1];
            if (part.shape.isRecord()) {
                Arrays.fill(last.numbers, from, size(), 1);
            } else if (last.numbers != null) {
                last.setNull(from);
                Arrays.fill(last.nulls, from, size(), true);
            }

            part.loop.added(size() - from);
        }
    }

    private static void erase(Column column, int from, int to) {
        if (column.numbers == null) {
            Arrays.fill(column.objects, from, to, null);
        } else {
            Arrays.fill(column.numbers, from, to, 0);
        }
    }

    /** Merges the rows of the last batch into one part's states. */
    public void merge(int index, Column[] values, int[] rows, int count, Cursor cursor) throws Exception {
        Part part = parts.get(index);
        boolean areTotals = values.length > 1; // a decimal has one column
        if (part.sums != null && (areTotals || values[0].compact != null)) {
            int others = areTotals
                    ? part.sums.addTotals(values, rows, groups, count)
                    : part.sums.add(values[0], rows, groups, count);
            runLoop(part, values, part.sums.otherRows, part.sums.otherGroups, others, cursor);
        } else {
            runLoop(part, values, rows, groups, count, cursor);
        }
    }

    private void runLoop(Part part, Column[] values, int[] rows, int[] groups, int count, Cursor cursor)
            throws Exception {
        for (int i = 0; part.shape.isRecord() && i < part.states().length - 1; i++) {
            Column column = part.states()[i];
            if (column.nulls == null
                    && column.numbers != null
                    && !part.shape.columns().get(i).isPrimitive()) {
                column.nulls = new boolean[capacity]; // the getter would miss an array that is made during the loop
            }
        }
        int width = part.states().length - (part.shape.isRecord() ? 1 : 0);
        for (int i = 0; size() > CACHED_GROUPS && i < width; i++) {
            touched += part.state.owns(i) ? part.states()[i].readAhead(groups, count) : 0;
        }
        part.values.bind(values);
        part.loop.bind(part.states(), part.shape.isRecord(), capacity);
        FoldLoop.Merging inPlace = (some, theirs, number) -> addInPlace(part, values[0], some, theirs, number);
        part.loop.run(rows, groups, count, cursor, part.inPlace == null ? null : inPlace);
    }

    private void addInPlace(Part part, Column values, int[] rows, int[] groups, int count) {
        if (values.numbers != null && values.nulls == null) {
            part.inPlace.add(values, rows, groups, count, part.state);
            return;
        }
        int present = 0;
        for (int i = 0; i < count; i++) { // without a branch, which the processor could not predict
            presentRows[present] = rows[i];
            presentGroups[present] = groups[i];
            present += values.isNull(rows[i]) ? 0 : 1;
        }
        part.inPlace.add(values, presentRows, presentGroups, present, part.state);
    }

    /**
     * States may grow, so all are weighed again after twice as many rows as there are groups. Where
     * that encodes them, the intervals grow too, so that weighing costs no more than folding.
     */
    @Override
    public long bytes() {
        if (ofStates.varies() && rowsSinceWeighed >= 2L * size() + (ofStates.hasMutable() ? rowsInAll / 4 : 0)) {
            weighAgain();
        }
        if (weighed < size()) {
            bytes += ofStates.weigh(ownColumns(), weighed, size());
            weighed = size();
        }
        return keys.bytes() + bytes;
    }

    @Override
    public void weighAgain() {
        weighed = 0;
        bytes = 0;
        rowsSinceWeighed = 0;
    }

    @Override
    public boolean spillLargeGroups(long maxBytes, Spills spills) {
        List<Object[]> mutable = parts.stream()
                .filter(part -> part.shape.type() == Object.class)
                .map(part -> part.states()[0].objects)
                .toList();
        boolean found = false;
        for (int group = 0; !mutable.isEmpty() && group < size(); group++) {
            long kept = 0;
            for (Object[] states : mutable) {
                kept += Spillable.bytesOf(states[group]);
            }
            if (kept > maxBytes) {
                for (Object[] states : mutable) {
                    if (states[group] instanceof Spillable values) {
                        values.spill(spills);
                    }
                }
                weighAgain();
                found = true;
            }
        }
        return found;
    }

    @Override
    void clearStates() {
        for (Part part : parts) {
            part.loop.clear();
            for (Column column : part.states()) {
                if (column.objects != null) {
                    erase(column, 0, size());
                }
            }
        }
        range.clear();
        rowsInAll = 0;
        weighAgain();
    }
}

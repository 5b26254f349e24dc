package io.rondo.engine.data.loop;

import io.rondo.api.Combiner;
import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Column;
import java.util.Objects;

/** Merges each row into the state of its group. A state is null until its group has had a value that is not. */
public abstract class FoldLoop {
    public static final Function1<Object, Object> SAME = value -> value;

    Function1<Object, Object> of;
    Function1<Object, Object> start;
    Combiner<Object> merge;
    RowGetter values;
    RowGetter states;
    RowSetter merged;

    /** The groups whose state is null. */
    int waiting;

    private int size;
    private int capacity;
    private Column[] columns;

    /** The same without the column that marks null records, which would cost a cache miss for each row. */
    private Column[] merging;
    /** No group below this number waits. */
    int started;

    final int[] otherRows = new int[Column.BATCH_ROWS];
    final int[] otherGroups = new int[Column.BATCH_ROWS];

    /**
     * @param of takes from a value what is folded; null is skipped
     * @param start makes a state of that
     * @param merged writes to the columns that {@code states} reads
     */
    public static FoldLoop of(
            Function1<Object, Object> of,
            Function1<Object, Object> start,
            Combiner<Object> merge,
            RowGetter values,
            RowGetter states,
            RowSetter merged) {
        FoldLoop loop = Loops.copy(FoldLoop.class, Template.class, of, start, merge, values, states, merged);
        loop.of = of;
        loop.start = start;
        loop.merge = merge;
        loop.values = values;
        loop.states = states;
        loop.merged = merged;
        return loop;
    }

    /** Says that this many groups have been added, whose states are null. */
    public final void added(int count) {
        started = waiting == 0 ? size : started;
        size += count;
        waiting += count;
    }

    /** Says that the caller has given a group its first state. */
    public final void begun() {
        waiting--;
    }

    /** Says that all groups have been removed. */
    public final void clear() {
        waiting = 0;
        size = 0;
    }

    /** Takes the columns of the states, before each run. */
    public final void bind(Column[] stateColumns, boolean areRecords, int rows) {
        columns = stateColumns;
        capacity = rows;
        merging = columns.clone();
        if (areRecords) {
            merging[merging.length - 1] = null;
        }
    }

    /** Takes rows whose groups have a state. */
    public interface Merging {
        void merge(int[] rows, int[] groups, int count) throws Exception;
    }

    /**
     * @param groups the group of each of the rows
     * @param inPlace null unless it takes the place of this loop for the groups that have a state
     */
    public final void run(int[] rows, int[] groups, int count, Cursor cursor, Merging inPlace) throws Exception {
        if (waiting == 0) {
            mergeAll(rows, groups, count, cursor, inPlace);
        } else {
            use(columns);
            mergeAll(otherRows, otherGroups, begin(rows, groups, count, cursor), cursor, inPlace);
        }
    }

    private void mergeAll(int[] rows, int[] groups, int count, Cursor cursor, Merging inPlace) throws Exception {
        if (inPlace == null) {
            use(merging);
            merge(rows, groups, count, cursor);
        } else {
            inPlace.merge(rows, groups, count);
        }
    }

    private void use(Column[] chosen) {
        states.bind(chosen);
        merged.bind(chosen, capacity);
    }

    /** Takes the rows whose groups have no state yet. Lists the others, and returns how many they are. */
    abstract int begin(int[] rows, int[] groups, int count, Cursor cursor) throws Exception;

    /**
     * Takes rows whose groups have a state. It has no rare branch, whose call would not be inlined, and would make each
     * row load and check all functions and arrays again.
     */
    abstract void merge(int[] rows, int[] groups, int count, Cursor cursor) throws Exception;

    static final class Template extends FoldLoop {
        @Override
        int begin(int[] rows, int[] groups, int count, Cursor cursor) throws Exception {
            int others = 0;
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                int group = groups[i];
                if (group < started || !states.isNull(group)) {
                    otherRows[others] = row;
                    otherGroups[others++] = group;
                    continue;
                }
                cursor.row = row;
                Object value = of.apply(values.get(row));
                if (value != null) {
                    merged.set(group, start.apply(value));
                    waiting--;
                }
            }
            return others;
        }

        @Override
        void merge(int[] rows, int[] groups, int count, Cursor cursor) throws Exception {
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                cursor.row = row;
                Object value = of.apply(values.get(row));
                if (value != null) {
                    Object state = start.apply(value);
                    Object both = merge.combine(states.get(groups[i]), state);
                    if (both instanceof Long box) {
                        long number = box; // now, or the box would have to outlive the next allocation
                        both = inNewBox(number);
                    }
                    merged.set(groups[i], Objects.requireNonNull(both, "a fold has returned null"));
                }
            }
        }

        /** The JIT compiler removes a new box, and would keep one that may come from a cache. */
        @SuppressWarnings({"removal", "BoxedPrimitiveConstructor"})
        private static Long inNewBox(long number) {
            return new Long(number);
        }
    }
}

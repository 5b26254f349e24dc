package io.rondo.plan.loop;

import io.rondo.api.Combiner;
import io.rondo.api.Function1;
import java.util.Objects;

/** Merges each row into the state of its group. A state is null until its group has had a value that is not. */
public abstract class FoldLoop {
    Function1<Object, Object> of;
    Function1<Object, Object> start;
    Combiner<Object> merge;
    RowGetter values;
    RowGetter states;
    RowSetter merged;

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

    /** @param groups the group of each of the rows */
    public abstract void run(int[] rows, int[] groups, int count, Cursor cursor) throws Exception;

    static final class Template extends FoldLoop {
        @Override
        public void run(int[] rows, int[] groups, int count, Cursor cursor) throws Exception {
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                cursor.row = row;
                int group = groups[i];
                if (states.isNull(group)) {
                    begin(row, group);
                    continue;
                }
                Object value = of.apply(values.get(row));
                if (value != null) {
                    Object state = start.apply(value);
                    Object both = merge.combine(states.get(group), state);
                    merged.set(group, Objects.requireNonNull(both, "a fold has returned null"));
                }
            }
        }

        /** It makes its own objects. Where it is rare it is not inlined, and any that it was given would be allocated. */
        void begin(int row, int group) throws Exception {
            Object value = of.apply(values.get(row));
            if (value != null) {
                merged.set(group, start.apply(value));
            }
        }
    }
}

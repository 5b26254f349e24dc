package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;

/**
 * Does for a column of values what a {@link FoldLoop} does with one of Rondo's own aggregates, but changes the states in
 * place, and makes no object for a row. For one thread.
 */
public abstract class ColumnFold {
    /** Adds a number, as a column holds it, to the state whose primitives begin at an index. */
    public interface Addition {
        void add(long[] states, int at, long number);
    }

    private Class<?> type;

    /** For the copies of {@link Template}. */
    Addition addition;

    ColumnFold() {}

    /** @param type of the values; one that has a single column */
    protected ColumnFold(Class<?> type) {
        this.type = type;
    }

    /** One for states that are a box, or a record of primitives. */
    public static ColumnFold of(Class<?> type, Addition addition) {
        ColumnFold fold = Loops.copy(ColumnFold.class, Template.class, addition);
        fold.type = type;
        fold.addition = addition;
        return fold;
    }

    public final Class<?> type() {
        return type;
    }

    /** Takes rows that are not null, and whose groups have a state. */
    public abstract void add(Column values, int[] rows, int[] groups, int count, StateRows.State states);

    static final class Template extends ColumnFold {
        @Override
        public void add(Column values, int[] rows, int[] groups, int count, StateRows.State states) {
            long[] numbers = values.numbers;
            long[] words = states.columns()[0].numbers;
            int first = states.start(0);
            int stride = states.start(1) - first;
            Addition each = addition;
            for (int i = 0; i < count; i++) {
                each.add(words, groups[i] * stride + first, numbers[rows[i]]);
            }
        }
    }
}

package io.rondo.engine.data.loop;

import io.rondo.engine.data.batch.Column;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The primitive components of a fold's states, with those of one group side by side. A row of the input then touches
 * one place in memory, where columns would have one for each component. For one thread.
 *
 * <p>The getters and setters that it gives are bound to columns that all have its array. They take the place of a
 * component from their shape's {@link Offsets}.
 */
public final class StateRows {
    /** A state's primitives lie from {@code group * stride + first} on, in the order of their components. */
    record Offsets(int stride, int first) {
        /** Written out, since the JVM takes milliseconds to link that of a record. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Offsets that && stride == that.stride && first == that.first;
        }

        @Override
        public int hashCode() {
            return 31 * stride + first;
        }
    }

    private static final int WORDS_PER_LINE = 8;
    private static final int BLOCK = 256;

    private final int stride;
    private final Column words = Column.ofNumbers(0);
    private int assigned;

    public StateRows(List<Shape> states) {
        this.stride = states.stream().mapToInt(StateRows::primitivesOf).sum();
    }

    /** Whether a column of a state's shape lies here. */
    static boolean holds(Shape state, int column) {
        return state.isRecord()
                && column < state.width() - 1
                && state.columns().get(column).isPrimitive();
    }

    /** How many of the first columns of a shape lie here. */
    static int primitivesBefore(Shape state, int column) {
        return (int) IntStream.range(0, column).filter(i -> holds(state, i)).count();
    }

    private static int primitivesOf(Shape state) {
        return primitivesBefore(state, state.width());
    }

    /** Gives the next state its place. */
    public State add(Shape shape) {
        State state = new State(shape, primitivesOf(shape) == 0 ? null : new Offsets(stride, assigned));
        assigned += primitivesOf(shape);
        return state;
    }

    /** Makes room for a capacity of groups, and sets the primitives of a range of them to 0. */
    public void reset(int capacity, int from, int to) {
        if (words.capacity() < capacity * stride) {
            words.resize(Math.multiplyExact(capacity, stride));
        }
        Arrays.fill(words.numbers, from * stride, to * stride, 0);
    }

    /** As {@link Column#readAhead}, with one element of each line of the cache. */
    public long readAhead(int[] groups, int count) {
        long[] all = words.numbers;
        long sum = 0;
        for (int word = 0; stride > 0 && word < stride + WORDS_PER_LINE - 1; word += WORDS_PER_LINE) {
            int offset = Math.min(word, stride - 1);
            for (int i = 0; i < count; i++) {
                sum += all[groups[i] * stride + offset];
            }
        }
        return sum;
    }

    /** Copies a range of groups into a column for each primitive, in blocks that stay in the cache for all columns. */
    public Column[] toColumns(int from, int count) {
        Column[] columns = new Column[stride];
        Arrays.setAll(columns, word -> Column.ofNumbers(count));
        for (int done = 0; done < count; done += BLOCK) {
            for (int word = 0; word < stride; word++) {
                copy(from * stride + word, columns[word].numbers, done, Math.min(count, done + BLOCK));
            }
        }
        return columns;
    }

    private void copy(int first, long[] target, int from, int to) {
        long[] all = words.numbers;
        for (int row = from; row < to; row++) {
            target[row] = all[first + row * stride];
        }
    }

    /** The columns of one state: that of all primitives, and its own for the rest. */
    public final class State {
        private final Shape shape;

        /** Null if it has no primitives here. */
        private final Offsets place;

        private final Column[] columns;

        private State(Shape shape, Offsets place) {
            this.shape = shape;
            this.place = place;
            this.columns = shape.allocate(0);
            for (int i = 0; i < columns.length; i++) {
                columns[i] = holds(shape, i) ? words : columns[i] == null ? Column.ofNumbers(0) : columns[i];
            }
        }

        public RowGetter getter() {
            return place == null ? shape.getter() : RowClasses.getter(shape, place);
        }

        public RowSetter setter() {
            return place == null ? shape.setter() : RowClasses.setter(shape, place);
        }

        /** For its getter and setter. */
        public Column[] columns() {
            return columns;
        }

        /** The primitives of all groups and states, until the capacity changes. */
        public long[] words() {
            return words.numbers;
        }

        /** Where the primitives of a group begin among these; or the row of a state that has none here. */
        public int start(int group) {
            return place == null ? group : group * stride + place.first;
        }

        /** Whether a column is the state's own, with a row for each group. */
        public boolean owns(int column) {
            return columns[column] != words;
        }

        /** Where a column that it does not own is among those of {@link StateRows#toColumns}. */
        public int indexOf(int column) {
            return place.first + primitivesBefore(shape, column);
        }
    }
}

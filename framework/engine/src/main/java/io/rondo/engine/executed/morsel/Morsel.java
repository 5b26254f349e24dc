package io.rondo.engine.executed.morsel;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.plan.cores.Fork;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * A run of records, or of whole groups, with the places that they came from. The task's thread fills it, and then one
 * thread runs it.
 */
final class Morsel implements Cursor.Origins {
    private Object[] keys = {};
    private Object[] values = {};
    private Object[] places = {};
    private long[] offsets = {};
    private long[] positions = {};

    /** Null unless its rows are the groups of a range. The arrays are then empty. */
    Morsels.Range range;

    int size;

    /** The number of its records, in which a group counts with all its values. */
    long records;

    long bytes;

    /** The row that runs, or at which the morsel has failed. The task's thread may read an old value until the end. */
    int row;

    /** Null until the morsel is offered to lent threads, which one that is too large never is. */
    volatile Fork<MorselSizer.Cost> fork;

    /** The results that wait for the task's thread. {@link Backlog} guards them. */
    final Deque<ResultBlock> results = new ArrayDeque<>(2);

    void add(Object key, Object value, Cursor origin) {
        if (size == keys.length) {
            int capacity = 4 * size + 16;
            keys = Arrays.copyOf(keys, capacity);
            values = Arrays.copyOf(values, capacity);
            places = Arrays.copyOf(places, capacity);
            offsets = Arrays.copyOf(offsets, capacity);
            positions = Arrays.copyOf(positions, capacity);
        }
        keys[size] = key;
        values[size] = value;
        places[size] = origin.place();
        offsets[size] = origin.offset();
        positions[size++] = origin.position();
    }

    /** To be called for each row in turn. */
    void run(int index, Morsels.Steps steps) throws Exception {
        if (range != null) {
            steps.run(null, range);
        } else {
            steps.run(keys[index], values[index]);
        }
    }

    @Override
    public Object place(int index) {
        return range != null ? range.key(index) : places[index];
    }

    @Override
    public long offset(int index) {
        return range != null ? Cursor.BY_KEY : offsets[index];
    }

    @Override
    public long position(int index) {
        return range != null ? Cursor.BY_KEY : positions[index];
    }

    @Override
    public long progress(int index) {
        return range == null ? 0 : range.taken();
    }
}

package io.rondo.engine.executed.morsel;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.plan.cores.Fork;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A run of records, or of whole groups, with the places that they came from. The task's thread fills it, and then one
 * thread runs it.
 */
final class Morsel implements Cursor.Origins {
    final Object[] keys;
    final Object[] values;
    private final Object[] places;
    private final long[] offsets;
    private final long[] positions;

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

    Morsel(int capacity) {
        keys = new Object[capacity];
        values = new Object[capacity];
        places = new Object[capacity];
        offsets = new long[capacity];
        positions = new long[capacity];
    }

    void add(Object key, Object value, Cursor origin) {
        keys[size] = key;
        values[size] = value;
        places[size] = origin.place();
        offsets[size] = origin.offset();
        positions[size++] = origin.position();
    }

    @Override
    public Object place(int index) {
        return places[index];
    }

    @Override
    public long offset(int index) {
        return offsets[index];
    }

    @Override
    public long position(int index) {
        return positions[index];
    }

    @Override
    public long progress(int index) {
        return index < values.length && values[index] instanceof Morsels.Group group ? group.taken() : 0;
    }
}

package io.rondo.engine.executed.sort;

import io.rondo.plan.bytes.ByteOutput;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * One array that holds encoded records, one after the other. It grows up to its capacity, so that small tasks take
 * little memory. If it is full, {@link Full} ends the encoding of the current record. Only a record that is alone in
 * the array may exceed the capacity, so that a record of any size can be held.
 */
final class Arena extends ByteOutput {
    /** Unused bytes after the limit, so that 16 bytes can be read from the start of any record. */
    static final int SLACK = 16;

    private static final int FIRST = 16 << 10;

    /**
     * Arrays of enlarged arenas, for later attempts: fresh ones would have to be paged in, zeroed and moved by the
     * collector. The references are weak, so they keep no memory from other uses.
     */
    private static final Queue<WeakReference<byte[]>> SPARE = new ConcurrentLinkedQueue<>();

    private int capacity;
    private boolean enlarged;

    Arena(int capacity) {
        super(new byte[Math.min(FIRST, capacity) + SLACK], 0, Math.min(FIRST, capacity));
        this.capacity = capacity;
    }

    /** Thrown for control flow, so it has no stack trace and only one instance. */
    static final class Full extends RuntimeException {
        private static final long serialVersionUID = 1L;
        static final Full INSTANCE = new Full();

        private Full() {
            super("the arena is full", null, false, false);
        }
    }

    private boolean alone;

    /** Begins a record. {@code first} says that the arena holds no other. */
    void begin(boolean first) {
        alone = first;
    }

    @Override
    protected void overflow(int count) {
        boolean fits = (long) position + count <= capacity;
        if (!fits && !alone) {
            throw Full.INSTANCE;
        }
        super.overflow(count + SLACK);
        limit = fits ? Math.min(limit - SLACK, capacity) : limit - SLACK;
    }

    int capacity() {
        return capacity;
    }

    /** Raises the capacity and keeps the records. */
    void enlarge(int larger) {
        capacity = larger;
        if (bytes.length < larger + SLACK) {
            byte[] array = spareOrNew(larger + SLACK);
            System.arraycopy(bytes, 0, array, 0, position);
            offerAsSpare();
            bytes = array;
        }
        enlarged = true;
        limit = Math.max(limit, larger);
    }

    /** A longer spare would hold memory that was not granted, so it is left for an arena of its size. */
    private static byte[] spareOrNew(int length) {
        for (WeakReference<byte[]> spare : List.copyOf(SPARE)) {
            byte[] array = spare.get();
            if (array == null) {
                SPARE.remove(spare);
            } else if (array.length == length && SPARE.remove(spare)) {
                return array;
            }
        }
        return new byte[length];
    }

    private void offerAsSpare() {
        if (enlarged) {
            SPARE.add(new WeakReference<>(bytes));
        }
    }

    /** Gives up the array and the records. Repeatable. */
    void release() {
        offerAsSpare();
        enlarged = false;
        bytes = new byte[SLACK];
        position = 0;
        limit = 0;
    }

    void clear() {
        position = 0;
        if (limit > capacity) {
            bytes = new byte[capacity + SLACK];
            limit = capacity;
        }
    }
}

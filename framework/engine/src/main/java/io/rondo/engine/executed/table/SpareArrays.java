package io.rondo.engine.executed.table;

import io.rondo.plan.bytes.ByteOutput;
import java.lang.ref.WeakReference;
import java.lang.reflect.Array;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;

/**
 * The large arrays of finished sorts and tables, for later ones: fresh arrays would have to be paged in, zeroed and moved by the
 * collector. The references are weak, so they keep no memory from other uses. An array that it gives may be a little
 * longer than wanted, and may hold anything. Thread-safe.
 */
public final class SpareArrays {
    private static final int MIN_LENGTH = 1 << 17;

    /** New arrays have one of so many lengths between two powers of two, so that they suit partitions of a similar size. */
    private static final int STEPS = 16;

    private static final Queue<WeakReference<Object>> SPARE = new ConcurrentLinkedQueue<>();

    private SpareArrays() {}

    public static long[] longs(int length) {
        return take(long[].class, length, long[]::new);
    }

    public static int[] ints(int length) {
        return take(int[].class, length, int[]::new);
    }

    static byte[] bytes(int length) {
        return take(byte[].class, length, byte[]::new);
    }

    /** An output that grows into spare arrays, and offers each array that it has outgrown. Nobody else may keep its array. */
    static ByteOutput output(int capacity) {
        return new ByteOutput(capacity) {
            @Override
            protected void overflow(int count) {
                byte[] outgrown = bytes;
                if (count > limit || limit > Integer.MAX_VALUE / 4) {
                    super.overflow(count);
                } else {
                    bytes = bytes(2 * limit);
                    limit = bytes.length;
                    System.arraycopy(outgrown, 0, bytes, 0, position);
                }
                offer((Object) outgrown);
            }
        };
    }

    private static <T> T take(Class<T> type, int length, IntFunction<T> fresh) {
        if (length < MIN_LENGTH) {
            return fresh.apply(length);
        }
        for (WeakReference<Object> spare : List.copyOf(SPARE)) {
            Object array = spare.get();
            int surplus = type.isInstance(array) ? Array.getLength(array) - length : -1;
            if (array == null) {
                SPARE.remove(spare);
            } else if (surplus >= 0 && surplus <= length / 4 && SPARE.remove(spare)) {
                return type.cast(array);
            }
        }
        return fresh.apply(length | (Integer.highestOneBit(length) / STEPS - 1));
    }

    /** Takes arrays that nobody uses any more. Any may be null. */
    public static void offer(Object... arrays) {
        for (Object array : arrays) {
            if (array != null && Array.getLength(array) >= MIN_LENGTH) {
                SPARE.add(new WeakReference<>(array));
            }
        }
    }
}

package io.rondo.s3;

import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * Keeps the arrays of pieces that were read, for the next ones. New arrays would have to be cleared, and the collector
 * would copy each while it waits for its reader. Thread-safe.
 */
final class SpareArrays {
    /** An array of exactly a power of two would, with its header, take one more of the collector's regions. */
    static final int HEADER = 64;

    private static final int SMALLEST = 32 << 10;

    /** So many lengths lie between two powers of two, so that pieces of similar lengths share their arrays. */
    private static final int STEPS = 16;

    private final long mostBytes;

    /** The newest first. The collector may take them. */
    private final Deque<Spare> spares = new ArrayDeque<>();

    private long bytes;

    private record Spare(int length, SoftReference<byte[]> array) {}

    SpareArrays(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** An array with any content, which may be a sixteenth longer. */
    byte[] take(int length) {
        if (length < SMALLEST) {
            return new byte[length];
        }
        int step = Integer.highestOneBit(length) / STEPS;
        int rounded = (length + HEADER + step - 1) / step * step - HEADER;
        byte[] spare = remove(rounded);
        return spare != null ? spare : new byte[rounded];
    }

    private synchronized byte[] remove(int length) {
        for (Iterator<Spare> each = spares.iterator(); each.hasNext(); ) {
            Spare spare = each.next();
            if (spare.length == length) {
                each.remove();
                bytes -= length;
                return spare.array.get();
            }
        }
        return null;
    }

    /** Nobody may use the array afterwards. */
    synchronized void giveBack(byte[] array) {
        if (array.length >= SMALLEST) {
            spares.addFirst(new Spare(array.length, new SoftReference<>(array)));
            bytes += array.length;
            while (bytes > mostBytes) {
                bytes -= spares.removeLast().length;
            }
        }
    }
}

package io.rondo.base.lifecycle;

/**
 * Memory that is held back for the moment when the heap is full. Without it, each object that the handling of that moment needs
 * would cost a full collection, and lose the race for the freed bytes to the code that has filled the heap. Thread-safe.
 */
public final class HeapReserve {
    /** For the thread that watches the heap. */
    public static final HeapReserve FOR_WATCHER = new HeapReserve();

    /** For an attempt that has run out of memory, and whose objects stay reachable until it has closed its files. */
    public static final HeapReserve FOR_CLEANUP = new HeapReserve();

    private static final int BYTES = 1 << 20;

    private volatile byte[] held;

    private HeapReserve() {}

    /** Does nothing if the memory is held already. */
    public void hold() {
        if (held == null) {
            held = new byte[BYTES - 64]; // with its header it fits into one region of G1
        }
    }

    public void release() {
        held = null;
    }
}

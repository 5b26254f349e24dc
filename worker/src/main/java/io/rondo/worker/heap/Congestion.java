package io.rondo.worker.heap;

import io.rondo.base.lifecycle.Crashes;
import io.rondo.base.lifecycle.HeapReserve;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells how much of the time the collector takes while the heap is nearly full. It then allocates nothing. For one thread. */
final class Congestion {
    enum Level {
        NONE,
        /** The collector has taken half of the last second. */
        HIGH,
        /** It has taken nearly all of it. */
        THRASHING
    }

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A single collection of a large heap may take longer than an interval, and leave it empty. */
    private static final int COLLECTIONS_PER_INTERVAL = 2;

    private static final double HIGH_SHARE = 0.5;
    private static final double THRASHING_SHARE = 0.95;

    /** Between two collections of a thrashing heap other threads hardly run, so all is prepared when this part is used. */
    private static final int PREPARING_PART = 4;

    private final Heap heap;
    private final LongSupplier clock;

    /** Whether the heap has been nearly full at every reading since {@link #since}. */
    private boolean full;

    private long since;
    private long collectionsBefore;
    private long pausedBefore;

    Congestion(Heap heap, LongSupplier clock) {
        this.heap = heap;
        this.clock = clock;
    }

    /** Returns null while an interval goes on. */
    Level observe() {
        long used = heap.used();
        if (used >= heap.max() / PREPARING_PART) {
            prepare(used);
        }
        if (used < ThreadLimit.usableOf(heap)) {
            full = false;
            return Level.NONE;
        }
        // A pause may begin between two readings. In this order it is then counted, rather than its time taken for the
        // program's.
        long now = clock.getAsLong();
        long collections = heap.collections();
        if (full && (now - since < INTERVAL_NANOS || collections - collectionsBefore < COLLECTIONS_PER_INTERVAL)) {
            return null;
        }
        long paused = heap.pausedMillis();
        double share = full ? (double) TimeUnit.MILLISECONDS.toNanos(paused - pausedBefore) / (now - since) : 0;
        full = true;
        since = clock.getAsLong();
        collectionsBefore = collections;
        pausedBefore = paused;
        return share >= THRASHING_SHARE ? Level.THRASHING : share >= HIGH_SHARE ? Level.HIGH : Level.NONE;
    }

    private void prepare(long used) {
        heap.collections();
        Crashes.heapFills();
        if (used < ThreadLimit.usableOf(heap)) {
            HeapReserve.FOR_WATCHER.hold();
            HeapReserve.FOR_CLEANUP.hold();
        }
    }
}

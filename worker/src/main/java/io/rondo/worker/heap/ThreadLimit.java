package io.rondo.worker.heap;

import java.util.concurrent.TimeUnit;

/**
 * How many threads may run a job's code in one heap. Nobody knows beforehand what that code needs, so the limit is found as TCP finds
 * its window: it starts low, grows while all goes well, and is halved on congestion.
 *
 * <p>The <em>trusted</em> limit needs no evidence. It is one thread for each 128 MiB, which is twice the processors in a default heap.
 * The <em>proven</em> limit follows the heap in rounds. In a round the number of threads does not grow, and the heap is collected twice.
 * All that has survived, beyond what the threads have in common, is taken for their own need. As many more threads of that size may then
 * join as fit into the <em>usable</em> part of the heap, but at most half as many as there are.
 *
 * <p>For example, let 170 MiB be usable, and 20 MiB be common. If two threads have retained 80 MiB, each needs 30 MiB, and three more would
 * fit. Two of them join, and the next round measures four.
 *
 * <p>Not thread-safe.
 */
final class ThreadLimit {
    private static final long HEAP_PER_TRUSTED_THREAD = 128L << 20;

    /** The rest is the young generation, and a margin for a wrong estimate. */
    private static final double USABLE = 0.7;

    /** What a thread is taken to need at least. */
    private static final long LEAST_BYTES = 1 << 20;

    /** A task lends nothing to a single thread, since it waits while two work. */
    private static final int LEAST_STEP = 2;

    private static final int COLLECTIONS_PER_ROUND = 2;

    /** Threads that allocate too little to cause collections are proven by this time. */
    private static final long MAX_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A peak counts for this long or twice as long, since a reducer's need comes and goes with each group. */
    private static final long PEAK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long RELAXING_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** After a collection of its own, it waits this many times as long before the next, and twice as long each time. */
    private static final int PAUSE_PER_COLLECTION = 20;

    private final Heap heap;
    private int trusted;
    private long trustedSince;
    private int proven;

    /** What the heap holds whatever the number of threads. */
    private long common;

    /** The number of collections when {@link #common} was raised, or -1. Until the next one, the new objects are not retained. */
    private long commonRaisedAt = -1;

    private long peak;
    private long earlierPeak;
    private long peakSince;

    // The present round.
    private int threads;
    private long roundBegan;
    private long collectionsBefore;
    private long granted;

    private long nextCollection;
    private long collectionPause;

    ThreadLimit(Heap heap, long now) {
        this.heap = heap;
        this.trusted = trustedIn(heap.max());
        this.common = heap.used();
        this.peakSince = now;
        this.nextCollection = now;
    }

    static int trustedIn(long heapBytes) {
        return (int) Math.max(1, Math.round((double) heapBytes / HEAP_PER_TRUSTED_THREAD));
    }

    static long usableOf(Heap heap) {
        return (long) (heap.max() * USABLE);
    }

    int trusted() {
        return trusted;
    }

    int proven() {
        return proven;
    }

    /** Says that other code will run, of whose needs the past tells nothing. */
    void forget() {
        proven = 0;
        threads = 0;
    }

    /** Says that the heap has gained an object which no further thread needs again. */
    void sharedObjectWasMade() {
        common = Math.max(common, heap.used());
        commonRaisedAt = Long.MAX_VALUE; // the next observation learns the number
    }

    /** Says that these threads keep the collector busy. */
    void stepBack(int running, long now) {
        trustedSince = now;
        trusted = Math.min(trusted, Math.max(1, running / 2));
        forget();
    }

    /** Says that the collector is not busy. After a while the trusted limit doubles again, since the cause may have passed. */
    void relax(long now) {
        if (now - trustedSince >= RELAXING_NANOS) {
            trusted = Math.min(trustedIn(heap.max()), 2 * trusted);
            trustedSince = now;
        }
    }

    /** The trusted threads that would fit even if each needed all that is in the heap now, garbage included. It needs no round. */
    int obviouslyFitting() {
        return (int) Math.min(trusted, usableOf(heap) / Math.max(1, heap.used()));
    }

    /**
     * Takes a reading. Returns whether the caller should collect the heap, because dead objects may be keeping threads out.
     *
     * @param running the threads that have begun their work
     * @param wanted the threads that would run if there were no limit
     * @param grantedBytes what the engine's account has granted, which does not grow with the number of threads
     */
    boolean observe(long now, int running, int wanted, long grantedBytes) {
        long collections = heap.collections();
        notePeak(now, collections);
        if (running > threads || running == 0) {
            beginRound(now, running, collections);
        }
        granted = Math.max(granted, grantedBytes);
        if (collections - collectionsBefore < COLLECTIONS_PER_ROUND && now - roundBegan < MAX_ROUND_NANOS) {
            return false;
        }
        long retained = Math.max(peak, earlierPeak);
        long perThread = Math.max(LEAST_BYTES, (retained - common - granted) / threads);
        long fitting = Math.max(0, usableOf(heap) - retained) / perThread;
        proven = threads + (int) Math.min(fitting, Math.max(LEAST_STEP, threads / 2));
        beginRound(now, running, collections);
        return wanted > proven && fitting < LEAST_STEP && now - nextCollection >= 0;
    }

    private void notePeak(long now, long collections) {
        long retained = heap.retained();
        if (now - peakSince >= PEAK_NANOS) {
            earlierPeak = peak;
            peak = 0;
            peakSince = now;
        }
        peak = Math.max(peak, retained);
        commonRaisedAt = Math.min(commonRaisedAt, collections);
        if (collections > commonRaisedAt) {
            common = Math.min(common, retained);
        }
    }

    private void beginRound(long now, int running, long collections) {
        threads = running;
        roundBegan = now;
        collectionsBefore = collections;
        granted = 0;
    }

    /** Says that the caller has collected the heap. One reading might fall between two groups, so the next round takes its full time. */
    void collected(long began, long now) {
        collectionPause = Math.max(2 * collectionPause, Math.max(PEAK_NANOS, PAUSE_PER_COLLECTION * (now - began)));
        nextCollection = now + collectionPause;
        peak = 0;
        earlierPeak = 0;
        peakSince = now;
        beginRound(now, threads, Long.MAX_VALUE);
    }
}

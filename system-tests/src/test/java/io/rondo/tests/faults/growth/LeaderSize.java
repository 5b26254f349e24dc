package io.rondo.tests.faults.growth;

import java.util.Locale;

/**
 * The size of a leader at one moment.
 *
 * @param after the work done before
 * @param heap bytes in use after a full collection
 * @param snapshots bytes of the leader's snapshot
 * @param recoveryNanos time until a successor has the same state
 */
record LeaderSize(String after, long heap, long snapshots, long recoveryNanos) {
    static final String HEAD = """
            | After | Heap | Snapshot | Recovery |
            |---|---|---|---|
            """;

    /** Bytes of live objects on the heap. */
    static long heapInUse() {
        for (int i = 0; i < 3; i++) { // objects with finalizers need a second collection
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    String row() {
        return String.format(
                Locale.ROOT,
                "| %s | %.1f MB | %,d KB | %,d ms |%n",
                after,
                heap / 1e6,
                (snapshots + 999) / 1_000,
                recoveryNanos / 1_000_000);
    }
}

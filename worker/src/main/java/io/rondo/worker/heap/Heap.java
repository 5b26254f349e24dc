package io.rondo.worker.heap;

/** What the {@link HeapGate} can learn of a heap, in bytes, and do to it. For one thread, except for the first two methods. */
interface Heap {
    long max();

    /** All objects, dead or alive. It is the only reading that costs nothing, even the first time. */
    long used();

    /** The objects that have survived a collection. Some may have died since. */
    long retained();

    long collections();

    /** How long all collections have stopped the program. */
    long pausedMillis();

    /** Collects the whole heap, so that {@link #retained} counts no dead object. */
    void collect();
}

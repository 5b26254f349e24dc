package io.rondo.engine.recorded.aggregate;

/** A mutable partial result. User code never sees it, so a fold may keep and change it without a copy. */
public interface Accumulator {
    /** The bytes of a small object and the header of its array. */
    int OVERHEAD = 48;

    /** The bytes that it is known to take in the heap. Asked after each fold of a merge, so it must be quick. */
    default long memory() {
        return 0;
    }

    /** Whether that is all of its memory, so that it need not be encoded to be weighed. */
    default boolean knowsMemory() {
        return false;
    }
}

package io.rondo.worker.heap;

/** Stands for the attempts of one stage in one process, and remembers how many threads they can bear in their heap. */
public final class StageLimit {
    /** The monitor of the {@link HeapGate} guards it. */
    int threads;

    /** Whether an attempt has run out of memory. The same monitor guards it. */
    boolean starved;

    /** The most bytes that an attempt's buffers have needed, or -1 until one has worked. The same monitor guards it. */
    long buffers = -1;

    /** @param threads the most that may run while an attempt of the stage does, its own included */
    public StageLimit(int threads) {
        this.threads = threads;
    }
}

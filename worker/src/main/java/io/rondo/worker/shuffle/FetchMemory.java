package io.rondo.worker.shuffle;

import io.rondo.engine.executed.resources.WorkerMemory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory for fetched segments, as a part of an attempt's memory. It is small while maps run, since they need memory
 * too. Thread-safe.
 */
final class FetchMemory {
    private final WorkerMemory.Share share;
    private final AtomicLong early;
    private volatile boolean mapsDone;

    /** @param early how many bytes may be taken while maps run */
    FetchMemory(WorkerMemory.Share share, long early) {
        this.share = share;
        this.early = new AtomicLong(early);
    }

    /** Allows all of the attempt's memory from now on. */
    void mapsDone() {
        mapsDone = true;
    }

    /** Takes memory. Returns false, and takes none, if there is not enough. */
    boolean acquire(long bytes) {
        boolean allowed = early.addAndGet(-bytes) >= 0 || mapsDone;
        if (allowed && share.acquire(bytes)) {
            return true;
        }
        early.addAndGet(bytes);
        return false;
    }

    void release(long bytes) {
        early.addAndGet(bytes);
        share.release(bytes);
    }
}

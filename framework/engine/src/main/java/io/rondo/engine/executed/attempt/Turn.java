package io.rondo.engine.executed.attempt;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** An attempt's right to use its job's static scratch objects, which one attempt in a process has at a time. For one thread. */
final class Turn implements AutoCloseable {
    /** Null if the attempt uses none. */
    private final Semaphore ofJob;

    private final AttemptState attempt;
    private boolean held;

    Turn(Semaphore ofJob, AttemptState attempt) {
        this.ofJob = ofJob;
        this.attempt = attempt;
    }

    /** Waits for it. That counts as progress, so the attempt is not taken for hung. */
    void take() throws InterruptedException {
        while (ofJob != null && !held) {
            attempt.checkCancelled();
            held = ofJob.tryAcquire(100, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns whether the attempt had it. */
    boolean giveUp() {
        boolean had = held;
        held = false;
        if (had) {
            ofJob.release();
        }
        return had;
    }

    @Override
    public void close() {
        giveUp();
    }
}

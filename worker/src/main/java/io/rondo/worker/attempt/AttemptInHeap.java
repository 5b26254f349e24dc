package io.rondo.worker.attempt;

import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.plan.cores.IdleCores;
import io.rondo.worker.heap.HeapGate;
import java.util.function.Function;

/** Shows a task's attempt to the {@link HeapGate}, and keeps what the gate has done to it. Thread-safe. */
final class AttemptInHeap implements HeapGate.Tenant {
    private final RunningAttempt attempt;
    private final Function<Throwable, Report.Failed> reports;

    // These are null until the attempt has them.
    private volatile HeapGate.Pass pass;
    private volatile IdleCores cores;
    private volatile OutOfMemoryError eviction;

    /** @param reports words a failure of the attempt */
    AttemptInHeap(RunningAttempt attempt, Function<Throwable, Report.Failed> reports) {
        this.attempt = attempt;
        this.reports = reports;
    }

    /** Waits until the heap has room for the attempt, and opens its pool of lent threads. For the attempt's thread. */
    IdleCores enter(HeapGate.Pass place) throws InterruptedException {
        pass = place;
        place.await();
        attempt.timer().restart();
        cores = IdleCores.open(place::lentCores, System::nanoTime);
        return cores;
    }

    HeapGate.Pass pass() {
        return pass;
    }

    /** What has really ended the attempt. An evicted one throws whatever its code makes of an interrupt. */
    Throwable causeOf(Throwable failure) {
        return eviction == null ? failure : eviction;
    }

    /** Says that the attempt has run out of memory. Returns whether its task should be repeated with fewer threads beside it. */
    boolean makeRoom() {
        return pass != null && pass.makeRoom();
    }

    /** Leaves the place to the next task. */
    void leave() {
        if (pass != null) {
            pass.close();
        }
    }

    @Override
    public long steps() {
        return attempt.steps();
    }

    @Override
    public int lentCores() {
        return attempt.lentCores();
    }

    @Override
    public int lentThreads() {
        return cores == null ? 0 : cores.startedThreads();
    }

    @Override
    public boolean cancelled() {
        return attempt.cancelled();
    }

    @Override
    public void checkCancelled() {
        attempt.checkCancelled();
    }

    @Override
    public void evict(OutOfMemoryError cause) {
        eviction = cause;
        attempt.cancel();
    }

    @Override
    public void abandon() {
        attempt.failAsHung(reports.apply(eviction));
    }
}

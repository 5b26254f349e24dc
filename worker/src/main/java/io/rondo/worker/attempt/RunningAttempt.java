package io.rondo.worker.attempt;

import io.rondo.base.error.RondoException;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The state of an attempt from its assignment to its end. It can be cancelled at any time, even before it starts. It
 * reports its progress at most once a second.
 */
public final class RunningAttempt {
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AttemptId id;
    private final Consumer<Report> reports;
    private final InputPosition position = new InputPosition();
    private final AttemptTimer timer = new AttemptTimer();
    private volatile boolean cancelled;
    /** The first refusal of a call by another thread than the attempt's. */
    private volatile RondoException misuse;

    private volatile LongSupplier read = () -> 0;
    private volatile Optional<AttemptProbe> probe = Optional.empty();

    /** Null unless the attempt runs, since its thread may then work for another user. */
    private Supplier<CompletableFuture<TaskStack>> stacks;

    private Runnable stop;
    private long lastReport = System.nanoTime();
    /** Not volatile, since it changes for every record; other threads may read an old value. */
    private long steps;

    /**
     * @param reports receives the reports while the attempt runs. The end is returned by the method that runs the
     *     attempt; only the end of an attempt that hangs is reported here.
     */
    public RunningAttempt(AttemptId id, Consumer<Report> reports) {
        this.id = id;
        this.reports = reports;
    }

    public AttemptId id() {
        return id;
    }

    /**
     * Where in its input the attempt is. Any thread may read it; it is exact only while the attempt's thread stands
     * still.
     */
    public InputPosition position() {
        return position;
    }

    /** Measures the attempt's time; for the attempt's thread. */
    AttemptTimer timer() {
        return timer;
    }

    /** The timer's counters; for the attempt's thread. */
    Map<String, Long> times() {
        Map<String, Long> counters = new TreeMap<>();
        timer.count(id.kind() == StageKind.MAP ? "map" : "reduce", counters);
        return counters;
    }

    /**
     * Measures the attempt, which the calling thread is about to run. A run without a cluster does not, since nobody could
     * look, and the JVM's management classes take time to load.
     */
    public void measure() {
        AttemptProbe own = new AttemptProbe();
        probe = Optional.of(own);
        stacksFrom(() -> CompletableFuture.completedFuture(own.stack(id).orElseGet(() -> TaskStack.notRunning(id))));
    }

    Optional<AttemptProbe> probe() {
        return probe;
    }

    /** The report with the measurements, if there are any. */
    Report measured(Report report) {
        return probe.map(own -> own.addTo(report)).orElse(report);
    }

    /** @param source must not block */
    public synchronized void stacksFrom(Supplier<CompletableFuture<TaskStack>> source) {
        stacks = source;
    }

    /** What the attempt does now. It does not complete if the attempt's process does not answer. */
    public synchronized CompletableFuture<TaskStack> stack() {
        return stacks == null ? CompletableFuture.completedFuture(TaskStack.notRunning(id)) : stacks.get();
    }

    /** Passes on a report of the running attempt. */
    public void report(Report report) {
        reports.accept(report);
    }

    /** Starts the attempt. Throws if it was cancelled before. */
    public synchronized void begin(Runnable howToStop) {
        checkCancelled();
        stop = howToStop;
        timer.restart();
    }

    /** Marks the attempt as ended, so that {@link #cancel} no longer interrupts its thread. */
    public synchronized void end() {
        stop = null;
        stacks = null;
    }

    /** Cancels the attempt; its results are ignored from now on. Repeatable. */
    public synchronized void cancel() {
        cancelled = true;
        if (stop != null) {
            stop.run();
        }
    }

    public boolean cancelled() {
        return cancelled;
    }

    /**
     * Throws if the attempt was cancelled, or another thread did what only the attempt's may do. Called whenever user
     * code emits, so that code which ignores interrupts ends too.
     */
    void checkCancelled() {
        steps++;
        if (cancelled) {
            throw new CancellationException("the attempt was cancelled");
        }
        checkThreads();
    }

    /** Throws the refusal of a call by another thread, if there was one, even if that thread caught it. */
    void checkThreads() {
        if (misuse != null) {
            throw misuse;
        }
    }

    /**
     * Refuses a call by another thread than the attempt's, and fails the attempt at its next step.
     *
     * @param did what the thread did, as a clause
     */
    void refuseThread(String code, String did) {
        RondoException refused = RondoException.user(
                code,
                "The thread " + Thread.currentThread().getName() + " " + did
                        + ", and only the task's own may do that. Let other threads hand their results to it.");
        if (misuse == null) {
            misuse = refused;
        }
        throw refused;
    }

    /** A number that grows as long as the attempt does something. */
    long steps() {
        return steps + position.changes() + read.getAsLong();
    }

    /**
     * Counts the records that the attempt reads as steps too, since it may stay within one group for long. Other
     * threads may read an old value.
     */
    void reads(LongSupplier records) {
        read = records;
    }

    /** Reports that the attempt hangs, and cancels it. Does not wait until its thread stops. */
    void failAsHung(Report.Failed failed) {
        reports.accept(failed);
        cancel();
    }

    /** Reports the progress to the master, at most once a second. */
    void reportProgress(double fraction, Supplier<Map<String, Long>> counters) {
        checkCancelled();
        long now = System.nanoTime();
        if (now - lastReport >= REPORT_INTERVAL_NANOS) {
            lastReport = now;
            reports.accept(measured(new Report.Progress(id, Math.max(0, Math.min(1, fraction)), counters.get())));
        }
    }
}

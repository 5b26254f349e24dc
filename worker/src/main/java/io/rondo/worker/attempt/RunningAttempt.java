package io.rondo.worker.attempt;

import io.rondo.engine.executed.attempt.AttemptState;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The state of an attempt from its assignment to its end. It can be cancelled at any time, even before it starts. It
 * reports its progress when {@link ProgressTimeout} asks.
 */
public final class RunningAttempt extends AttemptState {

    private final AttemptId id;
    private final Consumer<Report> reports;
    private final BooleanSupplier killedByHost;
    private volatile Optional<AttemptProbe> probe = Optional.empty();

    /** Null unless the attempt runs, since its thread may then work for another user. */
    private Supplier<CompletableFuture<TaskStack>> stacks;

    private volatile boolean waiting;
    private volatile Runnable waitingChanged = () -> {};

    private Runnable stop;

    /** The last report, of the attempt's thread or of the one that watches it. If they race, the next report corrects it. */
    private volatile Report.Progress progress;

    /**
     * @param reports receives the reports while the attempt runs. The end is returned by the method that runs the
     *     attempt; only the end of an attempt that hangs is reported here.
     */
    public RunningAttempt(AttemptId id, Consumer<Report> reports) {
        this(id, reports, () -> false);
    }

    /** @param killedByHost whether a system that runs the attempt, and that stops it by an interrupt, has done so */
    public RunningAttempt(AttemptId id, Consumer<Report> reports, BooleanSupplier killedByHost) {
        this.killedByHost = killedByHost;
        this.id = id;
        this.reports = reports;
        this.progress = new Report.Progress(id, 0, Map.of());
    }

    public AttemptId id() {
        return id;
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

    /** Says whether the attempt waits for what other tasks make, and so leaves its core to them. */
    public void setWaiting(boolean waits) {
        waiting = waits;
        waitingChanged.run();
    }

    public boolean isWaiting() {
        return waiting;
    }

    /** @param listener runs on the thread that calls {@link #setWaiting} */
    public void whenWaitingChanges(Runnable listener) {
        waitingChanged = listener;
    }

    /** Passes on a report of the running attempt. */
    public void report(Report report) {
        reports.accept(report);
    }

    /** Starts the attempt. Throws if it was cancelled before. */
    public synchronized void begin(Runnable howToStop) {
        checkCancelled();
        stop = howToStop;
        timer().restart();
    }

    /** Marks the attempt as ended, so that {@link #cancel} no longer interrupts its thread. */
    public synchronized void end() {
        stop = null;
        stacks = null;
    }

    @Override
    public synchronized void cancel() {
        super.cancel();
        if (stop != null) {
            stop.run();
        }
    }

    @Override
    protected void cancelIfHostHas() {
        if (killedByHost.getAsBoolean()) {
            cancel();
        }
    }

    @Override
    protected void lostRecord(String warning) {
        super.lostRecord(warning);
        reports.accept(new Report.LateRecord(id, warning));
    }

    /** Reports that the attempt hangs, and cancels it. Does not wait until its thread stops. */
    void failAsHung(Report.Failed failed) {
        reports.accept(failed);
        cancel();
    }

    /** Has the progress reported, by the attempt's thread or else as an estimate. For the thread that watches it. */
    void refreshProgress() {
        Optional<Estimate> estimate = askForProgress();
        Report.Progress last = progress;
        if (estimate.isPresent()
                && !waiting
                && estimate.get().records()
                        > last.counters().getOrDefault(estimate.get().counter(), 0L)) {
            Map<String, Long> counters = new TreeMap<>(last.counters());
            counters.put(estimate.get().counter(), estimate.get().records());
            send(new Report.Progress(
                    id, Math.max(last.fraction(), Math.min(1, estimate.get().fraction())), counters));
        }
    }

    @Override
    protected void reportAsked(double fraction, Map<String, Long> counters) {
        send((Report.Progress) measured(new Report.Progress(id, fraction, counters)));
    }

    private void send(Report.Progress report) {
        progress = report;
        reports.accept(report);
    }

    @Override
    protected void reportNow(double fraction, Map<String, Long> counters) {
        send(new Report.Progress(id, fraction, counters));
    }

    @Override
    protected String describe(Throwable failure) {
        return FailureReports.describe(failure);
    }
}

package io.rondo.engine.executed.attempt;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.Excerpt;
import io.rondo.engine.data.disk.Interrupts;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.resources.AttemptTimer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Where an attempt is, how it spends its time, and whether it may go on. An engine that shows attempts to people extends
 * it. For the attempt's thread, unless a method says otherwise.
 */
public class AttemptState {
    /** The highest progress of an attempt that still fetches its partition. */
    public static final double FETCHING = 0.4;

    public static final String EMITTED_ELSEWHERE = "emitted-elsewhere";

    static final Supplier<Optional<Estimate>> NO_ESTIMATE = Optional::empty;

    private static final int MAX_THREAD_NAME = 100;

    /** A core counts as idle after this time. A shorter gap lies between two tasks of its slot. */
    private static final long SETTLING_NANOS = 50_000_000;

    private final InputPosition position = new InputPosition();
    private final AttemptTimer timer = new AttemptTimer();
    private volatile boolean cancelled;
    /**
     * The phases of a task's attempt, in their only order. An attempt that fails stays in its phase.
     *
     * <pre>
     * phase       begins when                         a record of the attempt's thread   a record of another thread
     * NEW         it is assigned
     * RUNNING     its thread takes it                 is written                         fails the attempt
     * CLEANED_UP  each step's cleanup has returned    fails the attempt                  fails the attempt
     * SUCCEEDED   the user's objects are closed       fails the job                      fails the job
     * </pre>
     */
    enum Phase {
        NEW,
        RUNNING,
        CLEANED_UP,
        SUCCEEDED
    }

    /** Guards changes of the next three fields, so that each refusal either fails the attempt or comes after its success. */
    private final Object phases = new Object();

    private volatile Phase phase = Phase.NEW;

    /** The first refusal of a call that came from another thread, or too late. */
    private volatile RondoException misuse;

    private boolean warned;

    /** Null until it runs. Another thread may see an old value, which is not that thread either. */
    private Thread thread;

    private volatile LongSupplier read = () -> 0;

    /** Set by the thread that watches the attempt, and cleared by the attempt's own when it reports. */
    private volatile boolean progressDue;

    private volatile Supplier<Optional<Estimate>> estimates = NO_ESTIMATE;
    private volatile Loan loan = new Loan(0, 0, System.nanoTime(), 0);

    /** Not volatile, since it changes for every record; other threads may read an old value. */
    private long steps;

    /**
     * Where in its input the attempt is. Any thread may read it; it is exact only while the attempt's thread stands
     * still.
     */
    public final InputPosition position() {
        return position;
    }

    public final AttemptTimer timer() {
        return timer;
    }

    /**
     * The idle cores that the attempt may use.
     *
     * @param before the cores that it had until {@code since}
     * @param nanosBefore how long it had any until then
     */
    private record Loan(int cores, int before, long since, long nanosBefore) {}

    /** Sets the number of idle cores that the attempt may use besides its own. For one thread at a time. */
    public final void lend(int cores) {
        if (cores != loan.cores()) {
            loan = new Loan(cores, lentCores(), System.nanoTime(), nanosWithIdleCores());
        }
    }

    /** The last argument of {@link #lend}. For any thread. */
    public final int offeredCores() {
        return loan.cores();
    }

    /** The cores that the attempt may use now. For any thread. */
    public final int lentCores() {
        Loan now = loan;
        return now.cores() > now.before() && System.nanoTime() - now.since() < SETTLING_NANOS
                ? now.before()
                : now.cores();
    }

    final long nanosWithIdleCores() {
        Loan now = loan;
        return now.nanosBefore() + (now.cores() > 0 ? System.nanoTime() - now.since() : 0);
    }

    /** Cancels the attempt; its results are ignored from now on. Repeatable, and for any thread. */
    public void cancel() {
        cancelled = true;
    }

    /** For any thread. */
    public final boolean cancelled() {
        return cancelled;
    }

    /**
     * Throws if the attempt was cancelled, or another thread did what only the attempt's may do. Called whenever user
     * code emits, so that code which ignores interrupts ends too.
     */
    public final void checkCancelled() {
        steps++;
        dropForeignInterrupt();
        if (cancelled) {
            throw new CancellationException("the attempt was cancelled");
        }
        checkThreads();
    }

    /**
     * Clears an interrupt that the job's code has left on the attempt's thread, since it would close the engine's files and end its
     * waits. Rondo cancels an attempt before it interrupts it, so its own interrupts stay.
     */
    public final void dropForeignInterrupt() {
        if (Thread.currentThread() == thread && Thread.interrupted()) {
            cancelIfHostHas();
            Interrupts.restore(cancelled);
        }
    }

    /** Called after an interrupt. An engine whose host stops attempts by interrupts alone, as Spark does, may cancel the attempt now. */
    protected void cancelIfHostHas() {}

    /** Begins the next phase. Throws instead if a call has been refused. */
    @SuppressWarnings("EnumOrdinal") // the phases are declared in their order
    final void enter(Phase next) {
        synchronized (phases) {
            checkThreads();
            if (next.ordinal() != phase.ordinal() + 1) {
                throw new IllegalStateException("An attempt that is " + phase + " cannot become " + next);
            }
            thread = next == Phase.SUCCEEDED ? null : Thread.currentThread();
            phase = next;
        }
    }

    /** For any thread. */
    final boolean isCleanedUp() {
        return phase == Phase.CLEANED_UP || phase == Phase.SUCCEEDED;
    }

    /** Throws the refusal of a call by another thread, if there was one, even if that thread caught it. */
    public final void checkThreads() {
        if (misuse != null) {
            throw misuse;
        }
    }

    /**
     * Refuses a call by another thread than the attempt's, and fails the attempt at its next step.
     *
     * @param did what the thread did, as a clause
     */
    final void refuseThread(String code, String did) {
        refuse(RondoException.user(
                code,
                "The thread " + Thread.currentThread().getName() + " " + did
                        + ", and only the task's own may do that. Let other threads hand their results to it."));
    }

    /** Refuses a record that comes after its step's {@code cleanup}. For any thread. */
    final void refuseLateRecord() {
        if (Thread.currentThread() != thread) {
            refuseThread(EMITTED_ELSEWHERE, "emitted a record");
        }
        refuse(RondoException.user(
                "emitted-after-cleanup",
                "A record was emitted after cleanup, when its task takes no more records. Emit the last ones from cleanup,"
                        + " and only release resources in close."));
    }

    private void refuse(RondoException refusal) {
        boolean warns;
        synchronized (phases) {
            misuse = misuse == null ? refusal : misuse;
            warns = phase == Phase.SUCCEEDED && !warned && refusal.code().equals(EMITTED_ELSEWHERE);
            warned |= warns;
        }
        if (warns) {
            lostRecord("The thread " + Excerpt.shortened(Thread.currentThread().getName(), MAX_THREAD_NAME)
                    + " emitted a record after its task had ended, so that record is lost. Wait for your threads in cleanup,"
                    + " and emit their results there.");
        }
        throw refusal;
    }

    /** Tells of a record that has come after the attempt's success. The engine fails the job unless it has committed. Called at most once, on any thread. */
    protected void lostRecord(String warning) {
        Warnings.give(warning);
    }

    /** A number that grows as long as the attempt does something. For any thread. */
    public final long steps() {
        return steps + position.changes() + read.getAsLong();
    }

    /**
     * Counts the records that the attempt reads as steps too, since it may stay within one group for long. Other
     * threads may read an old value.
     */
    final void reads(LongSupplier records) {
        read = records;
    }

    /**
     * How far an attempt is, as another thread sees it.
     *
     * @param counter the name of the counter of its input's records
     */
    public record Estimate(double fraction, String counter, long records) {}

    /** @param source for any thread; it reads fields without a lock, so it may be a little off, or throw */
    final void estimatesBy(Supplier<Optional<Estimate>> source) {
        estimates = source;
    }

    /**
     * Asks the attempt's thread to report its progress after its present record, so that no loop has to read the clock.
     * For one other thread.
     *
     * @return an estimate if the last call is still unanswered, as in the midst of a slow batch or a large group
     */
    public final Optional<Estimate> askForProgress() {
        boolean unanswered = progressDue;
        progressDue = true;
        try {
            return unanswered ? estimates.get() : Optional.empty();
        } catch (RuntimeException e) {
            return Optional.empty(); // the attempt has moved on meanwhile
        }
    }

    final boolean isProgressDue() {
        return progressDue;
    }

    /** Called often, with the part of the work that is done. Throws as {@link #checkCancelled} does. */
    public final void reportProgress(double fraction, Supplier<Map<String, Long>> counters) {
        checkCancelled();
        if (progressDue) {
            progressDue = false;
            reportAsked(Math.max(0, Math.min(1, fraction)), counters.get());
        }
    }

    /** Takes the answer to {@link #askForProgress}, on the attempt's thread. */
    protected void reportAsked(double fraction, Map<String, Long> counters) {}

    /** Takes the progress of a task that reads and counts by itself, on any thread. */
    protected void reportNow(double fraction, Map<String, Long> counters) {}

    /** An exception of the user's code, as a message quotes it. */
    protected String describe(Throwable failure) {
        return failure.getClass().getName();
    }
}

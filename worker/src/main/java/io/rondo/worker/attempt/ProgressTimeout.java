package io.rondo.worker.attempt;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.time.Clock;
import io.rondo.engine.recorded.pipe.RunningCommand;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.plan.cores.IdleCores;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks attempts for their progress once a second. Fails those that do nothing for too long, like Hadoop's {@code mapreduce.task.timeout}: they neither read nor
 * write a record nor call {@code TaskContext.progress()}. The thread of such an attempt is interrupted.
 */
final class ProgressTimeout implements AutoCloseable {
    private static final long CHECK_MILLIS = 500;
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Clock clock;
    private final Map<RunningAttempt, Watched> all = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("progress-watch"));

    /** The fields that are not final belong to the timer's thread. */
    private static final class Watched {
        private final Thread thread;
        private final Duration limit;
        private final Supplier<String> log;
        private long steps;
        private long since;
        private long asked;

        Watched(Thread thread, Duration limit, Supplier<String> log, long now) {
            this.thread = thread;
            this.limit = limit;
            this.log = log;
            this.since = now;
            this.asked = now;
        }
    }

    ProgressTimeout(Clock clock) {
        this.clock = clock;
        timer.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::check), CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Watches an attempt that the calling thread runs.
     *
     * @param limit zero for no limit
     * @param log returns the last lines that the attempt printed
     */
    void enter(RunningAttempt attempt, Duration limit, Supplier<String> log) {
        all.put(attempt, new Watched(Thread.currentThread(), limit, log, clock.nanos()));
    }

    void leave(RunningAttempt attempt) {
        all.remove(attempt);
    }

    /** Checks every attempt once. */
    void check() {
        long now = clock.nanos();
        all.forEach((attempt, watched) -> {
            if (now - watched.asked >= REPORT_NANOS) {
                watched.asked = now;
                attempt.refreshProgress();
            }
            long steps = attempt.steps();
            if (watched.limit.isZero() || steps != watched.steps || BoundedWait.occupies(watched.thread)) {
                watched.steps = steps;
                watched.since = now;
            } else if (now - watched.since > watched.limit.toNanos() && all.remove(attempt, watched)) {
                attempt.failAsHung(report(attempt, watched));
            }
        });
    }

    private static Report.Failed report(RunningAttempt attempt, Watched watched) {
        String message = "The task has done nothing for " + watched.limit.toSeconds() + " s: "
                + RunningCommand.awaitedBy(watched.thread)
                        .map(command -> "its command has read and written nothing. If that is meant, raise"
                                + " rondo.task-timeout, or let it print reporter:status:TEXT to standard error. "
                                + command)
                        .orElseGet(
                                () -> "it has read and written no record and has not called TaskContext.progress(). If"
                                        + " that is meant, raise rondo.task-timeout. It is"
                                        + FailureReports.currentFrames(IdleCores.workingFor(watched.thread)
                                                .getStackTrace()));
        return new Report.Failed(
                attempt.id(),
                ErrorKind.RETRYABLE,
                ErrorCode.TASK_TIMEOUT.text(),
                message,
                attempt.position().toString(),
                watched.log.get());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

package io.rondo.worker.attempt;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.lifecycle.FullHeap;
import io.rondo.base.time.Clock;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.executed.attempt.UserCode;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.plan.cores.IdleCores;
import io.rondo.worker.heap.HeapGate;
import io.rondo.worker.log.AttemptOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/** Runs attempts of users' code and turns every outcome into a report. */
public final class Attempts implements AutoCloseable {
    private final AttemptServices environment;
    private final FailureReports failures;
    private final ProgressTimeout timeouts = new ProgressTimeout(Clock.SYSTEM);

    public Attempts(AttemptServices environment) {
        this.environment = environment;
        this.failures = new FailureReports(environment.memoryAdvice());
    }

    /** Returns a job's code; fetches it if necessary. */
    @FunctionalInterface
    public interface CodeSource {
        JobCode get() throws IOException;
    }

    /**
     * Runs a task or a sink's step on the calling thread until it ends. Catches everything, errors too, since a job
     * whose attempt ended without a report would wait forever.
     *
     * @param limit how long an attempt may do nothing before it has failed; zero for no limit
     * @param log returns the last lines that the attempt printed
     */
    public Report run(
            Assignment assignment, CodeSource source, RunningAttempt attempt, Duration limit, Supplier<String> log) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        AttemptInHeap inHeap = new AttemptInHeap(attempt, cause -> failures.report(attempt, cause, log.get()));
        FullHeap fullHeap = new FullHeap();
        JobStorages.Use storages = JobStorages.use(uri -> environment.storages().of(uri));
        try (storages) {
            attempt.begin(thread::interrupt);
            timeouts.enter(attempt, limit, log);
            return assignment instanceof Assignment.RunOutput step && environment instanceof AttemptEnvironment ofWorker
                    ? SinkStep.run(step, source.get(), ofWorker)
                    : runTask(attempt, source.get(), inHeap);
        } catch (Exception | Error e) {
            attempt.cancelIfHostHas();
            Throwable cause = inHeap.causeOf(e);
            boolean crowdedOut = FullHeap.hasCaused(cause) && inHeap.makeRoom();
            while (true) {
                try {
                    return crowdedOut
                            ? crowdedOut(attempt.id(), environment.memoryAdvice())
                            : failure(attempt, cause, log);
                } catch (OutOfMemoryError ofOtherTasks) {
                    fullHeap.pauseOrThrow(ofOtherTasks);
                }
            }
        } finally {
            inHeap.leave();
            timeouts.leave(attempt);
            attempt.end();
            thread.setContextClassLoader(before);
        }
    }

    /** The report of an attempt that has run out of memory beside others. Its kind tells the master to count no failure. */
    public static Report.Failed crowdedOut(AttemptId id, String memoryAdvice) {
        return new Report.Failed(
                id,
                ErrorKind.RETRYABLE,
                ErrorCode.OUT_OF_MEMORY.text(),
                "The heap was full while several tasks or threads ran in it, so fewer will run at once. To run more, load large tables with"
                        + " TaskContext.shared, or " + memoryAdvice + ".",
                "",
                "");
    }

    private Report.Failed failure(RunningAttempt attempt, Throwable cause, Supplier<String> log) {
        Report.Failed failed = failures.report(attempt, cause, log.get());
        if (failed.kind() != ErrorKind.RETRYABLE && !attempt.cancelled()) {
            AttemptOutput.addTrace(cause instanceof UserCode.Failed ? cause.getCause() : cause);
        }
        return failed;
    }

    private Report runTask(RunningAttempt attempt, JobCode code, AttemptInHeap inHeap) throws Exception {
        IdleCores cores = inHeap.enter(
                HeapGate.ofProcess().join(inHeap, code.limitOf(attempt.id().stage()), environment.memory()));
        try (cores;
                TaskClasses.Lease classes = code.lease()) {
            Report report = new WorkerAttempt(attempt, code, classes, environment, inHeap.pass()).run();
            classes.succeeded();
            return attempt.measured(report);
        } finally {
            if (attempt.probe().isPresent()) { // a lambda might not be linked with a full heap
                attempt.probe().get().release();
            }
        }
    }

    /** Stops the progress timeout. */
    @Override
    public void close() {
        timeouts.close();
    }
}

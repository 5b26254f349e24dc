package io.rondo.worker.attempt;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.time.Clock;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.executed.attempt.UserCode;
import io.rondo.jobmaster.client.protocol.Replanning;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.plan.cores.IdleCores;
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
        JobStorages.Use storages = JobStorages.use(uri -> environment.storages().of(uri));
        try (storages) {
            attempt.begin(thread::interrupt);
            timeouts.enter(attempt, limit, log);
            return assignment instanceof Assignment.RunOutput step && environment instanceof AttemptEnvironment ofWorker
                    ? SinkStep.run(step, source.get(), ofWorker)
                    : runTask(attempt, source.get());
        } catch (Exception | Error e) {
            Report.Failed failed = failures.report(attempt, e, log.get());
            if (failed.kind() != ErrorKind.RETRYABLE && !attempt.cancelled()) {
                AttemptOutput.addTrace(e instanceof UserCode.Failed ? e.getCause() : e);
            }
            return failed;
        } finally {
            timeouts.leave(attempt);
            attempt.end();
            thread.setContextClassLoader(before);
        }
    }

    private Report runTask(RunningAttempt attempt, JobCode code) throws Exception {
        if (attempt.id().stage() == Replanning.STAGE) {
            return EarlierJobs.replan(attempt.id(), code);
        }
        IdleCores cores = IdleCores.open(attempt::lentCores, System::nanoTime);
        try (cores;
                TaskClasses.Lease classes = code.lease()) {
            Report report = new WorkerAttempt(attempt, code, classes, environment).run();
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

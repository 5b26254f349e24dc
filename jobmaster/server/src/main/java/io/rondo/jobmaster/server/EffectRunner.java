package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.coordination.Term;
import io.rondo.jobmaster.client.protocol.ExternalDecisions;
import io.rondo.jobmaster.server.core.FinishedJob;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobEffect;
import io.rondo.jobmaster.server.core.StoreJob;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the effects that need the store, outside the core's thread, and gives their results to the core. Thread-safe. */
final class EffectRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EffectRunner.class);
    private static final long RETRY_MILLIS = 500;

    /** How long to wait after a job could not be written to the history. */
    private static final long HISTORY_RETRY_MILLIS = 10_000;

    private static final int STORE_THREADS = 256;
    private static final int HISTORY_THREADS = 4;

    private final PerJobExecutor storeWork = new PerJobExecutor("jobmaster-store", STORE_THREADS);

    /** Many jobs are due for the history at once, and nobody waits for them. Their other work has ended. */
    private final PerJobExecutor historyWork = new PerJobExecutor("jobmaster-history", HISTORY_THREADS);

    private final Set<RequestedEffect> runningEffects = ConcurrentHashMap.newKeySet();
    private final StoreEffects storeEffects;
    private final Optional<ExternalDecisions> decisions;
    private final JobHistory history;
    private final ScheduledExecutorService timer;
    private final Questions core;
    private final Consumer<JobCommand> results;

    /** Asks the core, and waits for its reply. */
    interface Questions {
        <T> T await(JobCommand command, Class<T> type);
    }

    /** An effect, and the term that asked for it. */
    private record RequestedEffect(long epoch, JobEffect.OnStore effect) {
        /** Written out, since the JVM takes milliseconds to link those of a record, and every start needs these. */
        @Override
        public boolean equals(Object other) {
            return other instanceof RequestedEffect that
                    && epoch == that.epoch
                    && effect.getClass() == that.effect.getClass()
                    && effect.job().equals(that.effect.job());
        }

        @Override
        public int hashCode() {
            return effect.job().hashCode();
        }
    }

    EffectRunner(
            StoreEffects storeEffects,
            Optional<ExternalDecisions> decisions,
            JobHistory history,
            ScheduledExecutorService timer,
            Questions core,
            Consumer<JobCommand> results) {
        this.storeEffects = storeEffects;
        this.decisions = decisions;
        this.history = history;
        this.timer = timer;
        this.core = core;
        this.results = results;
    }

    /** Runs an effect unless it already runs, since the core requests it again and again until it is done. */
    void run(Term term, JobEffect.OnStore effect) {
        RequestedEffect requested = new RequestedEffect(term.epoch(), effect);
        if (runningEffects.add(requested)) {
            if (effect instanceof JobEffect.WriteHistory) {
                historyWork.run(effect.job(), () -> writeHistory(requested));
            } else {
                storeWork.run(effect.job(), () -> tryOnStore(term, requested));
            }
        }
    }

    /** After a failure the core requests this again, as long as the job is in memory. */
    private void writeHistory(RequestedEffect requested) {
        String job = requested.effect().job();
        try {
            history.write(core.await(new JobCommand.AskFinished(job), FinishedJob.class));
            storeEffects.forgetDecision(job);
            runningEffects.remove(requested);
            results.accept(new JobCommand.HistoryWritten(job));
        } catch (RuntimeException | Error e) {
            // A repeated request may come after the job was written and forgotten.
            if (!(e instanceof RondoException known && known.is(ErrorCode.NO_SUCH_JOB))) {
                LOG.info("{} is not in the history yet: {}", job, e.toString());
            }
            timer.schedule(() -> runningEffects.remove(requested), HISTORY_RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Repeats an effect after a passing failure while this process leads. After any other failure the effect is no
     * longer needed.
     */
    private void tryOnStore(Term term, RequestedEffect requested) {
        JobEffect.OnStore effect = requested.effect();
        try {
            Optional<JobCommand> result = onStore(term, effect);
            runningEffects.remove(requested);
            result.ifPresent(results);
        } catch (RondoException e) {
            if (e.kind() == ErrorKind.RETRYABLE && !term.isOver()) {
                LOG.info("{} failed and will be repeated: {}", effect, e.getMessage());
                timer.schedule(
                        () -> storeWork.run(effect.job(), () -> tryOnStore(term, requested)),
                        RETRY_MILLIS,
                        TimeUnit.MILLISECONDS);
            } else {
                LOG.debug("{} is no longer needed: {}", effect, e.getMessage());
                runningEffects.remove(requested);
            }
        } catch (RuntimeException | Error e) { // the job must not wait for ever
            runningEffects.remove(requested);
            if (!(effect instanceof JobEffect.ReadSplits)) {
                // without the job file, maps only run farther from their data
                results.accept(failed(effect, e));
            }
            LOG.error("{} failed", effect, e); // last, since a lack of memory may end this too
        }
    }

    private static JobCommand failed(JobEffect.OnStore effect, Throwable e) {
        return e instanceof OutOfMemoryError
                ? new JobCommand.StoreFailed(
                        effect.job(),
                        ErrorKind.INTERNAL,
                        ErrorCode.OUT_OF_MEMORY.text(),
                        "The jobmaster has too little memory for the job's outputs. Give it more with RONDO_HEAP_MB.")
                : new JobCommand.StoreFailed(effect.job(), ErrorKind.INTERNAL, "internal", effect + " failed: " + e);
    }

    private Optional<JobCommand> onStore(Term term, JobEffect.OnStore effect) {
        if (effect instanceof JobEffect.ForgetDecision) {
            LOG.warn("{} will not be in the history: more jobs ended than could be written", effect.job());
            storeEffects.forgetDecision(effect.job());
            return Optional.empty();
        }
        StoreJob job = core.await(new JobCommand.AskStoreJob(effect), StoreJob.class);
        if (effect instanceof JobEffect.ReadSplits) {
            return Optional.of(storeEffects.readSplits(job));
        }
        if (effect instanceof JobEffect.ReserveInStore) {
            return Optional.of(storeEffects.reserve(job));
        }
        if (effect instanceof JobEffect.PrepareInStore) {
            return Optional.of(storeEffects.prepare(job));
        }
        if (effect instanceof JobEffect.PublishInStore) {
            return Optional.of(storeEffects.publish(job, term));
        }
        if (effect instanceof JobEffect.FinishInStore) {
            return Optional.of(storeEffects.finish(job));
        }
        if (effect instanceof JobEffect.RemoveSetAside) {
            return Optional.of(storeEffects.remove(job));
        }
        if (effect instanceof JobEffect.ProposeCommit || effect instanceof JobEffect.ProposeAbort) {
            return Optional.of(storeEffects.propose(
                    job, effect instanceof JobEffect.ProposeCommit, decisions.orElseThrow(), term));
        }
        boolean commit = storeEffects
                .readDecision(effect.job())
                .orElseThrow(() -> RondoException.retryable("undecided", "The decision is not there yet."));
        return Optional.of(new JobCommand.DecisionKnown(effect.job(), commit));
    }

    @Override
    public void close() {
        storeWork.close();
        historyWork.close();
    }
}

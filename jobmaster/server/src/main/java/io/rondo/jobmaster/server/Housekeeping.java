package io.rondo.jobmaster.server;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly removes from the store what no job needs any more, on a thread of its own. Only the leading master does so.
 */
final class Housekeeping implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
    private static final long MAX_INTERVAL_MILLIS = 600_000;
    private static final long MIN_INTERVAL_MILLIS = 1_000;

    private final JobHistory history;
    private final HistorySearch search;
    private final LongConsumer logs;
    private final Duration kept;
    private final ArtifactCleanup leftovers;
    private final BooleanSupplier leads;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("jobmaster-housekeeping"));

    /**
     * @param logs removes the logs from before a time whose jobs have left the history
     * @param kept how long finished jobs stay in the history
     */
    Housekeeping(
            JobHistory history,
            HistorySearch search,
            LongConsumer logs,
            Duration kept,
            ArtifactCleanup leftovers,
            BooleanSupplier leads) {
        this.history = history;
        this.search = search;
        this.logs = logs;
        this.kept = kept;
        this.leftovers = leftovers;
        this.leads = leads;
        long interval = Math.max(MIN_INTERVAL_MILLIS, Math.min(MAX_INTERVAL_MILLIS, kept.toMillis() / 2));
        thread.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::cleanUp), interval, interval, TimeUnit.MILLISECONDS);
    }

    private void cleanUp() {
        step(now -> history.removeThoseBefore(now - kept.toMillis()));
        step(now -> logs.accept(now - kept.toMillis()));
        step(leftovers::remove);
        step(now -> search.updateIndex());
    }

    private void step(LongConsumer removal) {
        try {
            if (leads.getAsBoolean()) {
                removal.accept(Clock.SYSTEM.millis());
            }
        } catch (RuntimeException e) {
            LOG.warn("Removing what no job needs has failed and will be repeated: {}", e.toString());
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

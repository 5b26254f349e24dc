package io.rondo.commit.run;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.listing.ListedOutput;
import io.rondo.jobmaster.client.protocol.StalePartitions;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits a job from the process that drives it, for an engine without a master. The engine calls {@link #reserve}, runs
 * the tasks, calls {@link #prepare} and {@link #commit}, and closes it in any case. For one thread.
 */
public final class DriverCommit implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DriverCommit.class);

    private final RunSites sites;
    private final Run run;
    private final List<Memo.ForTable> memos;

    /** Null until the directories are reserved. */
    private RunOutputs outputs;

    private Decision prepared;
    /** What to clean by; empty while COMMIT may be written and something is not published. */
    private Optional<Decision> settled = Optional.of(Decision.ABORT);

    DriverCommit(RunSites sites, Run run, List<Memo.ForTable> memos) {
        this.memos = memos;
        this.sites = sites;
        this.run = run;
    }

    /** @param job the job's id in its engine */
    public void reserve(String job) {
        try {
            run.reserve(job);
        } catch (IOException e) {
            throw new RondoException(ErrorKind.USER, "output-unusable", "An output cannot be written: " + e, e);
        }
        Optional<Sinks> sinks = run.record().sinks().isEmpty() ? Optional.empty() : Optional.of(run.program());
        outputs = new RunOutputs(run.record(), sites, sinks, 0);
        outputs.reserveSinks(memos);
    }

    /**
     * @param chosen of one attempt of each task that writes, in the order of stages and tasks
     * @param settings those of the job
     */
    public void prepare(List<TaskManifest> chosen, Map<String, Long> counters, Map<String, String> settings)
            throws IOException {
        try {
            StalePartitions stale = new StalePartitions();
            chosen.forEach(stale::add);
            stale.requireNone();
            for (int output = 0; output < run.record().outputs().size(); output++) {
                ListedOutput.requireUnchanged(settings, output, sites::storage);
            }
            prepared = outputs.prepare(chosen, counters);
        } catch (IOException | RuntimeException e) {
            if (run.isTakenOver()) {
                throw run.takenOver();
            }
            throw e;
        }
    }

    public void commit() {
        commit(BlockedPublication.LOGGED);
    }

    /** Decides, and publishes until that holds. What is given up stays prepared, for a recovery. */
    public void commit(BlockedPublication blocked) {
        settled = Optional.empty();
        boolean committed;
        try {
            committed = run.decide(prepared);
            if (committed) {
                outputs.publish(prepared, run.log(), blocked);
            }
        } catch (IOException | RondoException | ConnectorFailure e) {
            if (run.isTakenOver()) {
                throw run.takenOver();
            }
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "publication-failed",
                    "All outputs are complete, but not all are published: " + RunOutputs.reason(e)
                            + ". Correct that, and run the job again or " + Recovery.command(run.record()) + ".",
                    e);
        }
        settled = Optional.of(committed ? prepared : Decision.ABORT);
        if (!committed) {
            throw run.takenOver();
        }
    }

    /** Cleans up, which before {@link #commit} aborts the job. A failure is only logged. */
    @Override
    public void close() {
        List<String> failures = new ArrayList<>();
        boolean cleaned = false;
        try {
            if (run.hasBegun() && settled.isPresent()) {
                RunOutputs reserved =
                        outputs == null ? new RunOutputs(run.record(), sites, Optional.empty(), 0) : outputs;
                if (settled.get().commit() || !run.mayHaveCommitted()) { // else a recovery may have published them
                    failures.addAll(reserved.cleanSinks(settled.get()));
                }
                failures.addAll(reserved.cleanDirectories());
                cleaned = failures.isEmpty();
            }
            if (!failures.isEmpty() && !run.isTakenOver()) {
                LOG.warn("Something was left behind, for the next run to remove: {}", String.join("; ", failures));
            }
        } finally {
            run.end(cleaned, settled.filter(Decision::commit).isPresent());
        }
    }
}

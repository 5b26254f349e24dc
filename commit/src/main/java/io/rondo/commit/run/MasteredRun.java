package io.rondo.commit.run;

import io.rondo.base.error.RondoException;
import io.rondo.commit.output.StepSupervisor.Steps;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the log of a run whose steps an embedded master orders. The master's own decision would die with the process, so
 * the first order to publish writes COMMIT to the log, and nothing is published before that. If ABORT is there first, the
 * remaining steps undo the run. Thread-safe.
 */
final class MasteredRun {
    private final Run run;
    private final List<OutputTarget> outputs;
    private final Map<Integer, String> receipts = new TreeMap<>();
    /** The call that has given each receipt. The master journals only that of the latest. */
    private final Map<Integer, Long> calls = new HashMap<>();

    private final BitSet reservedSinks = new BitSet();
    private final BitSet cleaned = new BitSet();
    private Phase phase = Phase.NEW;
    private boolean takenOver;
    private boolean ended;

    private enum Phase {
        NEW,
        RESERVED,
        COMMITTED,
        PUBLISHED,
        ABORTED;

        /** The transitions. Each output's cleaning confirms the last phase. */
        boolean mayBecome(Phase next) {
            return switch (this) {
                case NEW -> next == RESERVED || next == ABORTED;
                case RESERVED -> next == COMMITTED || next == ABORTED;
                case COMMITTED -> next == PUBLISHED;
                case PUBLISHED, ABORTED -> next == this;
            };
        }
    }

    MasteredRun(Run run) {
        this.run = run;
        this.outputs = run.submission().outputs();
    }

    Report take(RunOutput step, Steps steps) throws IOException {
        Report done = new Report.OutputDone(step.attempt(), "");
        return switch (step.action()) {
            case RESERVE ->
                reserveDirectories(step) && outputs.get(step.output()).isSink()
                        ? noteReserved(step, steps.take(step))
                        : done;
            case PREPARE -> keepReceipt(step, steps.take(step));
            case PUBLISH -> commit(steps) ? unlessRecovered(steps.take(step), done) : done;
            case CLEAN -> clean(step, steps);
        };
    }

    private void enter(Phase next) {
        if (!phase.mayBecome(next)) {
            throw new IllegalStateException("A run that is " + phase + " cannot become " + next);
        }
        phase = next;
    }

    /** Returns false if the step is too late, since cleaning has begun. */
    private synchronized boolean reserveDirectories(RunOutput step) throws IOException {
        if (phase == Phase.NEW && !ended) {
            run.reserve(step.attempt().job());
            enter(Phase.RESERVED);
        }
        return phase == Phase.RESERVED;
    }

    private synchronized Report noteReserved(RunOutput step, Report report) {
        if (report instanceof Report.OutputDone) {
            reservedSinks.set(step.output());
        }
        return report;
    }

    private synchronized Report keepReceipt(RunOutput step, Report report) {
        if (report instanceof Report.OutputDone done && step.call() > calls.getOrDefault(step.output(), 0L)) {
            calls.put(step.output(), step.call());
            receipts.put(step.output(), done.receipt());
        }
        return report;
    }

    private synchronized boolean commit(Steps steps) throws IOException {
        if (phase == Phase.RESERVED) {
            takenOver = !run.commit(new Decision(true, receipts, steps.counters()));
            enter(takenOver ? Phase.ABORTED : Phase.COMMITTED);
        }
        return phase == Phase.COMMITTED;
    }

    /** A recovery that has ended the run may have left no evidence, and the master would repeat the step for ever. */
    private synchronized Report unlessRecovered(Report report, Report done) throws IOException {
        if (report instanceof Report.OutputDone || !run.log().isRemoved()) {
            return report;
        }
        takenOver = true;
        return done;
    }

    private Report clean(RunOutput step, Steps steps) throws IOException {
        Optional<String> published = beginCleaning() ? step.committed() : Optional.empty();
        Report report = steps.take(new RunOutput(step.attempt(), step.output(), step.action(), published));
        synchronized (this) {
            // A sink refuses calls that are older than a recovery's, and the master would repeat them for ever.
            if (!(report instanceof Report.OutputDone) && !run.isTakenOver()) {
                return report;
            }
            cleaned.set(step.output());
            if (cleaned.cardinality()
                    == outputs.stream().filter(output -> !output.inStore()).count()) {
                end();
            }
        }
        return new Report.OutputDone(step.attempt(), "");
    }

    /** Returns whether the outputs are published: the master cleans none before all are, or it has aborted the job. */
    private synchronized boolean beginCleaning() throws IOException {
        if (phase == Phase.COMMITTED) {
            run.log().markPublished(run.record());
            enter(Phase.PUBLISHED);
        } else if (phase != Phase.PUBLISHED) {
            takenOver |= !ended && run.isTakenOver();
            enter(Phase.ABORTED);
        }
        return phase == Phase.PUBLISHED;
    }

    /** Why the job has failed, whatever its master thinks; empty unless it was taken for dead. */
    synchronized Optional<RondoException> overruling() {
        return takenOver ? Optional.of(run.takenOver()) : Optional.empty();
    }

    /**
     * The master has ended the job. It gives up on a sink that refuses to be cleaned, which may hold a prepared
     * transaction, so the log stays for that. A sink that was never reserved holds no rows. Idempotent.
     */
    synchronized void end() {
        if (!ended) {
            ended = true;
            boolean all = phase != Phase.COMMITTED;
            for (int i = 0; i < outputs.size(); i++) {
                all &= cleaned.get(i) || !(RunRecord.isDirectory(outputs.get(i)) || reservedSinks.get(i));
            }
            run.end(all, phase == Phase.PUBLISHED);
        }
    }
}

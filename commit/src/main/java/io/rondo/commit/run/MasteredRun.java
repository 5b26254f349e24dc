package io.rondo.commit.run;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.commit.output.StepSupervisor.Steps;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the log of a run whose steps an embedded master orders. The master's journal would die with the process,
 * so the master has its job {@linkplain #decide decided} in the log, as Spark's driver does. This object's monitor
 * guards its state and the {@link Run}.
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
    private boolean warnedOfBlockedLog;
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
            case PUBLISH -> unlessRecovered(steps.take(step));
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
        if (report instanceof Report.OutputDone
                || !run.record().runId().isEmpty()) { // a failed step may have claimed the id

            reservedSinks.set(step.output());
        }
        return report;
    }

    private synchronized Report keepReceipt(RunOutput step, Report report) {
        if (report instanceof Report.Failed && run.isTakenOver()) {
            return takenOver(report);
        }
        if (report instanceof Report.OutputDone done && step.call() > calls.getOrDefault(step.output(), 0L)) {
            calls.put(step.output(), step.call());
            receipts.put(step.output(), done.receipt());
        }
        return report;
    }

    /** As {@link io.rondo.jobmaster.client.protocol.ExternalDecisions#decide}. */
    synchronized boolean decide(boolean commit, Map<String, Long> counters) {
        if (phase == Phase.NEW) {
            return commit; // nothing outside this process depends on it
        }
        if (phase == Phase.RESERVED) {
            try {
                enter(
                        run.decide(commit ? new Decision(true, receipts, counters) : Decision.ABORT)
                                ? Phase.COMMITTED
                                : Phase.ABORTED);
            } catch (IOException | RuntimeException e) {
                String problem = "The job's decision cannot be written: " + RunOutputs.reason(e) + ".";
                if (!warnedOfBlockedLog) {
                    warnedOfBlockedLog = true;
                    Warnings.give(problem + " Trying again.");
                }
                throw new RondoException(ErrorKind.RETRYABLE, "io-failed", problem, e);
            }
        }
        if (commit && phase == Phase.ABORTED) {
            throw run.takenOver();
        }
        return phase != Phase.ABORTED;
    }

    /** A recovery that has ended the run may have left no evidence, and the master would repeat the step for ever. */
    private synchronized Report unlessRecovered(Report report) throws IOException {
        return report instanceof Report.OutputDone || !run.log().isRemoved() ? report : takenOver(report);
    }

    private Report takenOver(Report failed) {
        return new Report.Failed(
                failed.attempt(),
                ErrorKind.RESOURCE,
                ErrorCode.RUN_TAKEN_OVER.text(),
                run.takenOver().getMessage(),
                "",
                "");
    }

    private Report clean(RunOutput step, Steps steps) throws IOException {
        Report report = beginCleaning() || !outputs.get(step.output()).isSink()
                ? steps.take(step)
                : new Report.OutputDone(step.attempt(), "");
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

    /**
     * The master cleans no output before all are published, or the job is aborted. Returns false if a recovery may have
     * published the sinks of an aborted job, whose cleaning would then delete their rows.
     */
    private synchronized boolean beginCleaning() throws IOException {
        if (phase == Phase.COMMITTED) {
            run.log().markPublished(run.record());
            enter(Phase.PUBLISHED);
        } else if (phase != Phase.PUBLISHED) {

            enter(Phase.ABORTED);
        }
        return phase == Phase.PUBLISHED || !run.mayHaveCommitted();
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

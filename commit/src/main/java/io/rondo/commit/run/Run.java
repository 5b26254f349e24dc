package io.rondo.commit.run;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A living run's side of its {@link RunLog}. A run that aborts writes no decision, since nobody else would write COMMIT.
 * Not thread-safe.
 */
final class Run {
    private static final Logger LOG = LoggerFactory.getLogger(Run.class);

    private final RunSites sites;
    private final JobSubmission submission;
    private final List<OutputTarget> recordSites;
    private final String work;
    private final Map<Integer, RunRecord.SinkGroup> sinks;
    private final List<String> appended;
    private final Executor lastStep;
    private RunPlace place;
    private RunLog log;
    /** Null until it is written. */
    private RunRecord record;
    /** Whether its COMMIT may stand, or may have stood until a recovery removed the log. */
    private boolean mayHaveCommitted;

    /** @param recordSites the outputs beside which its place may lie */
    Run(
            RunSites sites,
            JobSubmission submission,
            List<OutputTarget> recordSites,
            String work,
            Sinks sinks,
            Executor lastStep) {
        this.sites = sites;
        this.submission = submission;
        this.work = work;
        this.recordSites = recordSites;
        this.sinks = sinks.groups();
        this.appended = sinks.appended();
        this.lastStep = lastStep;
    }

    /**
     * Writes the record, and reserves the directories. All runs do that in the order of the URIs, so that of two with
     * the same outputs one gets all. Can be repeated.
     */
    void reserve(String job) throws IOException {
        if (place == null) {
            place = sites.make(recordSites);
            log = new RunLog(place);
            FaultPoint.RUN_PLACED.reached();
        }
        if (record == null) {
            RunRecord described = describe(job);
            log.begin(described);
            record = described;
            FaultPoint.RUN_RECORDED.reached();
        }
        for (OutputTarget target : submission.outputs().stream()
                .filter(RunRecord::isDirectory)
                .sorted(Comparator.comparing(OutputTarget::uri))
                .toList()) {
            sites.output(target, record.owner()).reserve();
        }
    }

    private RunRecord describe(String job) {
        ProgramCode code = submission.code();
        // The argument of a lambda is what it has captured, in which no password could be recognised.
        // In a bucket, all who may read the output could read the arguments.
        boolean withheld = !sinks.isEmpty()
                && (place instanceof BucketPlace
                        || submission.settings().containsKey(JobSubmission.SHARED_CLASSES)
                        || !code.shownArguments().equals(code.arguments()));
        return new RunRecord(
                place.uri(),
                job,
                submission.submission(),
                submission.name(),
                work,
                submission.outputs(),
                sinks,
                sinks.isEmpty()
                        ? null
                        : new ProgramCode(code.programClass(), withheld ? List.of() : code.arguments(), code.jars()),
                withheld,
                appended,
                sinks.isEmpty() ? Map.of() : foundAtSubmission());
    }

    private Map<String, String> foundAtSubmission() {
        Map<String, String> found = new TreeMap<>(submission.settings());
        found.keySet().removeIf(key -> !key.startsWith(JobPlan.FOUND_AT_SUBMISSION));
        return found;
    }

    JobSubmission submission() {
        return submission;
    }

    /** Whether anything may have been reserved. Only then are there a record and a log. */
    boolean hasBegun() {
        return record != null;
    }

    RunRecord record() {
        return record;
    }

    RunLog log() {
        return log;
    }

    /** Returns false if the run was taken over and must publish nothing. After an exception, either may be so. */
    boolean commit(Decision decision) throws IOException {
        FaultPoint.RUN_DECIDING.reached();
        if (log.isRemoved()) {
            return false;
        }
        mayHaveCommitted = true;
        Optional<Decision> standing = log.decide(decision);
        mayHaveCommitted = standing.map(Decision::commit).orElse(true);
        FaultPoint.RUN_DECIDED.reached();
        return standing.filter(Decision::commit).isPresent();
    }

    /** False also if that cannot be found out. */
    boolean isTakenOver() {
        try {
            return hasBegun() && log.isTakenOver();
        } catch (IOException e) {
            return false;
        }
    }

    RondoException takenOver() {
        if (mayHaveCommitted) {
            return new RondoException(
                    ErrorKind.RESOURCE,
                    ErrorCode.OUTCOME_UNKNOWN,
                    "Another run has taken this one for dead during its commit, and may have published its outputs."
                            + " Look at them before you run the job again, which could append its rows twice.");
        }
        return new RondoException(
                ErrorKind.RESOURCE,
                "run-taken-over",
                "The run has lost its record " + place.uri() + ", so it cannot commit. Either that was removed, or"
                        + " another run has taken this one for dead. Run the job again.");
    }

    /**
     * @param cleaned whether nothing is left to do; otherwise the log stays for a recovery
     * @param succeeded whether the run reports a success, which no later run must then report as its own
     */
    void end(boolean cleaned, boolean succeeded) {
        if (succeeded) {
            lastStep.execute(() -> leave(cleaned, true));
        } else if (place != null) {
            leave(cleaned, false);
        }
    }

    private void leave(boolean cleaned, boolean succeeded) {
        try (RunPlace held = place) {
            // A recovery that is under way needs the log, whatever this run thinks is done.
            if (!hasBegun() || log.isRemoved() || (cleaned && !log.isTakenOver())) {
                FaultPoint.RUN_ENDING.reached();
                log.remove();
            } else {
                LOG.debug("{} stays for a recovery", held.uri());
                if (succeeded) {
                    log.markReported();
                }
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be removed: {}", place.uri(), e.toString());
        }
    }
}

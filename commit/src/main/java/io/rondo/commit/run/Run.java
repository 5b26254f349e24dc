package io.rondo.commit.run;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.log.Warnings;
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
    private final boolean writesTables;
    private final boolean searchedTables;

    /** The job's own sinks, once they are needed. The class loader of those that were planned is closed by then. */
    private Optional<Sinks> program = Optional.empty();

    private Ledgers ledgers;
    private RunPlace place;
    private RunLog log;
    /** Null until it is written. */
    private RunRecord record;
    /** Whether its COMMIT may stand, or may have stood until a recovery removed the log. */
    private boolean mayHaveCommitted;

    /**
     * @param recordSites the outputs beside which its place may lie; the others are rejects
     * @param searchedTables whether all its tables were asked for dead runs
     */
    Run(
            RunSites sites,
            JobSubmission submission,
            List<OutputTarget> recordSites,
            String work,
            Sinks sinks,
            boolean searchedTables,
            Executor lastStep) {
        this.writesTables = sinks.haveTables();
        this.searchedTables = searchedTables;
        this.ledgers = new Ledgers(sites.clock());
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
            place = makePlace();
            log = new RunLog(place);
            FaultPoint.RUN_PLACED.reached();
        }
        if (record == null) {
            RunRecord described = describe(job, place instanceof DirectoryPlace);
            log.begin(described);
            record = described;
            if (ledgers.at(place.uri()).isPresent()) {
                LocalRecords.write(sites.runDirectory(), describe(job, true));
            }
            ledgers.link(place.uri());
            FaultPoint.RUN_RECORDED.reached();
        }
        for (OutputTarget target : submission.outputs().stream()
                .filter(RunRecord::isDirectory)
                .sorted(Comparator.comparing(OutputTarget::uri))
                .toList()) {
            sites.output(target, record.owner()).reserve();
        }
    }

    private RunPlace makePlace() throws IOException {
        if (writesTables) {
            ledgers = program().ledgers(sites, true);
        }
        if (!searchedTables && !ledgers.runs().isEmpty()) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "recovery-failed",
                    "A table could not be asked for dead runs when the job was planned, and it names another run now."
                            + " This run has written nothing. Run it again.");
        }
        Optional<RunPlace> inTable =
                sites.namesRunDirectory() || recordSites.stream().anyMatch(RunRecord::isDirectory)
                        ? Optional.empty()
                        : ledgers.makePlace();
        return inTable.isPresent() ? inTable.get() : sites.make(recordSites);
    }

    /** Loads the job's sinks, which stay open until the run has ended. */
    Sinks program() {
        if (program.isEmpty()) {
            program = Optional.of(Sinks.load(submission));
        }
        return program.get();
    }

    /** @param isPrivate false for a bucket or a database, in which other users could read the arguments */
    private RunRecord describe(String job, boolean isPrivate) {
        ProgramCode code = submission.code();
        // The argument of a lambda is what it has captured, in which no password could be recognised.

        boolean withheld = !sinks.isEmpty()
                && (!isPrivate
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
                foundAtSubmission(),
                submission.settings().getOrDefault(SettingKey.RUN_ID.key(), ""),
                submission.outputs().stream()
                        .filter(output -> !recordSites.contains(output))
                        .map(OutputTarget::uri)
                        .toList());
    }

    private Map<String, String> foundAtSubmission() {
        Map<String, String> found = new TreeMap<>(submission.settings());
        found.keySet()
                .removeIf(key ->
                        !key.startsWith(sinks.isEmpty() ? JobPlan.OPTIONAL_COLUMNS : JobPlan.FOUND_AT_SUBMISSION));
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

    /**
     * Returns whether COMMIT stands. If not, the run must publish nothing. After an exception either may be so, and a further
     * call with any proposal finds out.
     */
    boolean decide(Decision decision) throws IOException {
        if (!decision.commit() && !mayHaveCommitted) {
            return false;
        }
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

    boolean mayHaveCommitted() {
        return mayHaveCommitted;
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
                ErrorCode.RUN_TAKEN_OVER,
                "The run has lost its record " + place.uri() + ", so it cannot commit. Either that was removed, or"
                        + " another run has taken this one for dead. Run the job again.");
    }

    /**
     * @param cleaned whether nothing is left to do; otherwise the log stays for a recovery
     * @param succeeded whether the run reports a success, which no later run must then report as its own
     */
    void end(boolean cleaned, boolean succeeded) {
        if (succeeded) {
            ledgers.failure()
                    .ifPresent(why -> Warnings.notice(
                            "A table could not note this run, so a retry on another machine might not have found it: "
                                    + why + "."));
        }
        if (cleaned && hasBegun()) {
            ledgers.unlink(place.uri());
        }
        (succeeded ? lastStep : (Executor) Runnable::run).execute(() -> {
            try {
                if (place != null) {
                    leave(cleaned, succeeded);
                }
            } finally {
                program.ifPresent(Sinks::close);
            }
        });
    }

    private void leave(boolean cleaned, boolean succeeded) {
        try (RunPlace held = place) {
            // A recovery that is under way needs the log, whatever this run thinks is done.
            if (!hasBegun() || log.isRemoved() || (cleaned && !log.isTakenOver())) {
                FaultPoint.RUN_ENDING.reached();
                log.remove();
                if (writesTables) {
                    LocalRecords.remove(sites.runDirectory(), held.uri());
                }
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

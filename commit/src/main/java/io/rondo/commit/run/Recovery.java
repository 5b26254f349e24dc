package io.rondo.commit.run;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.connector.OutputLost;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes or undoes the dead runs that a {@link RunSearch} has found. It takes a run's hold, proposes ABORT, and then
 * takes the steps that the decision calls for. Each can be repeated, and the log goes last, so a recovery may die
 * anywhere too. For one use.
 *
 * <p>A run's state follows from the entries of its {@link RunLog}:
 *
 * <pre>
 * state      last entry  next                 a recovery
 * placed     none        running, gone        removes the place
 * running    record      committed, aborted,  writes ABORT, and goes on by the decision that stands
 *                        gone
 * aborted    ABORT       gone                 cleans, and removes the log
 * committed  COMMIT      published, gone      publishes; if the prepared files are lost, cleans and removes the log
 * published  published   reported, gone       cleans, and keeps the log until it has reported the success
 * reported   reported    gone                 cleans, and removes the log
 * </pre>
 *
 * A run that aborts by itself writes no decision, and one that writes a single directory outside a bucket does not note
 * that it is published. The log stays while something cannot be cleaned.
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final Logger NOTICES = LoggerFactory.getLogger(ProcessLog.NOTICES);

    private final RunSites sites;
    private final LeftReservations reservations;
    private final Consumer<Recovered> listener;

    /** The committed runs whose success nobody has reported. Their logs stay until {@link #forgetFinished}. */
    private final Map<RunPlace, Recovered> unreported = new LinkedHashMap<>();

    private final List<RunRecord> published = new ArrayList<>();
    private final List<RunRecord> publishedEarlier = new ArrayList<>();
    private boolean patient = true;

    /** Gives the sinks of a run, or throws why it cannot. They are closed after use. */
    public interface Programs {
        /** @param own whether the place in which the record was found belongs to this user */
        Sinks of(RunRecord run, boolean own);
    }

    /** @param listener hears of each run at once, since the recovery of a later one may throw */
    public Recovery(RunSites sites, Consumer<Recovered> listener) {
        this.sites = sites;
        this.reservations = new LeftReservations(sites);
        this.listener = listener;
    }

    /**
     * Recovers the runs that are in the way of a job.
     *
     * @return those that had committed, and whose success nobody has reported
     */
    List<Recovered> before(List<String> directories, Sinks sinks) {
        RunSearch search = RunSearch.forJob(sites, directories, sinks);
        search.refuseForeign();
        recoverAll(search, (run, own) -> sinks);
        publishedEarlier.addAll(search.cleaned());
        return List.copyOf(unreported.values());
    }

    /** The runs of {@link #before}, and the unreported ones of jobs that share only some tables. */
    List<RunRecord> published() {
        return published;
    }

    /** The unreported runs that share some tables with the job, and that an earlier recovery has finished. */
    List<RunRecord> publishedEarlier() {
        return publishedEarlier;
    }

    /** Recovers the runs of an output and those that have their places in it, or the run whose place this is. */
    public List<Recovered> at(String uri, Programs programs) throws IOException {
        RunSearch search = RunSearch.at(sites, uri);
        List<Recovered> all = recoverAndForget(search, programs);
        search.refuseForeign();
        for (var reserved : search.holders().entrySet()) {
            reservations.requireKnown(reserved.getKey(), reserved.getValue(), all);
        }
        return all;
    }

    /** Recovers some of this user's runs that write only to sinks, and does not wait for a blocked publication. */
    void tryOnce(Predicate<RunRecord> wanted, Programs programs) throws IOException {
        patient = false;
        recoverAndForget(RunSearch.ofSinks(sites, wanted), programs);
    }

    private List<Recovered> recoverAndForget(RunSearch search, Programs programs) {
        try {
            return recoverAll(search, programs);
        } finally {
            forgetFinished();
        }
    }

    private List<Recovered> recoverAll(RunSearch search, Programs programs) {
        List<Recovered> all = new ArrayList<>();
        for (RunPlace place : search.found()) {
            try (place) {
                Optional<Recovered> recovered = recover(place, search, programs);
                recovered.ifPresent(all::add);
                recovered.ifPresent(listener);
            } catch (IOException | RondoException | ConnectorFailure e) {
                if (search.canBeDeferred(place)) {
                    NOTICES.warn(
                            "{}",
                            ControlCharacters.escaped("The dead run " + readable(place.uri())
                                    + " is left for later, since both jobs only append to the tables that they share: "
                                    + RunOutputs.reason(e) + "."));
                    continue;
                }
                throw new RondoException(
                        ErrorKind.RESOURCE,
                        "recovery-failed",
                        "The dead run " + readable(place.uri()) + " cannot be recovered: " + RunOutputs.reason(e)
                                + ". Mend that and try again. To give the run up, remove that directory and the hidden"
                                + " ones beside its outputs." + reservations.warnings(place),
                        e);
            }
        }
        search.holders().forEach(reservations::requireRecord);
        return all;
    }

    /** Empty if the run has left nothing but its place, or is left to its own program. */
    private Optional<Recovered> recover(RunPlace place, RunSearch search, Programs programs) throws IOException {
        RunLog log = new RunLog(place);
        if (!place.takeOver()) {
            return log.recordIfReadable()
                    .map(run -> new Recovered(run, Recovered.Outcome.RUNNING, Map.of(), List.of()));
        }
        Optional<RunRecord> record = log.record();
        if (record.isEmpty()) {
            log.remove();
            return Optional.empty();
        }
        RunRecord run = record.get();
        if (!place.isAt(run.place())) { // the record's outputs are not those beside it, and their run may be alive
            throw new IOException("it was copied, moved or mounted here from " + readable(run.place())
                    + ", and can be recovered only there");
        }
        Optional<String> doubt = search.doubt(place, run); // the record may have been written since the search
        if (doubt.isPresent()) {
            throw new IOException(doubt.get());
        }
        int number = log.beginRecovery();
        Optional<Decision> decision = log.decide(Decision.ABORT);
        FaultPoint.RUN_DECIDED.reached();
        if (decision.isEmpty()) {
            log.remove();
            return Optional.empty();
        }
        boolean own = place.isPrivate();
        BlockedPublication blocked =
                patient && !search.canBeDeferred(place) ? BlockedPublication.LOGGED : (note, millis) -> false;
        Optional<Recovered> concluded = conclude(
                run, log, decision.get(), number, of -> programs.of(of, own), search.onlyOverlaps(place), blocked);
        if (concluded.isEmpty()) {
            return concluded;
        }
        Recovered recovered = concluded.get();
        if (recovered.outcome() == Recovered.Outcome.FINISHED && !log.isReported()) {
            published.add(run);
            if (recovered.leftovers().isEmpty()) {
                log.markCleaned(); // without the log, its own job would add the rows again
            }
            if (!search.onlyOverlaps(place)) {
                unreported.put(place, recovered);
            }
        } else if (recovered.leftovers().isEmpty()) {
            FaultPoint.RUN_ENDING.reached();
            log.remove();
        }
        return Optional.of(recovered);
    }

    /**
     * Publishes if the decision says so, and cleans.
     *
     * @param partly whether it is enough to publish the sinks that the program can reach
     * @return empty if the run is published only in part
     */
    private Optional<Recovered> conclude(
            RunRecord run,
            RunLog log,
            Decision decision,
            int number,
            Function<RunRecord, Sinks> programs,
            boolean partly,
            BlockedPublication blocked)
            throws IOException {
        if (log.isCleaned()) {
            return Optional.of(new Recovered(run, Recovered.Outcome.FINISHED, decision.counters(), List.of()));
        }
        Optional<Sinks> sinks = Optional.empty();
        String lack =
                "the program does not write to it, and any transaction that is prepared there blocks other writers: with the"
                        + " run's own jar, use bin/rondo recover --program JAR "
                        + ShellWords.path(readable(run.place())) + " ARGS";
        try {
            sinks = run.sinks().isEmpty() ? sinks : Optional.of(programs.apply(run));
        } catch (RondoException | IllegalPlan e) {
            lack = e.getMessage().replaceFirst("\\.$", "");
        }
        try {
            RunOutputs outputs = new RunOutputs(run, sites, sinks, number);
            List<String> leftovers = new ArrayList<>();
            for (String sink : outputs.missingSinks()) {
                leftovers.add(sink + " (" + lack + ")");
            }
            Recovered.Outcome outcome = Recovered.Outcome.UNDONE;
            if (decision.commit()) {
                if (!leftovers.isEmpty() && !log.isPublished()) {
                    if (!partly) {
                        throw new IOException(
                                "it has committed, and only its own program can publish " + leftovers.get(0));
                    }
                    outputs.publishSinks(decision, log, blocked);
                    Warnings.give(ControlCharacters.escaped("A run of " + run.name()
                            + " died after its commit. The tables that this job can reach are published, but not "
                            + String.join("; ", leftovers) + "."));
                    return Optional.empty();
                }
                outcome = publish(outputs, decision, log, blocked);
            }
            leftovers.addAll(outputs.cleanSinks(decision));
            leftovers.addAll(outputs.cleanDirectories());
            return Optional.of(new Recovered(run, outcome, decision.counters(), leftovers));
        } finally {
            sinks.ifPresent(Sinks::close);
        }
    }

    private static Recovered.Outcome publish(
            RunOutputs outputs, Decision decision, RunLog log, BlockedPublication blocked) throws IOException {
        try {
            outputs.publish(decision, log, blocked);
            return Recovered.Outcome.FINISHED;
        } catch (ConnectorFailure e) {
            if (e.getCause() instanceof OutputLost lost) {
                NOTICES.warn("{}", lost.getMessage());
                return Recovered.Outcome.LOST;
            }
            throw e;
        }
    }

    /** Ends the memory of the finished runs, so that the same job is a new one from now on. */
    void forgetFinished() {
        unreported.forEach((place, recovered) -> {
            try (place) {
                RunLog log = new RunLog(place);
                if (recovered.leftovers().isEmpty() && place.takeOver()) {
                    FaultPoint.RUN_ENDING.reached();
                    log.remove();
                } else if (!log.isRemoved()) {
                    log.markReported();
                }
            } catch (IOException e) {
                LOG.warn("{} cannot be removed: {}", place.uri(), e.toString());
            }
        });
        unreported.clear();
    }

    /** The command that recovers a run. */
    static String command(RunRecord run) {
        String parent = run.place().substring(0, run.place().lastIndexOf('/'));
        return commandAt(run.outputs().stream()
                .filter(RunRecord::isDirectory)
                .filter(output -> !output.name().equals("rejects"))
                .map(OutputTarget::uri)
                .findFirst()
                .orElse(parent));
    }

    static String commandAt(String uri) {
        return "bin/rondo recover " + ShellWords.path(readable(uri));
    }

    static String readable(String uri) {
        return uri.startsWith("file:") ? LocalStorage.path(uri).toString() : uri;
    }
}

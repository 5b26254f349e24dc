package io.rondo.commit.run;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.ShellWords;
import io.rondo.commit.output.LostJobs;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.connector.OutputLost;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.io.InterruptedIOException;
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
 * that it is published. The log stays while something cannot be cleaned. A run with an id needs no report, since its targets
 * remember it.
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final Logger NOTICES = LoggerFactory.getLogger(ProcessLog.NOTICES);

    private static final long LOOK_MILLIS = 500;

    private final RunSites sites;
    private final LeftReservations reservations;
    private final Consumer<Recovered> listener;

    /** The committed runs whose success nobody has reported. Their logs stay until {@link #forgetFinished}. */
    private final Map<RunPlace, Recovered> unreported = new LinkedHashMap<>();

    private final List<RunRecord> published = new ArrayList<>();
    private final List<RunRecord> publishedEarlier = new ArrayList<>();
    private boolean patient = true;
    private boolean searchedTables = true;

    /** Gives the sinks of a run, or throws why it cannot. They are closed after use. */
    public interface Programs {
        /** @param own whether the place in which the record was found is local and belongs to this user */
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
        searchedTables = search.ledgers().failure().isEmpty();
        return List.copyOf(unreported.values());
    }

    /** Whether {@link #before} could ask all of the job's tables. */
    boolean searchedTables() {
        return searchedTables;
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
        List<Recovered> all = new ArrayList<>();
        String path = uri.replaceFirst("/$", "");
        List<RunRecord> inTables = new ArrayList<>(LocalRecords.in(uri));
        if (inTables.isEmpty()) {
            LocalRecords.in(sites.runDirectory()).stream()
                    .filter(run -> run.rejects().stream()
                            .anyMatch(bad -> bad.equals(path)
                                    || bad.substring(0, bad.lastIndexOf('/')).equals(path)))
                    .forEach(inTables::add);
        }
        Optional<RondoException> failure = Optional.empty();
        for (RunRecord run : inTables) {
            try {
                all.addAll(ofLocalRecord(run, programs));
            } catch (IOException | RondoException | IllegalPlan e) { // the other runs may well be within reach
                failure = Optional.of(
                        e instanceof RondoException known && known.code().equals("recovery-failed")
                                ? known
                                : failed(
                                        run.place(),
                                        e,
                                        " If another machine has recovered it, run "
                                                + LostJobs.giveUpCommand(
                                                        RunPlace.idIn(run.place()), sites.runDirectory())
                                                + "."));
            }
        }
        RunSearch search = RunSearch.at(sites, uri);
        search.found()
                .removeIf(place -> inTables.stream().anyMatch(run -> run.place().equals(place.uri())));
        all.addAll(recoverAndForget(search, programs));
        if (failure.isPresent()) {
            throw failure.get();
        }
        search.refuseForeign();
        for (var reserved : search.holders().entrySet()) {
            reservations.requireKnown(reserved.getKey(), reserved.getValue(), all);
        }
        return all;
    }

    private List<Recovered> ofLocalRecord(RunRecord run, Programs programs) throws IOException {
        if (LocalWitness.seesAlive(RunPlace.idIn(run.place()))) {
            Recovered running = new Recovered(run, Recovered.Outcome.RUNNING, Map.of(), List.of());
            listener.accept(running);
            return List.of(running);
        }
        List<Recovered> all;
        if (run.place().startsWith("file:")) {
            all = sites.at(run.place()).orElseThrow().exists()
                    ? recoverAndForget(RunSearch.at(sites, run.place()), programs)
                    : List.of();
        } else {
            try (Sinks sinks = programs.of(run, true)) {
                if (!sinks.overlap(run)) {
                    throw new IOException("the program writes to none of its tables");
                }
                all = inTables(sinks, run.place()::equals);
            }
        }
        if (all.isEmpty()) { // a run on another machine has recovered it
            LocalRecords.remove(sites.runDirectory(), run.place());
        }
        return all;
    }

    /** Recovers those of this user's runs that the tables of a program lead to, and whose places are wanted. */
    public List<Recovered> inTables(Sinks sinks, Predicate<String> places) throws IOException {
        return recoverAndForget(RunSearch.inTables(sites, sinks, places), (run, own) -> sinks.borrowed());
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
                throw failed(place.uri(), e, " To give the run up, run " + giveUpCommand(place.uri()) + ".");
            }
        }
        search.holders().forEach((uri, holder) -> reservations.requireRecord(uri, holder, search.ledgers()));
        return all;
    }

    static RondoException failed(String place, Exception cause, String advice) {
        return new RondoException(
                ErrorKind.RESOURCE,
                "recovery-failed",
                "The dead run " + readable(place) + " cannot be recovered: " + RunOutputs.reason(cause)
                        + ". Correct that and try again." + advice,
                cause);
    }

    /**
     * A heartbeat outlasts its holder, and a retry would add a dead run's rows again, or wait for its locks. So this waits
     * until the beat changes or grows old, and returns whether it has the hold then.
     */
    private static boolean awaitDeath(RunPlace place, RunLog log) throws IOException {
        try {
            Optional<String> beat = place.remoteBeat();
            if (beat.isEmpty()) {
                return false;
            }
            Warnings.notice(
                    "Waiting up to two minutes to learn whether the run " + readable(place.uri()) + " is alive.");
            for (long waited = 0;
                    waited <= Heartbeat.DEAD_AFTER.toMillis() && beat.equals(place.remoteBeat());
                    waited += LOOK_MILLIS) {
                Thread.sleep(LOOK_MILLIS);
                if (place.takeOver()) {
                    return true;
                }
            }
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for its end was interrupted");
        } catch (IOException e) {
            if (log.isRemoved()) {
                return false;
            }
            throw e;
        }
    }

    private void remove(RunPlace place) throws IOException {
        FaultPoint.RUN_ENDING.reached();
        new RunLog(place).remove();
        LocalRecords.remove(sites.runDirectory(), place.uri());
    }

    /** Empty if the run has left nothing but its place, or is left to its own program. */
    private Optional<Recovered> recover(RunPlace place, RunSearch search, Programs programs) throws IOException {
        RunLog log = new RunLog(place);
        if (!place.takeOver() && !(search.isUnguarded(place) && awaitDeath(place, log))) {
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
        boolean own = place.uri().startsWith("file:") && place.isPrivate();
        BlockedPublication blocked =
                patient && !search.canBeDeferred(place) ? BlockedPublication.LOGGED : (note, millis) -> false;
        Optional<Recovered> concluded = conclude(
                run, log, decision.get(), number, of -> programs.of(of, own), search.onlyOverlaps(place), blocked);
        if (concluded.isEmpty()) {
            return concluded;
        }
        Recovered recovered = concluded.get();
        if (recovered.outcome() == Recovered.Outcome.FINISHED && run.runId().isEmpty() && !log.isReported()) {
            published.add(run);
            if (recovered.leftovers().isEmpty()) {
                log.markCleaned(); // without the log, its own job would add the rows again
            }
            if (!search.onlyOverlaps(place)) {
                unreported.put(place, recovered);
            }
        } else if (recovered.leftovers().isEmpty()) {
            remove(place);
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
                "the program does not write to it, and any transaction that is prepared there blocks other writers: "
                        + (LedgerPlace.isInDatabase(run.place())
                                ? "repeat the run's own command"
                                : "with the run's own jar, use bin/rondo recover --program JAR "
                                        + ShellWords.path(readable(run.place())) + " ARGS");
        boolean namesCommand = !LedgerPlace.isInDatabase(run.place());
        try {
            sinks = run.sinks().isEmpty() ? sinks : Optional.of(programs.apply(run));
        } catch (RondoException | IllegalPlan e) {
            namesCommand = e instanceof RondoException known && known.code().equals("program-missing");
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
            int missing = leftovers.size();
            leftovers.addAll(outputs.cleanSinks(decision));
            leftovers.addAll(outputs.cleanDirectories());
            if (leftovers.isEmpty()) {
                outputs.unlink();
            }
            return Optional.of(new Recovered(
                    run,
                    outcome,
                    decision.counters(),
                    leftovers,
                    namesCommand && missing > 0 && leftovers.size() == missing));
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
                    remove(place);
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

    static String giveUpCommand(String place) {
        return LostJobs.giveUpCommand(RunPlace.idIn(place), LedgerPlace.isInDatabase(place) ? "JDBC-URL" : place);
    }

    static String commandAt(String uri) {
        if (LedgerPlace.isInDatabase(uri)) {
            return "bin/rondo recover with the URL of "
                    + (RunPlace.isUri(uri) ? uri.substring(0, uri.lastIndexOf('/')) : uri);
        }
        return "bin/rondo recover " + ShellWords.path(readable(uri));
    }

    static String readable(String uri) {
        return uri.startsWith("file:") ? LocalStorage.path(uri).toString() : uri;
    }
}

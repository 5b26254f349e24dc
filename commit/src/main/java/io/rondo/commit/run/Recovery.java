package io.rondo.commit.run;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.text.ShellWords;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.connector.OutputLost;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds dead runs, and finishes or undoes them. It takes a run's hold, proposes ABORT, and then takes the steps that the
 * decision calls for. Each can be repeated, and the log goes last, so a recovery may die anywhere too. For one use.
 *
 * <p>A record says what to delete, so that of another user is not even read, unless somebody names its very place.
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final Logger NOTICES = LoggerFactory.getLogger(ProcessLog.NOTICES);

    private final RunSites sites;
    private final Consumer<Recovered> listener;
    private final Map<String, RunPlace> found = new LinkedHashMap<>();
    private final Map<String, ForeignOutput.Owner> holders = new LinkedHashMap<>();
    /** The places in the way that belong to other users. */
    private final List<RunPlace> foreign = new ArrayList<>();
    /** The outputs and places that the user has named. */
    private final Set<String> asked = new HashSet<>();
    /** The committed runs whose success nobody has reported. Their logs stay until {@link #forgetFinished}. */
    private final Map<RunPlace, Recovered> unreported = new LinkedHashMap<>();

    private BlockedPublication blocked = BlockedPublication.LOGGED;

    /** Gives the sinks of a run, or throws why it cannot. They are closed after use. */
    public interface Programs {
        /** @param own whether the place in which the record was found belongs to this user */
        Sinks of(RunRecord run, boolean own);
    }

    /** @param listener hears of each run at once, since the recovery of a later one may throw */
    public Recovery(RunSites sites, Consumer<Recovered> listener) {
        this.sites = sites;
        this.listener = listener;
    }

    /**
     * Recovers the runs that are in the way of a job: those of its directories, and those nearby whose sinks it has. The
     * latter may hold locks in a database, though the job writes to another directory each day.
     *
     * @return those that had committed, and whose success nobody has reported
     */
    List<Recovered> before(List<String> directories, Sinks sinks) {
        asked.addAll(directories);
        List<RunRecord.SinkGroup> groups = List.copyOf(sinks.groups().values());
        Predicate<RunPlace> related = place -> !groups.isEmpty() && writesOnlyTo(groups, place);
        for (String uri : directories) {
            if (!StoreUri.isInStore(uri)) {
                try {
                    findOf(uri, related);
                } catch (IOException e) {
                    LOG.debug("{} cannot be searched, which its reservation will report: {}", uri, e.toString());
                }
            }
        }
        if (!groups.isEmpty()) {
            try {
                boolean shared = sites.sharesRunDirectory();
                findIn(sites.runDirectory(), related, place -> !shared);
            } catch (IOException e) {
                LOG.debug("the directory of runs cannot be searched: {}", e.toString());
            }
        }
        refuseForeign();
        recoverAll((run, own) -> sinks);
        return List.copyOf(unreported.values());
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

    /** Recovers the runs of an output and those that have their places in it, or the run whose place this is. */
    public List<Recovered> at(String uri, Programs programs) throws IOException {
        asked.add(uri.replaceFirst("/$", ""));
        Optional<RunPlace> named = sites.at(uri.replaceFirst("/$", ""));
        if (named.isPresent() && named.get().exists()) {
            found.put(named.get().id(), named.get());
        } else {
            findOf(uri, place -> false);
            findIn(uri, place -> true, place -> true);
            findRuns(run -> HadoopRuns.writes(run, uri));
        }
        List<Recovered> all;
        try {
            all = recoverAll(programs);
        } finally {
            forgetFinished();
        }
        refuseForeign();
        ForeignOutput.Owner holder = holders.get(uri);
        if (holder != null
                && sites.namedBy(holder).isEmpty()
                && all.stream()
                        .noneMatch(recovered -> recovered.run().uniqueName().equals(holder.submission()))) {
            throw RondoException.user(
                    "output-reserved",
                    "The output " + readable(uri) + " is reserved by the job " + holder.job()
                            + " of a cluster or of an earlier release, which has left no record here. If that job runs"
                            + " no more, remove " + hiddenFiles(uri) + "." + warning(uri, holder));
        }
        return all;
    }

    /** Recovers some of this user's runs that write only to sinks, and does not wait for a blocked publication. */
    void tryOnce(Predicate<RunRecord> wanted, Programs programs) throws IOException {
        blocked = (note, millis) -> false;
        findRuns(wanted);
        try {
            recoverAll(programs);
        } finally {
            forgetFinished();
        }
    }

    private void findRuns(Predicate<RunRecord> wanted) throws IOException {
        findIn(
                sites.runDirectory(),
                place -> recordOfLiving(new RunLog(place)).filter(wanted).isPresent(),
                place -> false);
    }

    private void findOf(String uri, Predicate<RunPlace> related) throws IOException {
        DirectoryOutput output = sites.output(uri);
        Optional<ForeignOutput.Owner> holder = output.holder();
        holder.ifPresent(owner -> holders.put(uri, owner));
        Optional<RunPlace> named = holder.flatMap(sites::namedBy);
        if (named.isPresent()) {
            consider(named.get(), place -> true, place -> true);
        }
        // No reservation names a run that died before its first one, or after its last one.
        Predicate<RunPlace> ofOutput = place -> place.isOf(output);
        try {
            findIn(uri.substring(0, uri.lastIndexOf('/') + 1), ofOutput.or(related), ofOutput);
        } catch (RondoException e) {
            throw sites.isInBucket(uri) ? BucketPlace.explained(e, uri) : e;
        }
    }

    private void findIn(String directory, Predicate<RunPlace> wanted, Predicate<RunPlace> inTheWay) throws IOException {
        for (RunPlace place : sites.in(directory)) {
            consider(place, wanted, inTheWay);
        }
    }

    /**
     * @param wanted asked about a place of this user
     * @param inTheWay asked about that of another, and must go by its name alone
     */
    private void consider(RunPlace place, Predicate<RunPlace> wanted, Predicate<RunPlace> inTheWay) throws IOException {
        if (place.isOwn()) {
            if (wanted.test(place) && mayFollow(place, inTheWay)) {
                found.putIfAbsent(place.id(), place);
            }
        } else if (inTheWay.test(place) && place.exists()) {
            foreign.add(place);
        }
    }

    /** Asked before the hold is taken, which would make the run look alive to the command that the refusal names. */
    private boolean mayFollow(RunPlace place, Predicate<RunPlace> inTheWay) {
        Optional<String> doubt = recordOfLiving(new RunLog(place)).flatMap(run -> doubt(place, run));
        if (doubt.isPresent() && inTheWay.test(place)) {
            throw RondoException.user("output-reserved", doubt.get() + ".");
        }
        doubt.ifPresent(words -> LOG.warn("{}.", words));
        return doubt.isEmpty();
    }

    /** Why a record is not followed: whoever wrote it may lack this user's rights to one of its outputs. */
    private Optional<String> doubt(RunPlace place, RunRecord run) {
        return run.outputs().stream()
                .filter(RunRecord::isDirectory)
                .map(OutputTarget::uri)
                .filter(uri -> !asked.contains(uri) && !asked.contains(place.uri()) && !place.vouchesFor(uri))
                .findFirst()
                .map(uri -> "The run " + readable(place.uri()) + " also writes " + readable(uri) + ", outside its "
                        + (place instanceof BucketPlace ? "bucket" : "directory, where users cannot be told apart")
                        + ". If it is alive, wait for its end. If it is dead and you trust it, run bin/rondo recover "
                        + ShellWords.path(readable(place.uri())) + " on a machine that has that output");
    }

    private void refuseForeign() {
        if (!foreign.isEmpty()) {
            String place = readable(foreign.get(0).uri());
            throw RondoException.user(
                    "output-reserved",
                    "The run " + place + " belongs to another user. If it is alive, wait for its end. If it is dead and"
                            + " you trust it, run bin/rondo recover " + ShellWords.path(place)
                            + " as that user or as root.");
        }
    }

    /** Also true without a record, since such a place has only to be removed. */
    private static boolean writesOnlyTo(List<RunRecord.SinkGroup> sinks, RunPlace place) {
        try {
            Optional<RunRecord> run = new RunLog(place).record();
            return run.isEmpty()
                    || (!run.get().sinks().isEmpty()
                            && sinks.containsAll(run.get().sinks().values())
                            && place.isAt(run.get().place()));
        } catch (IOException e) {
            return false; // as far as one can tell, it is not in the way
        }
    }

    private List<Recovered> recoverAll(Programs programs) {
        List<Recovered> all = new ArrayList<>();
        for (RunPlace place : found.values()) {
            try (place) {
                Optional<Recovered> recovered = recover(place, programs);
                recovered.ifPresent(all::add);
                recovered.ifPresent(listener);
            } catch (IOException | RondoException | ConnectorFailure e) {
                throw new RondoException(
                        ErrorKind.RESOURCE,
                        "recovery-failed",
                        "The dead run " + readable(place.uri()) + " cannot be recovered: " + RunOutputs.reason(e)
                                + ". Mend that and try again. To give the run up, remove that directory and the hidden"
                                + " ones beside its outputs." + warnings(place),
                        e);
            }
        }
        holders.forEach(this::requireRecord);
        return all;
    }

    private Optional<Recovered> recover(RunPlace place, Programs programs) throws IOException {
        RunLog log = new RunLog(place);
        if (!place.takeOver()) {
            return recordOfLiving(log).map(run -> new Recovered(run, Recovered.Outcome.RUNNING, Map.of(), List.of()));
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
        Optional<String> doubt = doubt(place, run); // the record may have been written since the search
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
        Recovered recovered = conclude(run, log, decision.get(), number, of -> programs.of(of, own));
        if (recovered.outcome() == Recovered.Outcome.FINISHED && !log.isReported()) {
            unreported.put(place, recovered);
        } else if (recovered.leftovers().isEmpty()) {
            FaultPoint.RUN_ENDING.reached();
            log.remove();
        }
        return Optional.of(recovered);
    }

    private static Optional<RunRecord> recordOfLiving(RunLog log) {
        try {
            return log.record();
        } catch (IOException e) {
            return Optional.empty(); // it has just ended, or is another user's
        }
    }

    private Recovered conclude(
            RunRecord run, RunLog log, Decision decision, int number, Function<RunRecord, Sinks> programs)
            throws IOException {
        Optional<Sinks> sinks = Optional.empty();
        String lack = "the program does not write to it";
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
                    throw new IOException("it has committed, and only its own program can publish " + leftovers.get(0));
                }
                outcome = publish(outputs, decision, log);
            }
            leftovers.addAll(outputs.cleanSinks(decision));
            leftovers.addAll(outputs.cleanDirectories());
            return new Recovered(run, outcome, decision.counters(), leftovers);
        } finally {
            sinks.ifPresent(Sinks::close);
        }
    }

    private Recovered.Outcome publish(RunOutputs outputs, Decision decision, RunLog log) throws IOException {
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

    /** A run removes its place after its reservations, so one that outlasts its place will never go by itself. If
     * both are in one bucket, the place cannot just be out of sight: the run has ended, and a late request has reserved. */
    private void requireRecord(String uri, ForeignOutput.Owner holder) {
        try {
            Optional<RunPlace> place = sites.namedBy(holder);
            if (place.isPresent()
                    && !place.get().exists()
                    && sites.output(uri).holder().equals(Optional.of(holder))) {
                if (sites.isInBucket(holder.run()) && place.get().vouchesFor(uri)) {
                    sites.output(uri, holder).clean();
                    return;
                }
                throw RondoException.user(
                        "output-reserved",
                        "The output " + readable(uri) + " is reserved by a run whose record " + readable(holder.run())
                                + " is not there. Mount that as the run had it. If it is lost and the run is dead,"
                                + " remove " + hiddenFiles(uri) + "." + warning(uri, holder));
            }
        } catch (IOException e) {
            LOG.debug("the reservation of {} cannot be read: {}", uri, e.toString());
        }
    }

    private String warnings(RunPlace place) {
        StringBuilder all = new StringBuilder();
        recordOfLiving(new RunLog(place))
                .ifPresent(run -> run.outputs().stream()
                        .filter(RunRecord::isDirectory)
                        .forEach(output -> all.append(warning(output.uri(), run.owner()))));
        return all.toString();
    }

    private String warning(String uri, ForeignOutput.Owner job) {
        try {
            return sites.output(uri) instanceof ForeignOutput files ? files.warningBeforeRemoval(job) : "";
        } catch (IOException | RondoException e) {
            return ""; // this machine lacks the storage, which the failure says
        }
    }

    private String hiddenFiles(String uri) throws IOException {
        DirectoryOutput output = sites.output(uri);
        return output.hiddenInBucket()
                .map(ShellWords::path)
                .orElseGet(() -> ShellWords.path(readable(output.hiddenPrefix())) + "*");
    }

    /** The command that recovers a run. */
    static String command(RunRecord run) {
        String path = run.outputs().stream()
                .filter(RunRecord::isDirectory)
                .map(OutputTarget::uri)
                .findFirst()
                .orElse(run.place().substring(0, run.place().lastIndexOf('/')));
        return "bin/rondo recover " + ShellWords.path(readable(path));
    }

    static String readable(String uri) {
        return uri.startsWith("file:") ? LocalStorage.path(uri).toString() : uri;
    }
}

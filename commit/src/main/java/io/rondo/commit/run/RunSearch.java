package io.rondo.commit.run;

import static io.rondo.commit.run.Recovery.readable;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.dfs.model.StoreUri;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runs, dead or alive, that a {@link Recovery} should look at. A search changes nothing.
 *
 * <p>A record says what to delete, so that of another user is not even read, unless somebody names its very place. What
 * becomes of a run depends on whether it is in the way, which its name or a reservation tells, or only nearby:
 *
 * <pre>
 * whose run                   in the way         nearby, and wanted
 * this user's                 found              found
 * this user's, with a doubt   refused at once    passed over with a warning
 * another user's              refused on demand  passed over
 * </pre>
 */
final class RunSearch {
    private static final Logger LOG = LoggerFactory.getLogger(RunSearch.class);

    private final RunSites sites;

    /** The outputs and places that the user has named. */
    private final List<String> named;

    /** By their ids, since several URIs may lead to one place. */
    private final Map<String, RunPlace> found = new LinkedHashMap<>();

    private final Map<String, ForeignOutput.Owner> holders = new LinkedHashMap<>();
    private final List<RunPlace> foreign = new ArrayList<>();

    /** The ids of those that were found only because they write one of the job's tables. */
    private final Set<String> overlapping = new HashSet<>();

    /** Of those, the ones that may as well be published after the job. */
    private final Set<String> commuting = new HashSet<>();

    /** The runs that write one of the job's tables, and have left nothing to recover. */
    private final List<RunRecord> cleaned = new ArrayList<>();

    private final Ledgers ledgers;

    private boolean writesTables;

    private RunSearch(RunSites sites, List<String> named) {
        this(sites, named, new Ledgers(sites.clock()));
    }

    private RunSearch(RunSites sites, List<String> named, Ledgers ledgers) {
        this.ledgers = ledgers;
        this.sites = sites;
        this.named = named;
    }

    /**
     * The runs of a job's directories, and those nearby with which it shares sinks. The latter may hold locks in a database,
     * though the job writes to another directory each day.
     */
    static RunSearch forJob(RunSites sites, List<String> directories, Sinks own) {
        Optional<Sinks> sinks = own.groups().isEmpty() ? Optional.empty() : Optional.of(own);
        RunSearch search = new RunSearch(sites, directories, own.ledgers(sites, false));
        for (String uri : directories) {
            try {
                if (!StoreUri.isInStore(uri)) {
                    search.besideOutput(uri, sinks);
                }
            } catch (IOException e) {
                LOG.debug("{} cannot be searched, which its reservation will report: {}", uri, e.toString());
            }
        }
        try {
            if (sinks.isPresent()) {
                search.withSinks(own);
            }
        } catch (IOException e) {
            LOG.debug("the directory of runs cannot be searched: {}", e.toString());
        }
        search.writesTables = own.haveTables();
        for (RunPlace place : search.inTables(uri -> search.passOver(uri, own))) {
            try {
                requireReadable(place);
                search.addIfShared(place, own);
            } catch (IOException e) {
                throw Recovery.failed(place.uri(), e, "");
            }
        }
        return search;
    }

    /** Some of this user's runs that the tables of a program lead to. */
    static RunSearch inTables(RunSites sites, Sinks sinks, Predicate<String> places) throws IOException {
        RunSearch search = new RunSearch(sites, List.of(), sinks.ledgers(sites, false));
        search.inTables(RunSearch::noteOutOfReach).stream()
                .filter(place -> places.test(place.uri()))
                .forEach(search::addNearby);
        Optional<String> failure = search.ledgers.failure();
        if (failure.isPresent()) {
            throw new IOException(failure.get());
        }
        return search;
    }

    /** A run that is passed over may have committed the job's rows. */
    private static void requireReadable(RunPlace place) throws IOException {
        RunLog log = new RunLog(place);
        try {
            log.record()
                    .filter(run -> place instanceof LedgerPlace && !run.place().equals(place.uri()))
                    .ifPresent(run -> noteOutOfReach(run.place()));
        } catch (IOException e) {
            if (!log.isRemoved()) {
                throw e;
            }
        }
    }

    /** Throws if this machine knows that the run has died, and that its later publication could undo the job's changes. */
    private void passOver(String uri, Sinks sinks) {
        if (LocalWitness.sawDeathOf(RunPlace.idIn(uri))
                && LocalRecords.of(sites.runDirectory(), uri)
                        .filter(run -> !sinks.commuteWith(run))
                        .isPresent()) {
            throw RondoException.user(
                    "output-reserved",
                    "A dead run has written to one of the job's tables, and its decision is in a database that this job does not use."
                            + " Repeat that run, or run " + Recovery.commandAt(sites.runDirectory()) + ".");
        }
        noteOutOfReach(uri);
    }

    private static void noteOutOfReach(String uri) {
        Warnings.notice("Another run has begun to write to the same database or table, and its record " + readable(uri)
                + " is out of this run's reach. If it has died, repeat it where that record is, as the same user.");
    }

    private List<RunPlace> inTables(Consumer<String> outOfReach) {
        List<RunPlace> places = new ArrayList<>();
        for (String uri : ledgers.runs()) {
            Optional<RunPlace> place = follow(uri);
            place.ifPresent(places::add);
            if (place.isEmpty() && ledgers.at(uri).isEmpty()) {
                outOfReach.accept(uri);
            }
        }
        return places;
    }

    /** Others may have written a link, so it leads to no server or bucket that neither the job nor this user has used. */
    private Optional<RunPlace> follow(String uri) {
        String root = uri.substring(0, uri.indexOf('/', uri.indexOf("//") + 2) + 1);
        try {
            boolean known = uri.startsWith("file:")
                    || LocalRecords.of(sites.runDirectory(), uri).isPresent()
                    || (!root.isEmpty()
                            && Stream.concat(named.stream(), ledgers.sites()).anyMatch(own -> own.startsWith(root)));
            Optional<RunPlace> place = ledgers.at(uri).or(() -> known ? sites.at(uri) : Optional.empty());
            return place.isPresent()
                            && place.get().isOwn()
                            && (ledgers.at(uri).isPresent() || place.get().exists())
                    ? place
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} cannot be reached: {}", uri, e.toString());
            return Optional.empty();
        }
    }

    Ledgers ledgers() {
        return ledgers;
    }

    /** Whether no reservation would stop the job from writing its tables if this run is wrongly taken for alive. */
    boolean isUnguarded(RunPlace place) {
        return writesTables
                && holders.values().stream().noneMatch(holder -> holder.run().endsWith(place.id()));
    }

    /** The run whose place this is, or else the runs of this output and those that have their places in it. */
    static RunSearch at(RunSites sites, String uri) throws IOException {
        String path = uri.replaceFirst("/$", "");
        RunSearch search = new RunSearch(sites, List.of(path));
        Optional<RunPlace> place = sites.at(path);
        if (place.isPresent() && place.get().exists()) {
            search.found.put(place.get().id(), place.get());
            return search;
        }
        search.besideOutput(uri, Optional.empty());
        for (RunPlace inside : sites.in(uri)) {
            search.addInTheWay(inside);
        }
        search.withRecord(run -> HadoopRuns.writes(run, uri));
        return search;
    }

    /** Some of this user's runs that write only to sinks. */
    static RunSearch ofSinks(RunSites sites, Predicate<RunRecord> wanted) throws IOException {
        RunSearch search = new RunSearch(sites, List.of());
        search.withRecord(wanted);
        return search;
    }

    Collection<RunPlace> found() {
        return found.values();
    }

    List<RunRecord> cleaned() {
        return cleaned;
    }

    /** Who had reserved the searched outputs, by their URIs. */
    Map<String, ForeignOutput.Owner> holders() {
        return holders;
    }

    private void besideOutput(String uri, Optional<Sinks> sinks) throws IOException {
        DirectoryOutput output = sites.output(uri);
        Optional<ForeignOutput.Owner> holder = output.holder();
        holder.ifPresent(owner -> holders.put(uri, owner));
        Optional<RunPlace> reserving =
                holder.flatMap(owner -> ledgers.at(owner.run()).or(() -> sites.at(owner.run())));
        if (reserving.isPresent()) {
            addInTheWay(reserving.get());
        }
        try { // no reservation names a run that died before its first one, or after its last one
            for (RunPlace place : sites.in(uri.substring(0, uri.lastIndexOf('/') + 1))) {
                if (place.isOf(output)) {
                    addInTheWay(place);
                } else if (sinks.isPresent() && place.isOwn()) {
                    addIfShared(place, sinks.get());
                }
            }
        } catch (RondoException e) {
            throw sites.isInBucket(uri) ? BucketPlace.explained(e, uri) : e;
        }
    }

    /** Unless users share the directory of runs, another user's run in it may have the same sinks, and so is in the way. */
    private void withSinks(Sinks sinks) throws IOException {
        boolean shared = sites.sharesRunDirectory();
        for (RunPlace place : sites.in(sites.runDirectory())) {
            if (!shared && (!place.isOwn() || writesOnlyTo(sinks, place))) {
                addInTheWay(place);
            } else if (place.isOwn()) {
                addIfShared(place, sinks);
            }
        }
    }

    private void withRecord(Predicate<RunRecord> wanted) throws IOException {
        for (RunPlace place : sites.in(sites.runDirectory())) {
            if (place.isOwn()
                    && new RunLog(place).recordIfReadable().filter(wanted).isPresent()) {
                addNearby(place);
            }
        }
    }

    /** A run that is published later would put its older rows over the job's. */
    private void addIfShared(RunPlace place, Sinks sinks) throws IOException {
        if (writesOnlyTo(sinks, place)) {
            addNearby(place);
        } else if (!found.containsKey(place.id())) {
            RunLog log = new RunLog(place);
            Optional<RunRecord> run = log.recordIfReadable().filter(sinks::overlap);
            if (run.isEmpty() || !place.isAt(run.get().place())) {
                return;
            }
            if (log.isCleaned()) {
                cleaned.add(run.get());
            } else {
                overlapping.add(place.id());
                if (sinks.commuteWith(run.get())) {
                    commuting.add(place.id());
                }
                addNearby(place);
            }
        }
    }

    /** Whether the run may well be that of another job, which shares a table. */
    boolean onlyOverlaps(RunPlace place) {
        return overlapping.contains(place.id());
    }

    /** Whether the job can run although this run is not recovered. */
    boolean canBeDeferred(RunPlace place) {
        return onlyOverlaps(place) && commuting.contains(place.id());
    }

    /** Also true without a record, since such a place has only to be removed. */
    private static boolean writesOnlyTo(Sinks sinks, RunPlace place) {
        try {
            Optional<RunRecord> run = new RunLog(place).record();
            return run.isEmpty()
                    || (sinks.include(run.get()) && place.isAt(run.get().place()));
        } catch (IOException e) {
            return false; // as far as one can tell, it is not in the way
        }
    }

    private void addInTheWay(RunPlace place) throws IOException {
        if (place.isOwn()) {
            Optional<String> doubt = doubtAbout(place);
            if (doubt.isPresent()) {
                throw RondoException.user("output-reserved", doubt.get() + ".");
            }
            found.putIfAbsent(place.id(), place);
            overlapping.remove(place.id());
        } else if (place.exists()) {
            foreign.add(place);
        }
    }

    private void addNearby(RunPlace own) {
        doubtAbout(own).ifPresentOrElse(doubt -> LOG.warn("{}.", doubt), () -> found.putIfAbsent(own.id(), own));
    }

    /** Asked before the hold is taken, which would make the run look alive to the command that the refusal names. */
    private Optional<String> doubtAbout(RunPlace place) {
        return new RunLog(place).recordIfReadable().flatMap(run -> doubt(place, run));
    }

    /** Why a record is not followed: whoever wrote it may lack this user's rights to one of its outputs. */
    Optional<String> doubt(RunPlace place, RunRecord run) {
        return run.outputs().stream()
                .filter(RunRecord::isDirectory)
                .map(OutputTarget::uri)
                .filter(uri -> !run.rejects().contains(uri))
                .filter(uri -> !named.contains(uri) && !named.contains(place.uri()) && !place.vouchesFor(uri))
                .findFirst()
                .map(uri -> "The run " + readable(place.uri()) + " also writes " + readable(uri) + ", outside its "
                        + (place instanceof BucketPlace ? "bucket" : "directory, where users cannot be told apart")
                        + ". If it is alive, wait for its end. If it is dead and you trust it, run bin/rondo recover "
                        + ShellWords.path(readable(place.uri())) + " on a machine that has that output");
    }

    /** Throws if a run of another user is in the way. */
    void refuseForeign() {
        if (!foreign.isEmpty()) {
            String place = readable(foreign.get(0).uri());
            throw RondoException.user(
                    "output-reserved",
                    "The run " + place + " belongs to another user. If it is alive, wait for its end. If it is dead and"
                            + " you trust it, run bin/rondo recover " + ShellWords.path(place)
                            + " as that user or as root.");
        }
    }
}

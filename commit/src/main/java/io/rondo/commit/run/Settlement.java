package io.rondo.commit.run;

import static io.rondo.commit.run.LostJob.refusal;

import io.rondo.base.log.Warnings;
import io.rondo.base.text.ControlCharacters;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.commit.output.LostJobs;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Ends a job whose decision is lost, as a person orders. Only the named targets are touched, so no reservation leads
 * anywhere by itself. All targets are published before any is cleaned, so a settlement that dies can be repeated.
 */
public final class Settlement {

    private final RunSites sites;
    private final List<String> paths;
    private final List<Sinks> databases;

    /** What a person can order. */
    public enum Order {
        /** Publishes all targets. It is refused if the job cannot have committed. */
        COMMIT,
        /** Publishes none. It is refused if the job may have published anything. */
        ABORT,
        /** Keeps what is published and drops the rest, whatever the job had decided. It also takes a run with a record. */
        GIVE_UP
    }

    /** @param databases each stands for the programs that write to one database or Iceberg table */
    public Settlement(RunSites sites, List<String> paths, List<Sinks> databases) {
        this.sites = sites;
        this.paths = paths.stream().map(Settlement::withoutSlash).distinct().toList();
        this.databases = databases;
    }

    private static String withoutSlash(String uri) {
        return uri.replaceFirst("/$", "");
    }

    /** A notice on each job that has not ended in the databases, alive or not, by its unique name. */
    public Map<String, String> unendedJobs() throws IOException {
        Map<String, String> jobs = new TreeMap<>();
        for (LostTables tables : LostTables.in(sites, databases)) {
            jobs.put(
                    tables.job(),
                    "The job " + tables.job() + " has not ended in "
                            + tables.found().place() + ". "
                            + tables.claim()
                                    .map(claim -> LostJobs.advice(idOf(tables.job()), claim))
                                    .orElse("If it runs no more, give that id to --give-up."));
        }
        return jobs;
    }

    /**
     * Returns false if the targets have nothing of the job.
     *
     * @param name the job's submission or unique name, or the id of a run's place
     */
    public boolean settle(String name, Order order) throws IOException {
        String id = idOf(name);
        if (!LostJobs.isSubmission(id) && !id.equals(LostJobs.UNKNOWN)) {
            throw refusal(name + " is no id of a job. bin/rondo recover with one of its outputs prints the id.");
        }
        requireNoRecord(id);
        if (order == Order.GIVE_UP) {
            boolean hadRecord = giveUpRecords(id);
            return giveUp(id, paths) || hadRecord;
        }
        LostJob job = new LostJob(id, inDatabases(id));
        for (String uri : paths) {
            Optional<Owner> holder = holder(uri, id);
            if (holder.isPresent()) {
                job.add(sites, uri, holder.get());
            }
        }
        if (job.holdsNothing()) {
            return false;
        }
        job.requireAllNamed(
                uri -> paths.stream().map(Recovery::readable).anyMatch(Recovery.readable(withoutSlash(uri))::equals),
                databases.size());
        if (order == Order.COMMIT) {
            job.commit();
        } else {
            job.abort();
        }
        return true;
    }

    /** A run with a record may be alive, and has its decision there. */
    private void requireNoRecord(String id) throws IOException {
        List<RunPlace> places = new ArrayList<>();
        for (String uri : paths) {
            Optional<String> place = holder(uri, id).map(Owner::run);
            if (place.filter(LedgerPlace::isInDatabase).isPresent() && databases.isEmpty()) {
                throw refusal("The run has its record in a database. Run " + Recovery.commandAt(place.get()) + ".");
            }
            place.flatMap(sites::at).ifPresent(places::add);
        }
        for (Sinks database : databases) {
            places.addAll(RunSearch.inTables(sites, database, any -> true).found());
        }
        for (RunPlace place : places) {
            if (new RunLog(place)
                    .recordIfReadable()
                    .filter(run -> run.submission().equals(id))
                    .isPresent()) {
                throw refusal("The run has a record. Recover it with " + Recovery.commandAt(place.uri())
                        + ", or give it up with " + Recovery.giveUpCommand(place.uri()) + ".");
            }
        }
    }

    private static String idOf(String name) {
        return name.substring(Math.max(0, name.length() - RunPlace.ID_LENGTH));
    }

    private Optional<Owner> holder(String uri, String id) throws IOException {
        return sites.output(uri)
                .holder()
                .filter(holder -> idOf(holder.submission()).equals(id));
    }

    /** Gives up the run whose place has this id, among the paths and in the databases. Returns whether there is one. */
    private boolean giveUpRecords(String id) throws IOException {
        List<RunPlace> places = new ArrayList<>();
        paths.forEach(uri -> sites.at(uri).ifPresent(places::add));
        for (Sinks database : databases) {
            Ledgers ledgers = database.ledgers(sites, false);
            ledgers.runs().forEach(uri -> ledgers.at(uri).ifPresent(places::add));
        }
        boolean found = false;
        for (RunPlace place : places) {
            if (place.id().equals(id) && place.exists()) {
                giveUp(place);
                found = true;
            }
        }
        for (RunRecord copy : LocalRecords.in(sites.runDirectory())) {
            if (RunPlace.idIn(copy.place()).equals(id)) {
                LocalRecords.remove(sites.runDirectory(), copy.place());
                found = true;
            }
        }
        return found;
    }

    /** The outputs in a copied record are those of the original, and anybody in a database may have written one there. */
    private void giveUp(RunPlace place) throws IOException {
        try (place) {
            if (!place.takeOver()) {
                throw refusal("The run " + Recovery.readable(place.uri()) + " is alive, or belongs to another user.");
            }
            RunLog log = new RunLog(place);
            Optional<RunRecord> run = log.recordIfReadable();
            if (run.isPresent() && place.isAt(run.get().place())) {
                log.beginRecovery();
                if (!run.get().sinks().isEmpty()) {
                    Warnings.notice(ControlCharacters.escaped("The run also wrote "
                            + run.get().sinks().values().stream()
                                    .map(sink -> sink.name())
                                    .collect(Collectors.joining(" and "))
                            + ". A database or Iceberg table that you have not named may keep its locks and hidden rows. Free it with "
                            + LostJobs.giveUpCommand(run.get().submission(), "JDBC-URL")
                            + ", or with its catalog and name."));
                }
                giveUp(
                        run.get().submission(),
                        run.get().outputs().stream()
                                .filter(RunRecord::isDirectory)
                                .map(OutputTarget::uri)
                                .filter(uri -> !(place instanceof LedgerPlace) || uri.startsWith("file:"))
                                .toList());
            } else if (run.isPresent() && place instanceof LedgerPlace && databases.size() == 1) {
                giveUp(run.get().submission(), List.of()); // its marker and its id were restored with the record
            }
            log.remove();
        }
    }

    private boolean giveUp(String id, List<String> directories) throws IOException {
        List<LostTables> tables = inDatabases(id);
        for (LostTables table : tables) {
            table.abandon(false);
        }
        boolean found = !tables.isEmpty();
        for (String uri : directories) {
            if (RunPlace.isUri(uri) || (id.equals(LostJobs.UNKNOWN) && sites.isInBucket(uri))) {
                continue;
            }
            Optional<Owner> holder = holder(uri, id);
            found |= id.equals(LostJobs.UNKNOWN) && hasNamelessReservation(uri);
            if (holder.isPresent() && !holder.get().submission().equals(id)) {
                HadoopRuns.clean(holder.get().submission(), uri, sites); // only those reserve under their unique names
            } else {
                sites.output(uri, new Owner(id, "?")).abandon();
            }
            found |= holder.isPresent();
        }
        return found;
    }

    private boolean hasNamelessReservation(String uri) throws IOException {
        return sites.output(uri).holder().isEmpty()
                && sites.storage(uri)
                        .stat(HiddenNames.beside(uri) + HiddenNames.RESERVED)
                        .isPresent();
    }

    private List<LostTables> inDatabases(String id) throws IOException {
        return LostTables.in(sites, databases).stream()
                .filter(tables -> idOf(tables.job()).equals(id))
                .toList();
    }
}

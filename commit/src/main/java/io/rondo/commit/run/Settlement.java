package io.rondo.commit.run;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.commit.output.ClusterClaim;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.commit.output.LostJobs;
import io.rondo.engine.planned.io.PendingCommit;
import io.rondo.engine.planned.io.PendingCommit.Progress;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.ServerLedger;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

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
        /** Publishes none. It is refused if a target shows that the job has committed. */
        ABORT,
        /** Keeps what is published and drops the rest, whatever the job had decided. It also takes a run with a record. */
        GIVE_UP
    }

    /** @param databases each stands for the programs that write to one database */
    public Settlement(RunSites sites, List<String> paths, List<Sinks> databases) {
        this.sites = sites;
        this.paths = paths.stream().map(Settlement::withoutSlash).toList();
        this.databases = databases;
    }

    private static String withoutSlash(String uri) {
        return uri.replaceFirst("/$", "");
    }

    /** The unique names of the jobs that have not ended in the databases, alive or not. */
    public Set<String> unendedJobs() throws IOException {
        Set<String> jobs = new TreeSet<>();
        for (Sinks database : databases) {
            for (RunLedger ledger : database.ledgers(sites, false).all()) {
                jobs.addAll(ledger.pendingCommits().keySet());
            }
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
        Map<String, PendingCommit> targets = inDatabases(id);
        for (String uri : paths) {
            Optional<Owner> holder = holder(uri, id);
            if (holder.isPresent()) {
                targets.put(
                        Recovery.readable(uri),
                        sites.output(wholeClaim(holder.get(), uri).target(uri), holder.get()));
            }
        }
        Map<Progress, List<String>> found = new EnumMap<>(Progress.class);
        for (Map.Entry<String, PendingCommit> target : targets.entrySet()) {
            found.computeIfAbsent(target.getValue().progress(), any -> new ArrayList<>())
                    .add(target.getKey());
        }
        requirePossible(order, found);
        for (PendingCommit target : targets.values()) {
            if (order == Order.COMMIT) {
                target.publish();
            }
        }
        for (PendingCommit target : targets.values()) {
            target.abandon();
        }
        return !targets.isEmpty();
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

    /** Throws unless all of the job's targets are named, since any of them may show its decision. */
    private ClusterClaim wholeClaim(Owner holder, String uri) {
        ClusterClaim claim = holder.claim()
                .filter(any -> LostJobs.isSubmission(holder.submission()))
                .orElseThrow(() -> refusal("The reservation of " + Recovery.readable(uri)
                        + " does not describe its job. Run " + Recovery.commandAt(uri) + ", or use --give-up."));
        boolean all = claim.directories().size() == 1
                || paths.stream()
                        .map(Recovery::readable)
                        .toList()
                        .containsAll(claim.directories().stream()
                                .map(Settlement::withoutSlash)
                                .map(Recovery::readable)
                                .toList());
        if (!all || databases.size() < claim.databases()) {
            throw refusal("The job " + holder.job() + " has further outputs, and all must be named. "
                    + LostJobs.advice(holder, uri));
        }
        return claim;
    }

    private void requirePossible(Order order, Map<Progress, List<String>> found) {
        boolean committed = found.containsKey(Progress.COMMITTED);
        if (order == Order.ABORT && committed) {
            throw refusal("The job has committed, since it has begun to publish "
                    + found.get(Progress.COMMITTED).get(0) + ". Finish it with --commit.");
        }
        if (order == Order.COMMIT && committed && found.containsKey(Progress.RESERVED)) {
            throw refusal(
                    "The job has committed, but nothing is ready to be published in "
                            + found.get(Progress.RESERVED).get(0)
                            + ". Check whether that has the job's rows, free it alone with --give-up, and repeat this command.");
        }
        if (order == Order.COMMIT
                && !committed
                && !found.isEmpty()
                && found.getOrDefault(Progress.PREPARED, List.of()).size() < paths.size() + databases.size()) {
            throw refusal("Not all of these outputs are prepared, and none is published. Undo the job with --abort."
                    + " If you have moved a published output away, put it back instead.");
        }
    }

    private static RondoException refusal(String why) {
        return RondoException.user(ErrorCode.OUTPUT_RESERVED, why + " Nothing was changed.");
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
                giveUp(
                        run.get().submission(),
                        run.get().outputs().stream()
                                .filter(RunRecord::isDirectory)
                                .map(OutputTarget::uri)
                                .filter(uri -> !(place instanceof LedgerPlace) || uri.startsWith("file:"))
                                .toList());
            }
            log.remove();
        }
    }

    private boolean giveUp(String id, List<String> directories) throws IOException {
        Map<String, PendingCommit> tables = inDatabases(id);
        for (PendingCommit table : tables.values()) {
            table.abandon();
        }
        boolean found = !tables.isEmpty() || id.equals(LostJobs.UNKNOWN);
        for (String uri : directories) {
            if (RunPlace.isUri(uri) || (id.equals(LostJobs.UNKNOWN) && sites.isInBucket(uri))) {
                continue;
            }
            Optional<Owner> holder = holder(uri, id);
            if (holder.isPresent() && !holder.get().submission().equals(id)) {
                HadoopRuns.clean(holder.get().submission(), uri, sites); // only those reserve under their unique names
            } else {
                sites.output(uri, new Owner(id, "?")).abandon();
            }
            found |= holder.isPresent();
        }
        return found;
    }

    private Map<String, PendingCommit> inDatabases(String id) throws IOException {
        Map<String, PendingCommit> found = new LinkedHashMap<>();
        for (Sinks database : databases) {
            for (RunLedger ledger : database.ledgers(sites, false).all()) {
                String name = ledger instanceof ServerLedger server ? server.address() : "a table";
                for (String job : ledger.pendingCommits().keySet()) {
                    if (idOf(job).equals(id)) {
                        found.put(name, new InDatabase(database, ledger, job));
                    }
                }
            }
        }
        return found;
    }

    /** Reads the job's state anew for each step, and takes it with the class loader that has the driver. */
    private record InDatabase(Sinks program, RunLedger ledger, String job) implements PendingCommit {
        private interface Step {
            void take(PendingCommit commit) throws IOException;
        }

        private PendingCommit read() throws IOException {
            return Optional.ofNullable(ledger.pendingCommits().get(job))
                    .orElseThrow(() -> new IOException("somebody else has just ended it"));
        }

        @Override
        public Progress progress() throws IOException {
            return read().progress();
        }

        @Override
        public void publish() throws IOException {
            take(PendingCommit::publish);
        }

        /** The claim goes first, since nothing leads to it once the job has ended. */
        @Override
        public void abandon() throws IOException {
            ledger.settleClaim(job, progress() == Progress.COMMITTED);
            take(PendingCommit::abandon);
        }

        private void take(Step step) throws IOException {
            Optional<IOException> failure = program.call(() -> {
                try {
                    step.take(read());
                    return Optional.empty();
                } catch (IOException e) {
                    return Optional.of(e);
                }
            });
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }
}

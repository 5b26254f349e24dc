package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.base.time.Backoff;
import io.rondo.engine.planned.io.ClaimingCommitter;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.ReplacingCommitter;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.read.LiveFile;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NotAuthorizedException;

/**
 * Commits what a job's sinks have written to one table, as one snapshot.
 *
 * <p>Prepare lists the chosen files in {@code _list-CALL}, and sets the property {@code rondo.job.JOB.CALL}. Publish adds
 * them only if that property is there and {@code rondo.job.JOB.published} is not, and sets the latter in the same commit.
 * The job's id in a snapshot could not do that, since snapshots expire. They are two properties because a REST catalog
 * sets one without a condition, so a late copy of prepare's request could undo a changed value.
 *
 * <p>For an upsert, prepare also stores the {@link OldRows} in {@code _old-CALL}. Each try to publish brings them up to
 * date for the snapshot that it builds on, and writes its own deletes.
 *
 * <p>For a mirror, prepare stores the ids of the columns that publish drops in {@code _drop-CALL}.
 *
 * <p>Clean removes the reservation first. Whoever has added something looks for the reservation afterwards, and takes
 * it back if that is gone.
 *
 * <p>No step deletes a file that an earlier snapshot names. Each file that is written, the library's too, is looked up
 * with its length before anything names it.
 */
public final class TableCommitter implements ReplacingCommitter, ClaimingCommitter {
    /** The key of the job's id in its snapshot's summary, and the start of its properties. */
    static final String JOB = "rondo.job";

    /** Begins the name of the file in which a call of reserve notes the table's UUID and snapshot, for an overwrite. */
    static final String START = "_start-";

    /** The receipt of a job that makes no snapshot. */
    private static final String NOTHING = "nothing";

    private static final int MAX_TRIES = 30;
    private static final Backoff PAUSES = Backoff.linear(
                    Duration.ofMillis(40), Duration.ofMillis(40), Duration.ofMillis(1200))
            .withJitter(1);

    private final List<TableTarget> sinks;
    private final TableTarget first;
    private final String job;
    private final long call;
    private OpenCatalog catalog;

    /** As the last try to publish has left them. */
    private OldRows oldRows;

    /** The receipt of prepare. It has mode and branch, since a changed program may finish the job. */
    private record Prepared(long call, Mode mode, UUID table, TargetBranch branch, Optional<Instant> began) {
        static Prepared parse(String receipt) {
            String[] words = receipt.split(" ", -1);
            return new Prepared(
                    Long.parseLong(words[0]),
                    Mode.valueOf(words[1]),
                    UUID.fromString(words[2]),
                    words.length > 3
                            ? new TargetBranch(URLDecoder.decode(words[3], StandardCharsets.UTF_8))
                            : TargetBranch.MAIN,
                    Stream.of(words).skip(4).findFirst().map(Instant::parse));
        }

        String receipt() {
            return call + " " + mode.name() + " " + table + " "
                    + URLEncoder.encode(branch.name(), StandardCharsets.UTF_8)
                    + began.map(time -> " " + time).orElse("");
        }

        String list() {
            return "_list-" + call;
        }

        String droppedColumns() {
            return "_drop-" + call;
        }

        String oldRows() {
            return "_old-" + call;
        }
    }

    interface Change {
        void run() throws Exception;
    }

    /** @param sinks those of one table */
    public TableCommitter(List<TableTarget> sinks, String job, long call) {
        this.sinks = sinks;
        this.first = sinks.get(0);
        this.job = job;
        this.call = call;
    }

    /** Evidence: the table is loaded, also one that was just created, and the reservation's files are found in it. */
    @Override
    public void reserve(String claim) throws Exception {
        if (sinks.stream().anyMatch(sink -> sink.mode() != first.mode())) {
            throw new IllegalPlan("The job writes the table in two modes, and can change it only once. Choose one.");
        } else if (sinks.stream().anyMatch(sink -> !sink.branch().equals(first.branch()))) {
            throw new IllegalPlan("The job writes two branches of the table, and can change it only once. Choose one.");
        }
        if (sinks.stream().anyMatch(TableTarget::mirrors)
                && sinks.stream().filter(sink -> !sink.onlyDeletes()).count() > 1) {
            throw new IllegalPlan(
                    "A mirror has the columns of one record, and the job writes two to it. Write their union.");
        }
        Optional<TableTarget> creator =
                sinks.stream().filter(sink -> sink.creation().isPresent()).findFirst();
        step(creator.orElse(first), () -> {
            Table table = withColumns(creator.isPresent() ? creator.get().findOrCreate(catalog) : load());

            reserve(table, claim);
            return "";
        });
    }

    /** Adds columns only if each record then fits. */
    private Table withColumns(Table table) throws Exception {
        if (sinks.stream().noneMatch(TableTarget::addsColumns)) {
            return table;
        }
        sinks.forEach(sink -> sink.fit(sink.grown(table)));
        for (TableTarget sink : sinks) {
            untilNotOvertaken(() -> sink.addColumns(load()));
        }
        return load();
    }

    private void reserve(Table table, String claim) throws Exception {
        sinks.forEach(sink -> sink.fit(table));
        if (first.mode() == Mode.UPSERT
                && sinks.stream().map(sink -> sink.key(table)).distinct().count() > 1) {
            throw new IllegalPlan("The job changes the table by two different keys or versions. Choose one.");
        }
        JobFiles files = JobFiles.data(table, job);
        List<String> own = new ArrayList<>();
        for (TableTarget sink : sinks) {
            own.add(sink.reservation());
            files.ensure(sink.reservation(), LostCommit.reservationText(table, claim));
        }
        if (files.names().stream().anyMatch(name -> name.startsWith(TableTarget.RESERVATION) && !own.contains(name))) {
            throw new IllegalPlan("Another output of the job names the same table in another way, or a table with the"
                    + " same write.data.path. Make both from one IcebergTable, or give each table its own path.");
        }
        new JobManifests(table, job).probe();
        if (first.mode().overwrites()) {
            Snapshot current = first.branch().head(table);
            files.write(START + call, table.uuid() + (current == null ? "" : " " + current.snapshotId()));
            own.add(START + call);
        }
        if (ownSnapshot(load()).isPresent()) { // this call is late
            files.delete(own);
            files.removeIfEmpty();
        }
    }

    static void requireReservation(JobFiles files, TableTarget sink) throws IOException {
        if (!files.has(sink.reservation())) {
            throw new ConnectorRefusal(
                    "The job's reservation in " + files.directory() + " is gone. Either the job is over,"
                            + " or the table was moved or replaced, or its orphan files were removed while the job ran.");
        }
    }

    /** Evidence: a listing has each chosen file, and the table has the job's property when it is loaded again. */
    @Override
    public String prepare(List<String> written, Optional<Instant> began) throws Exception {
        List<String> receipts =
                written.stream().filter(receipt -> !receipt.isEmpty()).toList();
        boolean idle = receipts.isEmpty() && first.mode() != Mode.OVERWRITE;
        if (idle && sinks.stream().noneMatch(TableTarget::mirrors)) {
            return NOTHING;
        }
        return step(first, () -> {
            Table table = load();
            List<Integer> dropped =
                    sinks.stream().flatMap(sink -> sink.dropped(table).stream()).toList();
            return idle && dropped.isEmpty()
                    ? NOTHING
                    : prepare(table, idle ? Mode.APPEND : first.mode(), receipts, dropped, began)
                            .receipt();
        });
    }

    private Prepared prepare(
            Table table, Mode mode, List<String> receipts, List<Integer> dropped, Optional<Instant> began)
            throws Exception {
        JobFiles files = JobFiles.data(table, job);
        requireReservation(files, first);
        List<TaskSearches.Part> parts = new ArrayList<>();
        for (String receipt : receipts) {
            String[] words = receipt.split(" ", -1);
            requireSame(table, UUID.fromString(words[0]));
            parts.add(new TaskSearches.Part(
                    words[1],
                    WrittenFile.readAll(files.open(words[1])),
                    Stream.of(words).skip(2).findFirst()));
        }
        List<WrittenFile> chosen =
                parts.stream().flatMap(part -> part.files().stream()).toList();
        Snapshot parent = first.branch().head(table);
        Publication publication = Publication.of(mode, chosen, table, parent, files);
        if (mode.overwrites()) {
            Overwrites.requireUnchanged(table, parent, startOf(table, files), mode, publication.files());
            LaterOverwrites later = new LaterOverwrites(table, parent, began);
            if (later.exist()
                    && (mode == Mode.OVERWRITE
                            || later.surviving(publication.files()).size() < chosen.size())) {
                throw new ConnectorRefusal(OVERTAKEN);
            }
        }
        Prepared prepared =
                new Prepared(call, mode, table.uuid(), first.branch(), began.filter(any -> mode.overwrites()));
        if (!dropped.isEmpty()) {
            files.write(
                    prepared.droppedColumns(),
                    dropped.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        }
        if (mode == Mode.UPSERT) {
            new TaskSearches(table, sinks, files).combine(parts).writeTo(files.create(prepared.oldRows()));
        }
        try (DataOutputStream list = new DataOutputStream(files.create(prepared.list()))) {
            for (WrittenFile file : chosen) {
                file.appendTo(list);
            }
            WrittenFile.end(list);
        }
        untilNotOvertaken(() -> {
            Table now = load();
            requireSame(now, prepared.table);
            now.updateProperties()
                    .set(property(call), LostCommit.PREPARED + prepared.receipt())
                    .commit();
        });
        if (!files.has(first.reservation())) { // this call is late
            removeProperties(property(call)::equals);
            files.delete(List.of(prepared.list(), prepared.oldRows(), prepared.droppedColumns()));
            files.removeIfEmpty();
            throw new ConnectorRefusal("The job's reservation in " + files.directory() + " is gone.");
        } else if (!load().properties().containsKey(property(call))) {
            throw notApplied("the property " + property(call));
        }
        return prepared;
    }

    /** The snapshot that the last call of reserve saw, which is the one that succeeded. Null if there was none. */
    private static Long startOf(Table table, JobFiles files) throws IOException {
        long last = files.names().stream()
                .filter(name -> name.startsWith(START))
                .mapToLong(name -> Long.parseLong(name.substring(START.length())))
                .max()
                .orElse(0);
        String[] words = files.read(START + last).split(" ", -1);
        requireSame(table, UUID.fromString(words[0]));
        return words.length > 1 ? Long.valueOf(words[1]) : null;
    }

    private static void requireSame(Table table, UUID written) {
        if (!written.equals(table.uuid())) {
            throw new ConnectorRefusal(
                    "The table was replaced by another of its name after the job had begun to write it.");
        }
    }

    /**
     * Evidence: loaded again, the table has the job's snapshot, or the property that came with it. Only the table can tell,
     * since a commit that throws may have taken effect, and one that returns may not.
     */
    @Override
    public void publish(String receipt) throws Exception {
        if (receipt.equals(NOTHING)) {
            return;
        }
        step(first, () -> {
            untilNotOvertaken(() -> {
                try {
                    publish(load(), Prepared.parse(receipt));
                } catch (IOException | RuntimeException e) {
                    Table now = load();
                    if (!isPublished(now)) {
                        throw e;
                    }
                    removeLostManifests(now);
                    return;
                }
                if (!isPublished(load())) {
                    throw notApplied("the job's snapshot");
                }
            });
            return "";
        });
    }

    private void publish(Table table, Prepared prepared) throws IOException {
        requireSame(table, prepared.table);
        if (isPublished(table)) {
            return;
        } else if (!table.properties().containsKey(property(prepared.call))) {
            throw new ConnectorRefusal(
                    "The table has lost its property " + property(prepared.call) + ", so it is not known"
                            + " whether it has the job's rows. If it lacks them, set that property to 'prepared'.");
        }
        JobFiles files = JobFiles.data(table, job);
        Snapshot parent = prepared.branch.head(table);
        LaterOverwrites later = new LaterOverwrites(table, parent, prepared.began);
        Publication publication = Publication.of(
                        prepared.mode, WrittenFile.readAll(files.open(prepared.list())), table, parent, files)
                .after(later);
        JobManifests manifests = new JobManifests(table, job);
        String tag = manifests.newTag();
        Transaction change = OneTry.on(table, manifests, tag);
        try (ManifestThreads threads = new ManifestThreads()) {
            RowDeletes deletes = new RowDeletes(table, files, tag);
            if (prepared.mode == Mode.UPSERT) {
                oldRows = oldRows == null ? OldRows.readFrom(files.open(prepared.oldRows())) : oldRows;
                KeySearch search =
                        new KeySearch(table, publication, oldRows.key(), List.of(), threads, KeySearch.usualMemory());
                List<LiveFile> live = search.candidates(prepared.branch.scan(table));
                oldRows = oldRows.updated(search, live);
                deletes.write(
                        Stream.concat(live.stream(), publication.live(table)).toList(), oldRows, threads);
            }
            if (files.has(prepared.droppedColumns()) && !later.exist()) {
                Evolution.drop(
                        change,
                        Stream.of(files.read(prepared.droppedColumns()).split(" "))
                                .map(Integer::valueOf)
                                .toList());
            }
            SnapshotUpdate<?> update = publication.addTo(change, deletes, parent);
            update.toBranch(prepared.branch.name());
            update.set(JOB, job);
            prepared.began
                    .filter(any -> publication.mode().overwrites())
                    .ifPresent(time -> update.set(JobPlan.BEGAN, time.toString()));
            update.validateWith(ancestors ->
                    change.table().properties().containsKey(property(prepared.call)) && !isPublished(change.table()));
            update.scanManifestsWith(threads.pool());
            update.writeManifestsWith(threads.pool(), ManifestThreads.COUNT);
            update.commit();
        }
        UpdateProperties properties = change.updateProperties().set(publishedProperty(), tag);
        TableLedger.of(first.on(prepared.branch), table).addCopy(properties, job, prepared.branch.head(change.table()));
        properties.commit();
        change.commitTransaction();
    }

    /** For a late call, whose manifests the cleaning may have missed. */
    private void removeLostManifests(Table table) throws IOException {
        JobManifests manifests = new JobManifests(table, job);
        Optional<String> winner =
                ownSnapshot(table).map(Snapshot::manifestListLocation).flatMap(manifests::tagOf);
        if (winner.isPresent()) {
            manifests.keepOnly(winner.get());
        }
    }

    boolean isPublished(Table table) {
        return table.properties().containsKey(publishedProperty())
                || ownSnapshot(table).isPresent();
    }

    private Optional<Snapshot> ownSnapshot(Table table) {
        return snapshotOf(table, job);
    }

    static Optional<Snapshot> snapshotOf(Table table, String job) {
        return StreamSupport.stream(table.snapshots().spliterator(), false)
                .filter(snapshot -> snapshot.summary() != null
                        && job.equals(snapshot.summary().get(JOB)))
                .findFirst();
    }

    /** Evidence: loaded again, the table has none of the job's properties, and a listing has no unwanted file. */
    @Override
    public void clean(Optional<String> published) throws Exception {
        Optional<Prepared> prepared =
                published.filter(receipt -> !receipt.equals(NOTHING)).map(Prepared::parse);
        step(first, () -> {
            Optional<Table> table = first.find(catalog); // without it, the place of the files is not known
            if (table.isPresent()) {

                clean(table.get(), prepared);
            }
            return "";
        });
    }

    /** Cleans up after a lost job. There is no receipt to tell which files are published, so the snapshots are asked. */
    void abandon() throws Exception {
        step(first, () -> {
            Table table = load();

            JobFiles files = release(table);
            files.deleteAndCheck(Orphans.among(files.names(), job, load()));
            files.removeIfEmpty();
            return "";
        });
    }

    /** Removes the reservation and the properties, after which no call can publish. */
    private JobFiles release(Table table) throws Exception {
        JobFiles files = JobFiles.data(table, job);
        files.delete(files.names().stream()
                .filter(name -> name.startsWith(TableTarget.RESERVATION))
                .toList());
        String winner = table.properties().get(publishedProperty());
        JobManifests manifests = new JobManifests(table, job);
        if (winner != null) {
            manifests.keepOnly(winner);
        } else {
            manifests.removeProbes();
        }
        removeProperties(key -> key.startsWith(JOB + "." + job + ".")
                || key.equals("rondo.added-columns")); // which a dead run of 0.7.0 may have set
        files.abortUploads(location -> true);
        return files;
    }

    private void clean(Table table, Optional<Prepared> published) throws Exception {
        JobFiles files = release(table);
        JobManifests manifests = new JobManifests(table, job);
        Set<String> unwanted = new HashSet<>(files.names());
        if (published.isEmpty()) {
            files.deleteAndCheck(unwanted);
        } else if (unwanted.remove(published.get().list())) { // else an earlier call has done all this
            WrittenFile.readAll(files.open(published.get().list())).stream()
                    .filter(file -> !file.isMarked())
                    .forEach(file -> unwanted.remove(file.name()));
            unwanted.removeIf(name -> manifests.tagOf(name).isPresent()); // the deletes of the try that has won

            files.deleteAndCheck(unwanted);
            files.deleteAndCheck(Set.of(published.get().list()));
        }
        files.removeIfEmpty();
    }

    private void removeProperties(Predicate<String> unwanted) throws Exception {
        untilNotOvertaken(() -> {
            Table table = load();
            List<String> keys =
                    table.properties().keySet().stream().filter(unwanted).toList();
            if (!keys.isEmpty()) {
                UpdateProperties update = table.updateProperties();
                keys.forEach(update::remove);
                update.commit();
                if (keys.stream().anyMatch(load().properties()::containsKey)) {
                    throw notApplied("the removal of " + String.join(" and ", keys));
                }
            }
        });
    }

    private static IOException notApplied(String change) {
        return new IOException("The catalog has accepted " + change + ", but the table does not show it.");
    }

    private String property(long preparingCall) {
        return JOB + "." + job + "." + preparingCall;
    }

    /** Its value is the tag of the try that has succeeded. */
    private String publishedProperty() {
        return JOB + "." + job + ".published";
    }

    private Table load() throws Exception {
        return catalog.load(first.address());
    }

    /** @param change begins by loading its table, which renews a token that has expired */
    static void untilNotOvertaken(Change change) throws Exception {
        boolean expired = false;
        for (int tries = 1; ; tries++) {
            try {
                change.run();
                return;
            } catch (NotAuthorizedException e) {
                if (expired) {
                    throw e;
                }
                expired = true;
            } catch (CommitFailedException | OneTry.Overtaken e) {
                if (tries >= MAX_TRIES) {
                    throw new IOException("Other writers came first in each of " + tries + " commits to the table.");
                }
                Thread.sleep(PAUSES.millis(tries));
            }
        }
    }

    private String step(TableTarget connecting, Callable<String> work) throws Exception {
        try (OpenCatalog open = connecting.connect()) {
            catalog = open;
            try {
                return work.call();
            } catch (RuntimeException e) {
                throw open.worded(e);
            }
        }
    }
}

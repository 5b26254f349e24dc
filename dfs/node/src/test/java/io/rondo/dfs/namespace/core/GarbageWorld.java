package io.rondo.dfs.namespace.core;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Guard;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.LiveChunksOfWriter;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.simulation.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A namespace leader's core with simulated nodes, writers, jobs, users and leaders. Each of these may die between any
 * two steps.
 */
final class GarbageWorld {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 8_000);
    private static final int NODES = 3;
    private static final long QUIET_MILLIS = 15_000;

    private final Simulation simulation;
    private final SnapshotLeaders leaders;
    private final long seed;
    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<ChunkId, Manifest> manifests = new HashMap<>();
    private NamespaceCore core = new NamespaceCore(1, SETTINGS);
    private long epoch = 1;
    private long nonce;
    private long deletions;
    private int started;
    /** The chunks in use when the journal had the length {@link #usedAt}. */
    private final Set<ChunkId> used = new HashSet<>();

    private int usedAt = -1;
    private boolean quiet;

    private final class Node {
        private final NodeInfo info;
        private final Set<ChunkId> chunks = new HashSet<>();
        private long executed;
        private boolean up = true;

        Node(int number) {
            String id = "n" + number;
            info = new NodeInfo(id, id + ":1", id + ":2", id, "rack", 1);
        }

        void report() {
            NamespaceReply.Orders orders = (NamespaceReply.Orders) ask(new NamespaceRequest.NodeReport(
                    info, "c", false, executed, 0, List.of(), new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""), 0));
            if (executed < orders.lastPurged()) {
                reconcile(orders.lastPurged());
                return;
            }
            for (NamespaceReply.DeleteOrder deleteOrder : orders.orders()) {
                delete(deleteOrder.chunks());
                if (!deleteOrder.manifest().isEmpty()) {
                    delete(filesOf(deleteOrder.manifest()));
                }
                if (!deleteOrder.transactionOver().isEmpty()) {
                    keepOnly(
                            chunksOf("t" + deleteOrder.transactionOver()),
                            new LiveChunksOfWriter(false, List.of(), deleteOrder.manifestsToKeep()));
                }
                executed = deleteOrder.number();
            }
        }

        private void reconcile(long through) {
            List<String> writerIds = List.copyOf(writerIds(chunks).keySet());
            NamespaceReply.LiveChunks owned = (NamespaceReply.LiveChunks)
                    ask(new NamespaceRequest.FindLiveChunks(writerIds, List.copyOf(chunks)));
            for (int i = 0; i < writerIds.size(); i++) {
                if (!owned.writerIds().get(i).all()) {
                    keepOnly(chunksOf(writerIds.get(i)), owned.writerIds().get(i));
                }
            }
            executed = through;
        }

        /** Lists chunks now and asks about them later, as a storage node does. */
        void sweep(int delay, long quietMillis) {
            Map<String, List<ChunkId>> listed = writerIds(chunks);
            leaders.read(delay, read -> {
                take(core.decide(read, simulation.now()));
                List<String> writerIds = List.copyOf(listed.keySet());
                NamespaceReply.LiveChunks owned = (NamespaceReply.LiveChunks) ask(new NamespaceRequest.FenceIdleWriters(
                        writerIds,
                        quietMillis,
                        listed.values().stream().flatMap(List::stream).toList()));
                List<ChunkId> orphans = new ArrayList<>();
                for (int i = 0; i < writerIds.size(); i++) {
                    if (!owned.writerIds().get(i).all()) {
                        orphans.addAll(orphans(
                                listed.get(writerIds.get(i)), owned.writerIds().get(i)));
                    }
                }
                simulation.after(delay, () -> ask(new NamespaceRequest.DeleteOrphans(orphans)));
            });
        }

        private List<ChunkId> chunksOf(String writerId) {
            return chunks.stream()
                    .filter(chunk -> chunk.writerId().equals(writerId))
                    .toList();
        }

        private void keepOnly(List<ChunkId> candidates, LiveChunksOfWriter live) {
            delete(orphans(candidates, live));
        }

        private List<ChunkId> orphans(List<ChunkId> candidates, LiveChunksOfWriter live) {
            Set<ChunkId> kept = new HashSet<>(live.chunks());
            live.manifests().forEach(manifest -> {
                kept.addAll(filesOf(manifest.chunks()));
                manifest.chunks().forEach(chunk -> kept.add(chunk.id()));
            });
            List<ChunkId> gone = new ArrayList<>(candidates);
            gone.removeIf(kept::contains);
            return gone;
        }

        private void delete(List<ChunkId> ids) {
            List<ChunkId> mine = new ArrayList<>(ids);
            mine.retainAll(chunks);
            if (mine.isEmpty()) {
                return;
            }
            Set<ChunkId> used = inUse();
            for (ChunkId chunk : mine) {
                if (used.contains(chunk)) {
                    throw new AssertionError(chunk + " is in use and was to be deleted, seed " + seed);
                }
            }
            deletions += mine.size();
            mine.forEach(chunks::remove);
        }

        /**
         * Fetches chunks from nodes that have carried out as many delete orders, so that no deleted chunk comes back.
         */
        void repair() {
            for (Node other : nodes) {
                if (other.up && other.executed >= executed) {
                    chunks.addAll(other.chunks);
                }
            }
        }
    }

    GarbageWorld(long seed) {
        this.seed = seed;
        this.simulation = new Simulation(seed, 1_000_000);
        this.leaders = new SnapshotLeaders(simulation, this::put, this::ask);
        for (int i = 0; i < NODES; i++) {
            nodes.add(new Node(i));
        }
    }

    long deletions() {
        return deletions;
    }

    Set<ChunkId> held() {
        Set<ChunkId> held = new HashSet<>();
        nodes.forEach(node -> held.addAll(node.chunks));
        return held;
    }

    private static Map<String, List<ChunkId>> writerIds(Set<ChunkId> chunks) {
        Map<String, List<ChunkId>> writerIds = new TreeMap<>();
        chunks.forEach(chunk -> writerIds
                .computeIfAbsent(chunk.writerId(), writerId -> new ArrayList<>())
                .add(chunk));
        return writerIds;
    }

    private List<ChunkId> filesOf(List<ChunkRef> manifest) {
        List<ChunkId> ids = new ArrayList<>();
        manifests
                .get(manifest.get(0).id())
                .files()
                .forEach(file -> file.chunks().forEach(chunk -> ids.add(chunk.id())));
        return ids;
    }

    /** All chunks of files and snapshots, and of leaders' snapshots. */
    Set<ChunkId> inUse() {
        Set<ChunkId> all = new HashSet<>(usedByFiles());
        all.addAll(leaders.inUse());
        return all;
    }

    private Set<ChunkId> usedByFiles() {
        if (usedAt == journal.size()) {
            return used;
        }
        usedAt = journal.size();
        used.clear();
        collect("/");
        NamespaceReply.Snapshots snapshots = (NamespaceReply.Snapshots) ask(new NamespaceRequest.ListSnapshots());
        snapshots.snapshots().forEach(snapshot -> collect(snapshot.directory() + "/.snapshot/" + snapshot.name()));
        return used;
    }

    private void collect(String path) {
        NamespaceReply reply = ask(new NamespaceRequest.ListDirectory(path, "", true));
        if (reply instanceof NamespaceReply.Sealed sealed) {
            sealed.manifest().forEach(chunk -> used.add(chunk.id()));
            used.addAll(filesOf(sealed.manifest()));
            return;
        }
        for (NamespaceReply.File entry : ((NamespaceReply.Listing) reply).entries()) {
            if (entry.status().directory()) {
                collect(entry.status().path());
            } else {
                entry.chunks().forEach(chunk -> used.add(chunk.id()));
            }
        }
    }

    private NamespaceReply ask(NamespaceRequest request) {
        CommandResult<NamespaceRecord, NamespaceEffect> decision = core.decide(request, simulation.now());
        take(decision);
        decision.effects().forEach(this::readManifest);
        return (NamespaceReply) NamespaceCores.reply(core, decision, simulation.now(), journal);
    }

    private void take(CommandResult<NamespaceRecord, NamespaceEffect> decision) {
        List<NamespaceRecord> records =
                decision.records().stream().map(this::inSmallParts).toList();
        NamespaceCores.take(core, CommandResult.of(records, List.of(), decision.reply()), journal);
    }

    /** Removes directories in parts, though they are small here. */
    private NamespaceRecord inSmallParts(NamespaceRecord record) {
        int atOnce = 1 + simulation.below(3);
        if (record instanceof NamespaceRecord.Removed removed) {
            return new NamespaceRecord.Removed(removed.request(), removed.path(), removed.time(), atOnce);
        }
        return record instanceof NamespaceRecord.RemovalContinued
                ? new NamespaceRecord.RemovalContinued(atOnce)
                : record;
    }

    private void readManifest(NamespaceEffect effect) {
        NamespaceEffect.ReadManifest read = (NamespaceEffect.ReadManifest) effect;
        List<byte[]> parts = ManifestParts.of(
                Manifest.WIRE.encode(manifests.get(read.manifest().get(0).id())));
        for (int i = 0; i < parts.size(); i++) {
            NamespaceCommand part =
                    new NamespaceCommand.ManifestRead(read.directory(), read.manifest(), i, parts.size(), parts.get(i));
            simulation.between(100 * i, 100 * i + 300, () -> take(core.decide(part, simulation.now())));
        }
    }

    /** Runs {@code next} after {@code action}, unless that was refused or the actor dies in between. */
    private void step(Runnable action, Runnable next) {
        simulation.between(1, 400, () -> {
            try {
                action.run();
            } catch (RondoException e) {
                return; // refused: gives up
            }
            if (!simulation.onceIn(7)) {
                next.run();
            }
        });
    }

    private ChunkRef put(String writerId, int index) {
        ChunkId id = new ChunkId(writerId, index, ++nonce, simulation.below(100));
        for (Node node : nodes) {
            if (node.up && !simulation.onceIn(5)) {
                node.chunks.add(id);
            }
        }
        nodes.stream().filter(node -> node.up).findFirst().ifPresent(node -> node.chunks.add(id));
        return new ChunkRef(id, 1, 1);
    }

    private String directory() {
        return "/d" + simulation.below(3);
    }

    private String file() {
        return directory() + "/f" + simulation.below(4);
    }

    private String request() {
        return "r" + started++;
    }

    void run(long millis) {
        long end = simulation.now() + millis;
        nodes.forEach(this::reports);
        actors(end);
        simulation.run(() -> false, end, () -> {});
    }

    private void reports(Node node) {
        simulation.between(800, 1_200, () -> {
            if (node.up) {
                node.report();
            }
            if (!quiet) {
                reports(node);
            }
        });
    }

    private void actors(long end) {
        simulation.between(50, 900, () -> {
            if (simulation.now() >= end) {
                return;
            }
            begin();
            actors(end);
        });
    }

    private void begin() {
        switch (simulation.below(17)) {
            case 0, 1, 2 -> create();
            case 3 -> {
                if (simulation.onceIn(2)) {
                    append();
                } else {
                    truncate();
                }
            }
            case 4, 5 -> job("j" + started++);
            case 6 ->
                quietly(new NamespaceRequest.Delete(request(), simulation.onceIn(2) ? directory() : file(), true));
            case 7 -> quietly(new NamespaceRequest.Rename(request(), file(), file()));
            case 8 -> quietly(new NamespaceRequest.Concat(request(), file(), List.of(file())));
            case 9 -> quietly(new NamespaceRequest.TakeSnapshot(request(), directory(), "s" + simulation.below(3)));
            case 10 -> quietly(new NamespaceRequest.DropSnapshot(request(), directory(), "s" + simulation.below(3)));
            case 11 -> replaceNamespaceLeader();
            case 12 -> awayForATime(nodes.get(simulation.below(NODES)));
            case 13 -> leaders.elect("jobmaster");
            case 14, 15 -> leaders.compact(simulation.onceIn(2) ? "jobmaster" : "keeper");
            default -> {
                Node node = nodes.get(simulation.below(NODES));
                if (node.up) {
                    node.repair();
                    node.sweep(simulation.below(5_000), QUIET_MILLIS);
                }
            }
        }
    }

    private void quietly(NamespaceRequest request) {
        try {
            ask(request);
        } catch (RondoException e) {
            return; // nothing there, or something in the way
        }
    }

    private void create() {
        NamespaceReply.File[] file = new NamespaceReply.File[1];
        NamespaceRequest create = new NamespaceRequest.Create(request(), file(), simulation.onceIn(2), "me", 3, 64);
        step(() -> file[0] = (NamespaceReply.File) ask(create), () -> write(file[0], 0));
    }

    private void append() {
        NamespaceReply.File[] file = new NamespaceReply.File[1];
        NamespaceRequest append = new NamespaceRequest.Append(request(), file());
        step(
                () -> file[0] = (NamespaceReply.File) ask(append),
                () -> write(file[0], file[0].chunks().size()));
    }

    private void truncate() {
        NamespaceReply.File[] file = new NamespaceReply.File[1];
        NamespaceRequest open = new NamespaceRequest.Append(request(), file());
        step(() -> file[0] = (NamespaceReply.File) ask(open), () -> cut(file[0]));
    }

    /**
     * Chunks have one byte here, so nothing stays of the cut chunk. Half of the time a chunk is written that is never
     * used.
     */
    private void cut(NamespaceReply.File file) {
        if (file.chunks().isEmpty()) {
            return;
        }
        int keep = simulation.below(file.chunks().size());
        step(
                () -> {
                    if (simulation.onceIn(2)) {
                        put("i" + file.status().inode(), keep);
                    }
                },
                () -> step(
                        () -> ask(new NamespaceRequest.ReplaceTail(
                                request(), file.status().inode(), file.status().generation(), keep, List.of())),
                        () -> {}));
    }

    private void write(NamespaceReply.File file, int from) {
        ChunkRef[] chunk = new ChunkRef[1];
        long inode = file.status().inode();
        boolean last = simulation.onceIn(3);
        step(
                () -> chunk[0] = put("i" + inode, from),
                () -> step(
                        () -> ask(new NamespaceRequest.AddChunks(
                                request(), inode, file.status().generation(), from, List.of(chunk[0]), last)),
                        () -> {
                            if (!last && simulation.onceIn(3)) {
                                join(file, from + 1);
                            } else if (!last) {
                                write(file, from + 1);
                            }
                        }));
    }

    /** Joins some of the last chunks and goes on writing. */
    private void join(NamespaceReply.File file, int count) {
        long inode = file.status().inode();
        int from = simulation.below(count);
        step(
                () -> {
                    List<ChunkRef> small = ((NamespaceReply.File) ask(new NamespaceRequest.OpenInode(inode, "")))
                            .chunks()
                            .subList(from, count);
                    long bytes = small.stream().mapToLong(ChunkRef::length).sum();
                    ChunkRef joined = new ChunkRef(put("i" + inode, from).id(), bytes, 1);
                    ask(new NamespaceRequest.JoinChunks(
                            request(), inode, file.status().generation(), from, joined));
                },
                () -> write(file, from + 1));
    }

    /** A job always ends, since its master is recovered if it dies. Attempts that were given up may still write. */
    private void job(String id) {
        String output = directory() + "/out" + simulation.below(2);
        Kept kept = simulation.onceIn(2) ? Kept.NONE : simulation.onceIn(2) ? Kept.ALL : Kept.OTHER_PARTITIONS;
        boolean overwrite = !kept.any() && simulation.onceIn(2);
        OutputKind kind = !kept.any() && simulation.onceIn(3) ? OutputKind.FILE : OutputKind.DIRECTORY;
        String path = kind == OutputKind.FILE ? output + ".csv" : output;
        step(
                () -> ask(new NamespaceRequest.Reserve(
                        id, List.of(new NamespaceRequest.Target(path, overwrite, kept, kind)))),
                () -> commit(id, path, kept, kind));
        simulation.between(3_000, 9_000, () -> quietly(new NamespaceRequest.Finish(id)));
    }

    private void commit(String id, String output, Kept kept, OutputKind kind) {
        List<SealedFile> files = new ArrayList<>();
        for (int i = kind == OutputKind.FILE ? 0 : simulation.below(3); i >= 0; i--) {
            ChunkRef chunk = put("t" + id, i);
            files.add(new SealedFile(kept.any() ? (i == 0 ? "" : "p" + i + "/") + id : "f" + i, 1, 1, List.of(chunk)));
            // an attempt that was not chosen, perhaps after the job's end
            simulation.between(0, 12_000, () -> put("t" + id, 100));
        }
        ChunkRef manifest = put("t" + id, 50);
        manifests.put(manifest.id(), new Manifest(files));
        step(
                () -> ask(new NamespaceRequest.Prepare(id, output, List.of(manifest), files.size(), files.size())),
                () -> publish(id, output));
    }

    /** Asks again while the leader reads a manifest, as a master does. */
    private void publish(String id, String output) {
        step(
                () -> {
                    try {
                        ask(new NamespaceRequest.Publish(id, new Guard(List.of())));
                    } catch (RondoException e) {
                        if (e.code().equals("being-unsealed")) {
                            publish(id, output);
                        }
                        throw e;
                    }
                },
                () -> changeInside(output));
    }

    private void changeInside(String output) {
        String path = output + "/f" + simulation.below(3);
        step(() -> quietly(new NamespaceRequest.Delete(request(), path, false)), () -> {
            if (!simulation.onceIn(3)) {
                changeInside(output);
            }
        });
    }

    private void replaceNamespaceLeader() {
        NamespaceCore next = new NamespaceCore(++epoch, SETTINGS);
        if (simulation.onceIn(2)) {
            NamespaceCores.restore(next, core);
        } else {
            NamespaceCores.replay(next, journal);
        }
        core = next;
        leaders.elect("keeper");
    }

    private void awayForATime(Node node) {
        if (nodes.stream().allMatch(each -> each.up)) {
            node.up = false;
            simulation.between(500, 25_000, () -> node.up = true);
        }
    }

    /**
     * Ends all activity: all nodes are back, other leaders are elected, snapshots are dropped, delete orders are
     * carried out, and the nodes sweep one after the other.
     */
    void becomeQuiet() {
        simulation.run(() -> false, simulation.now() + 40_000, () -> {});
        NamespaceReply.Snapshots snapshots = (NamespaceReply.Snapshots) ask(new NamespaceRequest.ListSnapshots());
        snapshots
                .snapshots()
                .forEach(snapshot ->
                        ask(new NamespaceRequest.DropSnapshot(request(), snapshot.directory(), snapshot.name())));
        replaceNamespaceLeader();
        leaders.elect("jobmaster");
        quiet = true;
        take(CommandResult.of(
                List.of(new NamespaceRecord.JoinedReleased(Long.MAX_VALUE)), List.of(), new NamespaceReply.Done(true)));
        nodes.forEach(Node::report);
        simulation.run(() -> false, simulation.now() + 5_000, () -> {});
        for (Node node : nodes) {
            node.sweep(0, 0);
            simulation.run(() -> false, simulation.now() + 1_000, () -> {});
            nodes.forEach(Node::report);
            nodes.forEach(Node::repair); // another node may still have a chunk that one has swept
        }
        nodes.forEach(Node::report);
    }
}

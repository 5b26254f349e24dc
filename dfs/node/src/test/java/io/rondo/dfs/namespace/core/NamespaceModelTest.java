package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Guard;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.jqwik.UsualTries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * Compares the namespace with a plain model under random changes, among them opened outputs of jobs, snapshots, and
 * renames between directories with snapshots. The model is a map of paths to chunks, copied as a whole for each
 * snapshot. After each step the namespace leader shows the same files as the model. It has ordered no chunk deleted
 * that the model or a snapshot contains, and if there are no snapshots, all others. A file's chunks stay as long as a
 * snapshot contains the file, also those added after the snapshot.
 */
class NamespaceModelTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(2, 60_000);
    private static final NodeInfo NODE = new NodeInfo("a", "a:1", "a:2", "a", "rack", 1);
    private static final int DIRECTORIES = 3;

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private NamespaceCore core = new NamespaceCore(1, SETTINGS);
    private final Map<ChunkId, Manifest> manifests = new HashMap<>();
    /** The nonces of each file's chunks, by path. */
    private TreeMap<String, List<Long>> files = new TreeMap<>();

    private final Set<String> directories = new TreeSet<>();
    private final Map<String, TreeMap<String, List<Long>>> snapshots = new TreeMap<>();
    private final Set<Long> written = new HashSet<>();
    private final Set<Long> deleteOrders = new HashSet<>();
    private long nonce;
    private long executed;
    private Random random;

    private NamespaceReply ask(NamespaceRequest request) {
        CommandResult<NamespaceRecord, NamespaceEffect> decision = core.decide(request, 1_000 + journal.size());
        take(decision);
        if (decision.reply() instanceof RondoException failure) {
            decision.effects().forEach(this::run);
            return failure.code().equals("being-unsealed") ? ask(request) : refuse(failure);
        }
        return (NamespaceReply) decision.reply();
    }

    private static NamespaceReply refuse(RondoException failure) {
        throw failure;
    }

    private void take(CommandResult<NamespaceRecord, NamespaceEffect> decision) {
        NamespaceCores.take(core, decision, journal);
    }

    private void run(NamespaceEffect effect) {
        NamespaceEffect.ReadManifest read = (NamespaceEffect.ReadManifest) effect;
        List<byte[]> parts = ManifestParts.of(
                Manifest.WIRE.encode(manifests.get(read.manifest().get(0).id())));
        for (int i = 0; i < parts.size(); i++) {
            take(core.decide(
                    new NamespaceCommand.ManifestRead(read.directory(), read.manifest(), i, parts.size(), parts.get(i)),
                    0));
        }
    }

    private String request() {
        return "r" + journal.size() + "." + random.nextInt();
    }

    private ChunkRef chunk(String writerId, int index) {
        written.add(++nonce);
        return new ChunkRef(
                new ChunkId(writerId, index, nonce, random.nextInt(100)), 1 + random.nextInt(9), (int) nonce);
    }

    private static List<Long> nonces(List<ChunkRef> chunks) {
        return chunks.stream().map(chunk -> chunk.id().nonce()).toList();
    }

    private String directory() {
        String directory = "/d" + random.nextInt(DIRECTORIES);
        return random.nextInt(3) == 0 ? directory + "/e" + random.nextInt(2) : directory;
    }

    private String file() {
        return directory() + "/f" + random.nextInt(3);
    }

    private static String parentOf(String path) {
        return StorePath.of(path).parent().toString();
    }

    private void makeDirectories(String path) {
        for (String at = path; !at.equals("/"); at = parentOf(at)) {
            directories.add(at);
        }
    }

    private boolean isFile(String path) {
        return files.containsKey(path);
    }

    /** Whether a change at a path is impossible, since there is a file above it. */
    private boolean blocked(String path) {
        for (String at = parentOf(path); !at.equals("/"); at = parentOf(at)) {
            if (isFile(at)) {
                return true;
            }
        }
        return false;
    }

    private void step() {
        switch (random.nextInt(11)) {
            case 0, 1, 2 -> write(file());
            case 3 -> delete(random.nextBoolean() ? directory() : file());
            case 4, 5 ->
                rename(random.nextBoolean() ? directory() : file(), random.nextBoolean() ? directory() : file());
            case 6 -> publish(directory() + "/out");
            case 7 -> write(directory() + "/out/f" + random.nextInt(3));
            case 8 -> delete(directory() + "/out/f" + random.nextInt(3));
            case 9 -> takeSnapshot(directory());
            default -> dropSnapshot();
        }
    }

    private void write(String path) {
        if (blocked(path) || directories.contains(path)) {
            return;
        }
        NamespaceReply.File file;
        List<Long> chunks = new ArrayList<>();
        if (isFile(path) && random.nextBoolean()) {
            file = (NamespaceReply.File) ask(new NamespaceRequest.Append(request(), path));
            chunks.addAll(files.get(path));
        } else {
            file = (NamespaceReply.File) ask(new NamespaceRequest.Create(request(), path, true, "me", 2, 64));
        }
        List<ChunkRef> more = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            more.add(chunk("i" + file.status().inode(), file.chunks().size() + more.size()));
        }
        ask(new NamespaceRequest.AddChunks(
                UUID.randomUUID().toString(),
                file.status().inode(),
                file.status().generation(),
                file.chunks().size(),
                more,
                true));
        chunks.addAll(nonces(more));
        files.put(path, chunks);
        makeDirectories(parentOf(path));
    }

    private void delete(String path) {
        if (blocked(path)) {
            return;
        }
        if (snapshots.keySet().stream().anyMatch(key -> key.startsWith(path + "/"))) {
            return; // refused, as another test shows
        }
        boolean there = isFile(path) || directories.contains(path);
        NamespaceReply.Done done = (NamespaceReply.Done) ask(new NamespaceRequest.Delete(request(), path, true));
        assertEquals(there, done.changed(), path);
        files.keySet().removeIf(file -> (file + "/").startsWith(path + "/"));
        directories.removeIf(directory -> (directory + "/").startsWith(path + "/"));
    }

    private void rename(String from, String to) {
        boolean there = isFile(from) || directories.contains(from);
        String parent = parentOf(to);
        if (blocked(from)
                || blocked(to)
                || !there
                || !directories.contains(parent)
                || (to + "/").startsWith(from + "/")
                || isFile(to)
                || directories.contains(to)) {
            return;
        }
        ask(new NamespaceRequest.Rename(request(), from, to));
        TreeMap<String, List<Long>> moved = new TreeMap<>();
        files.forEach((path, chunks) -> moved.put(moved(path, from, to), chunks));
        files = moved;
        Set<String> movedDirectories = new TreeSet<>();
        directories.forEach(path -> movedDirectories.add(moved(path, from, to)));
        directories.clear();
        directories.addAll(movedDirectories);
        for (String key : List.copyOf(snapshots.keySet())) {
            snapshots.put(moved(key, from, to), snapshots.remove(key));
        }
    }

    private static String moved(String path, String from, String to) {
        return (path + "/").startsWith(from + "/") ? to + path.substring(from.length()) : path;
    }

    private void publish(String output) {
        if (blocked(output) || isFile(output) || directories.contains(output)) {
            return;
        }
        String transaction = "j" + journal.size();
        List<SealedFile> sealed = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ChunkRef chunk = chunk("t" + transaction, i);
            sealed.add(new SealedFile("f" + i, chunk.length(), chunk.crc(), List.of(chunk)));
            files.put(output + "/f" + i, nonces(List.of(chunk)));
        }
        ChunkRef manifest = chunk("t" + transaction, 9);
        manifests.put(manifest.id(), new Manifest(sealed));
        ask(new NamespaceRequest.Reserve(transaction, List.of(new NamespaceRequest.Target(output, false))));
        ask(new NamespaceRequest.Prepare(transaction, output, List.of(manifest), sealed.size(), 3));
        ask(new NamespaceRequest.Publish(transaction, new Guard(List.of())));
        ask(new NamespaceRequest.Finish(transaction));
        makeDirectories(output);
    }

    private void takeSnapshot(String directory) {
        if (!directories.contains(directory) || snapshots.size() > 5) {
            return;
        }
        String name = "s" + journal.size();
        ask(new NamespaceRequest.TakeSnapshot(request(), directory, name));
        TreeMap<String, List<Long>> copy = new TreeMap<>();
        files.forEach((path, chunks) -> {
            if (path.startsWith(directory + "/")) {
                copy.put(path.substring(directory.length()), chunks);
            }
        });
        snapshots.put(directory + "/.snapshot/" + name, copy);
    }

    private void dropSnapshot() {
        if (!snapshots.isEmpty()) {
            String key = List.copyOf(snapshots.keySet()).get(random.nextInt(snapshots.size()));
            String directory = key.substring(0, key.indexOf("/.snapshot/"));
            ask(new NamespaceRequest.DropSnapshot(
                    request(), directory, StorePath.of(key).name()));
            snapshots.remove(key);
        }
    }

    private Map<String, List<Long>> shown(String directory) {
        Map<String, List<Long>> shown = new TreeMap<>();
        collect(directory.isEmpty() ? "/" : directory, directory.length(), shown);
        return shown;
    }

    private void collect(String path, int cut, Map<String, List<Long>> shown) {
        NamespaceReply reply = ask(new NamespaceRequest.ListDirectory(path, "", true));
        if (reply instanceof NamespaceReply.Sealed sealed) {
            manifests
                    .get(sealed.manifest().get(0).id())
                    .files()
                    .forEach(file -> shown.put((path + "/" + file.name()).substring(cut), nonces(file.chunks())));
            return;
        }
        for (NamespaceReply.File entry : ((NamespaceReply.Listing) reply).entries()) {
            PathStatus status = entry.status();
            if (status.directory()) {
                collect(status.path(), cut, shown);
            } else {
                shown.put(status.path().substring(cut), nonces(entry.chunks()));
            }
        }
    }

    /** Carries out all delete orders at once, as the only node. */
    private void execute() {
        for (int quiet = 0; quiet < 2; quiet++) { // an order that was carried out may lead to another
            NamespaceReply.Orders orders = (NamespaceReply.Orders) ask(new NamespaceRequest.NodeReport(
                    NODE, "c", false, executed, 0, List.of(), new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""), 0));
            quiet = orders.orders().isEmpty() ? quiet : -1;
            for (NamespaceReply.DeleteOrder deleteOrder : orders.orders()) {
                deleteOrder.chunks().forEach(chunk -> deleteOrder(chunk.nonce()));
                if (!deleteOrder.manifest().isEmpty()) {
                    manifests
                            .get(deleteOrder.manifest().get(0).id())
                            .files()
                            .forEach(file -> nonces(file.chunks()).forEach(this::deleteOrder));
                }
                executed = deleteOrder.number();
            }
        }
    }

    private void deleteOrder(long chunk) {
        assertTrue(deleteOrders.add(chunk), "ordered deleted twice");
    }

    private Set<Long> live() {
        Set<Long> live = new HashSet<>();
        files.values().forEach(live::addAll);
        snapshots.values().forEach(snapshot -> snapshot.values().forEach(live::addAll));
        return live;
    }

    private void requireOnlyUnusedChunksAreDeleted() {
        execute();
        Set<Long> garbage = new HashSet<>(written);
        garbage.removeAll(live());
        Set<Long> manifestChunks = new HashSet<>();
        manifests.keySet().forEach(manifest -> manifestChunks.add(manifest.nonce()));
        garbage.removeAll(manifestChunks);
        Set<Long> ordered = new HashSet<>(deleteOrders);
        ordered.removeAll(manifestChunks);
        assertTrue(garbage.containsAll(ordered), () -> ordered + " of " + garbage);
        if (snapshots.isEmpty()) {
            assertEquals(garbage, ordered);
        }
    }

    private void requireTotals() {
        NamespaceReply.Summary summary = (NamespaceReply.Summary) ask(new NamespaceRequest.Summarize("/"));
        assertEquals(files.size(), summary.files());
        assertEquals(directories.size() + 1, summary.directories());
    }

    @Property(tries = 150)
    @UsualTries(40)
    @Tag("full")
    void theNamespaceMatchesAModelAndDeletesOnlyUnusedChunks(@ForAll long seed) {
        random = new Random(seed);
        core = new NamespaceCore(1, SETTINGS);
        for (Set<?> set : List.of(directories, written, deleteOrders)) {
            set.clear();
        }
        journal.clear();
        manifests.clear();
        files.clear();
        snapshots.clear();
        executed = 0;
        for (int i = 0; i < 70; i++) {
            step();
            assertEquals(files, shown(""));
            requireTotals();
            for (Map.Entry<String, TreeMap<String, List<Long>>> snapshot : snapshots.entrySet()) {
                assertEquals(snapshot.getValue(), shown(snapshot.getKey()), snapshot.getKey());
            }
            requireOnlyUnusedChunksAreDeleted();
            if (i % 20 == 19) {
                goOnFromSnapshotOrJournal();
            }
        }
        while (!snapshots.isEmpty()) {
            dropSnapshot();
        }
        delete("/d0");
        delete("/d1");
        delete("/d2");
        requireOnlyUnusedChunksAreDeleted();
        assertEquals(Optional.empty(), ((NamespaceReply.Status) ask(new NamespaceRequest.Stat("/d0"))).status());
        assertEquals(written, deleteOrders, "all chunks are deleted, manifests too");
    }

    private void goOnFromSnapshotOrJournal() {
        NamespaceCore replayed = new NamespaceCore(2, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        NamespaceCore restored = new NamespaceCore(3, SETTINGS);
        NamespaceCores.restore(restored, core);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(replayed));
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(restored));
        core = random.nextBoolean() ? replayed : restored;
    }
}

package io.rondo.dfs.namespace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.StoredSnapshot;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.client.DirectoryAdmin;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.NamespaceExport;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.node.StorageNode;
import io.rondo.dfs.node.StorageNodeSettings;
import io.rondo.dfs.node.repair.RepairSettings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.testing.Conditions;
import io.rondo.testing.leader.SmallSnapshots;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Exports and imports a namespace with real storage nodes, after their coordination service has lost its data or went
 * back to an older copy.
 */
@Tag("slow")
class NamespaceImportTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ELECTION = Duration.ofSeconds(2);
    private static final int NODES = 2;
    /** Enough to make the namespace too large for a journal's head. */
    private static final int DIRECTORIES = 1_000;

    @TempDir
    Path directory;

    private final InProcessNetwork rpc = new InProcessNetwork();
    private final InProcessBulkNetwork bulk = new InProcessBulkNetwork();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<StorageNode> nodes = new ArrayList<>();
    private MemoryService service = new MemoryService();
    private RondoFileStore store;
    private Path file;

    @BeforeEach
    void start() {
        file = directory.resolve("names.export");
        for (int i = 0; i < NODES; i++) {
            start(i);
        }
        store = connect(TIMEOUT);
        Conditions.until("all nodes have joined", () -> table() >= NODES);
    }

    private int table() {
        return ((NamespaceReply.Ring) namespace(TIMEOUT).call(new NamespaceRequest.DescribeRing()))
                .table()
                .nodes()
                .size();
    }

    private void start(int number) {
        Coordination session = service.connect();
        running.add(session);
        Address bind = new Address(Address.IN_PROCESS, 0);
        StorageNode node = StorageNode.start(
                new StorageNodeSettings(
                        List.of(directory.resolve("node-" + number)),
                        DiskOperations.REAL,
                        bind,
                        bind.host(),
                        "rack",
                        1,
                        NODES,
                        1,
                        0,
                        false,
                        TIMEOUT,
                        Duration.ZERO,
                        new RepairSettings(Duration.ofSeconds(10), 1 << 20, 1 << 20)),
                rpc,
                bulk,
                session);
        running.add(node);
        nodes.add(node);
    }

    private NamespaceClient namespace(Duration timeout) {
        return new NamespaceClient(nodes.stream().map(StorageNode::address).toList(), rpc, timeout);
    }

    private RondoFileStore connect(Duration timeout) {
        return RondoFileStore.connect(
                nodes.stream().map(StorageNode::address).toList(),
                rpc,
                bulk,
                new StoreSettings(NODES, 1, 1 << 20, timeout));
    }

    private void stopNodes() throws Exception {
        store.close();
        for (int i = running.size() - 1; i >= 0; i--) {
            running.get(i).close();
        }
        running.clear();
        nodes.clear();
    }

    @AfterEach
    void stop() throws Exception {
        stopNodes();
        bulk.close();
        rpc.close();
    }

    private void loseZooKeeper() throws Exception {
        stopNodes();
        service = new MemoryService();
        for (int i = 0; i < NODES; i++) {
            start(i);
        }
        store = connect(TIMEOUT);
    }

    private void write(String path) throws IOException {
        try (var out = store.create(path, false)) {
            byte[] bytes = path.getBytes(UTF_8);
            out.write(bytes, 0, bytes.length);
        }
    }

    private void assertThere(String path) {
        assertArrayEquals(path.substring(path.lastIndexOf('/')).getBytes(UTF_8), store.readAll(path), path);
    }

    private void export(Path to) {
        exportMeanwhile(to, () -> {});
    }

    /**
     * Exports and returns the snapshot's name. Runs {@code step} when the namespace leader has stored the snapshot,
     * which must be large for that.
     */
    private String exportMeanwhile(Path to, Runnable step) {
        SnapshotStore stored = store.snapshots();
        SnapshotStore slow = new SnapshotStore() {
            @Override
            public Output create(String role, long epoch) {
                return stored.create(role, epoch);
            }

            @Override
            public InputStream open(byte[] reference) throws IOException {
                step.run();
                return stored.open(reference);
            }

            @Override
            public void discard(byte[] reference) {
                stored.discard(reference);
            }
        };
        return new NamespaceExport(namespace(TIMEOUT), store.directoryAdmin(), slow).to(to);
    }

    private void makeLarge() {
        for (int i = 0; i < DIRECTORIES; i++) {
            store.mkdirs("/a-folder-with-a-name-of-some-length-" + i);
        }
    }

    private List<String> snapshotsOfRoot() {
        return store.directoryAdmin().snapshots().stream()
                .filter(taken -> taken.directory().equals("/"))
                .map(DirectoryAdmin.TakenSnapshot::name)
                .toList();
    }

    private long importFile(boolean replace, String... without) {
        return importFile(new NamespaceImport.Options(file, Set.of(without), replace, false));
    }

    private long importFile(NamespaceImport.Options options) {
        try (Coordination session = service.connect()) {
            return new NamespaceImport(session, rpc, bulk, 1, Duration.ZERO).run(options, ELECTION);
        }
    }

    private void assertRefused(String code, Runnable step) {
        assertEquals(code, assertThrows(RondoException.class, step::run).code());
    }

    private long sweep() {
        long swept = 0;
        for (StorageNode node : nodes) {
            swept += ((StorageReply.OrphansSwept) rpc.client(node.address())
                            .await(StorageProtocol.CALL, new StorageRequest.SweepOrphans(0), TIMEOUT))
                    .chunks();
        }
        return swept;
    }

    @Test
    @Tag("full")
    void anImportRestoresFilesThatWereRemovedAfterTheExport() throws Exception {
        makeLarge();
        write("/stays");
        write("/removed-later");
        store.mkdirs("/d");
        write("/only-in-a-snapshot");
        store.rename("/only-in-a-snapshot", "/d/only-in-a-snapshot");
        store.directoryAdmin().takeSnapshot("/d", "s");
        store.delete("/d/only-in-a-snapshot", false);
        export(file);
        assertRefused("path-exists", () -> export(file));
        assertRefused("file-unusable", () -> export(file.resolveSibling("absent/names")));

        write("/later");
        store.delete("/removed-later", false);
        store.directoryAdmin().dropSnapshot("/d", "s");
        sweep();
        loseZooKeeper();

        assertRefused("journal-lost", () -> store.list("/"));
        assertEquals(2, importFile(false));
        assertThere("/stays");
        assertThere("/removed-later");
        assertThere("/d/.snapshot/s/only-in-a-snapshot");
        assertEquals(Optional.empty(), store.status("/later"));
        write("/new");
        assertTrue(sweep() > 0, "chunks written after the export are orphans");
        Conditions.until("the orphans are deleted", () -> sweep() == 0);
        for (String path : List.of("/stays", "/removed-later", "/d/.snapshot/s/only-in-a-snapshot", "/new")) {
            assertThere(path);
        }
        store.delete("/stays", false);
        assertRefused("namespace-served", () -> importFile(false));
        assertEquals(Optional.empty(), store.status("/stays"));
        sweep();
        assertEquals(2, importFile(true));
        assertThere("/stays");
    }

    @Test
    @Tag("full")
    void aSecondExportReleasesFilesThatWereRemovedBeforeIt() throws Exception {
        write("/removed-between");
        ChunkRef chunk =
                store.listWithChunks("/removed-between").get(0).chunks().get(0);
        store.mkdirs("/d");
        write("/in-a-snapshot");
        store.rename("/in-a-snapshot", "/d/in-a-snapshot");
        store.directoryAdmin().takeSnapshot("/d", "s");
        store.delete("/d/in-a-snapshot", false);
        export(directory.resolve("first.export"));
        store.delete("/removed-between", false);
        assertArrayEquals("/removed-between".getBytes(UTF_8), store.readChunk(chunk));
        write("/removed-later");
        export(file);
        store.delete("/removed-later", false);
        store.directoryAdmin().dropSnapshot("/d", "s");
        Conditions.until("the chunk is deleted", () -> !isThere(chunk));
        loseZooKeeper();

        importFile(false);
        sweep();
        assertThere("/removed-later");
        assertThere("/d/.snapshot/s/in-a-snapshot");
        assertEquals(1, snapshotsOfRoot().size(), "the first export's is gone with its data");
    }

    @Test
    void anExportWhoseDataIsGoneIsImportedOnlyIfThatIsAccepted() throws Exception {
        write("/stays");
        write("/gone");
        export(file);
        store.delete("/gone", false);
        write("/later");
        export(directory.resolve("later.export"));

        RondoException refused = assertThrows(RondoException.class, () -> importFile(true));

        assertEquals("export-incomplete", refused.code());
        assertTrue(refused.getMessage().contains("1 chunk of the export, such as data of /gone."), refused::getMessage);
        assertThere("/later");
        assertEquals(2, importFile(new NamespaceImport.Options(file, Set.of(), true, true)));
        assertThere("/stays");
    }

    private boolean isThere(ChunkRef chunk) {
        try {
            store.readChunk(chunk);
            return true;
        } catch (RondoException e) {
            return false;
        }
    }

    @Test
    void concurrentExportsLeaveOnlyTheSnapshotOfTheLastOne() {
        makeLarge();
        Path later = directory.resolve("later.export");
        List<String> kept = new ArrayList<>();
        assertRefused(
                "export-overtaken", () -> exportMeanwhile(file, () -> kept.add(exportMeanwhile(later, () -> {}))));
        assertTrue(Files.exists(later) && !Files.exists(file));
        assertEquals(kept, snapshotsOfRoot());

        String begun = "export-2099-12-31T23-59-59Z";
        String first = exportMeanwhile(
                file, () -> namespace(TIMEOUT).call(new NamespaceRequest.Export(begun, begun), Duration.ofMinutes(1)));
        assertEquals(List.of(first, begun), snapshotsOfRoot());
    }

    @Test
    @Tag("full")
    void aJournalWithoutItsSnapshotIsReportedAndCanBeReplaced() throws Exception {
        write("/stays");
        export(file);
        byte[] old = SmallSnapshots.put(store.snapshots(), "keeper", 0, new byte[100_000]);
        store.snapshots().discard(old);
        try (Coordination session = service.connect()) {
            Conditions.until("the snapshot is deleted", () -> !isStored(old));
            session.replaceJournal(Role.NAMESPACE, new StoredSnapshot(null, old));
        }
        RondoException refused = assertThrows(
                RondoException.class,
                () -> namespace(ELECTION).call(new NamespaceRequest.ListDirectory("/", "", false)));
        assertEquals("journal-unreadable", refused.code(), refused::getMessage);
        assertTrue(refused.getMessage().contains("bin/ring import FILE"), refused::getMessage);
        assertEquals(1, importFile(false));
        assertThere("/stays");
    }

    private boolean isStored(byte[] snapshot) {
        try {
            SmallSnapshots.get(store.snapshots(), snapshot);
            return true;
        } catch (RondoException e) {
            return false;
        }
    }

    @Test
    void anImportIsRefusedWhileANodeIsAwayUnlessItIsLeftOut() throws Exception {
        write("/stays");
        export(file);
        String away = nodes.get(1).id();
        stopNodes();
        service = new MemoryService();
        start(0);
        store = connect(TIMEOUT);
        assertRefused("node-silent", () -> importFile(false));
        assertRefused("node-answers", () -> importFile(false, away, nodes.get(0).id()));
        assertEquals(1, importFile(false, away));
        assertThere("/stays");
    }

    @Test
    @Tag("full")
    void aRestoreRefusesSilentNodesAndAnOutdatedCopyUnlessItIsToldOtherwise() throws Exception {
        write("/early");
        deleteAFile();
        Path copy = directory.resolve("node-0/namespace/copy");
        byte[] outdated = Files.readAllBytes(copy);
        write("/late");
        deleteAFile();
        deleteAFile();
        String away = nodes.get(1).id();
        stopNodes();
        Files.write(copy, outdated);
        Files.setLastModifiedTime(
                directory.resolve("node-0/orders"), FileTime.from(Instant.now().plusSeconds(3_600)));
        service = new MemoryService();
        start(0);
        store = connect(TIMEOUT);

        try (Coordination session = service.connect()) {
            NamespaceRestore restore = new NamespaceRestore(session, rpc, bulk, 1, Duration.ZERO);
            assertRefused("node-silent", () -> restore.run(node -> false, true));
            assertRefused("journal-lost", () -> restore.run(away::equals, false));
            NamespaceRestore withQuorumOfTwo = new NamespaceRestore(session, rpc, bulk, 2, Duration.ZERO);
            assertEquals(Set.of(away), withQuorumOfTwo.run(node -> false, true).without());
        }
        assertThere("/early");
        assertEquals(Optional.empty(), store.status("/late"));
    }

    /** Returns when the nodes have deleted its chunk, which they do only once their copies have all earlier changes. */
    private void deleteAFile() throws IOException {
        write("/deleted");
        ChunkRef chunk = store.listWithChunks("/deleted").get(0).chunks().get(0);
        store.delete("/deleted", false);
        Conditions.until("the chunk is deleted", () -> !isThere(chunk));
    }

    @Test
    void aFileThatIsNotAnExportIsRefused() throws Exception {
        for (byte[] content : List.of(new byte[0], "names".getBytes(UTF_8), new byte[1_000])) {
            Files.write(file, content);
            assertRefused("bad-export", () -> importFile(true));
        }
        Files.delete(file);
        export(file);
        byte[] damaged = Files.readAllBytes(file);
        damaged[damaged.length / 2] ^= 4;
        Files.write(file, damaged);
        assertRefused("bad-export", () -> importFile(true));
    }

    @Test
    void anExportInSafeModeNamesTheSnapshotThatItCannotDrop() {
        String earlier = "export-2026-01-01T00-00-00Z";
        namespace(TIMEOUT).call(new NamespaceRequest.TakeSnapshot("take", "/", earlier));
        namespace(TIMEOUT).call(new NamespaceRequest.SafeMode(NamespaceRequest.Switch.ON));
        List<String> warnings = new ArrayList<>();
        new NamespaceExport(namespace(TIMEOUT), store.directoryAdmin(), store.snapshots()).to(file, warnings::add);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains(earlier) && warnings.get(0).contains("safe mode"), warnings::toString);
    }
}

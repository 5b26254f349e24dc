package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.undo.UndoLog;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.ChunkRetention.RetainedChunks;
import io.rondo.dfs.namespace.core.DirectorySnapshots.DirectorySnapshot;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how long exports keep the chunks of removed files. */
class ExportGarbageTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000);
    private static final String MONDAY = "export-2026-12-14T03-00-00.123Z";
    private static final String TUESDAY = "export-2026-12-15T03-00-00Z";
    private static final String WEDNESDAY = "export-2026-12-16T03-00-00.456Z";

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, SETTINGS);
    private int requests;

    private String request() {
        return "request-" + ++requests;
    }

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, 1_000, journal);
    }

    /** The writer ids of the chunks that the only node is ordered to delete. */
    private Set<String> deleted() {
        Set<String> owners = new TreeSet<>();
        ((NamespaceReply.Orders) ask(NamespaceCores.firstReport()))
                .orders()
                .forEach(deleteOrder -> deleteOrder.chunks().forEach(chunk -> owners.add(chunk.writerId())));
        return owners;
    }

    @BeforeEach
    void start() {
        deleted();
    }

    /** Returns the writer id of its chunk. */
    private String write(String path) {
        NamespaceReply.File file =
                (NamespaceReply.File) ask(new NamespaceRequest.Create(request(), path, false, "me", 3, 64));
        long inode = file.status().inode();
        String owner = "i" + inode;
        ChunkRef chunk = new ChunkRef(new ChunkId(owner, 0, 7, 1), 10, 1);
        ask(new NamespaceRequest.AddChunks(request(), inode, 1, 0, List.of(chunk), true));
        return owner;
    }

    private void delete(String path) {
        ask(new NamespaceRequest.Delete(request(), path, false));
    }

    private void begin(String export) {
        NamespaceCores.take(core, core.decide(new NamespaceRequest.Export(request(), export), 1_000), journal);
    }

    private void drop(String directory, String snapshot) {
        ask(new NamespaceRequest.DropSnapshot(request(), directory, snapshot));
    }

    private void requireReplay() {
        NamespaceCore replayed = new NamespaceCore(2, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(replayed));
    }

    @Test
    void filesRemovedBetweenTwoExportsAreDeletedAfterTheSecond() {
        String first = write("/first");
        String second = write("/second");
        begin(MONDAY);
        delete("/first");
        begin(TUESDAY);
        delete("/second");
        assertEquals(Set.of(), deleted(), "Monday's export is valid until Tuesday's is complete");
        drop("/", MONDAY);
        assertEquals(Set.of(first), deleted());
        begin(WEDNESDAY);
        drop("/", TUESDAY);
        assertEquals(Set.of(first, second), deleted());
        requireReplay();
    }

    @Test
    void filesOfUserSnapshotsStayWhileAnExportContainsThem() {
        ask(new NamespaceRequest.MakeDirectories("d", "/d", "me"));
        String theirs = write("/d/theirs");
        String passing = write("/passing");
        ask(new NamespaceRequest.TakeSnapshot(request(), "/d", "s"));
        begin(MONDAY);
        delete("/d/theirs");
        delete("/passing");
        begin(TUESDAY);
        drop("/", MONDAY);
        assertEquals(Set.of(passing), deleted());
        drop("/d", "s");
        assertEquals(Set.of(passing), deleted(), "Tuesday's export contains that snapshot");
        begin(WEDNESDAY);
        drop("/", TUESDAY);
        assertEquals(Set.of(passing, theirs), deleted());
        requireReplay();
    }

    /** The chunks of a large directory are looked at in parts, and much may happen between two of them. */
    @Test
    @Tag("full")
    void filesOfALargeRemovedDirectoryStayForAnExportThoughTheirSnapshotIsDroppedMeanwhile() {
        ask(new NamespaceRequest.MakeDirectories("d", "/d/large", "me"));
        Set<String> files = new TreeSet<>();
        for (int file = 0; file < 4; file++) {
            files.add(writeMany("/d/large/" + file, RemovedTrees.BATCH_SIZE));
        }
        ask(new NamespaceRequest.TakeSnapshot(request(), "/d", "s"));
        ask(new NamespaceRequest.Delete(request(), "/d/large", true));
        begin(MONDAY);
        drop("/d", "s");
        for (int part = 0; part < 6; part++) {
            assertEquals(Set.of(), deleted());
        }
        begin(TUESDAY);
        drop("/", MONDAY);
        assertEquals(1, deleted().size(), "the first of many orders");
        requireReplay();
    }

    private String writeMany(String path, int chunks) {
        NamespaceReply.File file =
                (NamespaceReply.File) ask(new NamespaceRequest.Create(request(), path, false, "me", 3, 64));
        long inode = file.status().inode();
        for (int from = 0; from < chunks; from += 1_000) {
            List<ChunkRef> some = IntStream.range(from, from + 1_000)
                    .mapToObj(index -> new ChunkRef(new ChunkId("i" + inode, index, 7, 1), 10, 1))
                    .toList();
            ask(new NamespaceRequest.AddChunks(request(), inode, 1, from, some, from + 1_000 >= chunks));
        }
        return "i" + inode;
    }

    @Test
    void aUsersSnapshotOfTheRootIsNotAnExport() {
        String file = write("/f");
        ask(new NamespaceRequest.TakeSnapshot(request(), "/", "export-to-paris"));
        delete("/f");
        begin(MONDAY);
        drop("/", "export-to-paris");
        assertEquals(Set.of(), deleted());
        begin(TUESDAY);
        drop("/", MONDAY);
        assertEquals(Set.of(file), deleted());
    }

    /** Adds chunks as a log's writer does, which joins them now and then. */
    private void sync(long inode, int times) {
        for (int i = 0; i < times; i++) {
            ChunkRef small = new ChunkRef(new ChunkId("i" + inode, 1, requests, 1), 1, 1);
            int count = core.state().tree.file(inode).chunkCount();
            ask(new NamespaceRequest.AddChunks(request(), inode, 1, count, List.of(small), false));
            if (i % 16 == 15) {
                long bytes = core.state().tree.file(inode).length() - 10;
                ChunkRef joined = new ChunkRef(new ChunkId("i" + inode, 1, requests, 2), bytes, 1);
                ask(new NamespaceRequest.JoinChunks(request(), inode, 1, 1, joined));
            }
        }
    }

    @Test
    void chunksWrittenAfterASnapshotAreNotKeptForIt() {
        long inode = ((NamespaceReply.File) ask(new NamespaceRequest.Create("log", "/log", false, "me", 3, 64)))
                .status()
                .inode();
        ChunkRef first = new ChunkRef(new ChunkId("i" + inode, 0, 7, 1), 10, 1);
        ask(new NamespaceRequest.AddChunks(request(), inode, 1, 0, List.of(first), false));
        sync(inode, 10);
        begin(MONDAY);
        sync(inode, 1_600);
        ask(new NamespaceRequest.TakeSnapshot(request(), "/", "mine"));
        sync(inode, 1_600);
        NamespaceCores.ask(core, NamespaceCores.firstReport(), 90_000_000, journal); // readers are done after a day
        int kept = core.state().chunkRetention.retained().size();
        assertTrue(kept < 10, () -> kept + " entries for what two snapshots contain");
        for (String snapshot : List.of(MONDAY, "mine")) {
            NamespaceReply.File captured =
                    (NamespaceReply.File) ask(new NamespaceRequest.Open("/.snapshot/" + snapshot + "/log"));
            Set<ChunkId> gone = new HashSet<>();
            core.state()
                    .deleteOrders
                    .all()
                    .forEach(order -> gone.addAll(order.deleteOrder().chunks()));
            captured.chunks().forEach(chunk -> assertFalse(gone.contains(chunk.id()), snapshot));
        }
        ask(new NamespaceRequest.Delete(request(), "/log", false));
        requireReplay();
        drop("/", MONDAY);
        drop("/", "mine");
        assertEquals(0, core.state().chunkRetention.retained().size());
    }

    /**
     * Delete orders are numbered, and nodes remember the numbers, so a journal must lead to the same orders in every
     * version.
     */
    @Test
    void anExportRecordedByAnEarlierVersionStillKeepsAllChunks() {
        write("/f");
        begin(MONDAY);
        delete("/f");
        core.apply(new NamespaceRecord.ExportTaken("r", TUESDAY, 5, List.of()));
        core.commit();
        drop("/", MONDAY);
        assertEquals(Set.of(), deleted());
    }

    @Test
    @Tag("full")
    void aChangeOfAllRetainedChunksIsUndoneInAFewSteps() {
        UndoLog log = new UndoLog();
        DeleteOrderLog deleteOrders = new DeleteOrderLog(log);
        DirectorySnapshots snapshots = new DirectorySnapshots(log);
        ChunkRetention garbage = new ChunkRetention(log, deleteOrders, snapshots, new StateMap<>(log));
        DirectoryInode root = new NamespaceTree(log).root();
        snapshots.add(new DirectorySnapshot(1, "a", NamespaceTree.ROOT, 0, root));
        snapshots.add(new DirectorySnapshot(2, "b", NamespaceTree.ROOT, 0, root));
        int files = 300_000;
        garbage.restore(IntStream.range(0, files)
                .mapToObj(i -> new RetainedChunks(
                        List.of(new ChunkRef(new ChunkId("i" + i, 0, 1, 1), 1, 1)), List.of(), List.of(1), ""))
                .toList());
        log.commit();
        garbage.alsoRetainFor(2, List.of());
        assertTrue(log.size() < 10, "steps: " + log.size());
        log.commit();
        snapshots.remove(NamespaceTree.ROOT, "a");
        garbage.dropped(1);
        snapshots.remove(NamespaceTree.ROOT, "b");
        garbage.dropped(2);
        assertTrue(log.size() < 10, "steps: " + log.size());
        assertEquals(files, deleteOrders.all().size());
        log.rollback();
        assertEquals(files, garbage.retained().size());
        assertEquals(0, deleteOrders.all().size());
    }
}

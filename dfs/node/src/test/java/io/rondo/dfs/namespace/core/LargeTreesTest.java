package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.NamespaceRecord.DirectoriesMade;
import io.rondo.dfs.namespace.core.NamespaceRecord.ExportTaken;
import io.rondo.dfs.namespace.core.NamespaceRecord.FileCreated;
import io.rondo.dfs.namespace.core.NamespaceRecord.Moved;
import io.rondo.dfs.namespace.core.NamespaceRecord.RemovalContinued;
import io.rondo.dfs.namespace.core.NamespaceRecord.Removed;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests very deep directories, and directories with thousands of snapshots. */
class LargeTreesTest {
    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, new NamespaceSettings(3, 60_000));
    private int requests;

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, 1_000, journal);
    }

    private String request() {
        return "request-" + ++requests;
    }

    private void makeDirectories(String path) {
        ask(new NamespaceRequest.MakeDirectories(request(), path, "me"));
    }

    private void apply(NamespaceRecord record) {
        journal.add(record);
        core.apply(record);
        core.commit();
    }

    private void requireRecovery() {
        byte[] expected = NamespaceCores.snapshot(core);
        NamespaceCore replayed = new NamespaceCore(2, new NamespaceSettings(3, 60_000));
        NamespaceCores.replay(replayed, journal);
        assertArrayEquals(expected, NamespaceCores.snapshot(replayed));
        NamespaceCore restored = new NamespaceCore(2, new NamespaceSettings(3, 60_000));
        NamespaceCores.restore(restored, core);
        assertArrayEquals(expected, NamespaceCores.snapshot(restored));
    }

    @Test
    void aRenameIsRefusedIfAPathInTheDirectoryBecomesTooLong() {
        String deep = "/a".repeat(600);
        makeDirectories(deep);
        makeDirectories("/b".repeat(401));
        RondoException refused = assertThrows(
                RondoException.class,
                () -> ask(new NamespaceRequest.Rename(request(), "/b", deep + "/b"))
                        .getClass());
        assertEquals("bad-path", refused.code());
        assertTrue(refused.getMessage().contains("1000 names"), refused::getMessage);
        ask(new NamespaceRequest.Delete(request(), "/b".repeat(401), false));
        ask(new NamespaceRequest.Rename(request(), "/b", deep + "/b"));
        assertEquals(
                NamespaceReply.Listing.class,
                ask(new NamespaceRequest.ListDirectory(deep + "/b".repeat(399), "", false))
                        .getClass());
    }

    /** Earlier versions had no limit for the depth of directories. */
    @Test
    @Tag("full")
    void aVeryDeepTreeWithSnapshotsIsRemoved() {
        String step = "/d".repeat(1_000);
        makeDirectories("/other");
        ask(new NamespaceRequest.TakeSnapshot(request(), "/other", "s"));
        apply(new DirectoriesMade("/top" + step, "me", 1, 0755, 0));
        String bottom = "/top" + step;
        for (int i = 0; i < 96; i++) {
            for (int depth = 1; depth <= 125; depth++) {
                apply(new FileCreated(request(), "/d".repeat(depth) + "/file", "me", 3, 64, 1, 0644, 0));
            }
            apply(new Moved(request(), "/d", bottom + "/d", 1));
            bottom += "/d".repeat(125); // short pieces, since a creation costs as much as it is deep
        }
        ask(new NamespaceRequest.TakeSnapshot(request(), "/top", "s"));
        requireRecovery();
        ask(new NamespaceRequest.DropSnapshot(request(), "/top", "s"));
        apply(new Removed(request(), "/top", 1, 0));
        assertEquals(
                1,
                ((NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory("/", "", true)))
                        .entries()
                        .size());
    }

    private Set<ChunkId> makeFiles(String directory, int count) {
        Set<ChunkId> chunks = new HashSet<>();
        for (int i = 0; i < count; i++) {
            String path = directory + "/d" + i % 7 + "/" + (i % 2 == 0 ? "" : "d/") + i;
            long inode = ((NamespaceReply.File) ask(new NamespaceRequest.Create(request(), path, false, "me", 3, 64)))
                    .status()
                    .inode();
            ChunkId chunk = new ChunkId("i" + inode, 0, inode, 1);
            chunks.add(chunk);
            ask(new NamespaceRequest.AddChunks(request(), inode, 1, 0, List.of(new ChunkRef(chunk, 5, 5)), true));
        }
        return chunks;
    }

    /** The chunks that the records make nodes delete, each of which is ordered once. */
    private static Set<ChunkId> ordered(NamespaceCore core) {
        Set<ChunkId> chunks = new HashSet<>();
        core.state()
                .deleteOrders
                .all()
                .forEach(order -> order.deleteOrder()
                        .chunks()
                        .forEach(chunk -> assertTrue(chunks.add(chunk), () -> chunk + " is ordered deleted twice")));
        return chunks;
    }

    @Test
    @Tag("full")
    void aLargeDirectoryIsRemovedAtOnceAndItsChunksInParts() {
        ask(NamespaceCores.firstReport());
        Set<ChunkId> all = makeFiles("/large", 60_000);
        makeFiles("/other", 3);
        ask(new NamespaceRequest.Delete(request(), "/large", true));
        assertEquals(Optional.empty(), ((NamespaceReply.Status) ask(new NamespaceRequest.Stat("/large"))).status());
        Set<ChunkId> first = ordered(core);
        int before = first.size();
        assertTrue(before > 0 && before <= RemovedTrees.BATCH_SIZE / 2, () -> before + " chunks by one record");
        ChunkId waiting =
                all.stream().filter(chunk -> !first.contains(chunk)).findAny().orElseThrow();
        ask(new NamespaceRequest.DeleteOrphans(List.of(waiting)));
        requireRecovery();
        for (int reports = 0; core.state().removedTrees.waiting().size() > 0; reports++) {
            int done = ordered(core).size();
            ask(NamespaceCores.firstReport());
            int more = ordered(core).size() - done;
            assertTrue(more <= RemovedTrees.BATCH_SIZE / 2 && reports < 10, () -> more + " chunks by one record");
        }
        assertEquals(all, ordered(core));
        requireRecovery();
    }

    @Test
    void whatASnapshotContainsStaysHoweverItIsRemoved() {
        Set<ChunkId> kept = makeFiles("/all/kept", 20);
        ask(new NamespaceRequest.TakeSnapshot(request(), "/all", "s"));
        Set<ChunkId> later = makeFiles("/all/later", 20);
        apply(new Removed(request(), "/all/kept", 1, 3));
        apply(new Removed(request(), "/all/later", 1, 3));
        apply(new ExportTaken(request(), "export", 1, List.of()));
        requireRecovery();
        while (core.state().removedTrees.waiting().size() > 0) {
            apply(new RemovalContinued(3));
        }
        assertEquals(later, ordered(core));
        ask(new NamespaceRequest.DropSnapshot(request(), "/all", "s"));
        assertEquals(later, ordered(core), "the export contains the snapshot");
        ask(new NamespaceRequest.DropSnapshot(request(), "/", "export"));
        later.addAll(kept);
        assertEquals(later, ordered(core));
    }

    @Test
    @Tag("full")
    void filesMovedOutOfADirectoryWithThousandsOfSnapshotsStaySmall() {
        int files = 2_000;
        makeDirectories("/kept");
        makeDirectories("/elsewhere");
        for (int i = 0; i < files; i++) {
            ask(new NamespaceRequest.Create(request(), "/kept/f" + i, false, "me", 3, 64));
        }
        for (int i = 0; i < 5_000; i++) {
            ask(new NamespaceRequest.TakeSnapshot(request(), i % 5 == 4 ? "/elsewhere" : "/kept", "s" + i));
        }
        int before = NamespaceCores.snapshot(core).length;
        for (int i = 0; i < files; i++) {
            ask(new NamespaceRequest.Rename(request(), "/kept/f" + i, "/elsewhere/f" + i));
        }
        requireRecovery();
        int more = NamespaceCores.snapshot(core).length - before;
        assertTrue(more < 500 * files, () -> more / files + " bytes for each file that was moved");
    }
}

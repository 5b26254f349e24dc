package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.NamespaceRecord.FileCreated;
import io.rondo.dfs.namespace.core.NamespaceRecord.Finished;
import io.rondo.dfs.namespace.core.NamespaceRecord.Prepared;
import io.rondo.dfs.namespace.core.NamespaceRecord.Published;
import io.rondo.dfs.namespace.core.NamespaceRecord.Reserved;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Records that cannot be applied, as earlier versions may have written them, are skipped, and no others. */
class SkippedRecordsTest {
    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, new NamespaceSettings(3, 60_000));

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, 1_000, journal);
    }

    /** Applies a record as recovery does. */
    private void recover(NamespaceRecord record) {
        try {
            core.apply(record);
        } catch (RuntimeException e) {
            core.rollback();
            core.setAside(record, e.toString());
        }
        core.commit();
    }

    private List<NamespaceReply.SkippedRecord> skipped() {
        return ((NamespaceReply.Skipped) ask(new NamespaceRequest.ListSkipped())).records();
    }

    private static FileCreated made(String path, long first) {
        return new FileCreated("r" + path, path, "me", 3, 64, 1, 0644, first);
    }

    private long inode(String path) {
        return ((NamespaceReply.Status) ask(new NamespaceRequest.Stat(path)))
                .status()
                .orElseThrow()
                .inode();
    }

    @Test
    void aFailedRecordIsUndoneCompletely() {
        recover(made("/a/f", 2));
        byte[] before = NamespaceCores.snapshot(core);
        for (NamespaceRecord nonsense : List.of(
                made("/a/f/below/a/file", 4),
                made("/a", 4),
                made("/b/c", 2), // its first inode number is taken
                new NamespaceRecord.Moved("r", "/a", "/a/b", 5),
                new NamespaceRecord.Concatenated("r", 3, List.of(3L), 5),
                new NamespaceRecord.HandedOff(77),
                new NamespaceRecord.DeleteOrdersDone("nobody", 1),
                new Published("unknown", 5, 4, 0))) {
            assertThrows(RuntimeException.class, () -> core.apply(nonsense), nonsense::toString);
            core.rollback();
            assertArrayEquals(before, NamespaceCores.snapshot(core), nonsense::toString);
        }
    }

    @Test
    void skippedRecordsDoNotChangeLaterInodeNumbers() {
        recover(made("/a/f", 2));
        recover(made("/a/f/below", 4));
        recover(made("/g", 5));
        assertEquals(5, inode("/g"));
        ask(new NamespaceRequest.Create("new", "/new", false, "me", 3, 64));
        assertTrue(inode("/new") > 5, "no number of a skipped record is used again");
        assertEquals(
                List.of(1L),
                skipped().stream().map(NamespaceReply.SkippedRecord::number).toList());
    }

    private static ChunkRef chunk(String writerId) {
        return new ChunkRef(new ChunkId(writerId, 0, writerId.hashCode(), 3), 10, 11);
    }

    private List<NamespaceReply.DeleteOrder> orders() {
        return ((NamespaceReply.Orders) ask(NamespaceCores.firstReport())).orders();
    }

    /** Earlier versions journaled this record, and then no storage node could become leader. */
    @Test
    void chunksOfASkippedPublicationStayUntilTheRecordIsRemoved() {
        List<Target> outputs = List.of(new Target("/out", false), new Target("/out/rejects", false));
        recover(new Reserved("j", outputs, "me"));
        recover(new Prepared("j", "/out", List.of(chunk("tj")), 1, 5, 0));
        recover(new Prepared("j", "/out/rejects", List.of(chunk("tj")), 1, 5, 0));
        recover(new Published("j", 9, 0, 0));
        recover(new Finished("j"));
        recover(made("/after", 0));
        assertTrue(skipped().get(0).record().startsWith("Published"), skipped()::toString);
        assertEquals(2, inode("/after"));
        assertEquals(List.of(), orders());
        ask(new NamespaceRequest.Delete("d", "/after", false));
        assertTrue(isWanted("tj") && isWanted("i2"));
        ask(new NamespaceRequest.Create("c", "/closed", false, "me", 3, 64));
        ask(new NamespaceRequest.AddChunks("a", inode("/closed"), 1, 0, List.of(), true));
        assertTrue(isWanted("i" + inode("/closed")));
        NamespaceCore next = new NamespaceCore(2, new NamespaceSettings(3, 60_000));
        NamespaceCores.restore(next, core);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(next));

        ask(new NamespaceRequest.RemoveSkipped(1));
        assertEquals(List.of(), skipped());
        assertEquals("j", orders().get(0).transactionOver());
        assertTrue(!isWanted("i2"));
    }

    private boolean isWanted(String writerId) {
        NamespaceReply.LiveChunks owned =
                (NamespaceReply.LiveChunks) ask(new NamespaceRequest.FenceIdleWriters(List.of(writerId), 0, List.of()));
        return owned.writerIds().get(0).all();
    }
}

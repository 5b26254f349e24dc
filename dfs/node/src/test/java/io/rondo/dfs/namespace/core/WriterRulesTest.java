package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Switch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which client may write a file and until when, files replaced by a rename, and safe mode. */
class WriterRulesTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000);
    private static final long DAY = 86_400_000;

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, SETTINGS);

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, 1_000 + journal.size(), journal);
    }

    private NamespaceReply ask(NamespaceRequest request, long now) {
        return NamespaceCores.ask(core, request, now, journal);
    }

    private RondoException refused(NamespaceRequest request) {
        return assertThrows(RondoException.class, () -> ask(request));
    }

    private long created(String path) {
        NamespaceRequest create = new NamespaceRequest.Create("c" + path, path, false, "me", 3, 64);
        return ((NamespaceReply.File) ask(create)).status().inode();
    }

    private static NamespaceRequest add(long inode, long generation, int from, boolean last) {
        ChunkRef chunk = new ChunkRef(new ChunkId("i" + inode, from, 1, 1), 5, 5);
        return new NamespaceRequest.AddChunks(
                UUID.randomUUID().toString(), inode, generation, from, List.of(chunk), last);
    }

    private boolean writing(String path) {
        return ((NamespaceReply.Done) ask(new NamespaceRequest.IsBeingWritten(path))).changed();
    }

    private void requireReplay() {
        NamespaceCore replayed = new NamespaceCore(2, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(replayed));
        NamespaceCore restored = new NamespaceCore(3, SETTINGS);
        NamespaceCores.restore(restored, core);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(restored));
    }

    @Test
    void aFileIsBeingWrittenUntilItsWriterSaysThatItIsDone() {
        long inode = created("/f");
        assertTrue(writing("/f"));
        ask(add(inode, 1, 0, false));
        assertTrue(writing("/f"));
        requireReplay();
        NamespaceRequest last = add(inode, 1, 1, true);
        assertEquals(new NamespaceReply.Done(true), ask(last));
        assertEquals(new NamespaceReply.Done(true), ask(last), "repeated after a lost reply");
        assertFalse(writing("/f"));
        assertEquals("writer-confused", refused(add(inode, 1, 2, false)).code());
        ask(new NamespaceRequest.Append("a", "/f"));
        assertTrue(writing("/f"));
        ask(new NamespaceRequest.AddChunks(UUID.randomUUID().toString(), inode, 2, 2, List.of(), true));
        assertFalse(writing("/f"), "closed without a write");
        requireReplay();
    }

    @Test
    void aFencedWriterCannotWriteButItsChunksStay() {
        long inode = created("/f");
        ask(add(inode, 1, 0, false));
        assertEquals(
                new NamespaceReply.Done(true),
                ask(new NamespaceRequest.FenceWriter("/f", UUID.randomUUID().toString())));
        assertEquals(
                new NamespaceReply.Done(false),
                ask(new NamespaceRequest.FenceWriter("/f", UUID.randomUUID().toString())));
        assertEquals("writer-replaced", refused(add(inode, 1, 1, true)).code());
        assertFalse(writing("/f"));
        assertEquals(
                5,
                ((NamespaceReply.File) ask(new NamespaceRequest.Open("/f")))
                        .status()
                        .length());
        requireReplay();
    }

    private boolean isSettled(long inode, long quietMillis) {
        NamespaceReply.LiveChunks owned = (NamespaceReply.LiveChunks)
                ask(new NamespaceRequest.FenceIdleWriters(List.of("i" + inode), quietMillis, List.of()));
        return !owned.writerIds().get(0).all();
    }

    /** The sweep that each node makes every day. */
    private void sweep(long inode, long now) {
        ask(new NamespaceRequest.FenceIdleWriters(List.of("i" + inode), DAY, List.of()), now);
    }

    @Test
    void aWriterIsFencedAfterADayWithoutASignHoweverLittleItWrites() {
        long inode = created("/f");
        for (int day = 1; day < 5; day++) {
            ask(new NamespaceRequest.KeepOpen(inode, 1), day * DAY);
            sweep(inode, day * DAY + DAY / 2);
        }
        assertEquals(
                1_000,
                ((NamespaceReply.Status) ask(new NamespaceRequest.Stat("/f")))
                        .status()
                        .orElseThrow()
                        .modified(),
                "a sign is no change of the file");
        ask(add(inode, 1, 0, false), 5 * DAY);
        requireReplay();
        sweep(inode, 6 * DAY);
        assertFalse(writing("/f"));
        RondoException fenced = refused(add(inode, 1, 1, false));
        assertEquals("writer-replaced", fenced.code());
        assertTrue(fenced.getMessage().contains("no sign for a day"), fenced::getMessage);
        assertEquals(
                "writer-replaced",
                refused(new NamespaceRequest.KeepOpen(inode, 1)).code());
        requireReplay();
    }

    @Test
    void anOldFileThatIsOpenedAgainHasANewWriter() {
        long inode = created("/f");
        ask(add(inode, 1, 0, true));
        ask(new NamespaceRequest.Append("a", "/f"), 400 * DAY);
        sweep(inode, 400 * DAY + 1);
        ask(add(inode, 2, 1, false), 400 * DAY + 2);
        ask(new NamespaceRequest.SetAttributes(
                "/f", -1, "", "", 5, -1, UUID.randomUUID().toString()));
        sweep(inode, 400 * DAY + 3);
        ask(add(inode, 2, 2, true), 400 * DAY + 4);
        requireReplay();
    }

    @Test
    void aWriterGivesSignsInSafeModeToo() {
        long inode = created("/f");
        ask(new NamespaceRequest.SafeMode(Switch.ON));
        ask(new NamespaceRequest.KeepOpen(inode, 1), 2 * DAY);
        sweep(inode, 2 * DAY + 1);
        assertTrue(writing("/f"));
    }

    /** The time may come from an earlier namespace leader whose clock was ahead. */
    @Test
    void aWriterFromTheFarFutureIsFencedLikeAnOldOne() {
        long inode = created("/f");
        assertFalse(isSettled(inode, 60_000), "it is being written");
        ask(new NamespaceRequest.KeepOpen(inode, 1), 30_000);
        assertFalse(isSettled(inode, 60_000), "another clock may be ahead by half a minute");
        ask(new NamespaceRequest.KeepOpen(inode, 1), Long.MAX_VALUE);
        assertTrue(isSettled(inode, 60_000));
        assertEquals("writer-replaced", refused(add(inode, 1, 0, true)).code());
        requireReplay();
    }

    @Test
    void aRepeatedRequestGetsItsFirstReplyWhateverHappenedSince() {
        long inode = created("/f");
        NamespaceRequest first = add(inode, 1, 0, false);
        ask(first);
        ask(new NamespaceRequest.Append("a", "/f"));
        assertEquals(new NamespaceReply.Done(true), ask(first), "another writer has opened the file");
        ask(new NamespaceRequest.Delete("d", "/f", false));
        assertEquals(new NamespaceReply.Done(true), ask(first), "the file is deleted");
        requireReplay();
    }

    @Test
    void onlyTheWriterJoinsSmallChunks() {
        long inode = created("/f");
        ask(add(inode, 1, 0, false));
        ask(add(inode, 1, 1, false));
        NamespaceReply.File before = (NamespaceReply.File) ask(new NamespaceRequest.Open("/f"));
        long bytes = before.chunks().get(0).length() + before.chunks().get(1).length();
        ChunkRef joined = new ChunkRef(new ChunkId("i" + inode, 0, 77, 7), bytes, 5);
        ChunkRef shorter = new ChunkRef(new ChunkId("i" + inode, 0, 78, 7), bytes - 1, 5);
        assertEquals(
                "writer-confused",
                refused(new NamespaceRequest.JoinChunks("a", inode, 1, 0, shorter))
                        .code());
        assertEquals(
                "writer-replaced",
                refused(new NamespaceRequest.JoinChunks("b", inode, 2, 0, joined))
                        .code());
        NamespaceRequest join = new NamespaceRequest.JoinChunks("c", inode, 1, 0, joined);
        assertEquals(ask(join), ask(join), "repeated after a lost reply");
        assertEquals(
                new NamespaceReply.Done(false),
                ask(new NamespaceRequest.JoinChunks("d", inode, 1, 0, joined)),
                "repeated when the reply is no longer in the retry cache");
        NamespaceReply.File after = (NamespaceReply.File) ask(new NamespaceRequest.Open("/f"));
        assertEquals(List.of(joined), after.chunks());
        assertEquals(before.status().length(), after.status().length());
        requireReplay();
    }

    @Test
    void aFileIsFoundByItsNumberAfterARename() {
        long inode = created("/f");
        ask(new NamespaceRequest.MakeDirectories(UUID.randomUUID().toString(), "/d", "me"));
        ask(new NamespaceRequest.Rename("r", "/f", "/d/g"));
        NamespaceReply.File found = (NamespaceReply.File) ask(new NamespaceRequest.OpenInode(inode, "f"));
        assertEquals("/d/g", found.status().path());
        ask(new NamespaceRequest.Delete("x", "/d/g", false));
        assertEquals(
                "no-such-path",
                refused(new NamespaceRequest.OpenInode(inode, "f")).code());
    }

    @Test
    void aRenameReplacesAFileButNotAFullDirectory() {
        created("/old");
        long expected = created("/new");
        NamespaceRequest replace = new NamespaceRequest.Replace("r", "/new", "/old");
        assertEquals(ask(replace), ask(replace), "repeated after a lost reply");
        assertEquals(
                expected,
                ((NamespaceReply.File) ask(new NamespaceRequest.Open("/old")))
                        .status()
                        .inode());
        assertEquals(Optional.empty(), ((NamespaceReply.Status) ask(new NamespaceRequest.Stat("/new"))).status());
        created("/full/f");
        ask(new NamespaceRequest.MakeDirectories(UUID.randomUUID().toString(), "/empty", "me"));
        ask(new NamespaceRequest.MakeDirectories(UUID.randomUUID().toString(), "/other", "me"));
        assertEquals(
                "directory-not-empty",
                refused(new NamespaceRequest.Replace("a", "/empty", "/full")).code());
        assertEquals(
                "is-a-directory",
                refused(new NamespaceRequest.Replace("b", "/old", "/empty")).code());
        assertEquals(
                "not-a-directory",
                refused(new NamespaceRequest.Replace("c", "/empty", "/old")).code());
        assertEquals(
                "path-exists",
                refused(new NamespaceRequest.Replace("d", "/old", "/old")).code());
        ask(new NamespaceRequest.Replace("e", "/other", "/empty"));
        requireReplay();
    }

    @Test
    void inSafeModeUsersAreRefusedAndCommitsAreRetried() {
        created("/f");
        assertEquals(new NamespaceReply.Done(false), ask(new NamespaceRequest.SafeMode(Switch.ASK)));
        assertEquals(new NamespaceReply.Done(true), ask(new NamespaceRequest.SafeMode(Switch.ON)));
        requireReplay();
        RondoException refused = refused(new NamespaceRequest.Delete("x", "/f", false));
        assertEquals("safe-mode", refused.code());
        assertEquals(ErrorKind.USER, refused.kind());
        assertEquals(
                ErrorKind.RETRYABLE, refused(new NamespaceRequest.Finish("t")).kind());
        ask(new NamespaceRequest.Open("/f"));
        assertEquals(new NamespaceReply.Done(false), ask(new NamespaceRequest.SafeMode(Switch.OFF)));
        assertEquals(new NamespaceReply.Done(true), ask(new NamespaceRequest.Delete("x", "/f", false)));
        requireReplay();
    }

    /**
     * A reply contains all chunks of a file. If it was remembered as a whole, some thousand replies would be too large
     * for a snapshot.
     */
    @Test
    @Tag("full")
    void theRetryCacheDoesNotGrowWithTheFile() {
        long inode = created("/log");
        for (int i = 0; i < 2_000; i++) {
            ask(new NamespaceRequest.Append("append-" + i, "/log"));
            ask(add(inode, i + 2, i, true));
        }
        int bytes = NamespaceCores.snapshot(core).length;
        assertTrue(bytes < 500_000, "a snapshot of one file has " + bytes + " bytes");
        requireReplay();
    }

    @Test
    void aRepeatedAppendGetsTheSameReplyUnlessTheWriterWasReplaced() {
        long inode = created("/f");
        ask(add(inode, 1, 0, true));
        NamespaceRequest append = new NamespaceRequest.Append("a", "/f");
        NamespaceReply first = ask(append);
        assertEquals(first, ask(append));
        ask(new NamespaceRequest.Append("another", "/f"));
        assertEquals("writer-replaced", refused(append).code());
    }

    private void refusedAsBadRequest(NamespaceRequest request) {
        assertEquals("bad-request", refused(request).code(), request::toString);
    }

    /** Nodes refuse such names. A delete order with one could not be carried out by any node. */
    @Test
    void aChunkNeedsANameThatNodesAccept() {
        long inode = created("/f");
        for (String writerId : List.of("X", "", "i" + inode + "/../x", "i".repeat(102))) {
            ChunkRef chunk = new ChunkRef(new ChunkId(writerId, 0, 1, 0), 1, 0);
            refusedAsBadRequest(new NamespaceRequest.AddChunks("a", inode, 1, 0, List.of(chunk), true));
            refusedAsBadRequest(new NamespaceRequest.Prepare("j1", "/out", List.of(chunk), 1, 1));
            refusedAsBadRequest(new NamespaceRequest.DeleteOrphans(List.of(chunk.id())));
        }
    }

    /** Otherwise a user could read others' chunks, and delete them with a file of his own. */
    @Test
    void aFileOnlyGetsChunksThatWereWrittenForIt() {
        ask(add(created("/others"), 1, 0, true));
        long mine = created("/mine");
        ask(add(mine, 1, 0, false));
        ChunkRef others = new ChunkRef(new ChunkId("i" + (mine - 1), 0, 1, 1), 5, 5);
        refusedAsBadRequest(new NamespaceRequest.AddChunks("a", mine, 1, 1, List.of(others), true));
        refusedAsBadRequest(new NamespaceRequest.JoinChunks("j", mine, 1, 0, others));
        ChunkRef shorter = new ChunkRef(others.id(), 4, 5);
        refusedAsBadRequest(new NamespaceRequest.ReplaceTail("t", mine, 1, 0, List.of(shorter)));
    }

    /** Returns the chunks that are ordered deleted. */
    private List<ChunkId> discard(long inode, long generation, ChunkId... chunks) {
        int before = journal.size();
        ask(new NamespaceRequest.DiscardChunks(inode, generation, List.of(chunks)));
        return journal.subList(before, journal.size()).stream()
                .flatMap(record -> ((NamespaceRecord.OrphansFound) record).chunks().stream())
                .toList();
    }

    @Test
    void aWriterDiscardsOnlyChunksThatNothingHasOrCanGet() {
        long inode = created("/f");
        ChunkId recorded = new ChunkId("i" + inode, 0, 1, 1);
        ChunkId unused = new ChunkId("i" + inode, 1, 1, 1);
        ask(add(inode, 1, 0, false));
        assertEquals(List.of(), discard(inode, 1, recorded, unused), "a late request may still record it");

        ask(new NamespaceRequest.Append("a", "/f"));
        assertEquals(List.of(unused), discard(inode, 1, recorded, unused), "it is fenced");

        ask(new NamespaceRequest.TakeSnapshot("s", "/", "s"));
        ask(new NamespaceRequest.Delete("d", "/f", false));
        assertEquals(List.of(unused), discard(inode, 2, recorded, unused), "the snapshot has the other");

        refusedAsBadRequest(new NamespaceRequest.DiscardChunks(inode + 1, 1, List.of(unused)));
        requireReplay();
    }
}

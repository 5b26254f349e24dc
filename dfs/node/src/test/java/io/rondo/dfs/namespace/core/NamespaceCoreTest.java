package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Guard;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Compares the namespace with a plain set of paths, also after recovery from snapshots and journals. */
class NamespaceCoreTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 60_000);

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private NamespaceCore core = new NamespaceCore(1, SETTINGS);

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, 1_000 + journal.size(), journal);
    }

    private static NamespaceRequest create(String request, String path) {
        return new NamespaceRequest.Create(request, path, false, "me", 3, 64);
    }

    private PathStatus status(String path) {
        return ((NamespaceReply.Status) ask(new NamespaceRequest.Stat(path)))
                .status()
                .orElseThrow();
    }

    private void requireReplay() {
        NamespaceCore replayed = new NamespaceCore(2, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(replayed));
        NamespaceCore restored = new NamespaceCore(3, SETTINGS);
        NamespaceCores.restore(restored, core);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(restored));
    }

    /**
     * An append to a file with empty chunks would never end, and negative replicas would lower the space that a quota
     * counts.
     */
    @Test
    void aFileOfEmptyChunksOrWithoutReplicasIsRefused() {
        for (NamespaceRequest bad : List.of(
                new NamespaceRequest.Create("a", "/f", false, "me", 3, 0),
                new NamespaceRequest.Create("b", "/f", false, "me", -3, 64))) {
            assertEquals(
                    "bad-file",
                    assertThrows(RondoException.class, () -> ask(bad)).code());
        }
        assertEquals(List.of(), journal);
    }

    @Test
    void filesAreConcatenatedOnceWithoutCopying() {
        for (String path : List.of("/a", "/b", "/c")) {
            long inode = ((NamespaceReply.File) ask(create("c" + path, path)))
                    .status()
                    .inode();
            ChunkRef chunk = new ChunkRef(new ChunkId("i" + inode, 0, 1, 1), 5, (int) inode);
            ask(new NamespaceRequest.AddChunks(UUID.randomUUID().toString(), inode, 1, 0, List.of(chunk), true));
        }
        NamespaceRequest twice = new NamespaceRequest.Concat("t", "/a", List.of("/b", "/b"));
        assertThrows(RondoException.class, () -> ask(twice));
        assertThrows(RondoException.class, () -> ask(new NamespaceRequest.Concat("s", "/a", List.of("/a"))));
        assertThrows(RondoException.class, () -> ask(new NamespaceRequest.Concat("n", "/a", List.of("/nothing"))));
        assertEquals(5, status("/a").length(), "a refused request changes nothing");
        NamespaceRequest concat = new NamespaceRequest.Concat("r", "/a", List.of("/c", "/b"));
        assertEquals(ask(concat), ask(concat), "repeated after a lost reply");
        NamespaceReply.File joined = (NamespaceReply.File) ask(new NamespaceRequest.Open("/a"));
        assertEquals(15, joined.status().length());
        assertEquals(
                List.of("i2", "i4", "i3"),
                joined.chunks().stream().map(chunk -> chunk.id().writerId()).toList());
        assertEquals(Optional.empty(), ((NamespaceReply.Status) ask(new NamespaceRequest.Stat("/b"))).status());
        requireReplay();
    }

    private long write(String path, long length) {
        long inode = ((NamespaceReply.File) ask(create("create" + path, path)))
                .status()
                .inode();
        ChunkRef chunk = new ChunkRef(new ChunkId("i" + inode, 0, 1, 1), length, 1);
        ask(new NamespaceRequest.AddChunks("write" + path, inode, 1, 0, List.of(chunk), true));
        return inode;
    }

    @Test
    void aFileIsOverwrittenInADirectoryWhoseQuotaIsUsedUp() {
        ask(new NamespaceRequest.MakeDirectories("make", "/full", "me"));
        write("/full/a", 5);
        ask(new NamespaceRequest.SetQuota("/full", 2, 15, "quota"));
        assertThrows(RondoException.class, () -> ask(create("another", "/full/b")));
        ask(new NamespaceRequest.Create("again", "/full/a", true, "me", 3, 64));
        assertEquals(0, status("/full/a").length());
        requireReplay();
    }

    @Test
    void appendedFilesCountForTheQuotaOfTheirNewDirectory() {
        ask(new NamespaceRequest.MakeDirectories("make", "/small", "me"));
        write("/small/a", 5);
        write("/small/b", 5);
        write("/large", 500);
        ask(new NamespaceRequest.SetQuota("/small", -1, 30, "quota"));
        assertEquals(
                "space-quota-exceeded",
                assertThrows(
                                RondoException.class,
                                () -> ask(new NamespaceRequest.Concat("c", "/small/a", List.of("/large"))))
                        .code());
        ask(new NamespaceRequest.Concat("d", "/small/a", List.of("/small/b")));
        assertEquals(10, status("/small/a").length());
        requireReplay();
    }

    @Test
    void appendedFilesCountWithTheReplicationThatTheyGet() {
        ask(new NamespaceRequest.MakeDirectories("make", "/small", "me"));
        write("/small/a", 5);
        ask(new NamespaceRequest.Create("once", "/small/b", false, "me", 1, 64));
        long inode = status("/small/b").inode();
        ChunkRef chunk = new ChunkRef(new ChunkId("i" + inode, 0, 1, 1), 5, 1);
        ask(new NamespaceRequest.AddChunks("write", inode, 1, 0, List.of(chunk), true));
        ask(new NamespaceRequest.SetQuota("/small", -1, 29, "quota"));
        NamespaceRequest concat = new NamespaceRequest.Concat("c", "/small/a", List.of("/small/b"));
        assertEquals(
                "space-quota-exceeded",
                assertThrows(RondoException.class, () -> ask(concat)).code());
        ask(new NamespaceRequest.SetQuota("/small", -1, 30, "more"));
        ask(concat);
        requireReplay();
    }

    @Test
    void theGreatestQuotaDoesNotLetTotalsOverflow() {
        ask(new NamespaceRequest.SetQuota("/", -1, Long.MAX_VALUE, "quota"));
        long inode =
                ((NamespaceReply.File) ask(create("create", "/a"))).status().inode();
        List<ChunkRef> half = Collections.nCopies(600, new ChunkRef(new ChunkId("i2", 0, 1, 1), 1L << 50, 1));
        ask(new NamespaceRequest.AddChunks("first", inode, 1, 0, half, false));
        NamespaceRequest second = new NamespaceRequest.AddChunks("second", inode, 1, half.size(), half, false);
        assertEquals(
                "space-quota-exceeded",
                assertThrows(RondoException.class, () -> ask(second)).code());
        requireReplay();
    }

    @Test
    void attributesThatARequestLeavesOutStay() {
        ask(create("c", "/f"));
        ask(new NamespaceRequest.SetAttributes(
                "/f", 0600, "", "staff", -1, 77, UUID.randomUUID().toString()));
        PathStatus status = status("/f");
        assertEquals(0600, status.mode());
        assertEquals("me", status.owner());
        assertEquals("staff", status.group());
        assertEquals(77, status.accessed());
        ask(new NamespaceRequest.SetAttributes(
                "/f", -1, "you", "", 5, -1, UUID.randomUUID().toString()));
        assertEquals(
                List.of("you", "staff", 5L, 0600),
                List.of(
                        status("/f").owner(),
                        status("/f").group(),
                        status("/f").modified(),
                        status("/f").mode()));
        requireReplay();
    }

    private NamespaceReply.Listing list(String after) {
        return (NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory("/wide", after, true));
    }

    @Test
    void pagesOfAListingShowWhetherTheDirectoryHasChanged() {
        for (int i = 10_000; i < 12_500; i++) {
            ask(create("c" + i, "/wide/f" + i));
        }
        NamespaceReply.Listing first = list("");
        String last = first.entries().get(first.entries().size() - 1).status().path();
        NamespaceReply.Listing second = list(last.substring("/wide/".length()));
        assertTrue(first.more() && !second.more());
        assertEquals(2_500, first.entries().size() + second.entries().size());
        assertEquals(first.version(), second.version());
        ask(new NamespaceRequest.Rename("r", "/wide/f10000", "/elsewhere"));
        assertNotEquals(first.version(), list("").version());
    }

    @Property(tries = 200)
    void filesMatchAPlainSet(@ForAll long seed) {
        core = new NamespaceCore(1, SETTINGS);
        journal.clear();
        Random random = new Random(seed);
        TreeSet<String> model = new TreeSet<>();
        for (int i = 0; i < 60; i++) {
            String path = "/d" + random.nextInt(3) + "/f" + random.nextInt(4);
            String other = "/d" + random.nextInt(3) + "/f" + random.nextInt(4);
            ask(new NamespaceRequest.MakeDirectories(UUID.randomUUID().toString(), "/d" + random.nextInt(3), "me"));
            switch (random.nextInt(3)) {
                case 0 -> {
                    if (model.add(path)) {
                        ask(create("c" + i, path));
                    } else {
                        String again = "c" + i;
                        assertThrows(RondoException.class, () -> ask(create(again, path)));
                    }
                }
                case 1 -> {
                    NamespaceReply.Done done =
                            (NamespaceReply.Done) ask(new NamespaceRequest.Delete("x" + i, path, false));
                    assertEquals(model.remove(path), done.changed());
                }
                default -> {
                    boolean possible = model.contains(path) && !model.contains(other);
                    try {
                        ask(new NamespaceRequest.Rename("r" + i, path, other));
                        assertTrue(possible);
                        model.remove(path);
                        model.add(other);
                    } catch (RondoException e) {
                        boolean directoryMissing = e.is(ErrorCode.NO_SUCH_PATH);
                        assertTrue(!possible || directoryMissing, e::getMessage);
                    }
                }
            }
        }
        NamespaceCore replayed = new NamespaceCore(2, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        NamespaceCore restored = new NamespaceCore(3, SETTINGS);
        NamespaceCores.restore(restored, core);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(replayed));
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(restored));
        for (String path : model) {
            assertTrue(((NamespaceReply.Status) ask(new NamespaceRequest.Stat(path)))
                    .status()
                    .isPresent());
        }
    }

    @Test
    void aRepeatedRequestGetsTheSameReply() {
        NamespaceReply first = ask(create("same", "/a"));
        assertEquals(first, ask(create("same", "/a")));
        assertEquals(1, journal.size());
    }

    @Test
    void aLateCopyOfADeleteThatFoundNothingSparesTheNextFile() {
        NamespaceRequest delete = new NamespaceRequest.Delete("delete", "/a", true);
        assertEquals(new NamespaceReply.Done(false), ask(delete));
        ask(create("create", "/a"));
        assertEquals(new NamespaceReply.Done(false), ask(delete));
        assertEquals("/a", status("/a").path());
    }

    /** A request is repeated after a lost reply, while others made changes in between. It must not undo them. */
    @Test
    void aRepeatedIdempotentRequestIsNotAppliedAgain() {
        NamespaceRequest make = new NamespaceRequest.MakeDirectories("make", "/d", "me");
        requireOnce(make, new NamespaceRequest.Delete("delete", "/d", true));
        assertTrue(((NamespaceReply.Status) ask(new NamespaceRequest.Stat("/d")))
                .status()
                .isEmpty());

        ask(create("create", "/f"));
        requireOnce(
                new NamespaceRequest.SetAttributes("/f", 0600, "", "", -1, -1, "theirs"),
                new NamespaceRequest.SetAttributes("/f", 0640, "", "", -1, -1, "ours"));
        assertEquals(0640, status("/f").mode());

        requireOnce(new NamespaceRequest.FenceWriter("/f", "end"), new NamespaceRequest.Append("append", "/f"));
        assertEquals(new NamespaceReply.Done(true), ask(new NamespaceRequest.IsBeingWritten("/f")));

        requireOnce(
                new NamespaceRequest.SetQuota("/", 2, -1, "bound"),
                new NamespaceRequest.SetQuota("/", -1, -1, "no bound"));
        ask(create("another", "/g"));
        requireReplay();
    }

    private void requireOnce(NamespaceRequest request, NamespaceRequest between) {
        NamespaceReply first = ask(request);
        ask(between);
        int records = journal.size();
        assertEquals(first, ask(request));
        assertEquals(records, journal.size());
    }

    @Test
    void onlyOneJobMayReserveAnOutput() {
        List<NamespaceRequest.Target> out = List.of(new NamespaceRequest.Target("/out", false));
        ask(new NamespaceRequest.Reserve("j1", out));
        RondoException refused = assertThrows(RondoException.class, () -> ask(new NamespaceRequest.Reserve("j2", out)));
        assertEquals("output-reserved", refused.code());
        ask(new NamespaceRequest.Finish("j1"));
        ask(new NamespaceRequest.Reserve("j2", out));
    }

    @Test
    void tooManyOutputsAreRefused() {
        List<NamespaceRequest.Target> outputs = IntStream.rangeClosed(0, NamespaceRequest.Reserve.MAX_OUTPUTS)
                .mapToObj(number -> new NamespaceRequest.Target("/out/" + number, false))
                .toList();
        ask(new NamespaceRequest.Reserve("j1", outputs.subList(1, outputs.size())));
        RondoException refused =
                assertThrows(RondoException.class, () -> ask(new NamespaceRequest.Reserve("j2", outputs)));
        assertEquals("bad-request", refused.code());
    }

    /** A delayed request must not reopen a transaction that is over, since it would never end. */
    @Test
    void aReservationAfterTheTransactionsEndIsRefused() {
        report("a", 0);
        List<NamespaceRequest.Target> out = List.of(new NamespaceRequest.Target("/out", false));
        ask(new NamespaceRequest.Finish("ended-before-it-began"));
        requireOver(new NamespaceRequest.Reserve("ended-before-it-began", out));
        ask(new NamespaceRequest.Reserve("j1", out));
        ask(new NamespaceRequest.Finish("j1"));
        report("a", last(report("a", 0))); // now only the transaction's id is kept
        requireOver(new NamespaceRequest.Reserve("j1", out));
        requireReplay();
        ask(new NamespaceRequest.Reserve("j2", out));
    }

    private void requireOver(NamespaceRequest request) {
        assertEquals(
                "transaction-over",
                assertThrows(RondoException.class, () -> ask(request)).code());
    }

    @Test
    void publishingIsOneGuardedRecordAndCanBeRepeated() {
        ask(new NamespaceRequest.Reserve("j1", List.of(new NamespaceRequest.Target("/out", false))));
        assertThrows(RondoException.class, () -> ask(new NamespaceRequest.Publish("j1", new Guard(List.of()))));
        ask(new NamespaceRequest.Prepare("j1", "/out", List.of(), 0, 0));
        Guard decided = new Guard(List.of(new Guard.Condition.EpochIs("jobmaster", 7)));
        CommandResult<NamespaceRecord, NamespaceEffect> decision =
                core.decide(new NamespaceRequest.Publish("j1", decided), 5);
        assertEquals(decided, decision.guard().orElseThrow());
        assertEquals(1, decision.records().size());
        assertEquals(new NamespaceReply.Done(false), decision.replyIfRefused());
        decision.records().forEach(core::apply);
        assertEquals(new NamespaceReply.Done(true), ask(new NamespaceRequest.Publish("j1", new Guard(List.of()))));
        assertTrue(((NamespaceReply.Status) ask(new NamespaceRequest.Stat("/out")))
                .status()
                .isPresent());
    }

    private List<NamespaceReply.DeleteOrder> report(String node, long deletedThrough) {
        NamespaceRequest report = new NamespaceRequest.NodeReport(
                new NodeInfo(node, node + ":1", node + ":2", node, "rack", 1),
                "c",
                false,
                deletedThrough,
                0,
                List.of(),
                new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""),
                0);
        return ((NamespaceReply.Orders) ask(report)).orders();
    }

    private static long last(List<NamespaceReply.DeleteOrder> orders) {
        return orders.get(orders.size() - 1).number();
    }

    /**
     * Otherwise a node that joins later, and has no replica of the manifest, could not find out which chunks to delete.
     */
    @Test
    void aManifestIsDeletedOnlyWhenAllNodesHaveDeletedItsFiles() {
        report("a", 0);
        report("b", 0);
        ChunkRef manifest = new ChunkRef(new ChunkId("tj1", 0, 7, 3), 10, 11);
        ask(new NamespaceRequest.Reserve("j1", List.of(new NamespaceRequest.Target("/out", false))));
        ask(new NamespaceRequest.Prepare("j1", "/out", List.of(manifest), 1, 5));
        ask(new NamespaceRequest.Publish("j1", new Guard(List.of())));
        ask(new NamespaceRequest.Finish("j1"));
        ask(new NamespaceRequest.Delete("x", "/out", true));
        List<NamespaceReply.DeleteOrder> first = report("a", 0);
        assertEquals(List.of(manifest), first.get(first.size() - 1).manifest());
        assertEquals(List.of(), report("a", last(first)), "b has not read it yet");
        assertEquals(first, report("b", 0));
        report("b", last(first));
        List<NamespaceReply.DeleteOrder> second = report("b", last(first));
        assertEquals(1, second.size());
        assertEquals(List.of(manifest.id()), second.get(0).chunks());
        assertEquals(second, report("a", last(first)));
        report("a", last(second));
        assertEquals(List.of(), report("b", last(second)));
        NamespaceCore replayed = new NamespaceCore(2, SETTINGS);
        NamespaceCores.replay(replayed, journal);
        assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(replayed));
    }

    private NamespaceReply.Listing firstOfTwoPages() {
        for (int i = 10_000; i < 12_500; i++) {
            ask(create("c" + i, "/wide/f" + i));
        }
        return list("");
    }

    private NamespaceReply.Listing pageAfter(NamespaceReply.Listing first, long now) {
        String last = first.entries().getLast().status().path().substring("/wide/".length());
        NamespaceRequest next = new NamespaceRequest.ListDirectory("/wide", last, true, first.version());
        return (NamespaceReply.Listing) NamespaceCores.ask(core, next, now, journal);
    }

    @Test
    void laterPagesShowTheDirectoryAsItWasAtTheFirstUntilTheClientIsGone() {
        NamespaceReply.Listing first = firstOfTwoPages();
        ask(create("new", "/wide/g"));
        ask(new NamespaceRequest.Rename("r", "/wide/f12499", "/wide/a"));

        NamespaceReply.Listing second = pageAfter(first, 4_000);

        assertEquals(first.version(), second.version());
        assertEquals(500, second.entries().size());
        assertEquals("/wide/f12499", second.entries().getLast().status().path());
        assertNotEquals(
                first.version(),
                pageAfter(first, 10_000 + OpenListings.MAX_IDLE_MILLIS).version());
    }

    @Test
    void anEarlierStateOfADirectoryIsNotForOtherUsersNorForEver() {
        NamespaceReply.Listing first = firstOfTwoPages();
        ask(new NamespaceRequest.Rename("r", "/wide/f12499", "/private"));
        var ofOther = new NamespaceRequest.AsUser(
                new UserIdentity("bob", List.of()),
                new NamespaceRequest.ListDirectory("/wide", "f12400", false, first.version()));
        assertNotEquals(first.version(), ((NamespaceReply.Listing) ask(ofOther)).version());

        var again = new NamespaceRequest.ListDirectory("/wide", "", true, first.version());
        List<Boolean> kept = new ArrayList<>();
        for (long now = 50_000; now < 400_000; now += 50_000) {
            var page = (NamespaceReply.Listing) NamespaceCores.ask(core, again, now, journal);
            kept.add(page.version().equals(first.version()));
        }
        assertEquals(List.of(true, true, true, true, true, true, false), kept);
    }

    @Test
    void aReplacedDirectoryIsNotListedFurther() {
        NamespaceReply.Listing first = firstOfTwoPages();
        ask(new NamespaceRequest.Rename("r", "/wide", "/old"));
        ask(create("new", "/wide/g"));

        NamespaceReply.Listing second = pageAfter(first, 4_000);

        assertNotEquals(first.version(), second.version());
        assertEquals(1, second.entries().size());
    }
}

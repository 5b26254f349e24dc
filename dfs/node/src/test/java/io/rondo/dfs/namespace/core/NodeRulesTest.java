package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotMoves;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.NodeState;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.NodeReport;
import io.rondo.testing.Rounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Storage nodes join, fall silent, rejoin and are drained, and slots get other owners. */
@Tag("slow")
class NodeRulesTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int STEPS = Integer.getInteger("rondo.rounds", Rounds.of(60, 150));
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(3, 10_000);

    private final List<NamespaceRecord> journal = new ArrayList<>();
    private final NamespaceCore core = new NamespaceCore(1, SETTINGS);
    private long now = 1_000_000;

    private NamespaceReply ask(NamespaceRequest request) {
        return NamespaceCores.ask(core, request, now, journal);
    }

    private static NodeInfo node(String id) {
        return node(id, 1);
    }

    private static NodeInfo node(String id, double weight) {
        return new NodeInfo(id, id + ":1", id + ":2", id, "rack", weight);
    }

    private NamespaceReply.Orders report(
            NodeInfo node, String cluster, long deletedThrough, long complete, Integer... misplaced) {
        return report(node, 0, cluster, deletedThrough, complete, misplaced);
    }

    /** @param failed the fraction of its volumes that failed; {@code node.weight()} is already reduced by it */
    private NamespaceReply.Orders report(
            NodeInfo node, double failed, String cluster, long deletedThrough, long complete, Integer... misplaced) {
        return (NamespaceReply.Orders) ask(new NamespaceRequest.NodeReport(
                node,
                cluster,
                !ring().cluster().isEmpty(),
                deletedThrough,
                complete,
                List.of(misplaced),
                new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""),
                failed));
    }

    private NamespaceReply.Orders report(String id) {
        return report(node(id), "ours", 0, 0);
    }

    private SlotTable table() {
        return ((NamespaceReply.Table) ask(new NamespaceRequest.GetTable(-1)))
                .table()
                .orElseThrow();
    }

    private List<String> owners() {
        return table().nodes().stream().map(NodeInfo::id).toList();
    }

    private NamespaceReply.Ring ring() {
        return (NamespaceReply.Ring) ask(new NamespaceRequest.DescribeRing());
    }

    private NodeState state(String id) {
        return ring().nodes().stream()
                .filter(known -> known.node().id().equals(id))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private void secondsOf(int seconds, String... reporting) {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            Stream.of(reporting).forEach(this::report);
        }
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
    void aNodeThatIsSilentForLongLosesItsSlotsAndGetsSomeBackWhenItReturns() {
        secondsOf(1, "a", "b", "c", "d");
        secondsOf(5, "a", "b", "c");
        assertEquals(NodeState.SUSPECT, state("d"));
        assertEquals(List.of("a", "b", "c", "d"), owners());
        secondsOf(7, "a", "b", "c");
        assertEquals(NodeState.LOST, state("d"));
        assertEquals(List.of("a", "b", "c"), owners());
        report("d");
        assertEquals(NodeState.UP, state("d"));
        assertEquals(List.of("a", "b", "c", "d"), owners());
        requireReplay();
    }

    @Test
    void aNodeIsRemovedAsSoonAsItIsDrainedAndStopped() {
        secondsOf(1, "a", "b", "c", "d");
        assertNotRemoved("d", "Drain it first");
        ask(new NamespaceRequest.SetWeight("d", 0));
        assertNotRemoved("d", "still being copied");
        while (table().handingOff()) {
            reportComplete("a", "b", "c", "d");
        }
        reportComplete("a", "b", "c", "d");
        assertNotRemoved("d", "Stop it");
        while (state("d") != NodeState.SUSPECT) {
            reportComplete("a", "b", "c");
        }

        ask(new NamespaceRequest.ForgetNode("d"));

        assertEquals(List.of("a", "b", "c"), owners());
        assertEquals(3, ring().nodes().size());
        requireReplay();
    }

    private void reportComplete(String... ids) {
        now += 1_000;
        Stream.of(ids).forEach(id -> report(node(id), "ours", 0, table().version()));
    }

    private void assertNotRemoved(String id, String reason) {
        RondoException refusal = assertThrows(RondoException.class, () -> ask(new NamespaceRequest.ForgetNode(id)));
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
    }

    @Test
    void theLastChangeOfOwnersIsReported() {
        secondsOf(1, "a", "b", "c", "d");
        long founded = table().ownersVersion();
        secondsOf(1, "a", "b", "c", "d", "e");
        SlotMoves moves = ring().lastMoves().orElseThrow();
        assertEquals(table().ownersVersion(), moves.version());
        assertTrue(moves.version() > founded && moves.moved() > 0 && moves.overIdeal() <= 1.05, moves::toString);
        requireReplay();
    }

    @Test
    void noNodeIsLostWhenTheClockJumps() {
        secondsOf(1, "a", "b", "c");
        now += 3_600_000;
        secondsOf(1, "a", "b", "c");
        now -= 7_200_000;
        secondsOf(1, "a", "b", "c");
        assertEquals(List.of("a", "b", "c"), owners());
    }

    @Test
    void aWipedNodeIsAnotherNodeAndTheOldOneIsLostAtOnce() {
        secondsOf(1, "a", "b", "c");
        report(new NodeInfo("new", "c:1", "c:2", "c", "rack", 1), "ours", 0, 0);
        assertEquals(List.of("a", "b", "new"), owners());
        assertEquals(NodeState.LOST, state("c"));
    }

    @Test
    void aDirectoryOfAnotherClusterIsRefused() {
        report("a");
        RondoException other = assertThrows(RondoException.class, () -> report(node("b"), "theirs", 0, 0));
        assertEquals("wrong-cluster", other.code());
        assertEquals(List.of("a"), owners());
        assertEquals("", ring().lostJournal());
    }

    private NodeReport founded(String id, long deletedThrough, long promised) {
        return founded(id, deletedThrough, promised, 0);
    }

    private NodeReport founded(String id, long deletedThrough, long promised, long journaled) {
        return new NodeReport(
                node(id),
                "ours",
                true,
                deletedThrough,
                0,
                List.of(),
                new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""),
                0,
                promised,
                journaled);
    }

    private void assertJournalLost(NamespaceRequest request) {
        RondoException refused = assertThrows(RondoException.class, () -> ask(request));
        assertEquals("journal-lost", refused.code());
        assertTrue(refused.getMessage().contains("bin/ring import FILE"), refused::getMessage);
    }

    /** Otherwise the chunks of all nodes would be orphans a day later. */
    @Test
    void aLostJournalIsNotTakenForAnEmptyStore() {
        assertEquals(
                List.of(),
                ((NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory("/", "", false))).entries());
        assertJournalLost(founded("a", 0, 0));
        assertJournalLost(new NamespaceRequest.ListDirectory("/", "", false));
        assertTrue(ring().lostJournal().contains("belongs to the cluster ours"), ring().lostJournal());
    }

    @Test
    void anOlderCopyOfTheJournalIsNeitherReadNorChanged() {
        report("a");
        for (NodeReport knowing : List.of(founded("a", 7, 0), founded("a", 0, 2), founded("a", 0, 0, 100))) {
            assertJournalLost(knowing);
            assertEquals(List.of("a"), ring().dissenters());
            assertJournalLost(new NamespaceRequest.Stat("/"));
            assertJournalLost(new NamespaceRequest.ListDirectory("/", "", false));
            assertJournalLost(new NamespaceRequest.MakeDirectories("r", "/d", "me"));
            assertJournalLost(new NamespaceRequest.FenceIdleWriters(List.of("i5"), 0, List.of()));
            assertJournalLost(new NamespaceRequest.FindLiveChunks(List.of("i5"), List.of()));
        }
        assertJournalLost(founded("stranger", 7, 0));
        report("a"); // the node takes its claim back
        ask(new NamespaceRequest.MakeDirectories("r", "/d", "me"));
        assertEquals(List.of("a"), owners());
    }

    /** Clients may write before the first node reports. */
    @Test
    void anOlderCopyIsNoticedThoughNothingWasDeletedAndItHasGrown() {
        report("a");
        report("b");
        NamespaceCore copy = new NamespaceCore(2, SETTINGS);
        NamespaceCores.restore(copy, core);
        created("/later");
        long journaled = report("a").journaled();
        copy.resume(now);
        for (int i = 0; i < 100; i++) {
            NamespaceCores.ask(copy, new NamespaceRequest.MakeDirectories("r" + i, "/d" + i, "me"), now, journal);
        }
        NodeReport knowing = founded("a", 0, 1, journaled);
        RondoException refused =
                assertThrows(RondoException.class, () -> NamespaceCores.ask(copy, knowing, now, journal));
        assertEquals("journal-lost", refused.code());
        assertThrows(RondoException.class, () -> NamespaceCores.ask(copy, knowing, now, journal), "again");
    }

    @Test
    void whatALeaderToldItsNodesIsNoSignOfAnOlderCopy() {
        report("a");
        core.resume(now);
        for (int i = 0; i < 5; i++) {
            created("/f" + i);
            long journaled = ((NamespaceReply.Orders) ask(founded("a", 0, 1))).journaled();
            assertEquals(journal.size(), journaled);
            ask(founded("a", 0, 1, journaled));
            ask(founded("new" + i, 0, 1, journaled));
        }
        assertEquals("", ring().lostJournal());
        requireReplay();
    }

    @Test
    void replacedChunksStayWhileTheJournalIsAnOlderCopy() {
        report("a");
        report("b");
        ask(new NamespaceRequest.Create("c", "/log", false, "me", 3, 64));
        long inode = 2;
        ChunkRef small = new ChunkRef(new ChunkId("i" + inode, 0, 1, 1), 10, 1);
        ChunkRef joined = new ChunkRef(new ChunkId("i" + inode, 0, 2, 1), 10, 1);
        ask(new NamespaceRequest.AddChunks("a", inode, 1, 0, List.of(small), false));
        ask(new NamespaceRequest.JoinChunks("j", inode, 1, 0, joined));
        now += 2 * 24 * 3_600_000;
        assertJournalLost(founded("a", 7, 0));
        report("b");
        assertEquals(List.of(), report("b").orders());
        report("a"); // the node takes its claim back
        assertEquals(List.of(small.id()), report("b").orders().get(0).chunks());
    }

    /** The number may have been assigned in a newer copy of the journal, even if no node reports that. */
    @Test
    void chunksOfAnUnknownInodeNumberAreNotOrphans() {
        report("a");
        NamespaceRequest request = new NamespaceRequest.FenceIdleWriters(List.of("i5"), 0, List.of());
        assertTrue(((NamespaceReply.LiveChunks) ask(request)).writerIds().get(0).all());
        for (int i = 0; i < 5; i++) {
            ask(new NamespaceRequest.MakeDirectories("r" + i, "/d" + i, "me"));
        }
        ask(new NamespaceRequest.Delete("r5", "/d3", false));
        assertFalse(
                ((NamespaceReply.LiveChunks) ask(request)).writerIds().get(0).all());
    }

    @Test
    void formerOwnersAreKeptUntilAllOwnersHaveTheirChunks() {
        secondsOf(1, "a", "b", "c");
        report("d");
        SlotTable handing = table();
        assertTrue(handing.handingOff());
        for (String id : List.of("a", "b", "c")) {
            report(node(id), "ours", 0, handing.version());
        }
        assertTrue(table().handingOff(), "d does not have all its chunks yet");
        report(node("d"), "ours", 0, handing.version());
        assertFalse(table().handingOff());
        assertEquals(handing.ownersVersion(), table().ownersVersion(), "the owners did not change");
        int stray = 0;
        while (table().owners(stray).contains(node("d"))) {
            stray++;
        }
        report(node("d"), "ours", 0, table().version(), stray);
        assertEquals(List.of(node("d")), table().formerOwners(stray));
        requireReplay();
    }

    @Test
    void aNodeIsDrainedOnlyIfEnoughOthersAreLeft() {
        secondsOf(1, "a", "b", "c");
        RondoException few = assertThrows(RondoException.class, () -> ask(new NamespaceRequest.SetWeight("a", 0)));
        assertEquals("too-few-nodes", few.code());
        assertEquals(
                "no-such-node",
                assertThrows(RondoException.class, () -> ask(new NamespaceRequest.SetWeight("x", 0)))
                        .code());
        report("d");
        ask(new NamespaceRequest.SetWeight("a", 0));
        assertEquals(NodeState.DRAINING, state("a"));
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            assertTrue(table().owners(slot).stream().noneMatch(node -> node.id().equals("a")));
        }
        report("a");
        assertEquals(NodeState.DRAINING, state("a"), "a report does not reset the weight");
        ask(new NamespaceRequest.SetWeight("a", -1));
        assertEquals(NodeState.UP, state("a"));
        requireReplay();
    }

    private double weightInTable(String id) {
        return table().nodes().stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow()
                .weight();
    }

    private long places(String id) {
        return IntStream.range(0, SlotTable.SLOTS)
                .filter(slot ->
                        table().owners(slot).stream().anyMatch(node -> node.id().equals(id)))
                .count();
    }

    /** Otherwise the remaining volumes would get the share of all. */
    @Test
    void failedVolumesReduceAWeightSetByAnOperator() {
        secondsOf(1, "a", "b", "c", "d", "e", "f");
        ask(new NamespaceRequest.SetWeight("a", 2));
        assertEquals(2, weightInTable("a"));
        long whole = places("a");
        report(node("a", 0.5), 0.5, "ours", 0, 0);
        assertEquals(1, weightInTable("a"), "half of the volumes, half of the weight");
        assertTrue(places("a") <= whole * 2 / 3, places("a") + " places after " + whole);
        requireReplay();
        ask(new NamespaceRequest.SetWeight("a", 4));
        assertEquals(2, weightInTable("a"), "also for a weight that is set afterwards");
        ask(new NamespaceRequest.SetWeight("a", -1));
        assertEquals(0.5, weightInTable("a"), "its own weight, which it reports without the failed volumes");
        ask(new NamespaceRequest.SetWeight("a", 2));
        report("a");
        assertEquals(2, weightInTable("a"), "the disk was replaced");
        requireReplay();
    }

    @Test
    void aNodeWithoutWritableVolumesHasNoWeight() {
        secondsOf(1, "a", "b", "c", "d");
        ask(new NamespaceRequest.SetWeight("a", 2));
        report(node("a", 0), 1, "ours", 0, 0);
        assertEquals(0, places("a"));
        assertEquals(NodeState.DRAINING, state("a"));
        requireReplay();
    }

    /** Otherwise delete orders would be kept for it for ever. */
    @Test
    void aNodeWithoutWritableVolumesMissesOrders() {
        secondsOf(1, "a", "b");
        report(node("b", 0), 1, "ours", 0, 0);
        created("/f");
        ask(new NamespaceRequest.Delete("d", "/f", false));
        long last = report("a").orders().get(0).number();
        report(node("a"), "ours", last, 0);
        assertEquals(last, report("b").lastPurged(), "its disk was replaced, so it asks for live chunks");
        requireReplay();
    }

    @Test
    void ownersAreKeptWhenNoNodeTakesChunks() {
        List<String> all = List.of("a", "b", "c", "d");
        all.forEach(this::report);
        all.forEach(id -> report(node(id, 0), 1, "ours", 0, 0));
        assertEquals(SlotTable.SLOTS, places("d"), "no node can take over the slots of the last one");
        all.forEach(id -> report(node(id, 0), 1, "ours", 0, table().version()));
        assertTrue(table().handingOff(), "no node has taken over the slots of the others");
        requireReplay();
        secondsOf(1, "a", "b", "c", "d");
        all.forEach(id -> assertEquals(NodeState.UP, state(id)));
        assertEquals(3 * SlotTable.SLOTS, all.stream().mapToLong(this::places).sum());
        requireReplay();
    }

    @Test
    void nodesCanRejoinWhenOnlyADrainedNodeIsLeft() {
        secondsOf(1, "a", "b", "c", "d");
        ask(new NamespaceRequest.SetWeight("a", 0));
        secondsOf(14, "a");
        assertEquals(List.of("a"), owners());
        assertEquals(0, places("a"));
        requireReplay();
        secondsOf(1, "a", "b", "c", "d");
        assertEquals(List.of("a", "b", "c", "d"), owners());
        assertEquals(SlotTable.SLOTS, places("b"));
        requireReplay();
    }

    /** Nodes report every second, so a report whose records cannot be applied would end each namespace leader. */
    @Test
    @Tag("full")
    void slotsHaveTheRightNumberOfOwnersAfterRandomReports() {
        System.out.println("seed " + SEED);
        Random random = new Random(SEED);
        for (int step = 0; step < STEPS; step++) {
            String id = "abcde".substring(random.nextInt(5)).substring(0, 1);
            now += random.nextInt(4_000);
            switch (random.nextInt(8)) {
                case 0 -> tryToAsk(new NamespaceRequest.SetWeight(id, random.nextInt(4) - 1));
                case 1 -> tryToAsk(new NamespaceRequest.ForgetNode(id));
                case 2, 3 -> report(node(id, 0), 1, "ours", 0, table().version());
                case 4 -> report(node(id), "ours", 0, 0, random.nextInt(SlotTable.SLOTS));
                default -> report(node(id), "ours", 0, table().version());
            }
            requireOwners(step);
        }
        requireReplay();
    }

    private void tryToAsk(NamespaceRequest request) {
        try {
            ask(request);
        } catch (RondoException e) {
            assertEquals(ErrorKind.USER, e.kind());
        }
    }

    private void requireOwners(int step) {
        SlotTable table = table();
        long taking = table.nodes().stream().filter(node -> node.weight() > 0).count();
        for (int slot = 0; slot < SlotTable.SLOTS; slot += 97) {
            List<NodeInfo> owners = table.owners(slot);
            String where = "seed " + SEED + ", step " + step + ", slot " + slot + ": " + owners;
            assertEquals(owners.size(), Set.copyOf(owners).size(), where);
            assertTrue(taking == 0 || owners.size() == Math.min(3, taking), where);
            assertTrue(taking == 0 || owners.stream().allMatch(owner -> owner.weight() > 0), where);
        }
    }

    /** After an upgrade, the namespace leader knows the node's weight but not its failed volumes. */
    @Test
    void aFailedVolumeIsNoticedThoughNothingElseChanged() {
        secondsOf(1, "a", "b", "c", "d");
        report(node("a", 0.5), 0, "ours", 0, 0);
        ask(new NamespaceRequest.SetWeight("a", 2));
        assertEquals(2, weightInTable("a"));
        report(node("a", 0.5), 0.5, "ours", 0, 0);
        assertEquals(1, weightInTable("a"));
        requireReplay();
    }

    /** Otherwise chunks that were deleted while it was away would come back with it. */
    @Test
    void aNodeThatMissedOrdersAsksForLiveChunks() {
        secondsOf(1, "a", "b", "c");
        long kept = created("/kept");
        long removed = created("/removed");
        ChunkId manifest = new ChunkId("tj1", 0, 7, 3);
        ask(new NamespaceRequest.Reserve("j1", List.of(new NamespaceRequest.Target("/out", false))));
        ask(new NamespaceRequest.Prepare("j1", "/out", List.of(new ChunkRef(manifest, 10, 11)), 1, 5));
        ask(new NamespaceRequest.Publish("j1", new Guard(List.of())));
        ask(new NamespaceRequest.Reserve("j2", List.of()));
        ask(new NamespaceRequest.Reserve("j3", List.of()));
        secondsOf(12, "a", "b");
        ask(new NamespaceRequest.Finish("j1"));
        ask(new NamespaceRequest.Finish("j2"));
        ask(new NamespaceRequest.Delete("x", "/removed", true));
        long last = report("a").orders().stream()
                .mapToLong(NamespaceReply.DeleteOrder::number)
                .max()
                .orElseThrow();
        report(node("a"), "ours", last, 0);
        report(node("b"), "ours", last, 0);
        NamespaceReply.Orders behind = report("c");
        assertEquals(last, behind.lastPurged());
        assertEquals(List.of(), behind.orders());
        NamespaceReply.LiveChunks owned = (NamespaceReply.LiveChunks) ask(new NamespaceRequest.FindLiveChunks(
                List.of("i" + kept, "i" + removed, "tj1", "tj2", "tj3", "tj9", "sx"), List.of()));
        assertEquals(
                List.of(true, false, false, false, true, true, true),
                owned.writerIds().stream()
                        .map(NamespaceReply.LiveChunksOfWriter::all)
                        .toList());
        assertEquals(List.of(), owned.writerIds().get(1).chunks());
        assertEquals(
                List.of(manifest),
                owned.writerIds().get(2).manifests().stream()
                        .flatMap(found -> found.chunks().stream())
                        .map(ChunkRef::id)
                        .toList());
        assertEquals(List.of(), owned.writerIds().get(3).manifests());
        requireReplay();
    }

    private long created(String path) {
        NamespaceReply.File file =
                (NamespaceReply.File) ask(new NamespaceRequest.Create("c" + path, path, false, "me", 3, 64));
        ChunkRef chunk = new ChunkRef(new ChunkId("i" + file.status().inode(), 0, 1, 1), 5, 5);
        ask(new NamespaceRequest.AddChunks(
                UUID.randomUUID().toString(), file.status().inode(), 1, 0, List.of(chunk), true));
        return file.status().inode();
    }
}

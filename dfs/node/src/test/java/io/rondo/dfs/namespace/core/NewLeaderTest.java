package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader takes over with other settings, with an older copy of the journal, or with none. */
class NewLeaderTest {
    private final List<NamespaceRecord> journal = new ArrayList<>();
    private NamespaceCore core;
    private long now = 1_000;

    /** Replays the journal, and then passes the state through a snapshot. */
    private void elect(int replication) {
        NamespaceSettings settings = new NamespaceSettings(replication, 600_000);
        NamespaceCore replayed = new NamespaceCore(1, settings);
        NamespaceCores.replay(replayed, journal);
        core = new NamespaceCore(1, TermHistory.LEVEL, settings);
        NamespaceCores.restore(core, replayed);
        core.resume(++now);
    }

    private Object decide(NamespaceCommand command) {
        var decision = core.decide(command, now);
        NamespaceCores.take(core, decision, journal);
        return decision.reply();
    }

    private Object ask(NamespaceRequest request) {
        return decide(new NamespaceCommand.ClientRequest(request));
    }

    private NamespaceReply.Orders report(String id, int replication) {
        return report(id, replication, new CopySegment.Mark("ours", 0, 0, 0));
    }

    private NamespaceReply.Orders report(String id, int replication, CopySegment.Mark copy) {
        return (NamespaceReply.Orders) ask(new NamespaceRequest.NodeReport(
                new NodeInfo(id, id + ":1", id + ":2", id, "rack", 1),
                copy.cluster(),
                copy.position() > 0,
                0,
                0,
                List.of(),
                new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""),
                0,
                0,
                0,
                replication,
                copy.position(),
                copy.term()));
    }

    private NamespaceReply.Ring ring() {
        return (NamespaceReply.Ring) ask(new NamespaceRequest.DescribeRing());
    }

    private JournalFeed.Update follow(String node) {
        return (JournalFeed.Update) decide(new NamespaceCommand.Follow(node, false));
    }

    private static NamespaceRequest mkdir(String path) {
        return new NamespaceRequest.MakeDirectories(path, path, "me");
    }

    @Test
    void onlyACommandLowersTheReplication() {
        elect(1);
        report("a", 1);
        report("b", 3);
        report("c", 3);
        assertEquals(3, ring().table().replicas());

        elect(1);
        assertEquals(3, report("d", 1).replication());
        assertEquals(3, ring().table().replicas());

        ask(new NamespaceRequest.SetReplication(2));
        elect(3);
        assertEquals(2, report("e", 3).replication());
        assertEquals(2, ring().table().replicas());
    }

    @Test
    void aNewDiskFoundsNoStoreInThePlaceOfALostOne() {
        elect(1);
        assertThrows(RondoException.class, () -> report("old", 1, new CopySegment.Mark("ours", 9, 1, 0)));
        assertEquals(
                "journal-lost",
                assertThrows(RondoException.class, () -> report("new", 1)).code());
        assertEquals(List.of(), journal);
    }

    @Test
    void anOlderCopyIsNoticedThoughItHasGrownLongerInSeveralTerms() {
        elect(1);
        report("a", 1);
        CopySegment.Mark early = follow("a").mark();
        int copied = journal.size();
        ask(mkdir("/forgotten"));
        CopySegment.Mark late = follow("a").mark();

        journal.subList(copied, journal.size()).clear();
        for (int term = 0; term < 3; term++) {
            elect(1);
            ask(mkdir("/other" + term));
        }
        ask(new NamespaceRequest.DiscardSnapshot(List.of(new ChunkId("s", 0, 1, 1))));
        assertEquals(1, report("a", 1, early).orders().size());
        assertEquals(
                "journal-lost",
                assertThrows(RondoException.class, () -> report("a", 1, late)).code());
        assertEquals(List.of(), report("b", 1).orders(), "no other node deletes either");
        assertThrows(RondoException.class, () -> follow("b"));
    }

    @Test
    void followersGetEachRecordOnceAndNoneThatWasUndone() {
        elect(1);
        report("a", 1);
        assertTrue(follow("a").checkpoint().isPresent());
        int ofA = journal.size();
        ask(mkdir("/one"));
        assertTrue(follow("b").checkpoint().isPresent());
        int ofB = journal.size();
        core.decide(mkdir("/undone"), now).records().forEach(core::apply);
        core.rollback();
        ask(mkdir("/two"));

        assertEquals(journal.subList(ofA, journal.size()), follow("a").records());
        assertEquals(journal.subList(ofB, journal.size()), follow("b").records());
        assertEquals(List.of(), follow("a").records());
        now += 3_600_000;
        follow("a");
        assertTrue(follow("b").checkpoint().isPresent(), "nothing is kept for a node that is away");
    }
}

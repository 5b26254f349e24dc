package io.rondo.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Guard.Condition;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.Journal.Outcome;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.Membership.Member;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.testing.Conditions;
import io.rondo.testing.leader.SmallSnapshots;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The tests that every implementation of {@link Coordination} must pass. */
@SuppressWarnings("try") // handles are only kept open
public abstract class CoordinationContract {
    private final MemorySnapshots snapshots = new MemorySnapshots();
    private final List<AutoCloseable> sessions = new ArrayList<>();

    /** Opens a session. */
    protected abstract Coordination connect() throws Exception;

    /** Expires the session. Its process notices, and comes back with a new session. */
    protected abstract void expire(Coordination session) throws Exception;

    /** Lets the service elect another candidate while this session's process believes that it still leads. */
    protected abstract void depose(Coordination session, Role role) throws Exception;

    /** Opens a session whose replies can get lost. */
    protected abstract Lossy connectLossy() throws Exception;

    /** A session whose replies can get lost. */
    public interface Lossy extends AutoCloseable {
        Coordination session();

        /** From now on requests succeed, but their replies are lost. */
        void loseReplies();

        /** From now on the session can find out whether its requests were done. */
        void comeBack() throws Exception;
    }

    private Coordination session() throws Exception {
        Coordination session = connect();
        sessions.add(session);
        return session;
    }

    @AfterEach
    void closeSessions() throws Exception {
        for (AutoCloseable session : sessions) {
            session.close();
        }
    }

    private RecordingCandidate campaign(Coordination session, Role role, String advertised) {
        return RecordingCandidate.campaign(session, role, advertised, snapshots);
    }

    private static CompletableFuture<Outcome> send(Journal journal, String batch, Condition... conditions) {
        return journal.append(batch.getBytes(UTF_8), new Guard(List.of(conditions)));
    }

    private static Outcome append(Journal journal, String batch, Condition... conditions) throws Exception {
        return await(send(journal, batch, conditions));
    }

    private static Outcome await(CompletableFuture<Outcome> append) throws Exception {
        return append.get();
    }

    private static String failure(CompletableFuture<Outcome> append) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> await(append));
        return assertInstanceOf(RondoException.class, failure.getCause()).code();
    }

    private static List<String> strings(List<byte[]> batches) {
        return batches.stream().map(each -> new String(each, UTF_8)).toList();
    }

    private static Condition once(String cell, String value) {
        return new Condition.WriteOnce(cell, value.getBytes(UTF_8));
    }

    private static Condition epochIs(Role role, long epoch) {
        return new Condition.EpochIs(role.label(), epoch);
    }

    @Test
    void oneCandidateLeadsAndTheNextHasAHigherEpoch() throws Exception {
        RecordingCandidate first = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = first.awaitGranted();
        RecordingCandidate second = campaign(session(), Role.NAMESPACE, "two:2");
        assertEquals(Role.NAMESPACE, term.role());
        assertFalse(term.isOver());
        assertNull(second.pollGranted());

        first.withdraw();
        Term next = second.awaitGranted();
        assertTrue(term.isOver());
        assertFalse(term.mayDecide());
        assertTrue(next.epoch() > term.epoch());
    }

    @Test
    void aLeaderThatResignsStandsForElectionAgain() throws Exception {
        RecordingCandidate only = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = only.awaitGranted();

        term.resign("the test needs another leader");
        term.resign("resigning twice has no effect");

        only.awaitEnded(term);
        assertTrue(term.isOver());
        assertTrue(only.awaitGranted().epoch() > term.epoch());
    }

    @Test
    void rolesHaveSeparateElectionsAndJournals() throws Exception {
        Coordination one = session();
        Term namespace = campaign(one, Role.NAMESPACE, "leader:1").awaitGranted();
        Term master = campaign(one, Role.JOBMASTER, "master:1").awaitGranted();
        namespace.journal().recover();
        assertEquals(Outcome.DURABLE, append(namespace.journal(), "k"));
        assertEquals(List.of(), master.journal().recover().batches());
    }

    @Test
    void raisingTheEpochEndsTheTermAndLaterEpochsAreHigher() throws Exception {
        Coordination other = session();
        assertTrue(other.raiseEpoch(Role.JOBMASTER, 0) >= 0, "no process has led yet");
        RecordingCandidate only = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = only.awaitGranted();
        long raised = other.raiseEpoch(Role.NAMESPACE, 130);
        assertTrue(raised >= 130);
        // A large step takes several transactions. A term that begins between two of them must end too.
        while (term.epoch() < raised) {
            only.awaitEnded(term);
            term = only.awaitGranted();
        }
        assertTrue(term.epoch() > raised);
        long again = other.raiseEpoch(Role.NAMESPACE, 5);
        assertTrue(only.awaitGranted().epoch() > again);
    }

    @Test
    void theNextLeaderFindsTheReplacedJournal() throws Exception {
        Coordination other = session();
        RecordingCandidate only = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = only.awaitGranted();
        term.journal().recover();
        assertEquals(Outcome.DURABLE, append(term.journal(), "old"));
        StoredSnapshot imported =
                StoredSnapshot.store(SmallSnapshots.of("new".getBytes(UTF_8)), snapshots, "keeper", 1);
        other.replaceJournal(Role.NAMESPACE, imported);
        only.awaitEnded(term);
        assertEquals("not-leader", failure(send(term.journal(), "late")));

        Term next = only.awaitGranted();
        Journal.Recovered found = next.journal().recover();
        assertEquals(List.of(), found.batches());
        assertEquals("new", new String(SmallSnapshots.of(found), UTF_8));
        assertEquals(Outcome.DURABLE, append(next.journal(), "more"));

        other.replaceJournal(Role.NAMESPACE, StoredSnapshot.NONE);
        Journal.Recovered empty = only.awaitGranted().journal().recover();
        assertEquals(List.of(), empty.batches());
        assertNull(empty.snapshot());
    }

    @Test
    void otherSessionsKnowTheLeader() throws Exception {
        Coordination other = session();
        assertTrue(other.leader(Role.NAMESPACE).isEmpty());
        Term term = campaign(session(), Role.NAMESPACE, "one:1").awaitGranted();
        Coordination.LeaderHint hint = new Coordination.LeaderHint("one:1", term.epoch());
        Conditions.until(
                "the leader is known",
                () -> other.leader(Role.NAMESPACE).filter(hint::equals).isPresent());
    }

    @Test
    void aHealthyLeaderMayDecide() throws Exception {
        Term term = campaign(session(), Role.NAMESPACE, "one:1").awaitGranted();
        Conditions.until("it may decide", term::mayDecide);
        assertFalse(term.isOver());
    }

    @Test
    void aLostSessionEndsItsTermAndItsProcessStandsAgain() throws Exception {
        Coordination one = session();
        RecordingCandidate first = campaign(one, Role.NAMESPACE, "one:1");
        Term term = first.awaitGranted();
        RecordingCandidate second = campaign(session(), Role.NAMESPACE, "two:2");
        expire(one);
        first.awaitEnded(term);
        Term next = second.awaitGranted();
        second.withdraw();
        assertTrue(first.awaitGranted().epoch() > next.epoch());
    }

    @Test
    void withdrawingEndsTheTermAndNotifiesTheListener() throws Exception {
        RecordingCandidate first = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = first.awaitGranted();
        RecordingCandidate second = campaign(session(), Role.NAMESPACE, "two:2");
        first.withdraw();
        first.awaitEnded(term);
        assertTrue(term.isOver());
        second.awaitGranted();
    }

    @Test
    void theFirstTermFinalisesTheFeatureLevelOfItsVersion() throws Exception {
        Coordination session = session();
        assertEquals(0, session.level());
        Term term = campaign(session, Role.NAMESPACE, "one:1").awaitGranted();
        int level = FeatureLevels.SUPPORTED.newest();
        assertEquals(level, session.level());
        assertEquals(level, term.journal().level());
        session.finalise(level);
        RondoException refused = assertThrows(RondoException.class, () -> session.finalise(level + 1));
        assertEquals("wrong-version", refused.code());
        assertFalse(term.isOver());
    }

    @Test
    void theNextLeaderReadsAllAppendedBatches() throws Exception {
        Coordination one = session();
        Journal journal = campaign(one, Role.NAMESPACE, "one:1").awaitGranted().journal();
        assertNull(journal.recover().snapshot());
        for (int i = 0; i < 25; i++) {
            assertEquals(Outcome.DURABLE, append(journal, "batch " + i));
        }
        assertEquals(25, journal.tailLength());
        assertEquals(25, journal.end());
        RecordingCandidate second = campaign(session(), Role.NAMESPACE, "two:2");
        expire(one);
        Journal.Recovered recovered = second.awaitGranted().journal().recover();
        assertNull(recovered.snapshot());
        assertEquals(IntStream.range(0, 25).mapToObj(i -> "batch " + i).toList(), strings(recovered.batches()));
    }

    @Test
    void anAppendOfAReplacedLeaderIsRefusedAndEndsItsTerm() throws Exception {
        Coordination one = session();
        RecordingCandidate first = campaign(one, Role.NAMESPACE, "one:1");
        Term old = first.awaitGranted();
        old.journal().recover();
        append(old.journal(), "before");
        RecordingCandidate second = campaign(session(), Role.NAMESPACE, "two:2");
        depose(one, Role.NAMESPACE);
        Journal now = second.awaitGranted().journal();
        now.recover();

        assertEquals("not-leader", failure(send(old.journal(), "stale")));
        assertTrue(old.isOver());
        first.awaitEnded(old);

        append(now, "after");
        second.withdraw();
        assertEquals(
                List.of("before", "after"),
                strings(first.awaitGranted().journal().recover().batches()));
    }

    @Test
    void aReplacedLeaderCannotStoreASnapshot() throws Exception {
        Coordination one = session();
        Journal old = campaign(one, Role.NAMESPACE, "one:1").awaitGranted().journal();
        old.recover();
        append(old, "kept");
        RecordingCandidate second = campaign(session(), Role.NAMESPACE, "two:2");
        depose(one, Role.NAMESPACE);
        Journal now = second.awaitGranted().journal();
        RondoException failure =
                assertThrows(RondoException.class, () -> old.compact(SmallSnapshots.of("stale".getBytes(UTF_8)), 1));
        assertEquals("not-leader", failure.code());
        assertEquals(List.of("kept"), strings(now.recover().batches()));
    }

    @Test
    void aTermThatHasEndedWritesNothing() throws Exception {
        RecordingCandidate candidate = campaign(session(), Role.JOBMASTER, "one:1");
        Term term = candidate.awaitGranted();
        term.journal().recover();
        term.resign("the test ends the term");
        assertEquals("not-leader", failure(send(term.journal(), "late")));
        assertEquals(List.of(), candidate.awaitGranted().journal().recover().batches());
    }

    @Test
    void aSnapshotReplacesTheTail() throws Exception {
        RecordingCandidate candidate = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = candidate.awaitGranted();
        Journal journal = term.journal();
        journal.recover();
        for (int i = 0; i < 120; i++) {
            append(journal, "old " + i);
        }
        journal.compact(SmallSnapshots.of("small".getBytes(UTF_8)), 120);
        assertEquals(0, journal.tailLength());
        assertEquals(120, journal.end());
        append(journal, "new");
        assertEquals(1, journal.tailLength());
        term.resign("to recover");
        Journal.Recovered recovered = candidate.awaitGranted().journal().recover();
        assertArrayEquals("small".getBytes(UTF_8), SmallSnapshots.of(recovered));
        assertEquals(List.of("new"), strings(recovered.batches()));
        assertEquals(0, snapshots.count());
    }

    @Test
    void batchesAppendedDuringASnapshotStayInTheTail() throws Exception {
        RecordingCandidate candidate = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = candidate.awaitGranted();
        Journal journal = term.journal();
        journal.recover();
        append(journal, "in the snapshot");
        long end = journal.end();
        append(journal, "after it");
        CompletableFuture<Outcome> meanwhile = send(journal, "meanwhile");
        journal.compact(SmallSnapshots.of("snapshot".getBytes(UTF_8)), end);
        assertEquals(Outcome.DURABLE, await(meanwhile));
        assertEquals(2, journal.tailLength());
        term.resign("to recover");
        Journal.Recovered recovered = candidate.awaitGranted().journal().recover();
        assertArrayEquals("snapshot".getBytes(UTF_8), SmallSnapshots.of(recovered));
        assertEquals(List.of("after it", "meanwhile"), strings(recovered.batches()));
    }

    @Test
    void aSnapshotCannotEndBehindTheJournal() throws Exception {
        Journal journal =
                campaign(session(), Role.NAMESPACE, "one:1").awaitGranted().journal();
        journal.recover();
        append(journal, "a");
        assertThrows(IllegalArgumentException.class, () -> journal.compact(SmallSnapshots.of(new byte[1]), 2));
        assertThrows(IllegalArgumentException.class, () -> journal.compact(SmallSnapshots.of(new byte[50_000]), 2));
        assertEquals(0, snapshots.count());
        assertEquals(Outcome.DURABLE, append(journal, "b"));
    }

    @Test
    void largeSnapshotsAreStoredOutsideAndOldOnesAreDeleted() throws Exception {
        RecordingCandidate candidate = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = candidate.awaitGranted();
        term.journal().recover();
        append(term.journal(), "a");
        byte[] large = new byte[100_000];
        large[99_999] = 7;
        term.journal().compact(SmallSnapshots.of(new byte[50_000]), 1);
        term.journal().compact(SmallSnapshots.of(large), 1);
        Conditions.until("the old one is gone", () -> snapshots.count() == 1);
        term.resign("to recover");
        Journal next = candidate.awaitGranted().journal();
        assertArrayEquals(large, SmallSnapshots.of(next.recover()));
        next.compact(SmallSnapshots.of("small again".getBytes(UTF_8)), 1);
        Conditions.until("the large one is gone", () -> snapshots.count() == 0);
    }

    private List<byte[]> referred(Coordination session, Role role) {
        return session.referredSnapshots(role).orElseThrow().references();
    }

    @Test
    void allSessionsCanReadTheReferredSnapshotsAndTheirEpoch() throws Exception {
        Coordination other = session();
        assertTrue(other.referredSnapshots(Role.NAMESPACE).isEmpty());
        Coordination session = session();
        RecordingCandidate candidate = campaign(session, Role.NAMESPACE, "one:1");
        Term term = candidate.awaitGranted();
        term.journal().recover();
        append(term.journal(), "a");
        assertEquals(List.of(), referred(other, Role.NAMESPACE));
        term.journal().compact(SmallSnapshots.of("small".getBytes(UTF_8)), 1);
        assertEquals(List.of(), referred(other, Role.NAMESPACE), "a small snapshot is not in the store");
        byte[] large = new byte[60_000];
        term.journal().compact(SmallSnapshots.of(large), 1);
        byte[] unreferenced = SmallSnapshots.put(snapshots, Role.NAMESPACE.label(), term.epoch(), new byte[50_000]);
        List<byte[]> references = referred(other, Role.NAMESPACE);
        assertEquals(1, references.size());
        assertArrayEquals(large, SmallSnapshots.get(snapshots, references.get(0)));
        assertEquals(
                term.epoch(),
                other.referredSnapshots(Role.NAMESPACE).orElseThrow().epoch());
        assertTrue(other.referredSnapshots(Role.JOBMASTER).isEmpty(), "each role has its own journal");

        expire(session);
        Term next = candidate.awaitGranted();
        next.journal().recover();
        Coordination.ReferredSnapshots after =
                other.referredSnapshots(Role.NAMESPACE).orElseThrow();
        assertEquals(next.epoch(), after.epoch());
        assertArrayEquals(references.get(0), after.references().get(0), "the successor's journal is the same");
        snapshots.discard(unreferenced);
        next.journal().compact(SmallSnapshots.of(new byte[50_000]), 1);
        assertArrayEquals(
                new byte[50_000],
                SmallSnapshots.get(snapshots, referred(other, Role.NAMESPACE).get(0)));
    }

    @Test
    void ifAConditionDoesNotHoldNothingIsWrittenAndTheTermGoesOn() throws Exception {
        Coordination one = session();
        Term master = campaign(one, Role.JOBMASTER, "master:1").awaitGranted();
        Term namespace = campaign(one, Role.NAMESPACE, "leader:1").awaitGranted();
        Journal journal = namespace.journal();
        journal.recover();
        long epoch = master.epoch();
        Condition commitOne = once("decisions/j1", "COMMIT");
        Condition commitTwo = once("decisions/j2", "COMMIT");
        Condition abortOne = once("decisions/j1", "ABORT");

        assertEquals(Outcome.REFUSED, append(journal, "1", epochIs(Role.JOBMASTER, epoch + 1)));
        assertEquals(Outcome.REFUSED, append(journal, "2", commitOne, epochIs(Role.JOBMASTER, epoch - 1)));
        assertTrue(one.readOnce("decisions/j1").isEmpty());
        assertEquals(Outcome.DURABLE, append(journal, "3", epochIs(Role.JOBMASTER, epoch), commitOne));
        assertEquals(Outcome.DURABLE, append(journal, "4", commitOne), "the same value again is success");
        assertEquals(Outcome.REFUSED, append(journal, "5", abortOne));
        assertEquals(Outcome.REFUSED, append(journal, "6", commitTwo, abortOne));
        assertTrue(one.readOnce("decisions/j2").isEmpty());
        assertEquals(Outcome.DURABLE, append(journal, "7", commitOne, commitTwo));
        assertFalse(namespace.isOver());
        assertArrayEquals(
                "COMMIT".getBytes(UTF_8), session().readOnce("decisions/j1").orElseThrow());

        one.forgetOnce("decisions/j1");
        one.forgetOnce("decisions/j1");
        assertTrue(one.readOnce("decisions/j1").isEmpty());
        assertEquals(3, journal.tailLength());
    }

    @Test
    void aRoleThatNeverHadALeaderHasNoEpoch() throws Exception {
        Journal namespace =
                campaign(session(), Role.NAMESPACE, "leader:1").awaitGranted().journal();
        namespace.recover();
        assertEquals(Outcome.REFUSED, append(namespace, "early", epochIs(Role.JOBMASTER, 0)));
    }

    @Test
    void aCommitOfAFormerJobmasterIsRefused() throws Exception {
        RecordingCandidate masters = campaign(session(), Role.JOBMASTER, "master:1");
        Term old = masters.awaitGranted();
        Journal namespace =
                campaign(session(), Role.NAMESPACE, "leader:1").awaitGranted().journal();
        namespace.recover();
        old.resign("the next leader decides");
        Term successor = masters.awaitGranted();
        assertEquals(
                Outcome.REFUSED,
                append(namespace, "late", epochIs(Role.JOBMASTER, old.epoch()), once("decisions/j1", "COMMIT")));
        assertEquals(
                Outcome.DURABLE,
                append(namespace, "abort", epochIs(Role.JOBMASTER, successor.epoch()), once("decisions/j1", "ABORT")));
    }

    @Test
    void onlyOneOfTwoConcurrentWritesWinsACell() throws Exception {
        Coordination one = session();
        Journal namespace =
                campaign(one, Role.NAMESPACE, "leader:1").awaitGranted().journal();
        Journal master =
                campaign(session(), Role.JOBMASTER, "master:1").awaitGranted().journal();
        namespace.recover();
        master.recover();
        for (int i = 0; i < 20; i++) {
            String cell = "decisions/race-" + i;
            CompletableFuture<Outcome> commit = send(namespace, "c", once(cell, "COMMIT"));
            CompletableFuture<Outcome> abort = send(master, "a", once(cell, "ABORT"));
            boolean committed = await(commit) == Outcome.DURABLE;
            boolean aborted = await(abort) == Outcome.DURABLE;
            assertTrue(committed ^ aborted, "exactly one wins " + cell);
            assertArrayEquals(
                    (committed ? "COMMIT" : "ABORT").getBytes(UTF_8),
                    one.readOnce(cell).orElseThrow());
        }
    }

    @Test
    void aCommitWithALostReplyIsDurableEvenIfTheJobmasterChanges() throws Exception {
        Coordination others = session();
        RecordingCandidate masters = campaign(others, Role.JOBMASTER, "master:1");
        Term master = masters.awaitGranted();
        try (Lossy lossy = connectLossy()) {
            Journal namespace = campaign(lossy.session(), Role.NAMESPACE, "leader:1")
                    .awaitGranted()
                    .journal();
            namespace.recover();
            // Both names have the same hash. The first append creates their directory, so the second is written in
            // one attempt.
            append(namespace, "first", once("decisions/Aa", "COMMIT"));
            String cell = "decisions/BB";

            lossy.loseReplies();
            CompletableFuture<Outcome> append =
                    send(namespace, "second", epochIs(Role.JOBMASTER, master.epoch()), once(cell, "COMMIT"));
            Conditions.until("the commit arrives", () -> others.readOnce(cell).isPresent());
            assertFalse(append.isDone());
            master.resign("its successor has a later epoch");
            masters.awaitGranted();
            lossy.comeBack();

            assertEquals(Outcome.DURABLE, await(append));
            assertEquals(2, namespace.tailLength());
        }
    }

    @Test
    void appendsInFlightAreWrittenOnceAndInOrderAlthoughTheirRepliesAreLost() throws Exception {
        try (Lossy lossy = connectLossy()) {
            RecordingCandidate candidate = campaign(lossy.session(), Role.NAMESPACE, "one:1");
            Term term = candidate.awaitGranted();
            term.journal().recover();
            List<String> batches =
                    IntStream.range(0, 40).mapToObj(Integer::toString).toList();
            List<CompletableFuture<Outcome>> appends = new ArrayList<>();
            lossy.loseReplies();
            batches.subList(0, 20).forEach(batch -> appends.add(send(term.journal(), batch)));
            lossy.comeBack();
            batches.subList(20, 40).forEach(batch -> appends.add(send(term.journal(), batch)));
            for (CompletableFuture<Outcome> append : appends) {
                assertEquals(Outcome.DURABLE, await(append));
            }
            term.resign("its successor reads the journal");
            assertEquals(
                    batches,
                    strings(candidate.awaitGranted().journal().recover().batches()));
        }
    }

    @Test
    void aSnapshotTakesItsPlaceAmongAppendsInFlight() throws Exception {
        RecordingCandidate candidate = campaign(session(), Role.NAMESPACE, "one:1");
        Term term = candidate.awaitGranted();
        term.journal().recover();
        List<String> batches =
                IntStream.range(0, 200).mapToObj(Integer::toString).toList();
        List<CompletableFuture<Outcome>> appends =
                batches.stream().map(batch -> send(term.journal(), batch)).toList();
        await(appends.get(0));
        term.journal().compact(SmallSnapshots.of(new byte[1]), 1);
        await(appends.get(199));
        term.resign("its successor reads the journal");
        assertEquals(
                batches.subList(1, 200),
                strings(candidate.awaitGranted().journal().recover().batches()));
    }

    @Test
    void dataAboveTheLimitsIsRefused() throws Exception {
        Journal journal =
                campaign(session(), Role.NAMESPACE, "one:1").awaitGranted().journal();
        journal.recover();
        assertThrows(RondoException.class, () -> send(journal, "x".repeat((48 << 10) + 1)));
        assertEquals("limit-exceeded", failure(send(journal, "a", once("large", "x".repeat((64 << 10) + 1)))));
        List<Condition> many = Collections.nCopies(48, epochIs(Role.NAMESPACE, 1));
        assertEquals("limit-exceeded", failure(send(journal, "b", many.toArray(Condition[]::new))));
        List<Condition> heavy = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            heavy.add(once("heavy-" + i, "x".repeat(60 << 10)));
        }
        assertEquals("limit-exceeded", failure(send(journal, "c", heavy.toArray(Condition[]::new))));
        assertEquals(0, journal.tailLength());
        assertEquals(Outcome.DURABLE, append(journal, "d"));
    }

    @Test
    void membersAppearAndDisappear() throws Exception {
        Member node = new Member("node-1", "storage", "a:1", "a:2", "a", "/r", 1.5, "1");
        Member master = new Member("master-1", "master", "b:1", "", "b", "/r", 1.0, "1");
        BlockingQueue<List<Member>> seen = new LinkedBlockingQueue<>();
        Coordination one = session();
        Coordination two = session();
        try (AutoCloseable watch = two.membership().watch(seen::add)) {
            awaitMembers(seen, List.of());
            AutoCloseable announcement = one.membership().announce(node);
            awaitMembers(seen, List.of(node));
            two.membership().announce(master);
            awaitMembers(seen, List.of(master, node));
            assertEquals(List.of(master, node), two.membership().members());
            announcement.close();
            awaitMembers(seen, List.of(master));
            one.membership().announce(node);
            awaitMembers(seen, List.of(master, node));
            one.close();
            awaitMembers(seen, List.of(master));
        }
    }

    @Test
    void membersComeBackAfterALostSession() throws Exception {
        Member node = new Member("node-1", "storage", "a:1", "a:2", "a", "/r", 1.5, "1");
        BlockingQueue<List<Member>> seen = new LinkedBlockingQueue<>();
        Coordination one = session();
        one.membership().announce(node);
        try (AutoCloseable watch = session().membership().watch(seen::add)) {
            awaitMembers(seen, List.of(node));
            expire(one);
            awaitMembers(seen, List.of());
            awaitMembers(seen, List.of(node));
        }
    }

    private static void awaitMembers(BlockingQueue<List<Member>> seen, List<Member> expected) {
        Conditions.until("the members are " + expected, () -> expected.equals(seen.poll()));
    }
}

package io.rondo.base.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.ManualJournal.Append;
import io.rondo.base.leader.ManualJournal.Snapshot;
import io.rondo.base.leader.SumCore.Added;
import io.rondo.base.leader.SumCore.Command;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Since;
import io.rondo.base.wire.Wire;
import io.rondo.testing.Conditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the loop with a journal that the test controls. */
class GroupCommitLoopTest {
    private static final Guard GUARD = new Guard(List.of(new Guard.Condition.EpochIs("keeper", 1)));
    private static final Duration NEVER = Duration.ofDays(1);

    private final ManualJournal journal = new ManualJournal();
    private final ManualTestClock clock = new ManualTestClock();
    private final BlockingQueue<String> effects = new LinkedBlockingQueue<>();
    private final CompletableFuture<RondoException> end = new CompletableFuture<>();
    private SumCore core;
    private LeaderLoop<Command> loop;

    private void start(LoopLimits limits) {
        core = new SumCore();
        loop = GroupCommitLoop.start(
                new LoopSpec<>("test", core, journal, Wire.of(Added.class), clock, effects::add, end::complete),
                limits);
    }

    private void start(int snapshotAfter, int full) {
        start(new LoopLimits(snapshotAfter, full, NEVER));
    }

    private void start() {
        start(1_000, 2_000);
    }

    @AfterEach
    void stop() {
        loop.close();
    }

    private static Object get(CompletableFuture<Object> reply) throws Exception {
        return reply.get();
    }

    private static RondoException failure(CompletableFuture<Object> reply) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> get(reply));
        return (RondoException) failure.getCause();
    }

    private CompletableFuture<Object> add(long amount) {
        return loop.submit(new Command.Add(amount));
    }

    private Object read() throws Exception {
        return get(loop.submit(new Command.Read()));
    }

    /** Adds one and waits until it is durable. */
    private void addDurably() throws Exception {
        CompletableFuture<Object> reply = add(1);
        journal.finish(journal.next());
        get(reply);
    }

    @Test
    void repliesAndEffectsAreReleasedWhenTheirBatchIsDurable() throws Exception {
        start();
        CompletableFuture<Object> reply = add(5);
        Append append = journal.next();
        assertFalse(reply.isDone());
        assertNull(effects.peek());
        journal.finish(append);
        assertEquals(5L, get(reply));
        assertEquals("added 5", effects.take());
    }

    @Test
    void aManualLoopWorksOnlyInRunOnce() throws Exception {
        List<Runnable> background = new ArrayList<>();
        GroupCommitLoop<Command, Added, String> manual = GroupCommitLoop.manual(
                new LoopSpec<>(
                        "test", new SumCore(), journal, Wire.of(Added.class), clock, effects::add, end::complete),
                new LoopLimits(1, 2_000, NEVER),
                background::add);
        loop = manual;
        CompletableFuture<Object> reply = add(5);
        assertNull(journal.appends.peek());
        while (manual.runOnce()) {
            // until the loop waits for the journal
        }
        journal.finish(journal.appends.remove());
        assertFalse(reply.isDone());
        while (manual.runOnce()) {
            // until there is no work
        }
        assertEquals(5L, get(reply));
        assertEquals(1, background.size()); // the snapshot, as the journal is past its limit
        loop.close();
        assertFalse(manual.runOnce());
    }

    @Test
    void aReadWaitsUntilTheStateItSawIsDurable() throws Exception {
        start();
        add(5);
        Append first = journal.next();
        CompletableFuture<Object> second = add(6);
        CompletableFuture<Object> read = loop.submit(new Command.Read());
        journal.finish(first);
        Append next = journal.next();
        assertFalse(second.isDone());
        assertFalse(read.isDone());
        journal.finish(next);
        assertEquals(11L, get(second));
        assertEquals(11L, get(read));
        assertEquals(11L, read());
    }

    @Test
    void aRefusalWaitsUntilTheStateItSawIsDurable() throws Exception {
        start();
        add(5);
        Append first = journal.next();
        CompletableFuture<Object> second = add(6);
        CompletableFuture<Object> refused = loop.submit(new Command.Refuse());
        CompletableFuture<Object> failed = loop.submit(new Command.Fail());
        journal.finish(first);
        Append next = journal.next();
        assertFalse(second.isDone());
        assertFalse(refused.isDone());
        assertFalse(failed.isDone());
        journal.finish(next);
        assertEquals("sum-is-11", failure(refused).code());
        assertEquals("command-failed", failure(failed).code());
    }

    @Test
    void aRefusalIsDroppedIfTheStateItSawIsLost() throws Exception {
        start();
        add(5);
        Append append = journal.next();
        CompletableFuture<Object> refused = loop.submit(new Command.Refuse());
        append.done().completeExceptionally(new IllegalStateException("the journal is gone"));
        assertEquals("not-leader", failure(refused).code());
    }

    @Test
    void commandsThatArriveDuringAnAppendShareTheNextOne() throws Exception {
        start(new LoopLimits(1_000, 2_000, NEVER, NEVER, 1 << 20, Integer.MAX_VALUE));
        add(1);
        Append first = journal.next();
        List<CompletableFuture<Object>> replies = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            replies.add(add(1));
        }
        journal.finish(first);
        int batches = finishAllUntil(replies.get(99));
        assertEquals(101L, get(replies.get(99)));
        assertTrue(batches <= 3, "appends: " + batches);
    }

    private int finishAllUntil(CompletableFuture<Object> reply) {
        AtomicInteger batches = new AtomicInteger();
        Conditions.until("the reply comes", () -> {
            Append append = journal.appends.poll();
            if (append != null) {
                batches.incrementAndGet();
                assertTrue(append.batch().length <= BatchFormat.MAX);
                journal.finish(append);
            }
            return reply.isDone();
        });
        return batches.get();
    }

    @Test
    void aCoresCommandsToItselfShareTheEntryOfTheirCauseUnlessGuarded() throws Exception {
        start();
        CompletableFuture<Object> chain = loop.submit(new Command.Chain(3, GUARD));
        Append append = journal.next();
        assertTrue(append.guard().conditions().isEmpty());
        journal.finish(append);
        assertEquals(1L, get(chain));
        List<String> out = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            out.add(effects.take());
        }
        assertEquals(List.of("added 1", "added 1", "added 1", "next"), out);
        assertEquals(3L, read());
    }

    @Test
    void aGuardedDecisionIsAppendedAlone() throws Exception {
        start();
        add(1);
        Append first = journal.next();
        add(2);
        CompletableFuture<Object> guarded = loop.submit(new Command.AddIf(10, GUARD));
        CompletableFuture<Object> later = add(100);
        journal.finish(first);
        Append second = journal.next();
        assertEquals(List.of(), second.guard().conditions());
        journal.finish(second);
        Append alone = journal.next();
        assertEquals(GUARD, alone.guard());
        assertFalse(guarded.isDone());
        assertNull(journal.appends.poll());
        journal.finish(alone);
        assertEquals(13L, get(guarded));
        journal.finish(journal.next());
        assertEquals(113L, get(later));
    }

    @Test
    void aGuardedDecisionDoesNotStarveUnderLoad() throws Exception {
        start();
        add(1);
        Append append = journal.next();
        CompletableFuture<Object> guarded = loop.submit(new Command.AddIf(10, GUARD));
        for (int appends = 0; append.guard().conditions().isEmpty(); appends++) {
            assertTrue(appends < 10, "the guarded decision starves");
            add(1);
            journal.finish(append);
            append = journal.next();
        }
        journal.finish(append);
        assertEquals(11L, get(guarded));
    }

    @Test
    void aRefusedDecisionChangesNothing() throws Exception {
        start();
        CompletableFuture<Object> guarded = loop.submit(new Command.AddIf(10, GUARD));
        journal.next().done().complete(Journal.Outcome.REFUSED);
        assertEquals("refused", get(guarded));
        assertEquals(0L, read());
        assertNull(effects.peek());
        assertFalse(end.isDone());
    }

    @Test
    void aFailedAppendFailsAllCommandsAndEndsTheLoop() throws Exception {
        start();
        CompletableFuture<Object> first = add(5);
        Append append = journal.next();
        CompletableFuture<Object> read = loop.submit(new Command.Read());
        CompletableFuture<Object> second = add(6);
        append.done().completeExceptionally(new IllegalStateException("the journal is gone"));
        for (CompletableFuture<Object> each : List.of(first, read, second)) {
            assertEquals("not-leader", failure(each).code());
            assertEquals(ErrorKind.RETRYABLE, failure(each).kind());
        }
        assertEquals("not-leader", end.get().code());
        assertNull(effects.peek());
        assertEquals("not-leader", failure(loop.submit(new Command.Read())).code());
    }

    @Test
    void closingFailsCommandsInFlightAndDoesNotReportAnEnd() throws Exception {
        start();
        CompletableFuture<Object> inFlight = add(1);
        Append append = journal.next();
        CompletableFuture<Object> waiting = add(2);
        loop.close();
        assertEquals("not-leader", failure(inFlight).code());
        assertEquals("not-leader", failure(waiting).code());
        append.done().complete(Journal.Outcome.DURABLE); // too late: has no effect
        assertEquals("not-leader", failure(add(3)).code());
        assertFalse(end.isDone());
        assertNull(effects.peek());
    }

    @Test
    void aCommandThatCannotBeDecidedDoesNotAffectOthers() throws Exception {
        start();
        assertEquals("command-failed", failure(loop.submit(new Command.Fail())).code());
        assertEquals(0L, read());
    }

    @Test
    void aDecisionWithManyRecordsFillsSeveralEntries() throws Exception {
        start();
        CompletableFuture<Object> many = loop.submit(new Command.Many(1_000, 200));
        int entries = finishAllUntil(many);
        assertTrue(entries > 4, "entries: " + entries);
        loop.close();
        start();
        assertEquals(1_000L, read());
    }

    @Test
    void aRecordLargerThanAnEntryIsRefused() throws Exception {
        start();
        assertEquals(
                "decision-too-large",
                failure(loop.submit(new Command.Large(50_000))).code());
        assertEquals(0L, read());
    }

    @Since(2)
    private record OfTheNextLevel(int number) {}

    @Test
    void aRecordOfTheNextLevelIsRefusedUntilTheLevelIsFinalised() {
        start();
        Wire<OfTheNextLevel> wire = Wire.of(OfTheNextLevel.class);
        List<OfTheNextLevel> decided = List.of(new OfTheNextLevel(7));
        BatchFormat<OfTheNextLevel> before = new BatchFormat<>(wire, 1);
        assertEquals(
                "not-finalised",
                assertThrows(RondoException.class, () -> before.encode(decided, true))
                        .code());
        assertEquals(decided, before.decode(new BatchFormat<>(wire, 2).encode(decided, true), none -> {}));
    }

    @Test
    void entriesWithAndWithoutLevelAreDecoded() {
        start();
        List<Added> decided = List.of(new Added(7, ""));
        BatchFormat<Added> format = new BatchFormat<>(Wire.of(Added.class), 1);
        byte[] withoutLevel = format.encode(decided, true);
        assertEquals(decided, format.decode(withoutLevel, none -> {}));
        assertEquals(
                decided, format.decode(format.entries(List.of(withoutLevel)).get(0), none -> {}));
        int next = FeatureLevels.SUPPORTED.newest() + 1;
        byte[] later = new BatchFormat<>(Wire.of(Added.class), next)
                .entries(List.of(withoutLevel))
                .get(0);
        RondoException refused = assertThrows(RondoException.class, () -> format.decode(later, none -> {}));
        assertEquals("wrong-version", refused.code());
        assertTrue(refused.getMessage().contains("level " + next), refused::getMessage);
    }

    @Test
    void entriesDoNotExceedTheirMaximumSize() throws Exception {
        start();
        add(1);
        Append first = journal.next();
        CompletableFuture<Object> last = null;
        for (int i = 0; i < 10; i++) {
            last = loop.submit(new Command.Large(20_000));
        }
        journal.finish(first);
        finishAllUntil(last);
        assertEquals(1L, get(last));
    }

    @Test
    void aDecisionThatCannotBeAppliedIsUndoneAndTheLeaderGoesOn() throws Exception {
        start();
        CompletableFuture<Object> other = add(1);
        Append append = journal.next();
        CompletableFuture<Object> poison = loop.submit(new Command.Poison());
        CompletableFuture<Object> later = add(1);
        journal.finish(append);
        journal.finish(journal.next());
        assertEquals(1L, get(other));
        assertEquals("command-failed", failure(poison).code());
        assertEquals(2L, get(later));
        assertEquals(2L, read());
        assertFalse(end.isDone());
    }

    @Test
    void aBadRecordIsSetAsideAndReplacedByASnapshotBeforeAnythingIsDecided() throws Exception {
        start();
        addDurably();
        loop.close();
        journal.put(new BatchFormat<>(Wire.of(Added.class), 1).encode(List.of(SumCore.POISON), false));
        journal.put(new BatchFormat<>(Wire.of(Added.class), 1).encode(List.of(new Added(5, "")), false));
        CompletableFuture<Void> started = CompletableFuture.runAsync(this::start);
        Snapshot snapshot = journal.nextSnapshot();
        assertFalse(started.isDone());
        assertEquals(3, snapshot.end());
        assertEquals(6, snapshot.sum());
        snapshot.done().complete(null);
        started.get();
        assertEquals(0, journal.tailLength());
        assertEquals(6L, read());
        assertEquals(1, get(loop.submit(new Command.CountSetAside())));
        loop.close();
        start(); // the next leader finds no bad record
        assertEquals(1, get(loop.submit(new Command.CountSetAside())));
        assertNull(journal.snapshots.peek());
    }

    @Test
    void aReadIsRefusedWithoutALease() throws Exception {
        start();
        addDurably();
        journal.leaseHolds = false;
        assertEquals("suspended", failure(loop.submit(new Command.Read())).code());
        journal.leaseHolds = true;
        assertEquals(1L, read());
    }

    @Test
    void recoveryAppliesSnapshotAndTailAndResumes() throws Exception {
        start(2, 10);
        addDurably();
        addDurably();
        Snapshot snapshot = journal.nextSnapshot();
        addDurably();
        snapshot.done().complete(null);
        Conditions.until("a snapshot replaces the tail", () -> journal.tailLength() <= 1);
        loop.close();
        effects.clear();
        start();
        assertEquals(3L, read());
        assertEquals("resumed at 3", effects.take());
    }

    @Test
    void aDamagedEntryIsRefused() {
        start();
        BatchFormat<Added> format = new BatchFormat<>(Wire.of(Added.class), 1);
        byte[] cut = {0, 0, 0, 9, 1};
        assertEquals(
                "journal-damaged",
                assertThrows(RondoException.class, () -> format.decode(cut, none -> {}))
                        .code());
    }

    @Test
    void aSnapshotIsTakenUnderConstantLoad() throws Exception {
        start(5, 100);
        add(1);
        boolean captured = false;
        for (int appends = 1; !captured; appends++) {
            assertTrue(appends < 50, "no snapshot under load");
            Append append = journal.next();
            captured = core.captured.get() > 0; // it is stored when this append is durable
            add(1);
            int before = appends; // so some decision is always in flight
            Conditions.until("the next command is decided", () -> core.decided.get() > before);
            journal.finish(append);
        }
        Snapshot snapshot = journal.nextSnapshot();
        assertEquals(snapshot.sum(), snapshot.end(), "each batch adds one");
        snapshot.done().complete(null);
    }

    @Test
    void aCoreGetsASnapshotOfAShortTailIfItWantsOne() throws Exception {
        start();
        core.wantsSnapshot = true;
        addDurably();
        journal.nextSnapshot().done().completeExceptionally(new IllegalStateException("the store is away"));
        Conditions.until("another snapshot is taken", () -> {
            clock.advance(Duration.ofSeconds(1));
            loop.submit(new Command.Read()).join();
            return !journal.snapshots.isEmpty();
        });
        Snapshot snapshot = journal.nextSnapshot();
        assertEquals(1, snapshot.end());
        snapshot.done().complete(null);
        Conditions.until("the snapshot replaces the tail", () -> journal.tailLength() == 0);
    }

    @Test
    void appendsGoOnWhileASnapshotIsStored() throws Exception {
        start(2, 100);
        addDurably();
        addDurably();
        Snapshot snapshot = journal.nextSnapshot();
        assertEquals(2, snapshot.sum());
        assertEquals(2, snapshot.end());
        addDurably();
        assertEquals(3L, read());
        snapshot.done().complete(null);
    }

    @Test
    void aFullJournalRefusesWritesServesReadsAndRecoversWithTheNextSnapshot() throws Exception {
        int full = 40;
        start(4, full);
        journal.refusing = true;
        for (int i = 0; i < full; i++) {
            addDurably();
        }
        Conditions.until("it tries again", () -> {
            clock.advance(Duration.ofSeconds(1));
            loop.submit(new Command.Read()).join();
            return journal.refused.get() > 1;
        });
        RondoException refusal = failure(add(1));
        assertEquals("journal-full", refusal.code());
        assertEquals(ErrorKind.RETRYABLE, refusal.kind());
        assertEquals(
                "journal-full",
                failure(loop.submit(new Command.AddIf(1, GUARD))).code());
        assertEquals(40L, read());
        assertFalse(end.isDone());

        journal.refusing = false;
        Conditions.until("another snapshot is taken", () -> {
            clock.advance(Duration.ofSeconds(1));
            loop.submit(new Command.Read()).join();
            return !journal.snapshots.isEmpty();
        });
        journal.nextSnapshot().done().complete(null);
        Conditions.until("a snapshot replaces the tail", () -> journal.tailLength() < full);
        addDurably();
        assertEquals(41L, read());
    }

    @Test
    void aCommandIsDroppedWhenItsCallerHasGivenUp() throws Exception {
        start();
        add(1);
        Append append = journal.next();
        CompletableFuture<Object> guarded = loop.submit(new Command.AddIf(1, GUARD)); // makes later commands wait
        AtomicBoolean gone = new AtomicBoolean();
        CompletableFuture<Object> dropped = loop.submit(new Command.Add(100), gone::get);
        gone.set(true);
        journal.finish(append);
        journal.finish(journal.next());
        assertEquals(2L, get(guarded));
        assertEquals("caller-gone", failure(dropped).code());
        assertEquals(2L, read());
    }

    @Test
    void aHungLoopIsEndedAndItsCommandsFail() throws Exception {
        Duration stall = Duration.ofMillis(40);
        start(new LoopLimits(1_000, 2_000, stall));
        CountDownLatch until = new CountDownLatch(1);
        CompletableFuture<Object> hanging = loop.submit(new Command.Hang(until));
        CompletableFuture<Object> next = loop.submit(new Command.Read());
        Conditions.until("the loop ends", () -> {
            clock.advance(stall);
            return end.isDone();
        });
        assertEquals("loop-stalled", end.join().code());
        assertEquals("not-leader", failure(hanging).code());
        assertEquals("not-leader", failure(next).code());
        until.countDown();
    }
}

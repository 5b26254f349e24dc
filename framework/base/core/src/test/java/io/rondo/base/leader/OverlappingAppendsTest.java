package io.rondo.base.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.ManualJournal.Append;
import io.rondo.base.leader.SumCore.Added;
import io.rondo.base.leader.SumCore.Command;
import io.rondo.base.wire.Wire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Steps the loop with several appends in flight. */
class OverlappingAppendsTest {
    private final ManualJournal journal = new ManualJournal();
    private final List<String> effects = new ArrayList<>();
    private final List<Runnable> background = new ArrayList<>();
    private GroupCommitLoop<Command, Added, String> loop = start(LoopLimits.DEFAULTS.overlappingEagerly());

    private GroupCommitLoop<Command, Added, String> start(LoopLimits limits) {
        return GroupCommitLoop.manual(
                new LoopSpec<>(
                        "test",
                        new SumCore(),
                        journal,
                        Wire.of(Added.class),
                        new ManualTestClock(),
                        effects::add,
                        end -> {}),
                limits,
                background::add);
    }

    private void work() {
        while (loop.runOnce()) {
            // until the loop waits
        }
    }

    private CompletableFuture<Object> submit(Command command) {
        CompletableFuture<Object> reply = loop.submit(command);
        work();
        return reply;
    }

    private CompletableFuture<Object> add(long amount) {
        return submit(new Command.Add(amount));
    }

    private void finishOldest() {
        journal.finish(journal.appends.remove());
        work();
    }

    private static String failure(CompletableFuture<Object> reply) {
        return ((RondoException) assertThrows(CompletionException.class, () -> reply.getNow(null))
                        .getCause())
                .code();
    }

    @Test
    void aLoadFillsAFewAppendsAndThenSharesOne() {
        loop = start(LoopLimits.DEFAULTS);
        add(1);
        add(1);
        assertEquals(1, journal.appends.size());
        for (int i = 0; i < 100; i++) {
            add(1);
        }
        assertEquals(4, journal.appends.size());
        CompletableFuture<Object> last = add(1);
        for (int i = 0; i < 5; i++) {
            finishOldest();
        }
        assertEquals(103L, last.getNow(null));
    }

    @Test
    void batchesAreSettledInOrder() {
        CompletableFuture<Object> first = add(1);
        CompletableFuture<Object> second = add(2);
        Append overtaken = journal.appends.remove();
        finishOldest();
        assertFalse(first.isDone() || second.isDone());
        journal.finish(overtaken);
        work();
        assertEquals(3L, second.getNow(null));
        assertEquals(List.of("added 1", "added 2"), effects);
    }

    @Test
    void aFailedAppendFailsThoseBehindItAndTheReadsThatSawThem() {
        CompletableFuture<Object> kept = add(1);
        List<CompletableFuture<Object>> lost =
                List.of(add(2), submit(new Command.Peek()), add(4), submit(new Command.Peek()));
        finishOldest();
        Append failing = journal.appends.remove();
        finishOldest();
        failing.done().completeExceptionally(new IllegalStateException("the reply is lost"));
        work();
        assertEquals(1L, kept.getNow(null));
        lost.forEach(reply -> assertEquals("not-leader", failure(reply)));
        assertEquals(List.of("added 1"), effects);
    }

    @Test
    void aReadWaitsOnlyForTheChangesThatItSaw() {
        add(0);
        assertEquals(0L, submit(new Command.Peek()).getNow(null));
        add(5);
        CompletableFuture<Object> unseen = add(0);
        CompletableFuture<Object> read = submit(new Command.Peek());
        finishOldest();
        assertFalse(read.isDone());
        finishOldest();
        assertEquals(5L, read.getNow(null));
        assertFalse(unseen.isDone());
    }

    @Test
    void aReadThatNoAppendFollowsNeedsTheLease() {
        journal.leaseHolds = false;
        assertEquals("suspended", failure(submit(new Command.Peek())));
        add(1);
        CompletableFuture<Object> read = submit(new Command.Peek());
        finishOldest();
        assertEquals("suspended", failure(read));
    }

    @Test
    void aSnapshotEndsWithItsBatchAlthoughLaterOnesAreWritten() throws Exception {
        loop = start(new LoopLimits(1, 100, Duration.ofDays(1)).overlappingEagerly());
        add(1);
        add(1);
        finishOldest();
        add(1);
        add(1);
        journal.appends.forEach(journal::finish);
        work();
        assertEquals(1, background.size());
        CompletableFuture<Void> stored = CompletableFuture.runAsync(background.get(0));
        ManualJournal.Snapshot snapshot = journal.nextSnapshot();
        snapshot.done().complete(null);
        stored.join();
        assertEquals(3, snapshot.end());
        loop = start(LoopLimits.DEFAULTS);
        assertEquals(4L, submit(new Command.Read()).getNow(null));
    }

    @Test
    void endlessReadsDoNotHoldAWriteBack() {
        loop.submit(new Command.Add(0));
        readForEver();
        for (int step = 0; step < 1_000; step++) {
            loop.runOnce();
        }
        assertEquals(1, journal.appends.size());
    }

    private void readForEver() {
        loop.submit(new Command.Peek()).thenRun(this::readForEver);
    }

    @Test
    void entriesInFlightCountTowardsAFullJournal() {
        loop = start(new LoopLimits(1, 2, Duration.ofDays(1)).overlappingEagerly());
        add(1);
        add(1);
        CompletableFuture<Object> third = add(1);
        finishOldest();
        finishOldest();
        assertEquals("journal-full", failure(third));
    }
}

package io.rondo.base.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.ManualJournal.Append;
import io.rondo.base.leader.SumCore.Added;
import io.rondo.base.leader.SumCore.Command;
import io.rondo.base.rpc.ClientSessions;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.wire.Wire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs clients' sessions against the loop, without threads. */
class SessionsTest {
    private static final Duration IDLE = Duration.ofMinutes(10);
    private static final int BYTES = 8_000;
    private static final Command ADD = new Command.Add(1);
    private static final Command READ = new Command.Read();

    private final ManualTestClock clock = new ManualTestClock();
    private final List<RequestStamp> sent = new ArrayList<>();
    private final ClientSessions client = client();
    private ManualJournal journal = new ManualJournal();
    private GroupCommitLoop<Command, Added, String> loop;
    private long ids;

    private ClientSessions client() {
        return new ClientSessions(clock, Duration.ofMinutes(1), () -> new UUID(7, ++ids));
    }

    @BeforeEach
    void elect() {
        loop = GroupCommitLoop.manual(
                new LoopSpec<>("test", new SumCore(), journal, Wire.of(Added.class), clock, effect -> {}, end -> {}),
                new LoopLimits(10_000, 20_000, Duration.ofDays(1), IDLE, BYTES),
                Runnable::run);
    }

    private Append work() {
        while (loop.runOnce()) {
            // until there is no work left
        }
        return journal.appends.poll();
    }

    private CompletableFuture<Object> settled(CompletableFuture<Object> reply) {
        for (Append append = work(); append != null; append = work()) {
            journal.finish(append);
        }
        return reply;
    }

    /** Returns the reply, or the code of the refusal. */
    private Object outcome(CompletableFuture<Object> reply) {
        return settled(reply)
                .exceptionally(failure -> RpcFailures.toRondoException(failure).code())
                .getNow("no answer");
    }

    private CompletableFuture<Object> submit(Command command, RequestStamp stamp) {
        return loop.submit(command, stamp, () -> false);
    }

    private Object send(ClientSessions.Change change, Command command) {
        return outcome(change.send(stamp -> {
            sent.add(stamp);
            return submit(command, stamp);
        }));
    }

    private Object call(ClientSessions sessions, Command command) {
        try (ClientSessions.Change change = sessions.begin()) {
            return send(change, command);
        }
    }

    private RequestStamp last() {
        return sent.get(sent.size() - 1);
    }

    private RequestStamp stamp(long number) {
        return new RequestStamp(new UUID(1, 1), 0, number, number);
    }

    private Object sum() {
        return outcome(loop.submit(READ));
    }

    @Test
    void aSessionCostsOneMessageAndNoWrite() {
        assertEquals(1L, call(client, ADD));
        assertEquals(2L, call(client, ADD));
        assertEquals(3, sent.size());
        assertEquals(2, journal.tailLength());
        assertEquals("no-session", outcome(submit(ADD, sent.get(0))));
        assertEquals(2L, sum());
    }

    @Test
    void theNextLeaderKnowsRepliesAndRefusalsThatTheClientAwaits() {
        try (ClientSessions.Change added = client.begin();
                ClientSessions.Change unchanged = client.begin();
                ClientSessions.Change refused = client.begin()) {
            assertEquals(1L, send(added, ADD));
            assertEquals(1L, send(unchanged, READ));
            assertEquals("sum-is-1", send(refused, new Command.Refuse()));
            assertEquals(2L, call(client(), ADD));
            elect();
            assertEquals(1L, send(added, ADD));
            assertEquals(1L, send(unchanged, READ));
            assertEquals("sum-is-1", send(refused, new Command.Refuse()));
        }
        assertEquals(2L, sum());
    }

    @Test
    void aRequestThatWasGivenUpDoesNotRunAfterTheNextOne() {
        assertEquals(1L, outcome(submit(ADD, stamp(1))));
        assertEquals("outcome-unknown", outcome(submit(ADD, stamp(0))));
        assertEquals(1L, sum());
    }

    @Test
    void aRefusalFromOutsideTheCoreIsAnOutcome() {
        RondoException denied = RondoException.user("access-denied", "No.");
        assertEquals("access-denied", outcome(loop.refuse(denied, stamp(0), () -> false)));
        assertEquals("access-denied", outcome(submit(ADD, stamp(0))));
        assertEquals(1L, outcome(submit(ADD, stamp(1))));
        assertEquals(1L, outcome(loop.refuse(denied, stamp(1), () -> false)));
    }

    @Test
    void aDecisionThatCannotBeAppliedIsAnOutcome() {
        assertEquals("command-failed", outcome(submit(new Command.Poison(), stamp(0))));
        assertEquals("command-failed", outcome(submit(ADD, stamp(0))));
    }

    @Test
    void aGuardsRefusalIsAnOutcome() {
        Command guarded = new Command.AddIf(1, new Guard(List.of(new Guard.Condition.EpochIs("keeper", 1))));
        CompletableFuture<Object> reply = submit(guarded, stamp(0));
        work().done().complete(Journal.Outcome.REFUSED);
        assertEquals("refused", outcome(reply));
        assertEquals("refused", outcome(submit(guarded, stamp(0))));
        assertEquals(1L, outcome(submit(guarded, stamp(1))));
        assertEquals(1L, outcome(submit(guarded, stamp(1))));
        assertEquals(1L, sum());
    }

    @Test
    void aDecisionOfWhichOnlyAPartIsDurableDoesNotRunAgain() {
        Command large = new Command.Many(3, 30_000);
        assertEquals(3L, outcome(submit(large, stamp(0))));
        CompletableFuture<Object> lost = submit(large, stamp(1));
        journal.finish(work());
        journal.appends.clear(); // the other entries are lost in flight
        loop.close();
        assertEquals("not-leader", outcome(lost));
        elect();
        assertEquals("outcome-unknown", outcome(submit(large, stamp(1))));
        assertEquals(4L, sum());
    }

    @Test
    void anExpiredSessionRunsNothingAndItsClientBeginsAnother() {
        try (ClientSessions.Change waiting = client.begin()) {
            assertEquals(1L, send(waiting, ADD));
            clock.advance(IDLE.plusMillis(1));
            assertEquals(2L, call(client(), ADD));
            elect();
            assertEquals("outcome-unknown", send(waiting, ADD));
        }
        assertEquals(3L, call(client, ADD));
    }

    @Test
    void anIdleClientGoesOnInANewSession() {
        assertEquals(1L, call(client, ADD));
        RequestStamp old = last();
        clock.advance(IDLE.plusMillis(1));
        assertEquals(2L, call(client(), ADD));
        assertEquals(3L, call(client, ADD));
        assertNotEquals(old.session(), last().session());
        assertEquals("outcome-unknown", outcome(submit(ADD, old)));
    }

    @Test
    void timeWithoutALeaderDoesNotCount() {
        assertEquals(1L, outcome(submit(ADD, stamp(0))));
        clock.advance(Duration.ofDays(1));
        elect();
        assertEquals(2L, call(client, ADD));
        assertEquals(1L, outcome(submit(ADD, stamp(0))));
    }

    @Test
    void tooManySessionsDisplaceTheOldest() {
        List<RequestStamp> stamps = new ArrayList<>();
        for (long i = 1; i <= 100; i++) {
            assertEquals(i, call(client(), ADD));
            stamps.add(last());
        }
        List<Object> repeated =
                stamps.stream().map(stamp -> outcome(submit(ADD, stamp))).toList();
        int forgotten = repeated.lastIndexOf("outcome-unknown") + 1;
        assertTrue(forgotten >= 100 - BYTES / 400 && forgotten < 90, () -> "forgotten: " + forgotten);
        assertEquals(forgotten + 1L, repeated.get(forgotten));
        assertEquals(100L, sum());
    }

    @Test
    void aSessionWithTooManyOutcomesWaitsForItsOldestRequest() {
        try (ClientSessions.Change oldest = client.begin()) {
            for (int i = 0; i < 20; i++) {
                call(client, ADD);
            }
            assertEquals("busy", call(client, ADD));
            assertEquals(10L, send(oldest, ADD));
        }
        assertEquals(11L, call(client, ADD));
    }

    @Test
    void aClientGoesOnWhenTheJournalIsReplaced() {
        call(client(), ADD);
        assertEquals(2L, call(client, ADD));
        journal = new ManualJournal();
        elect();
        assertEquals(1L, call(client, ADD));
        RequestStamp since = last();
        clock.advance(IDLE.plusMillis(1));
        call(client(), ADD);
        assertEquals("outcome-unknown", outcome(submit(ADD, since)));
    }

    @Test
    void sessionsBeginWhenTheirLevelIsFinalised() {
        journal.level = SessionTable.LEVEL - 1;
        elect();
        assertEquals(1L, call(client, ADD));
        assertEquals("sum-is-1", call(client, new Command.Refuse()));
        assertEquals(2, sent.size());
        BatchFormat<Added> format = new BatchFormat<>(Wire.of(Added.class), journal.level);
        List<SessionRecord> outcomes = new ArrayList<>();
        journal.recover().batches().forEach(entry -> format.decode(entry, outcomes::add));
        assertEquals(List.of(), outcomes);

        journal.level = SessionTable.LEVEL;
        elect();
        assertEquals(2L, call(client, ADD));
        assertEquals(2L, outcome(submit(ADD, last())));
    }
}

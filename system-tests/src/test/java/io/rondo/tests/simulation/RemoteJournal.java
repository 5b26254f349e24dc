package io.rondo.tests.simulation;

import static io.rondo.tests.simulation.SimulatedFailures.watched;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.coordination.Term;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The journal of the in-memory coordination service, over the network. An append without a reply is sent again, and
 * recognised by its nonce if it was executed before, like {@code JournalHeadWriter} does with ZooKeeper. So it is
 * executed at most once, and its outcome is unknown until the reply arrives. An append that overtakes the one before
 * it is not executed, as if refused for the head's version.
 */
final class RemoteJournal implements Journal {
    private static final int AGAIN_MILLIS = 900;

    private final SimulatedSession session;
    private final SimulatedDaemon owner;
    private final SimulatedCluster world;
    private final Term term;
    private final BooleanSupplier lease;
    private Runnable whenAnswered = () -> {};
    private int sent;
    /** The head's version, on the service's side. */
    private int executed;

    /** @param lease whether this leader believes that its lease is valid */
    RemoteJournal(SimulatedSession session, Term term, BooleanSupplier lease) {
        this.session = session;
        this.owner = session.owner();
        this.world = owner.world;
        this.term = term;
        this.lease = lease;
    }

    @Override
    public Recovered recover() {
        return term.journal().recover();
    }

    @Override
    public CompletableFuture<Outcome> append(byte[] batch, Guard guard) {
        CompletableFuture<Outcome> told = new CompletableFuture<>();
        transmit(new Entry(sent++, batch, guard), told);
        return told;
    }

    /** Sets a listener that runs after each reply of the service. */
    void whenAnswered(Runnable listener) {
        whenAnswered = listener;
    }

    private void transmit(Entry entry, CompletableFuture<Outcome> told) {
        if (told.isDone()) {
            return;
        }
        int start = owner.starts();
        world.network.send(
                owner,
                world.ensemble,
                () -> write(entry)
                        .whenComplete(watched((outcome, failure) -> world.network.send(
                                world.ensemble, owner, owner.guarded(start, () -> settle(told, outcome, failure))))));
        owner.after(AGAIN_MILLIS, () -> transmit(entry, told));
    }

    /** Runs on the service's side. */
    private CompletableFuture<Outcome> write(Entry entry) {
        if (entry.number > executed) {
            return new CompletableFuture<>(); // it is sent again
        }
        executed = Math.max(executed, entry.number + 1);
        boolean recognised = entry.written != null && !world.plants(PlantedMistake.LOST_REPLIES_ARE_WRITTEN_AGAIN);
        if (!recognised) {
            entry.written = session.isExpired()
                    ? CompletableFuture.failedFuture(sessionOver())
                    : term.journal().append(entry.batch, entry.guard);
            entry.written.thenAccept(outcome -> world.invariants.appended(session, term, outcome, entry.batch));
        }
        return entry.written;
    }

    /**
     * No write of an expired session may reach the in-memory service. It would refuse the write and let the candidate
     * stand for election again, which ZooKeeper allows only in a new session.
     */
    private static RondoException sessionOver() {
        return RondoException.retryable(ErrorCode.NOT_LEADER, "the session is over");
    }

    private void settle(CompletableFuture<Outcome> told, Outcome outcome, Throwable failure) {
        if (failure == null) {
            told.complete(outcome);
        } else {
            told.completeExceptionally(failure);
        }
        whenAnswered.run();
    }

    @Override
    public int tailLength() {
        return term.journal().tailLength();
    }

    @Override
    public long end() {
        return term.journal().end();
    }

    @Override
    public void compact(SnapshotContent snapshot, long end) {
        if (session.isExpired()) {
            throw sessionOver();
        }
        term.journal().compact(snapshot, end);
    }

    @Override
    public int level() {
        return term.journal().level();
    }

    @Override
    public boolean leaseHolds() {
        return lease.getAsBoolean();
    }

    /** An append and its outcome. */
    private static final class Entry {
        final int number;
        final byte[] batch;
        final Guard guard;
        CompletableFuture<Outcome> written;

        Entry(int number, byte[] batch, Guard guard) {
            this.number = number;
            this.batch = batch;
            this.guard = guard;
        }
    }
}

package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.coordination.CoordinationLimits;
import io.rondo.coordination.StoredSnapshot;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.LongStream;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A role's journal in ZooKeeper. Every append is one transaction that checks the epoch, moves the head and creates
 * the entry. So a leader whose term is over can write nothing, and the entries have no gap. {@link JournalHeadWriter} has
 * the invariants of appends that overlap.
 */
final class ZooKeeperJournal implements Journal {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperJournal.class);
    private static final Guard NO_GUARD = new Guard(List.of());

    private final ZooKeeperSession session;
    private final ZooKeeperTerm term;
    private final SnapshotStore snapshots;
    private final JournalHeadWriter writer;
    private final JournalCleanup cleanup;
    private final CellDirectories directories;

    ZooKeeperJournal(ZooKeeperSession session, ZooKeeperTerm term, SnapshotStore snapshots) {
        this.session = session;
        this.term = term;
        this.snapshots = snapshots;
        this.cleanup = new JournalCleanup(session, term, snapshots);
        this.directories = new CellDirectories(session, CoordinationLimits.CHILDREN);
        this.writer = new JournalHeadWriter(session, term, new GuardOperations(session, directories, NO_GUARD));
    }

    @Override
    public Recovered recover() {
        try {
            JournalHead head;
            List<byte[]> batches;
            synchronized (this) {
                head = writer.load();
                batches = session.readAll(LongStream.range(head.first(), head.next())
                        .mapToObj(number -> ZooKeeperPaths.entry(term.role(), number))
                        .toList());
            }
            InputStream snapshot = head.snapshot().open(snapshots);
            cleanUpInBackground(head);
            return new Recovered(snapshot, batches);
        } catch (RondoException e) {
            throw e;
        } catch (Exception e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    ErrorCode.JOURNAL_UNREADABLE,
                    "The journal of " + term.role().label() + " cannot be read: " + e,
                    e);
        }
    }

    @Override
    public CompletableFuture<Outcome> append(byte[] batch, Guard guard) {
        CoordinationLimits.require("bytes of a batch", batch.length, CoordinationLimits.BATCH_BYTES);
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        inTurn(outcome, () -> {
            if (guard.conditions().isEmpty()) {
                pipeline(batch, outcome);
            } else {
                JournalHead head = writer.planned();
                outcome.complete(writer.writeAlone(
                        head.appended(nonce()),
                        List.of(entry(head, batch)),
                        new GuardOperations(session, directories, guard)));
            }
        });
        return outcome;
    }

    /** Runs a step of an append on the term's thread, after all earlier steps. If it cannot, the append fails. */
    private void inTurn(CompletableFuture<Outcome> outcome, Runnable step) {
        try {
            term.executor().execute(() -> run(step, outcome));
        } catch (RejectedExecutionException e) {
            outcome.completeExceptionally(RondoException.retryable(ErrorCode.NOT_LEADER, ""));
        }
    }

    private synchronized void run(Runnable step, CompletableFuture<Outcome> outcome) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            outcome.completeExceptionally(e);
        }
    }

    private void pipeline(byte[] batch, CompletableFuture<Outcome> outcome) {
        JournalHead head = writer.planned();
        try {
            writer.pipeline(head.appended(nonce()), entry(head, batch), outcome)
                    .thenRun(() -> inTurn(outcome, writer::confirmAnswered));
        } catch (RuntimeException | Error e) { // the next append must not take this one's place
            term.end("an append failed: " + e.getMessage());
            throw e;
        }
    }

    private CuratorOp entry(JournalHead head, byte[] batch) {
        CoordinationLimits.require("entries of a tail", head.tailLength() + 1L, CoordinationLimits.CHILDREN);
        try {
            return session.client()
                    .transactionOp()
                    .create()
                    .forPath(ZooKeeperPaths.entry(term.role(), head.next()), batch);
        } catch (Exception e) {
            throw new RondoException(ErrorKind.INTERNAL, "append-failed", "An append failed: " + e, e);
        }
    }

    private static String nonce() {
        return UUID.randomUUID().toString();
    }

    @Override
    public int tailLength() {
        return writer.head().tailLength();
    }

    @Override
    public long end() {
        return writer.head().next();
    }

    @Override
    public int level() {
        return term.level();
    }

    @Override
    public boolean leaseHolds() {
        return term.mayDecide();
    }

    @Override
    public void compact(SnapshotContent body, long end) {
        term.requireActive();
        StoredSnapshot snapshot =
                StoredSnapshot.store(body, snapshots, term.role().label(), term.epoch());
        JournalHead moved;
        try {
            moved = moveHead(end, snapshot);
        } catch (IllegalArgumentException e) { // thrown before anything was written
            discard(snapshot);
            throw e;
        } // After any other failure the head may refer to the snapshot. If not, it is deleted as an orphan.
        cleanUpInBackground(moved);
    }

    /**
     * Cleans up on another thread, so that neither a new leader nor the next snapshot waits. Deleting a snapshot
     * needs a write by the namespace leader, which may be this process.
     */
    private void cleanUpInBackground(JournalHead head) {
        new DaemonThreads(term.role().label() + "-cleanup")
                .newThread(() -> cleanup.cleanUp(head))
                .start();
    }

    /** Throws IllegalArgumentException only before anything is written. */
    private synchronized JournalHead moveHead(long end, StoredSnapshot snapshot) {
        JournalHead head = writer.head();
        if (end < head.first() || end > head.next()) {
            throw new IllegalArgumentException(
                    "No snapshot can end at " + end + " of " + head.first() + " to " + head.next() + ".");
        }
        writer.writeAlone(
                writer.planned().compacted(nonce(), end, snapshot),
                List.of(),
                new GuardOperations(session, directories, NO_GUARD));
        return writer.head();
    }

    private void discard(StoredSnapshot snapshot) {
        try {
            snapshot.discard(snapshots);
        } catch (RuntimeException e) {
            LOG.info("an unused snapshot could not be deleted: {}", e.toString());
        }
    }
}

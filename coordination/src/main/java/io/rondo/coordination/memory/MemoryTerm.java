package io.rondo.coordination.memory;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.CoordinationLimits;
import io.rondo.coordination.Role;
import io.rondo.coordination.StoredSnapshot;
import io.rondo.coordination.Term;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A term and its journal. Each write checks the role's epoch. Guarded by the service's monitor. */
final class MemoryTerm implements Term, Journal {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryTerm.class);
    /** Operations of an append besides those of its guard: the check of the epoch, the head and the entry. */
    private static final int OWN_OPERATIONS = 3;

    private final MemoryService service;
    private final MemoryCoordination session;
    private final MemoryCandidacy candidacy;
    private final Role role;
    private final long epoch;
    private final SnapshotStore snapshots;
    private boolean over;
    private boolean recovered;

    MemoryTerm(
            MemoryService service,
            MemoryCoordination session,
            MemoryCandidacy candidacy,
            Role role,
            long epoch,
            SnapshotStore snapshots) {
        this.service = service;
        this.session = session;
        this.candidacy = candidacy;
        this.role = role;
        this.epoch = epoch;
        this.snapshots = snapshots;
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public boolean mayDecide() {
        synchronized (service) {
            return !over && !session.suspended();
        }
    }

    @Override
    public boolean isOver() {
        synchronized (service) {
            return over;
        }
    }

    @Override
    public Journal journal() {
        return this;
    }

    @Override
    public void resign(String reason) {
        candidacy.requeue(this, reason);
    }

    void markOver(String reason) {
        over = true;
        LOG.debug("the {} term {} is over: {}", role.label(), epoch, reason);
    }

    private StoredJournal storedJournal() {
        return service.state(role).storedJournal;
    }

    private boolean fenced() {
        return over || service.state(role).epoch != epoch;
    }

    private RondoException deposed() {
        candidacy.requeue(this, "another leader has a later epoch");
        return RondoException.retryable(ErrorCode.NOT_LEADER, "");
    }

    private void requireRecovered() {
        if (!recovered) {
            throw new IllegalStateException("The journal must be recovered before it is used.");
        }
    }

    @Override
    public Recovered recover() {
        StoredSnapshot snapshot;
        List<byte[]> batches;
        synchronized (service) {
            recovered = true;
            snapshot = storedJournal().snapshot();
            batches = storedJournal().tail();
        }
        try {
            return new Recovered(snapshot.open(snapshots), batches);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.JOURNAL_UNREADABLE, "The leader's snapshot cannot be read: " + e, e);
        }
    }

    @Override
    public CompletableFuture<Outcome> append(byte[] batch, Guard guard) {
        CoordinationLimits.require("bytes of a batch", batch.length, CoordinationLimits.BATCH_BYTES);
        CompletableFuture<Outcome> done = new CompletableFuture<>();
        Runnable report;
        synchronized (service) {
            if (session.suspended() && !over) {
                session.defer(() -> write(batch.clone(), guard, done).run());
                return done;
            }
            report = write(batch.clone(), guard, done);
        }
        report.run();
        return done;
    }

    /** Writes a batch. Returns the step that reports the outcome. */
    private Runnable write(byte[] batch, Guard guard, CompletableFuture<Outcome> done) {
        boolean passed;
        try {
            if (fenced()) {
                throw deposed();
            }
            requireRecovered();
            CoordinationLimits.require(
                    "operations of a transaction",
                    OWN_OPERATIONS + guard.conditions().size(),
                    CoordinationLimits.TRANSACTION_OPERATIONS);
            CoordinationLimits.require(
                    "entries of a tail", storedJournal().tailLength() + 1L, CoordinationLimits.CHILDREN);
            CoordinationLimits.require(
                    "bytes of a transaction", batch.length + bytes(guard), CoordinationLimits.TRANSACTION_BYTES);
            passed = service.checkAndWrite(guard);
        } catch (RuntimeException e) {
            if (recovered && guard.conditions().isEmpty() && !over) { // the next append must not take this one's place
                resign("an append failed: " + e.getMessage());
            }
            return () -> done.completeExceptionally(e);
        }
        if (passed) {
            storedJournal().append(batch);
        }
        if (!session.losingReplies()) {
            return () -> done.complete(passed ? Outcome.DURABLE : Outcome.REFUSED);
        }
        session.defer(() -> {
            if (over) {
                done.completeExceptionally(RondoException.retryable(ErrorCode.NOT_LEADER, ""));
            } else {
                done.complete(passed ? Outcome.DURABLE : Outcome.REFUSED);
            }
        });
        return () -> {};
    }

    private static long bytes(Guard guard) {
        long bytes = 0;
        for (Guard.Condition condition : guard.conditions()) {
            bytes += condition instanceof Guard.Condition.WriteOnce once ? once.value().length : 0;
        }
        return bytes;
    }

    @Override
    public int tailLength() {
        synchronized (service) {
            requireRecovered();
            return storedJournal().tailLength();
        }
    }

    @Override
    public long end() {
        synchronized (service) {
            requireRecovered();
            return storedJournal().end();
        }
    }

    @Override
    public int level() {
        return FeatureLevels.SUPPORTED.newest();
    }

    @Override
    public boolean leaseHolds() {
        return mayDecide();
    }

    @Override
    public void compact(SnapshotContent body, long end) {
        StoredSnapshot snapshot = StoredSnapshot.store(body, snapshots, role.label(), epoch);
        StoredSnapshot previous;
        try {
            synchronized (service) {
                if (fenced()) {
                    throw deposed();
                }
                requireRecovered();
                previous = storedJournal().snapshot();
                storedJournal().compact(end, snapshot);
            }
        } catch (RuntimeException e) {
            snapshot.discard(snapshots);
            throw e;
        }
        previous.discard(snapshots);
    }
}

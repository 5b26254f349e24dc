package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.leader.Journal.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a journal's head in one transaction with everything that belongs to the move: {@code check(epoch),
 * setData(head, version), …, conditions}.
 *
 * <p>Several moves may be in flight, each for the version that the one before it makes. The invariants:
 *
 * <ol>
 *   <li>A move is written only directly after the move that it was planned on, and at most once, however its copies are
 *       lost, delayed or repeated. For it names the head's version, and no other move of this term is given the version
 *       of a pipelined one: if that cannot be written, the term ends.
 *   <li>A move that may be refused without ending the term has no other in flight beside it.
 *   <li>Moves are confirmed in order, and while the term lasts their outcome is always found out. If the reply of a
 *       write was lost, the head has moved. So the next try is refused at the head, before any condition is checked. The
 *       head then shows the nonce that all tries of this move share, or that of a later move, which by the first
 *       invariant proves this one.
 * </ol>
 *
 * <p>Used by one thread at a time, except for {@link #head}.
 */
final class JournalHeadWriter {
    private static final Logger LOG = LoggerFactory.getLogger(JournalHeadWriter.class);
    private static final int EPOCH = 0;
    private static final int HEAD = 1;

    private final ZooKeeperSession session;
    private final ZooKeeperTerm term;
    private final String path;
    private final GuardOperations noConditions;
    /** The oldest comes first. */
    private final Deque<Move> unconfirmed = new ArrayDeque<>();
    /** After the last confirmed move. */
    private volatile JournalHead head;

    private int version;

    /** @param acknowledged whether the first try is known to be written */
    private record Move(
            JournalHead head,
            CuratorOp entry,
            CompletableFuture<Boolean> acknowledged,
            CompletableFuture<Outcome> outcome) {}

    JournalHeadWriter(ZooKeeperSession session, ZooKeeperTerm term, GuardOperations noConditions) {
        this.noConditions = noConditions;
        this.session = session;
        this.term = term;
        this.path = ZooKeeperPaths.head(term.role());
    }

    /** Reads the current head. Creates it if this is the role's first term. */
    JournalHead load() throws Exception {
        session.ensure(path, JournalHead.WIRE.encode(JournalHead.EMPTY));
        Stat stat = new Stat();
        JournalHead present = JournalHead.WIRE.decode(session.readSynced(path, stat));
        head = present;
        version = stat.getVersion();
        return present;
    }

    JournalHead head() {
        JournalHead known = head;
        if (known == null) {
            throw new IllegalStateException("The journal must be recovered before it is used.");
        }
        return known;
    }

    /** The head after all moves that were sent, on which the next must be planned. */
    JournalHead planned() {
        return unconfirmed.isEmpty() ? head() : unconfirmed.getLast().head();
    }

    /** Sends a move without waiting for earlier ones. When the result completes, call {@link #confirmAnswered}. */
    CompletableFuture<?> pipeline(JournalHead next, CuratorOp entry, CompletableFuture<Outcome> outcome) {
        term.requireActive();
        FaultPoint.ENTRY_WRITING.reached();
        CompletableFuture<Void> written;
        try {
            written = session.send(operations(next, version + unconfirmed.size(), List.of(entry)));
        } catch (Exception e) { // its confirmation tries again, and reports what lasts
            written = CompletableFuture.failedFuture(e);
        }
        CompletableFuture<Boolean> acknowledged =
                written.thenRun(FaultPoint.ENTRY_WRITTEN::reached).handle((none, failure) -> failure == null);
        unconfirmed.add(new Move(next, entry, acknowledged, outcome));
        return acknowledged;
    }

    /** Completes the outcomes of pipelined moves, up to the first that still awaits its reply. */
    void confirmAnswered() {
        while (!unconfirmed.isEmpty() && unconfirmed.getFirst().acknowledged().isDone()) {
            confirmOldest();
        }
    }

    private void confirmOldest() {
        Move move = unconfirmed.getFirst();
        try {
            if (move.acknowledged().join()) {
                accept(move.head());
            } else {
                write(move.head(), List.of(move.entry()), noConditions);
            }
        } catch (RuntimeException | Error e) {
            term.end("an append failed: " + e.getMessage());
            unconfirmed.forEach(each -> each.outcome().completeExceptionally(e));
            unconfirmed.clear();
            return;
        }
        unconfirmed.removeFirst();
        move.outcome().complete(Outcome.DURABLE);
    }

    /** Waits for the moves in flight, and then for this one. */
    Outcome writeAlone(JournalHead next, List<CuratorOp> entryOperations, GuardOperations conditions) {
        while (!unconfirmed.isEmpty()) {
            confirmOldest();
        }
        return write(next, entryOperations, conditions);
    }

    private List<CuratorOp> operations(JournalHead next, int fromVersion, List<CuratorOp> entryOperations)
            throws Exception {
        List<CuratorOp> operations = new ArrayList<>();
        operations.add(term.check());
        operations.add(session.client()
                .transactionOp()
                .setData()
                .withVersion(fromVersion)
                .forPath(path, JournalHead.WIRE.encode(next)));
        operations.addAll(entryOperations);
        return operations;
    }

    private Outcome write(JournalHead next, List<CuratorOp> entryOperations, GuardOperations conditions) {
        while (true) {
            term.requireActive();
            try {
                List<CuratorOp> operations = operations(next, version, entryOperations);
                int before = operations.size();
                operations.addAll(conditions.operations());
                Outcome known = attempt(operations, before, next, conditions);
                if (known != null) {
                    return known;
                }
            } catch (RondoException e) {
                throw e;
            } catch (KeeperException e) {
                if (WriteOutcomes.provesNotWritten(e)) {
                    throw failed(e);
                }
                LOG.debug("the outcome of a write to {} is unknown until ZooKeeper is reachable", path, e);
                term.pause();
            } catch (Exception e) { // it may still be written, so its version cannot go to another move
                term.end("the outcome of a write is unknown: " + e);
                throw failed(e);
            }
        }
    }

    private static RondoException failed(Exception e) {
        return new RondoException(ErrorKind.RETRYABLE, "append-failed", "ZooKeeper refused a write: " + e, e);
    }

    private static void reached(GuardOperations conditions, FaultPoint deciding, FaultPoint otherwise) {
        (conditions.decidesJob() ? deciding : otherwise).reached();
    }

    /** Returns null if the write must be tried again. */
    private Outcome attempt(List<CuratorOp> operations, int before, JournalHead next, GuardOperations conditions)
            throws Exception {
        try {
            reached(conditions, FaultPoint.DECISION_WRITING, FaultPoint.ENTRY_WRITING);
            session.write(operations);
            reached(conditions, FaultPoint.DECISION_WRITTEN, FaultPoint.ENTRY_WRITTEN);
            accept(next);
            return Outcome.DURABLE;
        } catch (KeeperException e) {
            int refused = WriteOutcomes.refusedOperation(e);
            if (refused == EPOCH) {
                throw term.end("another leader has a later epoch");
            }
            if (refused >= before) {
                return conditions.refused(refused - before, e.code()) ? Outcome.REFUSED : null;
            }
            boolean moved = refused == HEAD && e.code() == KeeperException.Code.BADVERSION;
            if (!moved && WriteOutcomes.provesNotWritten(e)) {
                throw e; // for example, access or quota is missing: the next try would be refused too
            }
            return recognised(next) ? Outcome.DURABLE : null;
        }
    }

    /** Returns true if the head shows this write. If another process has moved the head, the term ends. */
    private boolean recognised(JournalHead next) throws Exception {
        Stat stat = new Stat();
        JournalHead present = JournalHead.WIRE.decode(session.readSynced(path, stat));
        boolean showsLater =
                unconfirmed.stream().anyMatch(move -> move.head().nonce().equals(present.nonce()));
        if (present.nonce().equals(next.nonce()) || showsLater) {
            accept(next);
            return true;
        }
        if (stat.getVersion() != version) {
            throw term.end("the journal's head was moved by another");
        }
        return false;
    }

    private void accept(JournalHead next) {
        version++;
        head = next;
    }
}

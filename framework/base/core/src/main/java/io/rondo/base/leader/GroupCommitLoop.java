package io.rondo.base.leader;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Mailbox.PendingCommand;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link LeaderLoop}. One thread owns the core and its state. While batches are being appended, the thread goes
 * on deciding; these decisions form the next batch, so many commands share one write of the journal (group commit).
 *
 * <p>The invariants, which make each reply true at the moment of its release:
 *
 * <ol>
 *   <li>The core's state is that of the settled batches, then those in flight, then the open one. The {@link Journal}
 *       holds the settled batches and a prefix of the entries in flight, so a successor sees no gap.
 *   <li>Batches are settled in order, each when all its entries are durable. A failed append ends the loop, and nothing
 *       is released after that.
 *   <li>A reply is released only when all changes that it could see are settled, and before any later change is. A
 *       reply could see every earlier decision, unless {@link Core#unchangedReads} shows otherwise.
 *   <li>A reply needs proof that no successor had begun when it was decided: a later append, which is fenced, or else
 *       the lease.
 *   <li>A snapshot holds the state at the end of one batch, and is stored only when that batch is settled.
 * </ol>
 *
 * <p>All records are applied before they are journaled. If the core cannot apply a record, the whole decision is
 * undone, its sender gets the failure, and the leader goes on.
 *
 * <p>A guarded decision is appended alone. It waits until no append is in flight. All later commands wait until it is
 * settled, because its records are undone if a condition does not hold.
 *
 * <p>A command in a client's session is decided at most once. Its outcome is journaled with its records, also if it
 * has none or is refused, unless the refusal is temporary. Later copies get that outcome: see {@link SessionTable}.
 */
public final class GroupCommitLoop<C, R, E> implements LeaderLoop<C> {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommitLoop.class);
    private static final Guard NO_GUARD = new Guard(List.of());
    /** The maximum number of decisions in a batch. It limits how long replies to reads wait. */
    private static final int MAX_DECISIONS = 1_024;

    /** The maximum number of batches in flight. */
    private static final int MAX_IN_FLIGHT = 4;

    /** After so many reads have passed the open batch, it is sent although more commands wait. */
    private static final int MAX_OVERTAKING_READS = 128;

    private final String name;
    private final Core<C, R, E> core;
    private final Journal journal;
    private final BatchFormat<R> format;
    private final Clock clock;
    private final Consumer<E> effects;
    private final Consumer<R> journaled;
    private final Consumer<RondoException> onEnd;
    private final Mailbox<C> mailbox = new Mailbox<>();
    private final Compaction compaction;
    private final SessionTable sessions;
    private final boolean hasSessions;
    private final int minOverlapping;
    private final StallDetector stallDetector;
    private final Thread thread;

    /** Commands that the core sent to itself. They precede all other commands. */
    private final Deque<FollowUp<C, E>> followUps = new ArrayDeque<>();

    private Batch<C, R, E> open = new Batch<>();
    /** The oldest comes first. */
    private final Deque<Batch<C, R, E>> inFlight = new ArrayDeque<>();
    /** The number of the first journal entry after the settled batches. */
    private long settledEnd;
    /** The {@link Core#unchangedReads} of the state that the settled batches lead to. */
    private Predicate<C> settledReads;
    /** A command whose decision is guarded. It is decided again when no append is in flight. */
    private PendingCommand<C> guardedCommand;

    /** The guarded decision that is being appended, if it belongs to a session; else null. */
    private GuardedOutcome<C> guardedOutcome;

    /** The sessions' time at the reading {@code recoveredNanos} of the clock. */
    private long recoveredTime;

    private long recoveredNanos;

    /** @param outcome holds only if the guard does */
    private record GuardedOutcome<C>(PendingCommand<C> pending, SessionRecord outcome, Object replyIfRefused) {}

    /** A command that the core sent to itself, and the effect that meant it. */
    private record FollowUp<C, E>(PendingCommand<C> pending, E effect) {}

    private GroupCommitLoop(LoopSpec<C, R, E> spec, LoopLimits limits, Executor background) {
        this.name = spec.name();
        this.core = spec.core();
        this.journal = spec.journal();
        this.format = new BatchFormat<>(spec.records(), journal.level());
        this.clock = spec.clock();
        this.effects = spec.effects();
        this.journaled = spec.journaled();
        this.onEnd = spec.onEnd();
        this.compaction = new Compaction(name, journal, clock, limits, background, mailbox::post);
        this.sessions = new SessionTable(limits);
        this.minOverlapping = limits.minOverlapping();
        this.hasSessions = journal.level() >= SessionTable.LEVEL;
        this.stallDetector = new StallDetector(name, clock, limits.stall());
        this.thread = new DaemonThreads(name).newVitalThread(this::run);
    }

    /** Recovers the state, hands out the effects to resume, and starts the loop. Blocks during recovery. */
    public static <C, R, E> GroupCommitLoop<C, R, E> start(LoopSpec<C, R, E> spec, LoopLimits limits) {
        GroupCommitLoop<C, R, E> loop = new GroupCommitLoop<>(spec, limits, background(spec.name()));
        loop.recover();
        loop.stallDetector.start(loop::stalled);
        loop.thread.start();
        return loop;
    }

    private static Executor background(String name) {
        return work -> new DaemonThreads(name + "-snapshot").newThread(work).start();
    }

    /**
     * Like {@link #start}, but without a thread and a stall detector. The caller calls {@link #runOnce} whenever
     * there may be work, and runs the tasks given to {@code background}. For simulations that control all timing.
     */
    public static <C, R, E> GroupCommitLoop<C, R, E> manual(
            LoopSpec<C, R, E> spec, LoopLimits limits, Executor background) {
        GroupCommitLoop<C, R, E> loop = new GroupCommitLoop<>(spec, limits, background);
        loop.recover();
        return loop;
    }

    /** Does one piece of work of a loop from {@link #manual}. Returns false if there is none. */
    public boolean runOnce() {
        try {
            return !mailbox.ended() && step();
        } catch (RuntimeException | Error e) {
            end(failed(e));
            return false;
        }
    }

    private void recover() {
        new Recovery<>(name, core, sessions, journal, format).run();
        settledEnd = journal.end();
        settledReads = core.unchangedReads();
        recoveredTime = sessions.time();
        recoveredNanos = clock.nanos();
        core.resume(clock.millis()).forEach(effects);
    }

    @Override
    public CompletableFuture<Object> submit(C command, BooleanSupplier gone) {
        return mailbox.submit(command, gone);
    }

    /**
     * Submits a command in a client's session. Without a stamp, or until the cluster has the feature level of
     * sessions, it is decided like any other.
     */
    public CompletableFuture<Object> submit(C command, RequestStamp stamp, BooleanSupplier gone) {
        return submit(command, null, stamp, gone);
    }

    /**
     * Makes a refusal from outside the core the outcome of a request, unless it has one. Completes like {@link
     * #submit}.
     */
    public CompletableFuture<Object> refuse(RondoException refusal, RequestStamp stamp, BooleanSupplier gone) {
        return stamp == null || !hasSessions
                ? CompletableFuture.failedFuture(refusal)
                : submit(null, refusal, stamp, gone);
    }

    private CompletableFuture<Object> submit(
            C command, RondoException refusal, RequestStamp stamp, BooleanSupplier gone) {
        Optional<RondoException> ticket = ticketFor(stamp);
        return ticket.isPresent()
                ? CompletableFuture.failedFuture(ticket.get())
                : mailbox.submit(new PendingCommand<>(command, gone, hasSessions ? stamp : null, refusal));
    }

    /** Returns RETRYABLE {@code no-session}, whose message is a ticket, if a request's session still needs one. */
    public Optional<RondoException> ticketFor(RequestStamp stamp) {
        return hasSessions && stamp != null && stamp.ticket() == RequestStamp.NO_TICKET
                ? Optional.of(RondoException.retryable(ErrorCode.NO_SESSION, Long.toString(sessions.ticket())))
                : Optional.empty();
    }

    private void run() {
        RondoException reason = Mailbox.over();
        try {
            while (!mailbox.ended()) {
                stallDetector.working();
                if (!step()) {
                    stallDetector.idle();
                    mailbox.await(accepting());
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("{} was interrupted", name, e);
        } catch (RuntimeException | Error e) {
            reason = failed(e);
        }
        end(reason);
    }

    private RondoException failed(Throwable cause) {
        LOG.error("{} ends: its core failed", name, cause);
        return coreFailed(cause);
    }

    private static RondoException coreFailed(Throwable cause) {
        return new RondoException(ErrorKind.INTERNAL, "core-failed", "The leader's core failed: " + cause, cause);
    }

    /** Does one piece of work. Returns false if there is none. */
    private boolean step() {
        Runnable loopStep = mailbox.pollStep();
        if (loopStep != null) {
            loopStep.run();
            return true;
        }
        if (allDurable() && compaction.due(core.wantsSnapshot())) {
            snapshot(state -> compaction.start(state, settledEnd));
            return true;
        }
        FollowUp<C, E> followUp = followUps.poll();
        if (followUp != null) {
            decide(followUp);
            return true;
        }
        if (open.overtakingReads >= MAX_OVERTAKING_READS && send()) {
            return true;
        }
        PendingCommand<C> pending = next();
        if (pending != null) {
            decideOrFail(pending);
            return true;
        }
        return send();
    }

    /** Returns true if all decisions are durable, so that the state equals that of the journal. */
    private boolean allDurable() {
        return inFlight.isEmpty() && open.isEmpty();
    }

    private boolean accepting() {
        boolean guarded = !inFlight.isEmpty() && inFlight.getLast().guard.isPresent() || open.guard.isPresent();
        return guardedCommand == null
                && !guarded
                && open.bytes < BatchFormat.MAX
                && open.replies.size() < MAX_DECISIONS;
    }

    private PendingCommand<C> next() {
        if (guardedCommand != null && allDurable()) {
            PendingCommand<C> pending = guardedCommand;
            guardedCommand = null;
            return pending;
        }
        return accepting() ? mailbox.pollCommand() : null;
    }

    /**
     * Ends the loop if the core cannot undo a failed decision. The sender gets the failure, so that it does not send
     * the command to the next leader.
     */
    private void decideOrFail(PendingCommand<C> pending) {
        try {
            decide(pending);
        } catch (RuntimeException | Error e) {
            mailbox.settle(pending.reply(), coreFailed(e));
            throw e;
        }
    }

    private void decide(PendingCommand<C> pending) {
        if (pending.stamp() != null && answerCopy(pending)) {
            return;
        }
        CommandResult<R, E> decision = decision(pending);
        if (decision.guard().isPresent() && !allDurable()) {
            guardedCommand = pending;
            return;
        }
        if (!isRead(pending, decision) || !answerEarly(pending, decision.reply())) {
            accept(pending, decision);
        } else if (!open.isEmpty()) {
            open.overtakingReads++;
        }
    }

    private boolean isRead(PendingCommand<C> pending, CommandResult<R, E> decision) {
        return pending.stamp() == null
                && decision.records().isEmpty()
                && decision.effects().isEmpty()
                && decision.guard().isEmpty()
                && !(decision.reply() instanceof RondoException);
    }

    /** Answers a read as soon as the last change that it saw is settled. Returns false if that may be in the open batch. */
    private boolean answerEarly(PendingCommand<C> read, Object value) {
        Batch.Reply reply = new Batch.Reply(read.reply(), value, null);
        if (settledReads.test(read.command())) {
            mailbox.settle(reply.future(), underLease(reply));
            return true;
        }
        for (Batch<C, R, E> batch : inFlight) {
            if (batch.laterReads.size() < MAX_DECISIONS && batch.unchangedReads.test(read.command())) {
                batch.laterReads.add(reply);
                return true;
            }
        }
        return false;
    }

    /** Answers a request that its session does not let run. Returns false if it is to be decided. */
    private boolean answerCopy(PendingCommand<C> pending) {
        Optional<KeptReply> earlier;
        try {
            earlier = sessions.earlier(pending.stamp());
        } catch (RondoException e) {
            answer(pending, e);
            return true;
        }
        earlier.ifPresent(kept -> answer(pending, kept.recall(core)));
        return earlier.isPresent();
    }

    private void decide(FollowUp<C, E> followUp) {
        CommandResult<R, E> decision = decision(followUp.pending());
        if (decision.guard().isPresent()) {
            accept(followUp.pending(), CommandResult.reply(null), List.of(followUp.effect()));
        } else {
            accept(followUp.pending(), decision);
        }
    }

    /** A refusal depends on the state like any other reply. So it is also released only when that state is durable. */
    private CommandResult<R, E> decision(PendingCommand<C> pending) {
        try {
            return pending.refusal() != null
                    ? CommandResult.reply(pending.refusal())
                    : core.decide(pending.command(), clock.millis());
        } catch (RondoException e) {
            return CommandResult.reply(e);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            return CommandResult.reply(failed(pending, e));
        }
    }

    private static RondoException failed(PendingCommand<?> pending, Throwable e) {
        Object subject = pending.refusal() != null ? pending.refusal() : pending.command();
        LOG.error("a command failed: {}", subject.getClass().getSimpleName(), e);
        return new RondoException(ErrorKind.INTERNAL, "command-failed", "The leader could not decide: " + e, e);
    }

    private void accept(PendingCommand<C> pending, CommandResult<R, E> decision) {
        if (decision.guard().isPresent()) {
            accept(pending, decision, decision.effects());
        } else {
            List<FollowUp<C, E>> commands = new ArrayList<>();
            List<E> external = new ArrayList<>();
            for (E effect : decision.effects()) {
                core.followUp(effect)
                        .ifPresentOrElse(
                                command -> commands.add(
                                        new FollowUp<>(new PendingCommand<>(command, () -> false), effect)),
                                () -> external.add(effect));
            }
            if (accept(pending, decision, external)) {
                followUps.addAll(commands);
            }
        }
    }

    /** Applies a decision and adds it to the open batch. Returns false if that failed; the sender gets the failure. */
    private boolean accept(PendingCommand<C> pending, CommandResult<R, E> decision, List<E> external) {
        boolean guarded = decision.guard().isPresent();
        byte[] encoded;
        SessionRecord outcome = null;
        try {
            encoded = format.encode(decision.records(), guarded);
            if (isOutcome(pending, decision.reply())) {
                outcome = outcome(pending.stamp(), decision.reply());
                encoded = BatchFormat.withOutcome(encoded, outcome, guarded);
            }
        } catch (RondoException e) {
            refuse(pending, e);
            return false;
        } catch (RuntimeException | OutOfMemoryError e) {
            refuse(pending, failed(pending, e));
            return false;
        }
        if ((guarded || encoded.length > 0) && compaction.full(entriesInFlight())) {
            refuse(
                    pending,
                    RondoException.retryable(
                            "journal-full",
                            "The leader's journal is full, as no snapshot could be stored. Running work goes on."));
            return false;
        }
        if (!apply(pending, decision.records())) {
            return false;
        }
        if (!guarded) {
            core.commit();
        }
        if (outcome != null && guarded) {
            guardedOutcome = new GuardedOutcome<>(pending, outcome, decision.replyIfRefused());
        } else if (outcome != null) {
            sessions.apply(outcome);
        }
        open.add(decision, external, encoded, pending.reply());
        return true;
    }

    private int entriesInFlight() {
        int entries = 0;
        for (Batch<C, R, E> batch : inFlight) {
            entries += batch.entries - batch.durableEntries;
        }
        return entries;
    }

    /** After a temporary refusal, the client sends the same request again. */
    private static boolean isOutcome(PendingCommand<?> pending, Object reply) {
        return pending.stamp() != null
                && !(reply instanceof RondoException refusal && refusal.kind() == ErrorKind.RETRYABLE);
    }

    private SessionRecord outcome(RequestStamp stamp, Object reply) {
        KeptReply kept = reply instanceof RondoException refusal ? KeptReply.of(refusal) : core.keep(reply);
        long now = recoveredTime + TimeUnit.NANOSECONDS.toMillis(clock.nanos() - recoveredNanos);
        return sessions.record(stamp, kept, now);
    }

    /**
     * Applies all records or none. Returns false if one cannot be applied; the sender gets the failure. An Error ends
     * the loop, as the undo may be incomplete.
     */
    private boolean apply(PendingCommand<C> pending, List<R> records) {
        try {
            records.forEach(core::apply);
            return true;
        } catch (RuntimeException e) {
            core.rollback();
            refuse(pending, e instanceof RondoException reason ? reason : failed(pending, e));
            return false;
        }
    }

    private void refuse(PendingCommand<C> pending, RondoException reason) {
        if (isOutcome(pending, reason)) {
            accept(pending, CommandResult.reply(reason), List.of());
        } else {
            answer(pending, reason);
        }
    }

    /** Replies without a record. */
    private void answer(PendingCommand<C> pending, Object reply) {
        open.add(CommandResult.reply(reply), List.of(), new byte[0], pending.reply());
    }

    /** Appends the open batch. Returns false if the batch is empty or must wait. */
    private boolean send() {
        if (open.isEmpty() || !inFlight.isEmpty() && !mayOverlap()) {
            return false;
        }
        Batch<C, R, E> batch = open;
        open = new Batch<>();
        if (!batch.writes()) {
            release(batch, this::underLease);
            return true;
        }
        inFlight.add(batch);
        batch.unchangedReads = core.unchangedReads();
        // Under load some decision is always in flight. The state now ends with this batch, so its snapshot can
        // replace the journal up to there. But the sessions lack a guarded outcome until it is durable.
        if (compaction.due(core.wantsSnapshot())
                && guardedOutcome == null
                && inFlight.stream().allMatch(sent -> sent.snapshot == null)) {
            snapshot(state -> batch.snapshot = state);
        }
        List<byte[]> entries = format.entries(batch.encoded);
        batch.entries = entries.size();
        entries.forEach(entry -> append(batch, entry));
        return true;
    }

    /**
     * Whether the open batch is worth an append beside those in flight. Each append has a fixed cost, so a batch must be
     * full, or have several changes and no fewer than the one before it. Otherwise a load would break up into appends of
     * one change.
     */
    private boolean mayOverlap() {
        return inFlight.size() < MAX_IN_FLIGHT
                && (open.bytes >= BatchFormat.MAX
                        || open.encoded.size()
                                >= Math.max(
                                        minOverlapping,
                                        inFlight.getLast().encoded.size()));
    }

    private void snapshot(Consumer<SnapshotContent> use) {
        SnapshotContent state;
        try {
            state = new PagedSnapshot(sessions.capture(), core.capture(), journal.level());
        } catch (RuntimeException e) {
            compaction.failed(e);
            return;
        }
        use.accept(state);
    }

    private void append(Batch<C, R, E> batch, byte[] entry) {
        journal.append(entry, batch.guard.orElse(NO_GUARD))
                .whenComplete((outcome, failure) -> mailbox.post(() -> {
                    if (failure != null) {
                        LOG.warn("{}: an append failed, so the term is over: {}", name, failure.toString());
                        end(Mailbox.over());
                    } else if (outcome == Journal.Outcome.DURABLE) {
                        entryDurable(batch);
                    } else {
                        settle(batch, false);
                    }
                }));
    }

    /** Acknowledgements may overtake each other. */
    private void entryDurable(Batch<C, R, E> batch) {
        batch.durableEntries++;
        while (!inFlight.isEmpty() && inFlight.getFirst().durableEntries == inFlight.getFirst().entries) {
            settle(inFlight.getFirst(), true);
        }
    }

    private void settle(Batch<C, R, E> batch, boolean durable) {
        boolean guarded = batch.guard.isPresent();
        if (!durable && !guarded) {
            throw new IllegalStateException("an append without conditions was refused");
        }
        inFlight.removeFirst();
        GuardedOutcome<C> ofSession = guardedOutcome;
        guardedOutcome = null;
        if (!durable) {
            core.rollback();
            if (ofSession != null) {
                accept(ofSession.pending(), CommandResult.reply(ofSession.replyIfRefused()), List.of());
            } else {
                batch.replies.forEach(reply -> mailbox.settle(reply.future(), reply.replyIfRefused()));
            }
            return;
        }
        if (ofSession != null) {
            sessions.apply(ofSession.outcome());
        }
        if (guarded) {
            core.commit();
        }
        settledEnd += batch.entries;
        settledReads = batch.unchangedReads;
        batch.records.forEach(journaled);
        if (batch.snapshot != null) {
            compaction.start(batch.snapshot, settledEnd);
        }
        release(batch, Batch.Reply::value);
        batch.laterReads.forEach(read -> mailbox.settle(read.future(), underLease(read)));
    }

    /** Everything that the read saw is durable. But if the lease is over, another leader may have changed it. */
    private Object underLease(Batch.Reply read) {
        return journal.leaseHolds()
                ? read.value()
                : RondoException.retryable(ErrorCode.SUSPENDED, "The leader waits for ZooKeeper.");
    }

    private void release(Batch<C, R, E> batch, Function<Batch.Reply, Object> answer) {
        if (!mailbox.ended()) { // after the end, the next leader runs the effects
            batch.effects.forEach(effects);
            batch.replies.forEach(reply -> mailbox.settle(reply.future(), answer.apply(reply)));
        }
    }

    private void stalled() {
        LOG.error("{} hangs, so its term ends", name);
        end(new RondoException(ErrorKind.INTERNAL, "loop-stalled", "The leader's loop hangs."));
        thread.interrupt();
    }

    private void end(RondoException reason) {
        if (mailbox.end()) {
            stallDetector.close();
            onEnd.accept(reason);
        }
    }

    /** Fails all waiting commands. A command whose batch is in flight may or may not take effect. */
    @Override
    public void close() {
        mailbox.end();
        stallDetector.close();
    }
}

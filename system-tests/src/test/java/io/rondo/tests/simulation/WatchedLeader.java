package io.rondo.tests.simulation;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Core;
import io.rondo.base.leader.GroupCommitLoop;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.KeptReply;
import io.rondo.base.leader.LoopLimits;
import io.rondo.base.leader.LoopSpec;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.Wire;
import io.rondo.testing.simulation.Simulation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * A role's successive leaders: the product's core in the product's loop, with a journal in memory. Each decision marks
 * its first record, so that the journal shows which copies of a request took effect, whatever sessions claim.
 */
final class WatchedLeader<C, R, E> {
    /** A guard with this epoch does not hold. */
    static final long STALE_EPOCH = 0;

    private static final LoopLimits LIMITS =
            new LoopLimits(25, 1_900, Duration.ofDays(1), Duration.ofSeconds(5), 6_000).overlappingEagerly();
    private static final int UNWATCHED = -1;

    private final Simulation simulation;
    private final Clock clock;
    private final int level;
    private final Cores<C, R, E> role;
    private final List<Runnable> whenDurable = new ArrayList<>();
    private final List<byte[]> entries = new ArrayList<>();
    private byte[] snapshot;
    private long firstEntry;
    private long epoch;

    /** Null between two terms. */
    private GroupCommitLoop<Copy<C>, Marked, E> loop;

    /**
     * @param changes whether a record changes what clients can see
     * @param changed is shown the core after each request that has changed it
     */
    record Cores<C, R, E>(
            LongFunction<Core<C, R, E>> byEpoch,
            Wire<R> records,
            Predicate<R> changes,
            BiConsumer<Core<C, R, E>, WatchedRequest> changed) {}

    /** @param request null for a command that is not watched */
    private record Copy<C>(C command, WatchedRequest request) {}

    /** @param decision an index of {@link #whenDurable}, or {@link #UNWATCHED} */
    private record Marked(int decision, byte[] content) {}

    WatchedLeader(Simulation simulation, Clock clock, int level, Cores<C, R, E> role) {
        this.simulation = simulation;
        this.clock = clock;
        this.level = level;
        this.role = role;
        lead();
    }

    private void lead() {
        epoch++;
        LoopSpec<Copy<C>, Marked, E> spec = new LoopSpec<>(
                "watched",
                new WatchedCore(role.byEpoch().apply(epoch)),
                new TermJournal(epoch),
                Wire.of(Marked.class),
                clock,
                effect -> {},
                reason -> {
                    throw new AssertionError("a leader has ended", reason);
                });
        loop = GroupCommitLoop.manual(spec, LIMITS, work -> simulation.between(1, 50, work));
    }

    /** Ends the term. Appends in flight that are not written yet are lost. */
    void fail() {
        if (loop != null) {
            loop.close();
            loop = null;
            simulation.between(20, 1_500, this::lead);
        }
    }

    long terms() {
        return epoch;
    }

    CompletableFuture<Object> submit(C command, WatchedRequest request, RequestStamp stamp) {
        if (loop == null) {
            return CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.NOT_LEADER, ""));
        }
        CompletableFuture<Object> reply = loop.submit(new Copy<>(command, request), stamp, () -> false);
        work();
        return reply;
    }

    private void work() {
        while (loop != null && loop.runOnce()) {
            // until there is no work left
        }
    }

    private final class WatchedCore implements Core<Copy<C>, Marked, E> {
        private final Core<C, R, E> core;
        private WatchedRequest changing;

        WatchedCore(Core<C, R, E> core) {
            this.core = core;
        }

        @Override
        public CommandResult<Marked, E> decide(Copy<C> copy, long now) {
            CommandResult<R, E> result;
            try {
                result = core.decide(copy.command(), now);
            } catch (RondoException e) {
                result = CommandResult.reply(e);
            }
            int decision = copy.request() == null ? UNWATCHED : watch(copy.request(), result);
            changing = decision == UNWATCHED ? null : copy.request();
            List<Marked> marked = new ArrayList<>();
            for (R record : result.records()) {
                marked.add(new Marked(
                        marked.isEmpty() ? decision : UNWATCHED, role.records().encode(record)));
            }
            return new CommandResult<>(
                    marked, result.effects(), result.reply(), result.guard(), result.replyIfRefused());
        }

        private int watch(WatchedRequest request, CommandResult<R, E> result) {
            if (result.records().stream().noneMatch(role.changes())) {
                request.changedNothing(result.reply());
                return UNWATCHED;
            }
            if (result.guard().filter(WatchedLeader::isStale).isPresent()) {
                request.changedNothing(result.replyIfRefused());
            }
            whenDurable.add(() -> request.tookEffect(result.reply()));
            return whenDurable.size() - 1;
        }

        @Override
        public void apply(Marked record) {
            core.apply(role.records().decode(record.content()));
        }

        @Override
        public void commit() {
            core.commit();
            if (changing != null) {
                role.changed().accept(core, changing);
            }
        }

        @Override
        public void rollback() {
            core.rollback();
        }

        @Override
        public void setAside(Marked record, String cause) {
            throw new AssertionError("a record cannot be recovered: " + cause);
        }

        @Override
        public Optional<Copy<C>> followUp(E effect) {
            return core.followUp(effect).map(command -> new Copy<>(command, null));
        }

        @Override
        public KeptReply keep(Object reply) {
            return core.keep(reply);
        }

        @Override
        public Object recall(byte[] reply) {
            return core.recall(reply);
        }

        @Override
        public Predicate<Copy<C>> unchangedReads() {
            Predicate<C> unchanged = core.unchangedReads();
            return copy -> unchanged.test(copy.command());
        }

        @Override
        public List<E> resume(long now) {
            return core.resume(now);
        }

        @Override
        public SnapshotPages capture() {
            return core.capture();
        }

        @Override
        public void restore(Iterator<byte[]> pages) {
            core.restore(pages);
        }

        @Override
        public void restoreUnpaged(byte[] whole) {
            core.restoreUnpaged(whole);
        }
    }

    private static boolean isStale(Guard guard) {
        return guard.conditions().stream()
                .anyMatch(condition -> condition instanceof Guard.Condition.EpochIs is && is.epoch() == STALE_EPOCH);
    }

    private final class TermJournal implements Journal {
        private final long term;
        private final Deque<Runnable> unwritten = new ArrayDeque<>();

        TermJournal(long term) {
            this.term = term;
        }

        @Override
        public Recovered recover() {
            return new Recovered(snapshot == null ? null : new ByteArrayInputStream(snapshot), List.copyOf(entries));
        }

        /** The term may end between the write and its acknowledgement. */
        @Override
        public CompletableFuture<Outcome> append(byte[] batch, Guard guard) {
            CompletableFuture<Outcome> done = new CompletableFuture<>();
            unwritten.add(() -> {
                if (leaseHolds()) {
                    Outcome outcome = isStale(guard) ? Outcome.REFUSED : write(batch);
                    simulation.between(1, 30, () -> {
                        done.complete(outcome);
                        work();
                    });
                }
            });
            simulation.between(1, 30, () -> unwritten.remove().run());
            return done;
        }

        private Outcome write(byte[] batch) {
            entries.add(batch);
            for (Marked record : JournalEntries.decode(Marked.class, batch)) {
                if (record.decision() != UNWATCHED) {
                    whenDurable.get(record.decision()).run();
                }
            }
            return Outcome.DURABLE;
        }

        @Override
        public int tailLength() {
            return entries.size();
        }

        @Override
        public long end() {
            return firstEntry + entries.size();
        }

        @Override
        public void compact(SnapshotContent content, long end) {
            if (!leaseHolds()) {
                return;
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try {
                content.writeTo(bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            snapshot = bytes.toByteArray();
            entries.subList(0, (int) (end - firstEntry)).clear();
            firstEntry = end;
        }

        @Override
        public int level() {
            return level;
        }

        @Override
        public boolean leaseHolds() {
            return term == epoch && loop != null;
        }
    }
}

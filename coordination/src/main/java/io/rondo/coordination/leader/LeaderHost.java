package io.rondo.coordination.leader;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.leader.GroupCommitLoop;
import io.rondo.base.leader.LoopLimits;
import io.rondo.base.leader.LoopSpec;
import io.rondo.base.lifecycle.BoundedExecutor;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.rpc.RpcHandler;
import io.rondo.base.time.Backoff;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a core while this process leads a role. Each term recovers a new core from the journal, and runs it in a
 * {@link GroupCommitLoop}. If the recovery fails, or the loop fails or hangs, other processes get their turn: this
 * one stands for election again only after a pause.
 *
 * @param <C> commands
 * @param <R> records
 * @param <E> effects
 */
public final class LeaderHost<C, R, E> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderHost.class);
    private static final int MAX_EFFECTS = 64;

    private final Coordination coordination;
    private final LeaderSpec<C, R, E> spec;
    private final Role role;
    private final LoopLimits limits;
    private final ExecutorService threads;

    /** A lookup of the leader does not queue here, since effects may wait for it. */
    private final Executor effectThreads;

    private final ScheduledExecutorService elections;
    private final Backoff.Streak backoff;
    private final LeaderMetrics metrics;
    private final CompletableFuture<Void> firstTerm = new CompletableFuture<>();
    private CompletableFuture<Optional<Coordination.LeaderHint>> lookUp =
            CompletableFuture.completedFuture(Optional.empty());

    private Coordination.Candidacy candidacy;
    private boolean closed;
    private volatile Leading<C, R, E> leading;
    /** Why this process could not lead when it was last elected; null if it could. */
    private volatile Failure failure;

    private record Failure(long epoch, RondoException reason) {}

    private record Leading<C, R, E>(Term term, GroupCommitLoop<C, R, E> loop) {}

    private LeaderHost(Coordination coordination, LeaderSpec<C, R, E> spec, LoopLimits limits) {
        this.coordination = coordination;
        this.spec = spec;
        this.role = spec.role();
        this.limits = limits;
        this.metrics = new LeaderMetrics(role, this::term);
        this.threads = Executors.newCachedThreadPool(new DaemonThreads(role.label() + "-effect"));
        this.effectThreads = new BoundedExecutor(threads, MAX_EFFECTS);
        this.elections = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(role.label() + "-candidacy"));
        this.backoff = new Backoff.Streak(spec.clock());
    }

    /** Stands for election. */
    public static <C, R, E> LeaderHost<C, R, E> start(Coordination coordination, LeaderSpec<C, R, E> spec) {
        return start(coordination, spec, LoopLimits.DEFAULTS);
    }

    static <C, R, E> LeaderHost<C, R, E> start(Coordination coordination, LeaderSpec<C, R, E> spec, LoopLimits limits) {
        LeaderHost<C, R, E> host = new LeaderHost<>(coordination, spec, limits);
        host.join();
        return host;
    }

    private synchronized void join() {
        if (!closed) {
            candidacy = coordination.campaign(role, spec.advertised(), spec.snapshots(), new TermHandler());
        }
    }

    private synchronized void leave() {
        if (!closed) {
            candidacy.close();
        }
    }

    /** Handles the terms of one candidacy, which ends at the first failure. */
    private final class TermHandler implements Coordination.TermListener {
        private final AtomicBoolean failed = new AtomicBoolean();

        @Override
        public void granted(Term term) {
            if (failed.get()) {
                Failure known = failure;
                if (known != null) {
                    failure = new Failure(term.epoch(), known.reason());
                }
                return; // the candidacy is being withdrawn
            }
            // Effects may submit commands, so resumed effects wait until the loop takes commands.
            CompletableFuture<Void> serving = new CompletableFuture<>();
            try {
                FaultPoint.TERM_BEGUN.reached();
                GroupCommitLoop<C, R, E> loop = GroupCommitLoop.start(
                        new LoopSpec<>(
                                role.label(),
                                spec.cores().apply(term),
                                metrics.elected(term),
                                spec.records(),
                                spec.clock(),
                                effect -> serving.thenRun(() -> run(term, effect)),
                                reason -> loopEnded(term, reason),
                                spec.journaled()),
                        limits);
                FaultPoint.STATE_RECOVERED.reached();
                failure = null;
                leading = new Leading<>(term, loop);
                serving.complete(null);
                firstTerm.complete(null);
            } catch (RuntimeException | Error e) {
                // Any failure ends the term: a leader without a loop would keep others from leading.
                if (term.isOver()) {
                    LOG.info("the {} term {} ended while its state was recovered", role.title(), term.epoch());
                    return;
                }
                LOG.error("the {} cannot recover its state", role.title(), e);
                failure = new Failure(
                        term.epoch(), new RondoException(ErrorKind.RETRYABLE, ErrorCode.VIEW_UNREADABLE, reason(e), e));
                fail(term, "recovery failed: " + e);
            }
        }

        private static String reason(Throwable e) {
            return e instanceof RondoException known ? known.getMessage() : e.toString();
        }

        private void loopEnded(Term term, RondoException reason) {
            if (!term.isOver()) { // otherwise the loop ended because of the term
                fail(term, "its loop ended: " + reason.getMessage());
            }
        }

        /**
         * Lets other processes lead, and stands for election again after a pause, as an immediate retry would
         * probably fail too.
         */
        private void fail(Term term, String reason) {
            boolean first = failed.compareAndSet(false, true);
            term.resign(reason);
            if (first) {
                try {
                    elections.execute(() -> {
                        leave();
                        elections.schedule(LeaderHost.this::join, backoff.nextMillis(), TimeUnit.MILLISECONDS);
                    });
                } catch (RejectedExecutionException e) {
                    LOG.debug("the {} is closed", role, e);
                }
            }
        }

        @Override
        public void ended(Term term) {
            Leading<C, R, E> before = leading;
            if (before != null && before.term() == term) {
                leading = null;
                before.loop().close();
            }
        }
    }

    /** Starts an effect only while its term lasts. Afterwards the next leader runs it. */
    private void run(Term term, E effect) {
        try {
            effectThreads.execute(() -> {
                if (!term.isOver()) {
                    attempt(term, effect);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("{} is closed and does not run {}", role.title(), effect, e);
        }
    }

    private void attempt(Term term, E effect) {
        try {
            spec.effects().accept(term, effect);
        } catch (RuntimeException e) {
            LOG.warn("{}: an effect failed: {}", role.title(), effect, e);
        }
    }

    /**
     * Submits a command. The reply comes when everything that it depends on is durable.
     *
     * <p>Fails with RETRYABLE {@code not-leader} if this process does not lead; the message is the leader's
     * advertised address, or empty. Fails with {@code view-unreadable} and the reason if this process was elected
     * last but could not recover its state. Fails with {@code suspended} while the lease is in doubt.
     */
    public CompletableFuture<Object> submit(C command) {
        return submit(command, () -> false);
    }

    /** Like {@link #submit(Object)}, for a caller that may give up: see {@link io.rondo.base.leader.LeaderLoop}. */
    public CompletableFuture<Object> submit(C command, BooleanSupplier gone) {
        return withLoop(loop -> loop.submit(command, gone));
    }

    /** The same for a change, of which at most one copy is decided if it has a stamp. */
    public CompletableFuture<Object> submit(C command, RequestStamp stamp, BooleanSupplier gone) {
        return withLoop(loop -> loop.submit(command, stamp, gone));
    }

    /** Throws the ticket that a request's session still needs, so that the request is checked and logged only once. */
    public void requireTicket(RequestStamp stamp) {
        Leading<C, R, E> now = leading;
        Optional<RondoException> ticket =
                now == null ? Optional.empty() : now.loop().ticketFor(stamp);
        if (ticket.isPresent() && now.term().mayDecide()) {
            throw ticket.get();
        }
    }

    /** Serves a change whose handler may refuse it before the core. Such a refusal becomes its outcome too. */
    public <Q, A> CompletableFuture<A> inSession(RpcHandler<Q, A> handler, Q request, Caller caller, Class<A> reply) {
        requireTicket(caller.stamp());
        return CompletableFuture.completedFuture(request)
                .thenCompose(same -> handler.handle(request, caller))
                .exceptionallyCompose(failure -> {
                    RondoException refusal = RpcFailures.toRondoException(failure);
                    return caller.stamp() == null || refusal.kind() == ErrorKind.RETRYABLE
                            ? CompletableFuture.failedFuture(refusal)
                            : withLoop(loop -> loop.refuse(refusal, caller.stamp(), caller.gone()))
                                    .thenApply(reply::cast);
                });
    }

    private CompletableFuture<Object> withLoop(Function<GroupCommitLoop<C, R, E>, CompletableFuture<Object>> use) {
        Leading<C, R, E> now = leading;
        if (now == null) {
            return notLeader();
        }
        if (!now.term().mayDecide()) {
            return CompletableFuture.failedFuture(
                    RondoException.retryable(ErrorCode.SUSPENDED, "The " + role.label() + " waits for ZooKeeper."));
        }
        return use.apply(now.loop());
    }

    /**
     * Fails with the address of the leader. Callers are not blocked by the lookup, as ZooKeeper may be slow or
     * unreachable.
     */
    private CompletableFuture<Object> notLeader() {
        CompletableFuture<Object> reply = new CompletableFuture<>();
        lookUpLeader().thenAccept(last -> reply.completeExceptionally(refusal(last)));
        return reply;
    }

    /** Runs one lookup at a time. All callers meanwhile get its result. */
    private synchronized CompletableFuture<Optional<Coordination.LeaderHint>> lookUpLeader() {
        if (lookUp.isDone()) {
            try {
                lookUp = CompletableFuture.supplyAsync(() -> coordination.leader(role), threads)
                        .exceptionally(failed -> Optional.empty());
            } catch (RejectedExecutionException e) {
                LOG.debug("the {} is closed", role, e);
            }
        }
        return lookUp;
    }

    private RondoException refusal(Optional<Coordination.LeaderHint> last) {
        Failure known = failure;
        if (known != null && last.isPresent() && last.get().epoch() <= known.epoch()) {
            return known.reason();
        }
        return RondoException.retryable(
                ErrorCode.NOT_LEADER,
                last.map(Coordination.LeaderHint::advertised).orElse(""));
    }

    /**
     * The parts that tell of the elections, the journal and the session.
     *
     * @param state is read only while this process leads, so that sums over a cluster count it once
     */
    public List<Monitored> monitored(Monitored state) {
        Monitored whileLeading = out -> {
            if (term().filter(Term::mayDecide).isPresent()) {
                state.read(out);
            }
        };
        return Stream.concat(Stream.of(metrics, whileLeading), coordination.monitored().stream())
                .toList();
    }

    /** Completes when this process takes commands for the first time, which may be never. */
    public CompletableFuture<Void> firstTerm() {
        return firstTerm.copy();
    }

    public Optional<Term> term() {
        return Optional.ofNullable(leading).map(Leading::term);
    }

    @Override
    public void close() {
        Coordination.Candidacy last;
        synchronized (this) {
            closed = true;
            last = candidacy;
        }
        elections.shutdownNow();
        last.close();
        Leading<C, R, E> before = leading;
        leading = null;
        if (before != null) {
            before.loop().close();
        }
        threads.shutdownNow();
    }
}

package io.rondo.tests.simulation;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Core;
import io.rondo.base.leader.GroupCommitLoop;
import io.rondo.base.leader.LoopLimits;
import io.rondo.base.leader.LoopSpec;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Runs a core in the product's own loop while its process leads. It models {@code LeaderHost} without threads: a term
 * recovers the state before it serves, effects start only during their term, and a leader whose loop ends resigns.
 */
final class Leadership<C, R, E> implements Coordination.TermListener {
    private static final LoopLimits LIMITS =
            new LoopLimits(20, 1_900, Duration.ofSeconds(15), Duration.ofSeconds(12), 8_000).overlappingEagerly();
    private static final int MAX_RECOVERY_MILLIS = 60;
    private static final int MAX_EFFECT_MILLIS = 4;

    private final SimulatedDaemon owner;
    private final SimulatedSession session;
    private final Role role;
    private final Function<Term, Core<C, R, E>> cores;
    private final Wire<R> records;
    private final BiConsumer<Term, E> effects;
    private Term term;
    private GroupCommitLoop<C, R, E> loop;
    private boolean turning;

    Leadership(
            SimulatedDaemon owner,
            SimulatedSession session,
            Role role,
            Function<Term, Core<C, R, E>> cores,
            Wire<R> records,
            BiConsumer<Term, E> effects) {
        this.owner = owner;
        this.session = session;
        this.role = role;
        this.cores = cores;
        this.records = records;
        this.effects = effects;
        session.campaign(role, owner.world.snapshots, this);
    }

    @Override
    public void granted(Term begun) {
        owner.between(1, MAX_RECOVERY_MILLIS, () -> {
            if (!begun.isOver()) {
                lead(begun);
            }
        });
    }

    private void lead(Term begun) {
        Core<C, R, E> core = cores.apply(begun);
        try {
            loop = GroupCommitLoop.manual(
                    new LoopSpec<>(
                            role.label(),
                            core,
                            begun.journal(),
                            records,
                            owner.clock,
                            effect -> owner.between(1, MAX_EFFECT_MILLIS, () -> run(begun, effect)),
                            reason -> loopEnded(begun, reason)),
                    LIMITS,
                    work -> owner.between(1, MAX_RECOVERY_MILLIS, () -> {
                        work.run();
                        turnSoon();
                    }));
        } catch (RuntimeException e) {
            throw new AssertionError(owner + " cannot recover the view of term " + begun.epoch(), e);
        }
        term = begun;
        ((RemoteJournal) begun.journal()).whenAnswered(this::turnSoon);
        owner.world.invariants.recovered(begun, core);
    }

    private void run(Term of, E effect) {
        if (!of.isOver()) {
            effects.accept(of, effect);
        }
    }

    private void loopEnded(Term of, RondoException reason) {
        if (reason.code().equals("core-failed")) {
            throw SimulationInvariants.violated("the " + role.label() + "'s core failed", reason);
        }
        of.resign(reason.getMessage());
    }

    @Override
    public void ended(Term of) {
        if (term == of) {
            term = null;
            loop.close();
        }
    }

    /** Whether the process believes that it leads. */
    boolean leads() {
        return term != null;
    }

    Optional<Term> term() {
        return Optional.ofNullable(term);
    }

    CompletableFuture<Object> submit(C command) {
        return submit(command, null);
    }

    CompletableFuture<Object> submit(C command, RequestStamp stamp) {
        if (term == null) {
            String hint = session.leader(role).orElse("");
            return CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.NOT_LEADER, hint));
        }
        if (!term.mayDecide()) {
            return CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.SUSPENDED, role.label()));
        }
        CompletableFuture<Object> reply = loop.submit(command, stamp, () -> false);
        turnSoon();
        return reply;
    }

    /** Submits a command. The reply is there at once if no record has to become durable. */
    CompletableFuture<Object> submitNow(C command) {
        CompletableFuture<Object> reply = submit(command);
        if (term != null) {
            turn();
        }
        return reply;
    }

    private void turnSoon() {
        if (!turning) {
            turning = true;
            owner.after(0, () -> {
                turning = false;
                turn();
            });
        }
    }

    private void turn() {
        while (loop.runOnce()) {
            // until there is no work left
        }
    }
}

package io.rondo.base.leader;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.RequestStamp;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The queue of the loop's thread: first the loop's own steps, then commands in order of arrival. It knows all open
 * replies, so that an end settles every one, even if its batch is in flight or the loop hangs.
 */
final class Mailbox<C> {
    /**
     * A command and its open reply.
     *
     * @param gone whether the caller no longer waits for the reply
     * @param stamp null outside a session
     * @param refusal null unless the request was refused before it became a command; then it has none
     */
    record PendingCommand<C>(
            C command,
            CompletableFuture<Object> reply,
            BooleanSupplier gone,
            RequestStamp stamp,
            RondoException refusal) {
        PendingCommand(C command, BooleanSupplier gone, RequestStamp stamp, RondoException refusal) {
            this(command, new CompletableFuture<>(), gone, stamp, refusal);
        }

        PendingCommand(C command, BooleanSupplier gone) {
            this(command, gone, null, null);
        }
    }

    /** The maximum number of waiting commands. Further ones are refused, and their callers try again. */
    static final int MAX_COMMANDS = 100_000;

    private static final int MIN_TO_SWEEP = 1_000;

    private final Deque<Runnable> steps = new ArrayDeque<>();
    private final Deque<PendingCommand<C>> commands = new ArrayDeque<>();
    private final Set<CompletableFuture<Object>> openReplies = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean ended;
    /** Commands received since abandoned ones were last removed, including refused ones. */
    private int unswept;

    /** Returns the failure of commands that were undecided, or whose outcome was unknown, when the loop ended. */
    static RondoException over() {
        return RondoException.retryable(ErrorCode.NOT_LEADER, "");
    }

    CompletableFuture<Object> submit(C command, BooleanSupplier gone) {
        return submit(new PendingCommand<>(command, gone));
    }

    CompletableFuture<Object> submit(PendingCommand<C> pending) {
        CompletableFuture<Object> reply = pending.reply();
        synchronized (this) {
            if (++unswept >= MIN_TO_SWEEP && unswept > commands.size() / 2) {
                commands.removeIf(this::isAbandoned); // abandoned commands would pile up while nothing is decided
                unswept = 0;
            }
            if (commands.size() >= MAX_COMMANDS) {
                reply.completeExceptionally(RondoException.retryable(
                        "busy", "The leader has " + MAX_COMMANDS + " requests to answer before this one."));
                return reply;
            }
            if (!ended) {
                commands.add(pending);
                openReplies.add(reply);
                notifyAll();
                return reply;
            }
        }
        reply.completeExceptionally(over());
        return reply;
    }

    synchronized void post(Runnable step) {
        if (!ended) {
            steps.add(step);
            notifyAll();
        }
    }

    synchronized Runnable pollStep() {
        return steps.poll();
    }

    /**
     * Returns the next command whose caller still waits. Drops abandoned commands undecided, as their callers may
     * have sent them again.
     */
    synchronized PendingCommand<C> pollCommand() {
        PendingCommand<C> next = commands.poll();
        while (next != null && isAbandoned(next)) {
            next = commands.poll();
        }
        return next;
    }

    /** Returns true, and settles the reply, if the caller no longer waits. */
    private boolean isAbandoned(PendingCommand<C> pending) {
        if (!pending.gone().getAsBoolean()) {
            return false;
        }
        openReplies.remove(pending.reply());
        pending.reply().completeExceptionally(RondoException.retryable("caller-gone", "The caller no longer waits."));
        return true;
    }

    /** Waits for a step, for a command if {@code commandsToo} is set, or for the end. */
    synchronized void await(boolean commandsToo) throws InterruptedException {
        while (!ended && steps.isEmpty() && !(commandsToo && !commands.isEmpty())) {
            wait();
        }
    }

    /** Completes a reply; if the value is a RondoException, exceptionally. Does nothing after the end. */
    void settle(CompletableFuture<Object> reply, Object value) {
        synchronized (this) {
            if (!openReplies.remove(reply)) {
                return;
            }
        }
        if (value instanceof RondoException refusal) {
            reply.completeExceptionally(refusal);
        } else {
            reply.complete(value);
        }
    }

    synchronized boolean ended() {
        return ended;
    }

    /** Accepts nothing more, and fails all open replies. Returns true the first time. */
    boolean end() {
        List<CompletableFuture<Object>> failing;
        synchronized (this) {
            if (ended) {
                return false;
            }
            ended = true;
            failing = List.copyOf(openReplies);
            openReplies.clear();
            commands.clear();
            steps.clear();
            notifyAll();
        }
        failing.forEach(reply -> reply.completeExceptionally(over()));
        return true;
    }
}

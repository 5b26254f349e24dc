package io.rondo.tests.simulation;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.ClientSessions;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.testing.simulation.Simulation;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Calls a leader in the product's sessions, over a network that loses and repeats messages, and holds some of them
 * back for many times the life of a session.
 */
final class CopyingClient<C> {
    static final int MAX_STALL_MILLIS = 40_000;

    private static final int UNRELIABLE = 8;
    private static final int TRY_MILLIS = 500;
    private static final int TIMEOUT_MILLIS = 7_000;

    private final Simulation simulation;
    private final WatchedLeader<C, ?, ?> leader;
    private final ClientSessions sessions;
    private final Consumer<WatchedRequest> lateCopies;

    /** @param lateCopies is told of each copy that arrives when its client no longer waits */
    CopyingClient(
            Simulation simulation,
            WatchedLeader<C, ?, ?> leader,
            ClientSessions sessions,
            Consumer<WatchedRequest> lateCopies) {
        this.simulation = simulation;
        this.leader = leader;
        this.sessions = sessions;
        this.lateCopies = lateCopies;
    }

    /** Repeats temporary failures until a timeout. {@code then} gets the reply or the RondoException. */
    void call(C command, WatchedRequest request, Consumer<Object> then) {
        ClientSessions.Change change = sessions.begin();
        attempt(command, request, change, simulation.now() + TIMEOUT_MILLIS, outcome -> {
            change.close();
            request.told(outcome);
            then.accept(outcome);
        });
    }

    private void attempt(
            C command, WatchedRequest request, ClientSessions.Change change, long until, Consumer<Object> then) {
        change.send(stamp -> send(command, request, stamp)).whenComplete((reply, thrown) -> {
            RondoException failure = thrown == null ? null : RpcFailures.toRondoException(thrown);
            boolean again = failure != null
                    && failure.kind() == ErrorKind.RETRYABLE
                    && !failure.is(ErrorCode.OUTCOME_UNKNOWN)
                    && simulation.now() < until;
            // As events of their own, since the future would swallow an exception.
            if (again) {
                simulation.between(20, 200, () -> attempt(command, request, change, until, then));
            } else {
                simulation.after(0, () -> then.accept(failure == null ? reply : failure));
            }
        });
    }

    private CompletableFuture<Object> send(C command, WatchedRequest request, RequestStamp stamp) {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        simulation.after(TRY_MILLIS, () -> {
            if (!answer.isDone()) {
                answer.completeExceptionally(RondoException.retryable(ErrorCode.DEADLINE_EXCEEDED, "No answer."));
            }
        });
        Runnable arrival = () -> {
            if (request.isOver()) {
                lateCopies.accept(request);
            }
            leader.submit(command, request, stamp).whenComplete((reply, failure) -> reply(answer, reply, failure));
        };
        simulation.after(simulation.onceIn(UNRELIABLE) ? stall() : 1 + simulation.below(10), arrival);
        if (simulation.onceIn(UNRELIABLE)) {
            simulation.after(stall(), arrival);
        }
        return answer;
    }

    private int stall() {
        return simulation.below(1 + (MAX_STALL_MILLIS >> simulation.below(8)));
    }

    private void reply(CompletableFuture<Object> answer, Object reply, Throwable failure) {
        if (!simulation.onceIn(UNRELIABLE)) {
            simulation.between(1, 10, () -> {
                if (failure == null) {
                    answer.complete(reply);
                } else {
                    answer.completeExceptionally(failure);
                }
            });
        }
    }
}

package io.rondo.tests.simulation;

import static io.rondo.tests.simulation.SimulatedFailures.watched;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.ClientSessions;
import io.rondo.base.rpc.RequestStamp;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls the leader among some daemons. It models {@code JobMasterClient} and {@code NamespaceClient}: follows
 * redirections, otherwise tries one daemon after the other, and repeats temporary failures until a timeout.
 */
final class SimulatedLeaderClient<D extends SimulatedDaemon> {
    private static final int CALL_MILLIS = 10_000;
    private static final int MIN_PAUSE = 40;
    private static final int MAX_PAUSE = 500;
    private static final Duration MAX_IDLE = Duration.ofSeconds(6);

    private final SimulatedDaemon caller;
    private final List<D> candidates;
    private final ClientSessions sessions;
    private D leader;
    private int next;

    SimulatedLeaderClient(SimulatedDaemon caller, List<D> candidates) {
        this.caller = caller;
        this.candidates = candidates;
        this.sessions = new ClientSessions(caller.clock, MAX_IDLE, () -> new UUID(0, caller.world.nextNonce()));
    }

    /** Returns the leader's reply or refusal, or RETRYABLE {@code no-cluster}. */
    <A> CompletableFuture<A> call(int timeoutMillis, Function<D, CompletableFuture<A>> service) {
        return repeat(timeoutMillis, asked -> once(asked, () -> service.apply(asked)));
    }

    /** The same in a session, which may also end in RETRYABLE {@code outcome-unknown}. */
    <A> CompletableFuture<A> change(int timeoutMillis, BiFunction<D, RequestStamp, CompletableFuture<A>> service) {
        ClientSessions.Change change = sessions.begin();
        CompletableFuture<A> answer =
                repeat(timeoutMillis, asked -> change.send(stamp -> once(asked, () -> service.apply(asked, stamp))));
        return answer.whenComplete((reply, failure) -> change.close());
    }

    private <A> CompletableFuture<A> once(D asked, Supplier<CompletableFuture<A>> service) {
        return caller.world.network.call(caller, asked, CALL_MILLIS, service);
    }

    private <A> CompletableFuture<A> repeat(int timeoutMillis, Function<D, CompletableFuture<A>> call) {
        CompletableFuture<A> answer = new CompletableFuture<>();
        attempt(answer, caller.simulation.now() + timeoutMillis, MIN_PAUSE, call);
        return answer;
    }

    private <A> void attempt(
            CompletableFuture<A> answer, long until, int pause, Function<D, CompletableFuture<A>> call) {
        D asked = leader != null ? leader : candidates.get(next++ % candidates.size());
        call.apply(asked).whenComplete(watched((value, failure) -> {
            if (failure == null) {
                leader = asked;
                answer.complete(value);
                return;
            }
            RondoException reason = SimulatedFailures.of(failure);
            if (!SimulatedFailures.passing(reason) || reason.is(ErrorCode.OUTCOME_UNKNOWN)) {
                leader = asked;
                answer.completeExceptionally(reason);
                return;
            }
            redirect(asked, reason);
            if (caller.simulation.now() > until) {
                answer.completeExceptionally(RondoException.retryable(ErrorCode.NO_CLUSTER, reason.getMessage()));
            } else {
                caller.after(pause, () -> attempt(answer, until, Math.min(MAX_PAUSE, 2 * pause), call));
            }
        }));
    }

    private void redirect(D asked, RondoException reason) {
        D told = reason.is(ErrorCode.NOT_LEADER)
                ? candidates.stream()
                        .filter(each -> each.name.equals(reason.getMessage()))
                        .findFirst()
                        .orElse(null)
                : null;
        leader = told == asked ? null : told;
    }
}

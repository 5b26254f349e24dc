package io.rondo.base.rpc;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Asks peers of which any will do. The next one is asked as soon as the one before has failed, or has been silent for a
 * quarter of a second. So a frozen peer costs little time, and as a rule only one connection is made.
 */
public final class FirstAnswer<A> {
    private static final long HEAD_START_MILLIS = 250;

    private final List<Address> peers;
    private final Function<Address, CompletableFuture<A>> question;
    private final CompletableFuture<A> answer = new CompletableFuture<>();
    private int failures;
    private RondoException clearest;

    private FirstAnswer(List<Address> peers, Function<Address, CompletableFuture<A>> question) {
        this.peers = List.copyOf(peers);
        this.question = question;
    }

    /**
     * Returns the first reply, or if all peers fail, the failure that says most. Cancelling it asks no further peer.
     *
     * @param question must not block, must have a deadline, and must do no harm if several peers get it
     */
    public static <A> CompletableFuture<A> of(List<Address> peers, Function<Address, CompletableFuture<A>> question) {
        if (peers.isEmpty()) {
            return CompletableFuture.failedFuture(
                    RondoException.retryable(ErrorCode.UNREACHABLE, "No daemon is known that could be asked."));
        }
        FirstAnswer<A> first = new FirstAnswer<>(peers, question);
        first.ask(0);
        return first.answer;
    }

    private void ask(int index) {
        if (answer.isDone()) {
            return;
        }
        CompletableFuture<Boolean> ended = CompletableFuture.completedFuture(peers.get(index))
                .thenCompose(question)
                .handle((reply, failure) -> failure == null ? answer.complete(reply) : failed(failure));
        if (index + 1 < peers.size()) {
            // A copy times out, since a stage that is complete would no longer handle a late reply.
            ended.copy()
                    .completeOnTimeout(false, HEAD_START_MILLIS, TimeUnit.MILLISECONDS)
                    .thenRun(() -> ask(index + 1));
        }
    }

    private synchronized boolean failed(Throwable thrown) {
        if (thrown.getCause() instanceof LinkageError broken) { // this process cannot ask anybody
            return answer.completeExceptionally(broken);
        }
        RondoException failure = RpcFailures.toRondoException(thrown);
        if (clearest == null || clarity(failure) > clarity(clearest)) {
            clearest = failure;
        }
        return ++failures == peers.size() && answer.completeExceptionally(clearest);
    }

    private static int clarity(RondoException failure) {
        if (failure.is(ErrorCode.DEADLINE_EXCEEDED)) {
            return 0;
        }
        if (failure.is(ErrorCode.UNREACHABLE)) {
            return 1;
        }
        return failure.kind() == ErrorKind.RETRYABLE ? 2 : 3;
    }
}

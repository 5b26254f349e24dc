package io.rondo.base.rpc;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Calls one peer. Thread-safe. Cheap to create, as clients share the network's connections. */
public interface RpcClient {
    /**
     * Calls once, without a retry. Fails with a {@link RondoException}: the server's own, or RETRYABLE {@code
     * unreachable} (the request was not sent, or its outcome is unknown) or {@code deadline-exceeded}.
     */
    <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Duration deadline);

    /**
     * Like {@link #call}, but waits for the reply, and throws the failure. It wakes fewer threads than waiting for
     * the future.
     */
    default <Q, A> A await(RpcMethod<Q, A> method, Q request, Duration deadline) {
        return result(call(method, request, deadline));
    }

    /**
     * Calls once within a session: the handler finds the stamp in its {@link Caller}. A client that wraps another must
     * pass it on. By default it is dropped, as by a version without sessions.
     */
    default <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Duration deadline, RequestStamp stamp) {
        return call(method, request, deadline);
    }

    default <Q, A> A await(RpcMethod<Q, A> method, Q request, Duration deadline, RequestStamp stamp) {
        return result(call(method, request, deadline, stamp));
    }

    /** Waits for a call. Returns its reply or throws its failure. */
    static <A> A result(CompletableFuture<A> call) {
        try {
            return call.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RondoException known
                    ? known
                    : new RondoException(ErrorKind.INTERNAL, "internal", String.valueOf(e.getCause()), e.getCause());
        }
    }
}

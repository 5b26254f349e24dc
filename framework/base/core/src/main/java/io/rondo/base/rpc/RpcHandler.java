package io.rondo.base.rpc;

import java.util.concurrent.CompletionStage;

/**
 * Serves one method. Must not block, as it runs on the transport's thread. It fails with a {@link
 * io.rondo.base.error.RondoException}, thrown or in the stage. Any other failure reaches the caller as INTERNAL.
 */
@FunctionalInterface
public interface RpcHandler<Q, A> {
    CompletionStage<A> handle(Q request, Caller caller);
}

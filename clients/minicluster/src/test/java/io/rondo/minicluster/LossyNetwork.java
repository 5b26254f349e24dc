package io.rondo.minicluster;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.testing.fault.InterceptedNetwork;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Loses some calls before they are executed, and the replies of others. */
record LossyNetwork(RpcNetwork network, Random random, int onceIn) implements InterceptedNetwork {

    private boolean lost() {
        synchronized (random) {
            return random.nextInt(onceIn) == 0;
        }
    }

    @Override
    public <A> CompletableFuture<A> intercept(
            RpcMethod<?, A> method, Object request, RequestStamp stamp, Supplier<CompletableFuture<A>> send) {
        RondoException gone = RondoException.retryable(ErrorCode.UNREACHABLE, "lost by the test");
        if (lost()) {
            return CompletableFuture.failedFuture(gone);
        }
        CompletableFuture<A> answer = send.get();
        return lost() ? answer.thenCompose(done -> CompletableFuture.failedFuture(gone)) : answer;
    }
}

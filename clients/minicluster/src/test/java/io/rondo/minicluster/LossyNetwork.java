package io.rondo.minicluster;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Loses some calls before they are executed, and the replies of others. */
record LossyNetwork(RpcNetwork network, Random random, int onceIn) implements RpcNetwork {
    @Override
    public RpcServer serve(Address bind, RpcServices services) {
        return network.serve(bind, services);
    }

    private boolean lost() {
        synchronized (random) {
            return random.nextInt(onceIn) == 0;
        }
    }

    @Override
    public RpcClient client(Address peer) {
        RpcClient client = network.client(peer);
        return new RpcClient() {
            @Override
            public <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Duration deadline) {
                return call(method, request, deadline, null);
            }

            @Override
            public <Q, A> CompletableFuture<A> call(
                    RpcMethod<Q, A> method, Q request, Duration deadline, RequestStamp stamp) {
                RondoException gone = RondoException.retryable(ErrorCode.UNREACHABLE, "lost by the test");
                if (lost()) {
                    return CompletableFuture.failedFuture(gone);
                }
                CompletableFuture<A> answer = client.call(method, request, deadline, stamp);
                return lost() ? answer.thenCompose(done -> CompletableFuture.failedFuture(gone)) : answer;
            }
        };
    }

    @Override
    public void close() {
        network.close();
    }
}

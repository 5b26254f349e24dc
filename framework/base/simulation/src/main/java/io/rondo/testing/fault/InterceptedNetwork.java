package io.rondo.testing.fault;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A network that lets a test count, lose or delay the calls over another one. */
public interface InterceptedNetwork extends RpcNetwork {
    RpcNetwork network();

    /**
     * @param stamp null outside of a session
     * @param send makes the real call, each time that it is asked
     */
    <A> CompletableFuture<A> intercept(
            RpcMethod<?, A> method, Object request, RequestStamp stamp, Supplier<CompletableFuture<A>> send);

    @Override
    default RpcServer serve(Address bind, RpcServices services) {
        return network().serve(bind, services);
    }

    @Override
    default RpcClient client(Address peer) {
        RpcClient real = network().client(peer);
        return new RpcClient() {
            @Override
            public <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Duration deadline) {
                return call(method, request, deadline, null);
            }

            @Override
            public <Q, A> CompletableFuture<A> call(
                    RpcMethod<Q, A> method, Q request, Duration deadline, RequestStamp stamp) {
                return intercept(method, request, stamp, () -> real.call(method, request, deadline, stamp));
            }
        };
    }

    @Override
    default void close() {
        network().close();
    }
}

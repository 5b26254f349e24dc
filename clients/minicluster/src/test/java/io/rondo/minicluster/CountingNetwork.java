package io.rondo.minicluster;

import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.testing.fault.InterceptedNetwork;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Counts the calls of each method. */
record CountingNetwork(RpcNetwork network, Map<String, Integer> calls) implements InterceptedNetwork {
    CountingNetwork(RpcNetwork network) {
        this(network, new ConcurrentSkipListMap<>());
    }

    @Override
    public <A> CompletableFuture<A> intercept(
            RpcMethod<?, A> method, Object request, RequestStamp stamp, Supplier<CompletableFuture<A>> send) {
        calls.merge(method.name(), 1, Integer::sum);
        return send.get();
    }
}

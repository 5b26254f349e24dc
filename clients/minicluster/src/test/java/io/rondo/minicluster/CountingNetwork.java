package io.rondo.minicluster;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Acknowledged;
import io.rondo.testing.fault.InterceptedNetwork;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Counts the calls of each method, without the work that follows the clock. The attempts' logs are dropped,
 * since the transactions and forced writes that store them could not be told from the job's.
 */
final class CountingNetwork implements InterceptedNetwork {
    /** Threads that report, audit, take snapshots, clean up and write the history, whatever the present job does. */
    private static final Pattern BACKGROUND = Pattern.compile(
            "rondo-(node-.*|keeper-.*|lost-chunks|repair|jobmaster-history.*|jobmaster-housekeeping)-\\d+");

    private final RpcNetwork network;
    private final Map<String, Integer> calls = new ConcurrentSkipListMap<>();
    private volatile boolean withholdsOrders;

    CountingNetwork(RpcNetwork network) {
        this.network = network;
    }

    @Override
    public RpcNetwork network() {
        return network;
    }

    Map<String, Integer> calls() {
        return calls;
    }

    /** From now on the leader hears the nodes, but they get no reply. So they delete nothing that a job has left. */
    void withholdOrders() {
        withholdsOrders = true;
    }

    @Override
    public <A> CompletableFuture<A> intercept(
            RpcMethod<?, A> method, Object request, RequestStamp stamp, Supplier<CompletableFuture<A>> send) {
        if (method.equals(LogProtocol.APPEND)) {
            return CompletableFuture.completedFuture(method.reply().cast(new Acknowledged()));
        }
        if (request instanceof NamespaceRequest.AsUser call && call.request() instanceof NamespaceRequest.NodeReport) {
            return send.get().thenApply(this::unlessWithheld);
        }
        if (!BACKGROUND.matcher(Thread.currentThread().getName()).matches()) {
            calls.merge(method.name(), 1, Integer::sum);
        }
        return send.get();
    }

    private <A> A unlessWithheld(A orders) {
        if (withholdsOrders) { // a RETRYABLE failure would make the node search for the leader
            throw new RondoException(ErrorKind.RESOURCE, "withheld", "The test withholds the orders.");
        }
        return orders;
    }
}

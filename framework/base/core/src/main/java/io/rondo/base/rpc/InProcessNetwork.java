package io.rondo.base.rpc;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.BoundedExecutor;
import io.rondo.base.lifecycle.DaemonThreads;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * RPC inside one JVM. It passes immutable records without encoding them. Callers are not authenticated, as no port is
 * opened. Handlers run on threads of the network, not on the caller's, as they do over TCP.
 */
public final class InProcessNetwork implements RpcNetwork {
    private static final int MAX_HANDLERS = 64;

    private final Map<Integer, RpcServices> listeners = new ConcurrentHashMap<>();
    private final AtomicInteger lastPort = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("in-process"));

    /** A deadline does not queue here, so that it also ends a call while all handlers hang. */
    private final Executor handlers = new BoundedExecutor(threads, MAX_HANDLERS);

    @Override
    public RpcServer serve(Address bind, RpcServices services) {
        int port = lastPort.incrementAndGet();
        listeners.put(port, services);
        return new RpcServer() {
            @Override
            public Address address() {
                return new Address(Address.IN_PROCESS, port);
            }

            @Override
            public void close() {
                listeners.remove(port);
            }
        };
    }

    @Override
    public RpcClient client(Address peer) {
        return new RpcClient() {
            @Override
            public <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Duration deadline) {
                return call(method, request, deadline, null);
            }

            @Override
            public <Q, A> CompletableFuture<A> call(
                    RpcMethod<Q, A> method, Q request, Duration deadline, RequestStamp stamp) {
                return InProcessNetwork.this.call(peer, method, request, deadline, stamp);
            }
        };
    }

    private <Q, A> CompletableFuture<A> call(
            Address peer, RpcMethod<Q, A> method, Q request, Duration deadline, RequestStamp stamp) {
        CompletableFuture<A> reply = new CompletableFuture<>();
        RpcServices services = listeners.get(peer.port());
        if (services == null) {
            reply.completeExceptionally(
                    RondoException.retryable(ErrorCode.UNREACHABLE, "Nothing listens at " + peer + "."));
            return reply;
        }
        handlers.execute(() -> handle(services, method, request, stamp, reply));
        failAfter(deadline, reply, method, peer);
        return reply;
    }

    /** The reply cancels the timer, which would otherwise keep it until the deadline. */
    private void failAfter(Duration deadline, CompletableFuture<?> reply, RpcMethod<?, ?> method, Address peer) {
        CompletableFuture<Boolean> timer =
                new CompletableFuture<Boolean>().completeOnTimeout(true, deadline.toMillis(), TimeUnit.MILLISECONDS);
        reply.whenComplete((answer, failure) -> timer.complete(false));
        timer.thenAccept(late -> {
            if (late) { // what waits for the reply must not run on the JDK's only timer thread
                threads.execute(() -> reply.completeExceptionally(RondoException.retryable(
                        ErrorCode.DEADLINE_EXCEEDED, method.name() + " at " + peer + " took too long.")));
            }
        });
    }

    @SuppressWarnings("unchecked")
    private static <Q, A> void handle(
            RpcServices services, RpcMethod<Q, A> method, Q request, RequestStamp stamp, CompletableFuture<A> reply) {
        RpcServices.Binding<Q, A> binding =
                (RpcServices.Binding<Q, A>) services.bindings().get(method.name());
        if (binding == null) {
            reply.completeExceptionally(
                    RondoException.user(ErrorCode.NO_SUCH_METHOD, method.name() + " is not served there."));
            return;
        }
        try {
            PeerRole role = Collections.max(method.callers()); // the order of a Set differs from run to run
            binding.handler()
                    .handle(request, new Caller(role, "", reply::isDone).stamped(stamp))
                    .whenComplete((answer, failure) -> {
                        if (failure == null) {
                            reply.complete(answer);
                        } else {
                            reply.completeExceptionally(RpcFailures.toRondoException(failure));
                        }
                    });
        } catch (RuntimeException e) {
            reply.completeExceptionally(RpcFailures.toRondoException(e));
        }
    }

    @Override
    public void close() {
        listeners.clear();
        threads.shutdownNow();
    }
}

package io.rondo.base.rpc.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.DecompressorRegistry;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.net.Authentication;
import io.rondo.base.net.ConnectionLimits;
import io.rondo.base.net.LimitedAccepts;
import io.rondo.base.net.RefusalLog;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.Authenticator;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.WireException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/** One listening port of a {@link GrpcNetwork}. Callers are authenticated before their request is read. */
final class GrpcServer implements RpcServer {
    private static final int MAX_METADATA = 4 << 10;
    private static final int MAX_CONNECTIONS = 10_000;
    private static final int MAX_CALLS_PER_CONNECTION = 1_000;

    /** A peer that has stopped never answers the farewell. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private static final Context.Key<Caller> CALLER = Context.key("caller");
    private static final Context.Key<InetSocketAddress> REMOTE = Context.key("remote");

    /** Callers of earlier levels have a secret only if they are given one, or if a minicluster has left it. */
    private static final int FIRST_LEVEL_WITH_OWN_SECRET = 9;

    private final Authentication authentication;
    private final FeatureLevels supported;
    private final RpcServices services;
    private final ConnectionLimits limits;
    private final RequestLimits requests;
    private final Server server;
    private final Address address;
    private final Future<?> overdueCheck;

    /** @param keepAlive silence after which the server pings a peer */
    GrpcServer(
            Address bind,
            RpcServices services,
            Authentication authentication,
            FeatureLevels supported,
            EventLoopGroup loops,
            Duration keepAlive) {
        String host = authentication.advertised(bind.host());
        this.authentication = authentication;
        this.supported = supported;
        this.services = services;
        this.limits = new ConnectionLimits(
                MAX_CONNECTIONS, Clock.SYSTEM, authentication.certificates().isPresent());
        this.requests = new RequestLimits(limits::disconnect, Clock.SYSTEM);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress(bind.host(), bind.port()))
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .channelFactory(() -> LimitedAccepts.channel(limits))
                .directExecutor() // possible, as handlers do not block
                .maxInboundMessageSize(Marshalling.MAX_BYTES)
                .maxInboundMetadataSize(MAX_METADATA)
                .decompressorRegistry(DecompressorRegistry.emptyInstance()) // limits count the bytes as they are sent
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .flowControlWindow(GrpcNetwork.FLOW_WINDOW)
                .keepAliveTime(keepAlive.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(
                        Math.min(keepAlive.toMillis(), GrpcNetwork.PING_TIMEOUT.toMillis()), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(GrpcNetwork.CLIENT_KEEP_ALIVE.toMillis() / 2, TimeUnit.MILLISECONDS)
                .intercept(new CallerCheck());
        authentication
                .certificates()
                .ifPresent(certificates -> builder.sslContext(Tls.server(certificates, Tls.Use.RPC))
                        .addStreamTracerFactory(requests));
        Map<String, ServerServiceDefinition.Builder> byService = new HashMap<>();
        for (RpcServices.Binding<?, ?> binding : services.bindings().values()) {
            String name = binding.method().name();
            String service = name.substring(0, name.indexOf('/'));
            bind(byService.computeIfAbsent(service, ServerServiceDefinition::builder), binding);
        }
        byService.values().forEach(service -> builder.addService(service.build()));
        try {
            server = builder.build().start();
        } catch (IOException e) {
            limits.close();
            throw new RondoException(
                    ErrorKind.RESOURCE, "cannot-listen", "Cannot listen on " + bind + ": " + e.getMessage(), e);
        }
        address = new Address(host, server.getPort());
        overdueCheck = loops.scheduleWithFixedDelay(requests::disconnectOverdue, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public void close() {
        overdueCheck.cancel(false);
        limits.close();
        server.shutdownNow();
        try {
            server.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private <Q, A> void bind(ServerServiceDefinition.Builder service, RpcServices.Binding<Q, A> binding) {
        RpcMethod<Q, A> method = binding.method();
        service.addMethod(
                Marshalling.descriptor(method),
                ServerCalls.asyncUnaryCall((byte[] request, StreamObserver<byte[]> observer) -> {
                    try {
                        Context context = Context.current();
                        Caller caller = CALLER.get().until(context::isCancelled);
                        if (!method.callers().contains(caller.role())) {
                            throw services.forbid(caller, method.name(), caller.forbidden(method.name()));
                        }
                        Runnable refund = isLimited(caller)
                                ? requests.reserve(caller.name(), method.request(), request.length)
                                : () -> {};
                        CompletableFuture.completedFuture(request)
                                .thenCompose(bytes ->
                                        binding.handler().handle(Marshalling.decode(method.request(), bytes), caller))
                                .whenComplete((reply, failure) -> {
                                    refund.run();
                                    if (failure != null) {
                                        RefusalLog.failed(REMOTE.get(context), failure);
                                        observer.onError(Marshalling.toStatus(failure));
                                    } else {
                                        answer(observer, method.reply(), reply, caller.levels());
                                    }
                                });
                    } catch (RuntimeException e) {
                        RefusalLog.failed(REMOTE.get(), e);
                        observer.onError(Marshalling.toStatus(e));
                    }
                }));
    }

    private static boolean isLimited(Caller caller) {
        return caller.certified() && caller.role().isClientOrTask();
    }

    /** Sends a reply. If the reply cannot be encoded or the caller cannot read it, sends that failure. */
    private <A> void answer(StreamObserver<byte[]> observer, Class<A> type, A reply, FeatureLevels callers) {
        byte[] encoded;
        try {
            Marshalling.levelsFor(supported, type, reply).requireCommon(callers);
            encoded = Marshalling.encode(type, reply);
        } catch (RondoException | WireException e) {
            observer.onError(Marshalling.toStatus(e));
            return;
        }
        observer.onNext(encoded);
        observer.onCompleted();
    }

    private Caller identify(InetSocketAddress remote, SSLSession session, String method, String pass) {
        try {
            return authentication.caller(remote, session, method, pass, limits);
        } catch (RondoException e) {
            throw session == null ? e : services.forbid(Caller.refused(Tls.peerChain(session), remote), method, e);
        }
    }

    /** Authenticates the caller before the request is decoded. */
    private final class CallerCheck implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> plain, Metadata headers, ServerCallHandler<Q, A> next) {
            ServerCall<Q, A> call = new WithLevels<>(
                    headers.containsKey(Marshalling.TIMES) ? new WithTimes<>(plain) : plain, supported);
            try {
                FeatureLevels levels = FeatureLevels.parse(headers.get(Marshalling.LEVELS));
                supported.requireCommon(levels);
                if (levels.newest() < FIRST_LEVEL_WITH_OWN_SECRET
                        && call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null
                        && Authenticator.isUnsigned(headers.get(Marshalling.PASS))) {
                    throw RondoException.user(
                            ErrorCode.WRONG_VERSION,
                            "The caller's version of Rondo does not find the secret that this daemon asks for. Upgrade"
                                    + " the caller, or set its rondo.secrets to the whole path of ~/.rondo/loopback-secrets."
                                    + " See docs/operate/security.md#on-one-machine.");
                }
                String purpose = call.getMethodDescriptor().getFullMethodName();
                InetSocketAddress remote =
                        (InetSocketAddress) call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
                Caller caller = identify(
                        remote,
                        call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION),
                        purpose,
                        headers.get(Marshalling.PASS));
                if (isLimited(caller)) {
                    RequestLimits.current().charge(caller.name(), remote);
                }
                return Contexts.interceptCall(
                        Context.current()
                                .withValue(
                                        CALLER,
                                        caller.stamped(Marshalling.stamp(headers))
                                                .announcing(levels))
                                .withValue(REMOTE, remote),
                        call,
                        headers,
                        next);
            } catch (RondoException | IllegalArgumentException e) {
                RefusalLog.failed(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), e);
                var status = Marshalling.toStatus(e);
                call.close(status.getStatus(), status.getTrailers());
                return new ServerCall.Listener<>() {};
            }
        }
    }

    /** Adds this version's feature levels to each reply. */
    private static final class WithLevels<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final FeatureLevels supported;

        WithLevels(ServerCall<Q, A> call, FeatureLevels supported) {
            super(call);
            this.supported = supported;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            trailers.put(Marshalling.LEVELS, supported.announced());
            super.close(status, trailers);
        }
    }

    /** Adds to a reply what the caller needs to compare the clocks. */
    private static final class WithTimes<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final long arrived = Clock.SYSTEM.millis();

        WithTimes(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            trailers.put(Marshalling.TIMES, ClockOffsets.times(arrived, Clock.SYSTEM.millis()));
            super.close(status, trailers);
        }
    }
}

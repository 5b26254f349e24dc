package io.rondo.base.rpc.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.rondo.base.error.RondoException;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.net.Authentication;
import io.rondo.base.net.EventLoops;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Secrets;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.WireException;
import java.net.ProxySelector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * RPC over TCP with gRPC. Callers are authenticated before their request is decoded. Each method lists the roles that
 * may call it.
 */
public final class GrpcNetwork implements RpcNetwork {
    /**
     * gRPC logs at INFO whether it found epoll, which would be the first line of every Hadoop client. Kept here, as
     * the JDK forgets the level of a logger that nobody holds.
     */
    private static final Logger TCP_METRICS =
            Logger.getLogger(NettyChannelBuilder.class.getPackageName() + ".TcpMetrics");

    static {
        TCP_METRICS.setLevel(Level.WARNING);
    }

    /** The size of the receive window. If it were not set, gRPC would send extra pings to find a suitable size. */
    static final int FLOW_WINDOW = 1 << 20;

    /**
     * A client pings its peer when a call waits and the connection has been silent for this long. gRPC allows no
     * shorter time.
     */
    static final Duration CLIENT_KEEP_ALIVE = Duration.ofSeconds(10);
    /**
     * The connection is closed if the ping is not answered within this time. TCP alone would take a quarter of an
     * hour.
     */
    static final Duration PING_TIMEOUT = Duration.ofSeconds(5);
    /** A server pings its peer after this silence. Otherwise, connections of lost machines would stay open for ever. */
    private static final Duration SERVER_KEEP_ALIVE = Duration.ofSeconds(60);

    /** How long a channel without calls is kept. */
    private static final Duration MAX_UNUSED = Duration.ofHours(1);

    /** How long closing waits for connections to end. Cancelling many calls on a busy machine takes seconds. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration REPLIES_TIMEOUT = Duration.ofSeconds(1);

    /**
     * For a caller that waits. The event loop only collects the reply's bytes, so that the caller is woken once, and
     * not for headers, message and trailers each.
     */
    private static final CallOptions ON_EVENT_LOOP = CallOptions.DEFAULT.withExecutor(Runnable::run);

    private final Authentication authentication;
    private final Optional<SslContext> tls;
    private final Duration serverKeepAlive;
    private final FeatureLevels supported;
    private final Map<Address, Connection> connections = new ConcurrentHashMap<>();
    /** The replies of calls that have not ended. */
    private final Set<CompletableFuture<?>> awaited = ConcurrentHashMap.newKeySet();

    private final EventLoops loops = new EventLoops();
    private final ClockOffsets clocks = new ClockOffsets(Clock.SYSTEM);
    private final boolean daemon;

    /** @param usedNanos time of the last call */
    private record Connection(ManagedChannel channel, long usedNanos, Optional<Certificates.Version> bundle) {}

    public GrpcNetwork(PeerRole role, Secrets secrets) {
        this(role, secrets, "");
    }

    /** @param host what servers with a certificate announce; empty for the address that they listen on */
    public GrpcNetwork(PeerRole role, Secrets secrets, String host) {
        this(role, new Authentication(role, secrets, host), SERVER_KEEP_ALIVE, FeatureLevels.PEERS);
    }

    /** @param serverKeepAlive silence after which a server pings its peer */
    GrpcNetwork(PeerRole role, Secrets secrets, Duration serverKeepAlive, FeatureLevels supported) {
        this(role, new Authentication(role, secrets), serverKeepAlive, supported);
    }

    private GrpcNetwork(
            PeerRole role, Authentication authentication, Duration serverKeepAlive, FeatureLevels supported) {
        this.supported = supported;
        this.daemon = !role.isClientOrTask();
        this.authentication = authentication;
        this.tls = authentication.certificates().map(certificates -> Tls.client(certificates, Tls.Use.RPC));
        this.serverKeepAlive = serverKeepAlive;
    }

    @Override
    public RpcServer serve(Address bind, RpcServices services) {
        return new GrpcServer(bind, services, authentication, supported, loops.get(), serverKeepAlive);
    }

    @Override
    public Optional<Principal> principal() {
        return authentication.certificates().map(Certificates::principal);
    }

    @Override
    public List<Monitored> monitored() {
        return List.of(clocks);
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
                return GrpcNetwork.this.call(
                        peer,
                        method,
                        request,
                        deadline,
                        stamp,
                        CallOptions.DEFAULT,
                        bytes -> Marshalling.decode(method.reply(), bytes));
            }

            @Override
            public <Q, A> A await(RpcMethod<Q, A> method, Q request, Duration deadline) {
                return await(method, request, deadline, null);
            }

            @Override
            public <Q, A> A await(RpcMethod<Q, A> method, Q request, Duration deadline, RequestStamp stamp) {
                CompletableFuture<byte[]> reply =
                        GrpcNetwork.this.call(peer, method, request, deadline, stamp, ON_EVENT_LOOP, bytes -> bytes);
                return Marshalling.decode(method.reply(), RpcClient.result(reply));
            }
        };
    }

    private <Q, A> CompletableFuture<A> call(
            Address peer,
            RpcMethod<Q, ?> method,
            Q request,
            Duration deadline,
            RequestStamp stamp,
            CallOptions options,
            Function<byte[], A> decoder) {
        CompletableFuture<A> reply = new CompletableFuture<>();
        try {
            Metadata headers = new Metadata();
            byte[] encoded = Marshalling.encode(method.request(), request);
            headers.put(Marshalling.PASS, authentication.pass(method.name()));
            headers.put(
                    Marshalling.LEVELS,
                    Marshalling.levelsFor(supported, method.request(), request).announced());
            if (stamp != null) {
                headers.put(Marshalling.STAMP, Marshalling.encode(stamp));
            }
            ManagedChannel shared = channel(peer);
            if (shared.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
                // Reconnect at once: callers already pause between their retries.
                shared.resetConnectBackoff();
            }
            AtomicReference<Metadata> trailers = new AtomicReference<>(new Metadata());
            if (daemon && clocks.isDue(peer)) {
                headers.put(Marshalling.TIMES, "");
                long sent = Clock.SYSTEM.nanos();
                reply.whenComplete((answer, failure) ->
                        clocks.answered(peer, sent, trailers.get().get(Marshalling.TIMES)));
            }
            Channel channel = ClientInterceptors.intercept(
                    shared,
                    MetadataUtils.newAttachHeadersInterceptor(headers),
                    MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers));
            CallOptions withDeadline = options.withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
            ClientCalls.asyncUnaryCall(
                    channel.newCall(Marshalling.descriptor(method), withDeadline),
                    encoded,
                    new ReplyObserver<>(reply, decoder, peer, trailers));
            awaited.add(reply);
            reply.whenComplete((answer, failure) -> awaited.remove(reply));
        } catch (RondoException | WireException e) {
            reply.completeExceptionally(RpcFailures.toRondoException(e));
        }
        return reply;
    }

    private ManagedChannel channel(Address peer) {
        if (!connections.containsKey(peer)) {
            closeUnused();
        }
        long now = System.nanoTime();
        Optional<Certificates.Version> bundle = authentication.version();
        return connections
                .compute(peer, (key, known) -> {
                    boolean usable = known != null && known.bundle().equals(bundle);
                    if (known != null && !usable) {
                        known.channel().shutdown(); // its calls go on
                    }
                    return new Connection(usable ? known.channel() : open(key), now, bundle);
                })
                .channel();
    }

    /** Restarted peers have new addresses, so channels to the old ones must not be kept for ever. */
    private void closeUnused() {
        long now = System.nanoTime();
        for (Address peer : connections.keySet()) {
            connections.computeIfPresent(peer, (key, connection) -> {
                if (now - connection.usedNanos() < MAX_UNUSED.toNanos()) {
                    return connection;
                }
                connection.channel().shutdown();
                return null;
            });
        }
    }

    private ManagedChannel open(Address peer) {
        NettyChannelBuilder builder;
        try {
            builder = NettyChannelBuilder.forAddress(peer.host(), peer.port());
        } catch (IllegalArgumentException e) { // TLS would refuse the name too
            throw RondoException.user(
                    "bad-address",
                    "The host of " + peer + " cannot be called: a host's name has only letters, digits, hyphens and"
                            + " dots, and no underscore. Use another name, or its IP address.");
        }
        tls.ifPresentOrElse(builder::sslContext, builder::usePlaintext);
        return builder.eventLoopGroup(loops.get())
                .channelType(NioSocketChannel.class)
                .proxyDetector(new DirectFirst(ProxySelector::getDefault))
                .flowControlWindow(FLOW_WINDOW)
                .disableRetry() // callers decide about retries
                .maxInboundMessageSize(Marshalling.MAX_BYTES)
                .keepAliveTime(CLIENT_KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(PING_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .build();
    }

    /** Completes the reply only when the call is over, since the trailers tell whether it may be read. */
    private static final class ReplyObserver<A> implements StreamObserver<byte[]> {
        private final CompletableFuture<A> reply;
        private final Function<byte[], A> decoder;
        private final Address peer;
        private final AtomicReference<Metadata> trailers;
        private byte[] value;

        ReplyObserver(
                CompletableFuture<A> reply,
                Function<byte[], A> decoder,
                Address peer,
                AtomicReference<Metadata> trailers) {
            this.trailers = trailers;
            this.reply = reply;
            this.decoder = decoder;
            this.peer = peer;
        }

        @Override
        public void onNext(byte[] answer) {
            value = answer;
        }

        @Override
        public void onError(Throwable failure) {
            reply.completeExceptionally(Marshalling.fromStatus(failure, peer.toString()));
        }

        @Override
        public void onCompleted() {
            if (!Marshalling.statesLevels(trailers.get())) {
                reply.completeExceptionally(Marshalling.older(peer.toString()));
                return;
            }
            try {
                reply.complete(decoder.apply(value));
            } catch (RondoException e) {
                reply.completeExceptionally(e);
            }
        }
    }

    @Override
    public void close() {
        List<ManagedChannel> open =
                connections.values().stream().map(Connection::channel).toList();
        connections.clear();
        open.forEach(ManagedChannel::shutdownNow);
        awaitEnd(open);
        // A channel ends before its calls are told so, and each then cancels its deadline on an event loop.
        CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, REPLIES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        loops.close();
    }

    /** Waits until the connections have ended. Without their threads they would log errors. */
    private static void awaitEnd(List<ManagedChannel> ending) {
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (ManagedChannel channel : ending) {
                channel.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.rondo.base.transfer;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.net.Authentication;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Secrets;
import io.rondo.base.wire.FeatureLevels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Bulk transfer over TCP with blocking sockets. Each connection has a thread, which is no problem with a few hundred
 * peers.
 */
public final class TcpBulkNetwork implements BulkNetwork {
    private static final int CONNECT_MILLIS = 5_000;
    /** How long a peer may take for a frame. */
    static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_IDLE_CONNECTIONS = 8;

    /** Connections to further peers are not kept. A reducer calls every worker, and each connection takes three descriptors. */
    static final int MAX_IDLE_PEERS = 128;
    /**
     * How long an idle connection is kept. A server keeps it twice as long. Without this limit, connections to lost
     * peers would stay open for ever.
     */
    private static final Duration MAX_IDLE_TIME = Duration.ofMinutes(1);

    private final Authentication authentication;
    private final Optional<SslContext> tls;
    private final Optional<SslContext> workerTls;
    /** The bundle with which the idle connections were opened. */
    private final AtomicReference<Optional<Certificates.Version>> bundle;

    private final long maxIdleNanos;
    private final FeatureLevels supported;
    /** Idle connections by peer, the most recently used ones first. */
    private final Map<Peer, ConcurrentLinkedDeque<IdleConnection>> idle = new ConcurrentHashMap<>();

    /** The host to connect to, for peers that are not reached at the address which they announce. */
    private final Map<Address, String> shortcuts = new ConcurrentHashMap<>();

    /** Connections are kept by what was expected of the server, so that one to a pool never carries chunks. */
    record Peer(Address address, boolean worker) {
        /** Written out for the same reason as in {@link Address}. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Peer that && address.equals(that.address) && worker == that.worker;
        }

        @Override
        public int hashCode() {
            return address.hashCode();
        }
    }

    /** No record: it is compared by identity, and a record's first comparison would delay the end of each command. */
    private static final class IdleConnection {
        private final FrameChannel connection;
        private final long sinceNanos;

        IdleConnection(FrameChannel connection, long sinceNanos) {
            this.connection = connection;
            this.sinceNanos = sinceNanos;
        }
    }

    public TcpBulkNetwork(PeerRole role, Secrets secrets) {
        this(role, secrets, "");
    }

    /** @param host what servers with a certificate announce; empty for the address that they listen on */
    public TcpBulkNetwork(PeerRole role, Secrets secrets, String host) {
        this(new Authentication(role, secrets, host), MAX_IDLE_TIME, FeatureLevels.PEERS);
    }

    /** @param maxIdle how long an idle connection is kept */
    TcpBulkNetwork(PeerRole role, Secrets secrets, Duration maxIdle, FeatureLevels supported) {
        this(new Authentication(role, secrets), maxIdle, supported);
    }

    private TcpBulkNetwork(Authentication authentication, Duration maxIdle, FeatureLevels supported) {
        this.supported = supported;
        this.authentication = authentication;
        this.tls = authentication.certificates().map(certificates -> Tls.client(certificates, Tls.Use.BULK));
        this.workerTls = authentication.certificates().map(certificates -> Tls.client(certificates, Tls.Use.SHUFFLE));
        this.bundle = new AtomicReference<>(authentication.version());
        this.maxIdleNanos = maxIdle.toNanos();
    }

    @Override
    public BulkServer serve(Address bind, BulkHandler handler) {
        String host = authentication.advertised(bind.host());
        try {
            ServerSocketChannel socket = ServerSocketChannel.open();
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            socket.bind(new InetSocketAddress(bind.host(), bind.port()), TcpBulkServer.MAX_CONNECTIONS);
            return new TcpBulkServer(socket, TcpBulkServer.MAX_CONNECTIONS, host, authentication, supported, handler);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RESOURCE, "cannot-listen", "Cannot listen on " + bind + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reaches a server of this host where it listens, since a host behind NAT may not reach its own announced address. The
     * server's certificate must still have that address.
     */
    public void addShortcut(Address announced, String listeningHost) {
        shortcuts.put(announced, listeningHost);
    }

    private InetSocketAddress socketOf(Address peer) {
        InetSocketAddress socket = new InetSocketAddress(shortcuts.getOrDefault(peer, peer.host()), peer.port());
        return !socket.isUnresolved() && socket.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), peer.port())
                : socket;
    }

    @Override
    public BulkClient client(Address peer) {
        return new TcpBulkClient(this, new Peer(peer, false));
    }

    @Override
    public BulkClient workerClient(Address peer) {
        return new TcpBulkClient(this, new Peer(peer, true));
    }

    /**
     * Returns an idle connection, or a new one if there is none or {@code fresh} is set. A new connection costs a
     * round trip, but the peer may have closed an idle one.
     */
    FrameChannel connection(Peer peer, boolean fresh) throws IOException {
        Optional<Certificates.Version> now = authentication.version();
        if (!bundle.getAndSet(now).equals(now)) {
            idle.keySet().forEach(this::closeIdle); // a peer may have been revoked
        }
        ConcurrentLinkedDeque<IdleConnection> connections = fresh ? null : idle.get(peer);
        IdleConnection known = connections == null ? null : connections.pollFirst();
        return known != null ? known.connection : connect(peer);
    }

    private FrameChannel connect(Peer peer) throws IOException {
        String text = authentication.pass(BulkFrames.PURPOSE) + " " + supported.announced();
        FrameChannel connection = new FrameChannel(link(peer), Math.toIntExact(PROGRESS_TIMEOUT.toMillis()));
        try {
            connection.writeLong(BulkFrames.MAGIC);

            byte[] hello = text.getBytes(java.nio.charset.StandardCharsets.US_ASCII);
            connection.write(BulkFrames.HELLO, hello, 0, hello.length);
            connection.flush(); // the server waits only a short time for it
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private Link link(Peer called) throws IOException {
        Address peer = called.address();
        SocketLink socket = SocketLink.connect(socketOf(peer), CONNECT_MILLIS);
        if (tls.isEmpty()) {
            return socket;
        }
        SSLEngine engine = (called.worker() ? workerTls : tls)
                .orElseThrow()
                .newEngine(ByteBufAllocator.DEFAULT, peer.host(), peer.port());
        socket.allow(TcpBulkServer.HELLO_MILLIS);
        try {
            return TlsLink.open(socket, engine);
        } catch (SSLException e) {
            throw Tls.refusal(e, peer.toString())
                    .map(why -> new IOException(why.getMessage(), e))
                    .orElse(e);
        }
    }

    /** Keeps a connection whose last exchange is complete for the next request. */
    void release(Peer peer, FrameChannel connection) throws IOException {
        long now = System.nanoTime();
        idle.keySet().forEach(any -> closeIdleSince(now - maxIdleNanos, any));
        connection.releaseBuffers();
        if (idle.size() >= MAX_IDLE_PEERS && !idle.containsKey(peer)) {
            connection.close();
            return;
        }
        idle.compute(peer, (key, known) -> {
            ConcurrentLinkedDeque<IdleConnection> connections = known == null ? new ConcurrentLinkedDeque<>() : known;
            connections.addFirst(new IdleConnection(connection, now));
            IdleConnection oldest = connections.size() > MAX_IDLE_CONNECTIONS ? connections.pollLast() : null;
            if (oldest != null) {
                close(oldest);
            }
            return connections;
        });
    }

    /** For tests. */
    int idlePeers() {
        return idle.size();
    }

    /** Closes the idle connections of a peer that has closed one of them: it was probably restarted. */
    void closeIdle(Peer peer) {
        closeIdleSince(System.nanoTime(), peer);
    }

    /** Forgets the peer if it has no connections left, as restarted peers have new addresses. */
    private void closeIdleSince(long nanos, Peer peer) {
        idle.computeIfPresent(peer, (key, connections) -> {
            closeIdleSince(nanos, connections);
            return connections.isEmpty() ? null : connections;
        });
    }

    private static void closeIdleSince(long nanos, ConcurrentLinkedDeque<IdleConnection> connections) {
        for (IdleConnection last = connections.peekLast();
                last != null && last.sinceNanos - nanos <= 0;
                last = connections.peekLast()) {
            if (connections.removeLastOccurrence(last)) { // false if another thread has taken it
                close(last);
            }
        }
    }

    /** A failure to close is only logged. */
    private static void close(IdleConnection connection) {
        Closer closing = new Closer();
        closing.add(connection.connection);
        closing.close();
    }

    @Override
    public void close() {
        idle.keySet().forEach(this::closeIdle);
    }
}

package io.rondo.base.transfer;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.net.Authentication;
import io.rondo.base.net.ConnectionLimits;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.FeatureLevels;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections, authenticates them, and serves the requests of each connection one after the other. */
final class TcpBulkServer implements BulkServer {
    private static final Logger LOG = LoggerFactory.getLogger(TcpBulkServer.class);
    /** The time for the handshake and the hello together. */
    static final int HELLO_MILLIS = 10_000;

    private static final int IDLE_MILLIS = 120_000;
    static final int MAX_CONNECTIONS = 1_000;
    private static final long PAUSE_AFTER_FAILURE = 100_000_000;

    private final ServerSocketChannel listener;

    private final Address address;
    private final Authentication authentication;
    private final Optional<SslContext> tls;
    private final ConnectionLimits limits;
    private final FeatureLevels supported;
    private final BulkHandler handler;
    private final Set<SocketLink> open = ConcurrentHashMap.newKeySet();

    /** Connections that wait for their next request, the longest first. */
    private final Map<SocketLink, SocketAddress> idle = Collections.synchronizedMap(new LinkedHashMap<>());

    private final DaemonThreads threads = new DaemonThreads("bulk");

    /**
     * @param maxConnections how many authenticated ones may be open at once. A new one replaces the one that is idle
     *     for longest, or else one of the caller with the most
     */
    TcpBulkServer(
            ServerSocketChannel listener,
            int maxConnections,
            String host,
            Authentication authentication,
            FeatureLevels supported,
            BulkHandler handler)
            throws IOException {
        this.supported = supported;
        this.listener = listener;

        this.address = new Address(host, ((InetSocketAddress) listener.getLocalAddress()).getPort());
        this.authentication = authentication;
        this.tls = authentication.certificates().map(certificates -> Tls.server(certificates, Tls.Use.BULK));
        this.limits = new ConnectionLimits(
                maxConnections, Clock.SYSTEM, authentication.certificates().isPresent());
        this.handler = handler;
        threads.newThread(this::accept).start();
    }

    private void accept() {
        while (listener.isOpen()) {
            try {
                begin(listener.accept());
            } catch (IOException | RuntimeException | Error e) { // such as a lack of threads or file descriptors
                if (listener.isOpen()) {
                    LOG.warn("a connection was not accepted: {}", e.toString());
                    LockSupport.parkNanos(PAUSE_AFTER_FAILURE);
                }
            }
        }
    }

    private void begin(SocketChannel channel) throws IOException {
        Closer connection = new Closer();
        connection.add(channel);
        try {
            InetSocketAddress remote = (InetSocketAddress) channel.getRemoteAddress();
            SocketLink socket = connection.add(new SocketLink(channel));
            connection.add(() -> {
                idle.remove(socket);
                open.remove(socket);
                limits.closed(remote, socket);
            });
            open.add(socket);
            limits.accepted(remote, socket);
            threads.newThread(() -> serve(socket, remote, connection)).start();
        } catch (IOException | RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    /** Its client opens a new connection when it needs one. */
    private void closeOldestIdle() throws IOException {
        synchronized (idle) {
            Optional<SocketLink> oldest = idle.keySet().stream().findFirst();
            if (oldest.isPresent()) {
                limits.closed(idle.remove(oldest.get()), oldest.get());
                oldest.get().close();
            }
        }
    }

    private void serve(SocketLink socket, InetSocketAddress remote, Closer connection) {
        try (connection) {
            socket.allow(HELLO_MILLIS);
            socket.awaitInput();
            Link link = tls.isEmpty()
                    ? socket
                    : connection.add(TlsLink.open(socket, tls.get().newEngine(ByteBufAllocator.DEFAULT)));
            String[] hello = hello(link).split(" ");
            FrameChannel peer = new FrameChannel(link, IDLE_MILLIS);
            if (limits.isFull()) {
                closeOldestIdle();
            }
            SSLSession session = link instanceof TlsLink encrypted ? encrypted.session() : null;
            Caller caller;
            try {
                caller = authentication.caller(remote, session, BulkFrames.PURPOSE, hello[0], limits);
            } catch (RondoException e) {
                if (session != null) {
                    peer.read(BulkFrames.MAX_CONTROL); // the reason is the answer to the first request
                    error(peer, e);
                }
                throw e;
            }
            serveRequests(handlerFor(FeatureLevels.parse(hello[hello.length - 1])), caller, peer, socket, remote);
        } catch (EOFException e) {
            LOG.trace("a peer has disconnected", e);
        } catch (IOException | RuntimeException e) {
            LOG.debug("a connection was closed: {}", e.toString());
        }
    }

    private void serveRequests(
            BulkHandler handler, Caller caller, FrameChannel peer, SocketLink socket, SocketAddress remote)
            throws IOException {
        while (true) {
            BulkFrames.Frame request = peer.read(BulkFrames.MAX_CONTROL);
            idle.remove(socket);
            if (request.kind() == BulkFrames.READ) {
                read(handler, request.copy(), caller, peer);
            } else if (request.kind() == BulkFrames.WRITE) {
                if (!write(handler, request.copy(), caller, peer)) {
                    return;
                }
            } else {
                throw new IOException("a frame of kind " + request.kind() + " where a request belongs");
            }
            peer.releaseBuffers();
            idle.put(socket, remote);
        }
    }

    /** Reads into a small buffer, since the peer is still a stranger. */
    private static String hello(Link link) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(BulkFrames.HEAD + BulkFrames.MAX_HELLO);
        if (filled(link, in, Long.BYTES).getLong() != BulkFrames.MAGIC) {
            throw new IOException("not a peer of Rondo");
        }
        int size = BulkFrames.size(filled(link, in.clear(), BulkFrames.HEAD), BulkFrames.MAX_HELLO);
        BulkFrames.Frame hello = BulkFrames.take(filled(link, in, size));
        if (hello.kind() != BulkFrames.HELLO) {
            throw new IOException("the first frame is not a hello");
        }
        return new String(hello.copy(), StandardCharsets.US_ASCII);
    }

    /** Reads until the buffer has this many bytes, and returns a view of them. */
    private static ByteBuffer filled(Link link, ByteBuffer in, int bytes) throws IOException {
        in.limit(bytes);
        while (in.hasRemaining()) {
            link.read(in);
        }
        return in.duplicate().flip();
    }

    /**
     * Returns the handler for a peer. If the peer has no common feature level, each of its requests gets that
     * refusal.
     */
    private BulkHandler handlerFor(FeatureLevels levels) {
        try {
            supported.requireCommon(levels);
            return handler;
        } catch (RondoException refusal) {
            return new BulkHandler() {
                @Override
                public BulkSource read(byte[] request, Caller caller) {
                    throw refusal;
                }

                @Override
                public BulkSink write(byte[] request, Caller caller) {
                    throw refusal;
                }
            };
        }
    }

    private static void read(BulkHandler handler, byte[] request, Caller caller, FrameChannel peer) throws IOException {
        BulkSource source;
        try {
            source = handler.read(request, caller);
        } catch (IOException | RuntimeException e) {
            error(peer, e);
            return;
        }
        if (source instanceof BulkSource.FileRange range) {
            try (range) {
                peer.writeData(range.file(), range.offset(), range.length());
            }
        } else if (source instanceof BulkSource.Blocks blocks) {
            try (blocks) {
                send(blocks, peer);
            }
        } else if (source instanceof BulkSource.Stream stream) {
            try (InputStream bytes = stream.bytes()) {
                sendAll(bytes, peer);
            }
        } else {
            peer.writeData(((BulkSource.Memory) source).bytes());
        }
        peer.write(BulkFrames.END, new byte[0], 0, 0);
        peer.flush();
    }

    private static void send(BulkSource.Blocks blocks, FrameChannel peer) throws IOException {
        peer.writeData(blocks.before());
        try {
            peer.writeBlocks(blocks.file(), blocks.offset(), blocks.size(), blocks.crcs());
        } catch (IOException e) {
            blocks.failed().accept(e);
            throw e;
        }
        peer.writeData(blocks.after());
    }

    private static void sendAll(InputStream bytes, FrameChannel peer) throws IOException {
        byte[] buffer = new byte[TransferBuffers.DATA_BYTES];
        for (int read = bytes.readNBytes(buffer, 0, buffer.length);
                read > 0;
                read = bytes.readNBytes(buffer, 0, buffer.length)) {
            peer.write(BulkFrames.DATA, buffer, 0, read);
        }
    }

    private static void error(FrameChannel peer, Exception e) throws IOException {
        byte[] refusal = BulkFrames.refusal(e);
        peer.write(BulkFrames.ERROR, refusal, 0, refusal.length);
        peer.flush();
    }

    /**
     * Serves a write. Returns false if the connection cannot be used any more. Only failures of the handler are sent
     * to the peer, not those of the connection.
     */
    private static boolean write(BulkHandler handler, byte[] request, Caller caller, FrameChannel peer)
            throws IOException {
        BulkSink sink;
        try {
            sink = handler.write(request, caller);
        } catch (IOException | RuntimeException e) {
            return refuseWrite(peer, e);
        }
        boolean over = false;
        try {
            BulkFrames.Frame frame = peer.read(BulkFrames.MAX_DATA);
            while (frame.kind() == BulkFrames.DATA) {
                try {
                    sink.accept(frame.bytes(), frame.crc());
                } catch (IOException | RuntimeException e) {
                    return refuseWrite(peer, e);
                }
                frame = peer.read(BulkFrames.MAX_DATA);
            }
            if (frame.kind() != BulkFrames.END) {
                throw new IOException("a frame of kind " + frame.kind() + " in the middle of a write");
            }
            byte[] reply;
            try {
                reply = sink.finish();
            } catch (IOException | RuntimeException e) {
                error(peer, e);
                return true;
            }
            over = true;
            peer.write(BulkFrames.END, reply, 0, reply.length);
            peer.flush();
            return true;
        } finally {
            if (!over) {
                sink.abort();
            }
        }
    }

    /** Discards the remaining data of the peer, so that the peer gets to read the refusal. */
    private static boolean refuseWrite(FrameChannel peer, Exception refusal) throws IOException {
        BulkFrames.Frame frame = peer.read(BulkFrames.MAX_DATA);
        while (frame.kind() == BulkFrames.DATA) {
            frame = peer.read(BulkFrames.MAX_DATA);
        }
        error(peer, refusal);
        return frame.kind() == BulkFrames.END;
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public void close() {
        try {
            listener.close();
            limits.close();
            for (SocketLink peer : open) {
                peer.close();
            }
        } catch (IOException e) {
            LOG.debug("a socket failed to close", e);
        }
    }
}

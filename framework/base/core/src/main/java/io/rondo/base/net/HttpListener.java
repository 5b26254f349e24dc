package io.rondo.base.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Address;
import io.rondo.base.security.Certificates;
import io.rondo.base.time.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP server on Netty, with TLS if there are certificates. It answers one request on each connection, and ignores
 * bodies. Requests are read and admitted without a thread of their own, so strangers take none.
 *
 * <p>The JDK's HTTP server spends a thread on each handshake, so a few silent clients could block it.
 */
public final class HttpListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);
    /** Each admitted request has a thread. */
    private static final int MAX_ADMITTED = 100;

    /** A thread outlasts its connection while it waits for the store, so threads have a limit of their own. */
    static final int MAX_THREADS_PER_ACCOUNT = 150;

    private static final int MAX_LINE = 16 << 10;
    private static final int MAX_HEADERS = 50;
    private static final long WRITE_SECONDS = 60;

    private final EventLoops loops = new EventLoops();
    private final ConnectionLimits limits = new ConnectionLimits(MAX_ADMITTED, Clock.SYSTEM);
    private final ExecutorService threads = new ThreadPoolExecutor(
            0, 2 * MAX_ADMITTED, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), new DaemonThreads("http"));
    private final Map<String, Semaphore> threadsByAccount = new ConcurrentHashMap<>();
    private final Function<Request, Admission> admit;
    private final int port;

    /**
     * @param headers by name in lower case
     * @param port the port of this server
     * @param chain the caller's certificates; empty if it has shown none
     */
    public record Request(
            String method,
            String target,
            Map<String, List<String>> headers,
            InetSocketAddress remote,
            int port,
            List<X509Certificate> chain) {}

    /** What becomes of a request. */
    public sealed interface Admission {
        /** A short reply that is ready. */
        record Immediate(HttpReply reply) implements Admission {}

        /**
         * @param check as in {@link ConnectionLimits#authenticated}
         * @param reply may block
         */
        record Admitted(String account, Runnable check, Supplier<HttpReply> reply) implements Admission {}
    }

    /** @param admit must not block */
    public HttpListener(Address bind, Optional<Certificates> certificates, Function<Request, Admission> admit) {
        this.admit = admit;
        Optional<SslContext> tls = certificates.map(own -> Tls.server(own, Tls.Use.HTTP));
        ChannelFuture bound = new ServerBootstrap()
                .group(loops.get())
                .channel(NioServerSocketChannel.class)
                .handler(new LimitedAccepts(limits))
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        tls.ifPresent(context -> channel.pipeline().addLast(context.newHandler(channel.alloc())));
                        channel.pipeline()
                                .addLast(
                                        new HttpRequestDecoder(MAX_LINE, MAX_LINE, MAX_LINE),
                                        new HttpResponseEncoder(),
                                        new Exchange());
                    }
                })
                .bind(bind.host(), bind.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "cannot-listen",
                    "Cannot listen on " + bind + ": " + bound.cause().getMessage(),
                    bound.cause());
        }
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    public int port() {
        return port;
    }

    private final class Exchange extends SimpleChannelInboundHandler<HttpObject> {
        private boolean begun;

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
            if (begun || !(message instanceof HttpRequest request)) {
                return;
            }
            begun = true;
            Channel channel = context.channel();
            boolean body = !request.method().equals(HttpMethod.HEAD);
            Admission admission =
                    request.decoderResult().isFailure() || request.headers().size() > MAX_HEADERS
                            ? new Admission.Immediate(
                                    HttpReply.text(400, "text/plain", "The request is malformed or too large.\n"))
                            : admit.apply(parsed(request, channel));
            if (admission instanceof Admission.Admitted admitted) {
                serve(admitted, body, channel);
            } else {
                send(((Admission.Immediate) admission)::reply, body, channel);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            LOG.debug("a connection was closed: {}", failure.toString());
            context.close();
        }
    }

    private void serve(Admission.Admitted admitted, boolean body, Channel channel) {
        Semaphore free =
                threadsByAccount.computeIfAbsent(admitted.account(), any -> new Semaphore(MAX_THREADS_PER_ACCOUNT));
        if (!free.tryAcquire()) {
            send(() -> HttpReply.text(429, "text/plain", "Too many of your requests are unanswered.\n"), body, channel);
            return;
        }
        limits.authenticated(channel.remoteAddress(), admitted.account(), admitted.check());
        CompletableFuture.completedFuture(channel)
                .thenRunAsync(() -> send(admitted.reply(), body, channel), threads)
                .whenComplete((sent, failure) -> {
                    free.release();
                    channel.close(); // also if no thread could be started
                });
    }

    private static Request parsed(HttpRequest request, Channel channel) {
        Map<String, List<String>> headers = new HashMap<>();
        request.headers()
                .names()
                .forEach(name -> headers.put(
                        name.toLowerCase(Locale.ROOT), request.headers().getAll(name)));
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return new Request(
                request.method().name(),
                request.uri(),
                headers,
                (InetSocketAddress) channel.remoteAddress(),
                ((InetSocketAddress) channel.localAddress()).getPort(),
                tls == null ? List.of() : Tls.peerChain(tls.engine().getSession()));
    }

    /** A reply that fails breaks off, which the client notices by its length. */
    private static void send(Supplier<HttpReply> source, boolean body, Channel channel) {
        try (Body out = new Body(channel)) {
            HttpReply reply = source.get();
            if (reply.status() == 401 || reply.status() == 403) {
                RefusalLog.refused(
                        channel.remoteAddress(),
                        reply.status() == 401
                                ? "It has asked for a page without a valid token."
                                : "It has asked for a page that it may not see.");
            }
            HttpResponse head =
                    new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()));
            reply.headers().forEach(head.headers()::set);
            head.headers().set("Content-Length", reply.length()).set("Connection", "close");
            out.send(head);
            if (body && reply.length() > 0) {
                reply.content().writeTo(out);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("sending a reply failed: {}", e.toString());
        }
    }

    /** Waits for each write, except on Netty's own threads, so that a slow reader fills no memory. */
    private static final class Body extends OutputStream {
        private final Channel channel;

        Body(Channel channel) {
            this.channel = channel;
        }

        void send(HttpObject part) throws IOException {
            ChannelFuture written = channel.writeAndFlush(part);
            if (!channel.eventLoop().inEventLoop()
                    && !(written.awaitUninterruptibly(WRITE_SECONDS, TimeUnit.SECONDS) && written.isSuccess())) {
                throw new IOException("the client does not take the reply", written.cause());
            }
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            send(new DefaultHttpContent(Unpooled.copiedBuffer(bytes, offset, length)));
        }

        @Override
        public void close() {
            channel.close();
        }
    }

    @Override
    public void close() {
        limits.close();
        loops.close();
        threads.shutdownNow();
    }
}

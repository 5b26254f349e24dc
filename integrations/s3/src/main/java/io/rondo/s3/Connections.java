package io.rondo.s3;

import io.rondo.base.lifecycle.BetweenJobs;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpMessage;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.SessionInputBuffer;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.CloseMode;
import software.amazon.awssdk.http.Abortable;
import software.amazon.awssdk.http.AbortableInputStream;

/**
 * The connections to one endpoint, for requests without a body. Apache's HttpCore speaks HTTP on them, without the
 * cookies, routes, logins and redirects of its whole client. Thread-safe.
 */
final class Connections {
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** Servers close idle connections, and firewalls forget them without a word. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(4);

    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(64 << 10)
            .setMaxHeaderCount(1000)
            .build();
    private static final HttpRequestExecutor EXECUTOR = new HttpRequestExecutor();
    private static final Map<URI, Connections> BY_ENDPOINT = new ConcurrentHashMap<>();

    static {
        BetweenJobs.add(() -> BY_ENDPOINT.values().forEach(connections -> connections.closeIdleFor(Duration.ZERO)));
    }

    private final URI endpoint;
    private final Supplier<SSLSocketFactory> tls;

    /** The last used first. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private record Idle(Connection connection, long sinceNanos) {}

    static Connections to(URI endpoint) {
        return BY_ENDPOINT.computeIfAbsent(
                endpoint, uri -> new Connections(uri, () -> (SSLSocketFactory) SSLSocketFactory.getDefault()));
    }

    /** @param tls asked only for https, since setting it up takes a tenth of a second */
    Connections(URI endpoint, Supplier<SSLSocketFactory> tls) {
        this.endpoint = endpoint;
        this.tls = tls;
    }

    /** Sends it once, with only the headers that it has. The caller closes the answer. */
    Reads.Body send(String method, String target, Map<String, String> headers) throws IOException {
        var request = new BasicClassicHttpRequest(method, (HttpHost) null, target);
        headers.forEach(request::addHeader);
        Connection kept = takeIdle();
        Connection connection = kept != null ? kept : connect();
        try {
            HttpCoreContext context = HttpCoreContext.create();
            ClassicHttpResponse response = EXECUTOR.execute(request, connection, context);
            HttpEntity entity = response.getEntity();
            var content = new Content(
                    entity == null ? InputStream.nullInputStream() : entity.getContent(),
                    connection,
                    EXECUTOR.keepAlive(request, response, connection, context));
            return new Reads.Body(
                    response.getCode(), name -> header(response, name), AbortableInputStream.create(content, content));
        } catch (IOException | HttpException | IllegalArgumentException e) {
            connection.close(CloseMode.IMMEDIATE);
            closeIdleFor(Duration.ZERO); // after a server's restart, each would fail one more try
            throw e instanceof IOException broken ? broken : new IOException("an answer that is not HTTP");
        }
    }

    private static String header(ClassicHttpResponse response, String name) {
        Header header = response.getFirstHeader(name);
        return header == null ? null : header.getValue();
    }

    /** Null if there is none. */
    private synchronized Connection takeIdle() {
        closeIdleFor(LONGEST_IDLE);
        return idle.isEmpty() ? null : idle.removeFirst().connection;
    }

    private synchronized void keep(Connection connection) {
        idle.addFirst(new Idle(connection, System.nanoTime()));
    }

    private synchronized void closeIdleFor(Duration time) {
        while (!idle.isEmpty() && System.nanoTime() - idle.getLast().sinceNanos >= time.toNanos()) {
            idle.removeLast().connection.close(CloseMode.IMMEDIATE);
        }
    }

    private Connection connect() throws IOException {
        boolean secure = endpoint.getScheme().equalsIgnoreCase("https");
        int port = endpoint.getPort() >= 0 ? endpoint.getPort() : secure ? 443 : 80;
        Socket socket = firstThatAccepts(List.of(InetAddress.getAllByName(endpoint.getHost())), port);
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) READ_TIMEOUT.toMillis());
            Connection connection = new Connection();
            if (secure) {
                connection.bind(handshake(socket), socket);
            } else {
                connection.bind(socket);
            }
            return connection;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** A name may stand for several servers, or for an address of each family. */
    static Socket firstThatAccepts(List<InetAddress> addresses, int port) throws IOException {
        for (int i = 0; ; i++) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(addresses.get(i), port), (int) CONNECT_TIMEOUT.toMillis());
                return socket;
            } catch (IOException e) {
                socket.close();
                if (i == addresses.size() - 1) {
                    throw e;
                }
            }
        }
    }

    private SSLSocket handshake(Socket plain) throws IOException {
        SSLSocket socket = (SSLSocket) tls.get().createSocket(plain, endpoint.getHost(), plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // the certificate must name the host
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private static final class Connection extends DefaultBHttpClientConnection {
        /** Null until an answer has had a body. */
        private SessionInputBuffer received;

        Connection() {
            super(LIMITS, null, null, Connection::length, null, null, null);
        }

        /** Some relays repeat Content-Length, which the library refuses even if the values agree. */
        private static long length(HttpMessage answer) throws HttpException {
            Header[] lengths = answer.getHeaders("Content-Length");
            if (lengths.length > 1
                    && Stream.of(lengths).map(Header::getValue).distinct().count() == 1) {
                answer.removeHeaders("Content-Length");
                answer.addHeader(lengths[0]);
            }
            return DefaultContentLengthStrategy.INSTANCE.determineLength(answer);
        }

        @Override
        protected InputStream createContentInputStream(long length, SessionInputBuffer buffer, InputStream socket) {
            received = buffer;
            return super.createContentInputStream(length, buffer, socket);
        }

        /** They would be taken for the next answer. The library's own check waits for the socket. */
        boolean hasBytesLeft() {
            return received != null && received.length() > 0;
        }
    }

    /** The body of an answer. Its connection is used again only if the body was read to its end without a failure. */
    private final class Content extends InputStream implements Abortable {
        private final InputStream body;
        private final Connection connection;
        private final boolean reusable;
        private boolean ended;

        Content(InputStream body, Connection connection, boolean reusable) {
            this.body = body;
            this.connection = connection;
            this.reusable = reusable;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                return ended ? -1 : body.read(target, offset, length);
            } catch (IOException e) {
                abort();
                throw e;
            }
        }

        @Override
        public void close() throws IOException {
            try {
                if (!ended && reusable) {
                    body.close(); // reads the rest, and throws if that was cut
                    if (!connection.hasBytesLeft()) {
                        ended = true;
                        keep(connection);
                    }
                }
            } finally {
                abort();
            }
        }

        @Override
        public void abort() {
            if (!ended) {
                ended = true;
                connection.close(CloseMode.IMMEDIATE);
            }
        }
    }
}

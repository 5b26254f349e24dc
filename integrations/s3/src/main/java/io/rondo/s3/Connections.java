package io.rondo.s3;

import java.io.IOException;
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
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.AbortableInputStream;

/**
 * The connections to one endpoint, for requests without a body. A query sends a few hundred requests, so most code for
 * them is still interpreted, and an HTTP library's layers cost more than copying the bytes. Thread-safe.
 */
final class Connections {
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** Servers close idle connections, and firewalls forget them without a word. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(4);

    private static final Map<URI, Connections> BY_ENDPOINT = new ConcurrentHashMap<>();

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
    Reads.Body send(RequestHead request) throws IOException {
        Connection kept = takeIdle();
        Connection connection = kept != null ? kept : connect();
        try {
            ResponseHead head = connection.send(request);
            ResponseBody body = new ResponseBody(request, head, connection, this::keep);
            return new Reads.Body(head.status, head::header, AbortableInputStream.create(body, body));
        } catch (IOException e) {
            connection.close();
            closeIdleFor(Duration.ZERO); // after a server's restart, each would fail one more try
            throw e;
        }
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
            idle.removeLast().connection.close();
        }
    }

    private Connection connect() throws IOException {
        boolean secure = endpoint.getScheme().equalsIgnoreCase("https");
        int port = endpoint.getPort() >= 0 ? endpoint.getPort() : secure ? 443 : 80;
        Socket socket = firstThatAccepts(List.of(InetAddress.getAllByName(endpoint.getHost())), port);
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) READ_TIMEOUT.toMillis());
            return new Connection(socket, secure ? handshake(socket) : socket);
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
}

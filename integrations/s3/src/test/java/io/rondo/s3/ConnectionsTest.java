package io.rondo.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.lifecycle.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.stream.IntStream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionsTest {
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "made-up";
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String WHOLE = OK + "Content-Length: 5\r\n\r\nwhole";

    /** After an answer that ends with this, the server hangs up. */
    private static final String CUT = "cut";

    private final ThreadFactory threads = new DaemonThreads("server");
    private final Queue<String> answers = new ConcurrentLinkedQueue<>();
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private ServerSocket listener;

    private URI serve(String scheme, ServerSocketFactory sockets) throws IOException {
        ServerSocket own = sockets.createServerSocket(0, 0, InetAddress.getByName(HOST));
        listener = own;
        threads.newThread(() -> accept(own)).start();
        return URI.create(scheme + "://" + HOST + ":" + own.getLocalPort());
    }

    private Connections plain(String... first) throws IOException {
        answers.addAll(List.of(first));
        return new Connections(serve("http", ServerSocketFactory.getDefault()), () -> {
            throw new AssertionError("set up TLS");
        });
    }

    private void accept(ServerSocket own) {
        try {
            while (true) {
                Socket socket = own.accept();
                accepted.add(socket);
                threads.newThread(() -> answer(socket)).start();
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void answer(Socket socket) {
        try (socket) {
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                received.add(line);
                if (line.isEmpty()) {
                    String answer = answers.isEmpty() ? WHOLE : answers.remove();
                    socket.getOutputStream().write(answer.getBytes(US_ASCII));
                    if (answer.endsWith(CUT)) {
                        return;
                    }
                }
            }
        } catch (IOException gone) {
            // The client has hung up.
        }
    }

    @AfterEach
    void stop() throws IOException {
        listener.close();
        hangUp();
    }

    private void hangUp() throws IOException {
        for (Socket socket : accepted) {
            socket.close();
        }
    }

    private static Reads.Body send(Connections connections, String method) throws IOException {
        return connections.send(method, "/", Map.of());
    }

    private static String get(Connections connections) throws IOException {
        try (Reads.Body body = send(connections, "GET")) {
            return new String(body.bytes().readAllBytes(), US_ASCII);
        }
    }

    @Test
    void oneConnectionServesAnswersOfAllForms() throws IOException {
        Connections connections = plain(
                OK + "Content-Length: 5\r\n\r\n",
                WHOLE,
                OK + "Transfer-Encoding: chunked\r\n\r\n2\r\nin\r\n6\r\n parts\r\n0\r\n\r\n");
        try (Reads.Body head = send(connections, "HEAD")) {
            assertEquals("5", head.header("content-length"));
        }
        send(connections, "GET").close();
        assertEquals("in parts", get(connections));
        assertEquals("whole", get(connections));
        assertEquals(1, accepted.size());
    }

    @Test
    void noAnswerFollowsOneThatWasAbortedCutOrTheLast() throws IOException {
        Connections connections = plain(
                OK + "Content-Length: 9\r\n\r\nstale",
                OK + "Content-Length: 9\r\n\r\n" + CUT,
                OK + "Connection: close\r\nContent-Length: 4\r\n\r\nlast");
        try (Reads.Body body = send(connections, "GET")) {
            body.bytes().abort();
        }
        assertThrows(IOException.class, () -> get(connections));
        assertEquals("last", get(connections));
        assertEquals("whole", get(connections));
        assertEquals(4, accepted.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\r\nHTTP/1.1 200\nCONTENT-LENGTH:4\n\nbody",
                OK + "Transfer-Encoding : chunked\r\n\r\n4\r\nbody\r\n0\r\n\r\n",
                OK + "Content-Length:\r\n\t4\r\n\r\nbody",
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Hints\r\nContent-Length: 1\r\n\r\n" + OK
                        + "Content-Length: 4\r\n\r\nbody",
                OK + "Content-Length: 4\r\ncontent-length: \t4 \r\n\r\nbody",
                OK + "Content-Length: x\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nbody\r\n0\r\n\r\n",
                OK + "Folded: a\r\n Content-Length: 1\r\n \r\nContent-Length: 4\r\n\r\nbody",
                OK + "Content-Length: 1\r\nTransfer-Encoding: Chunked\r\n\r\n4;a=b\r\nbody\r\n0\r\nTrailer: c\r\n\r\n",
                "HTTP/1.0 200 OK\r\nConnection: Keep-Alive\r\nContent-Length: 4\r\n\r\nbody"
            })
    void unusualHeadsAreUnderstood(String answer) throws IOException {
        Connections connections = plain(answer);
        assertEquals("body", get(connections));
        assertEquals("whole", get(connections));
        assertEquals(1, accepted.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OK + "\r\n" + CUT,
                "HTTP/1.0 200 OK\r\nContent-Length: 3\r\n\r\ncutting",
                OK + "Content-Length: 3\r\n\r\ncut" + OK + "Content-Length: 5\r\n\r\nstale"
            })
    void anOldVersionNoLengthOrBytesBeyondItEndTheConnection(String answer) throws IOException {
        Connections connections = plain(answer);
        assertEquals("cut", get(connections));
        assertEquals("whole", get(connections));
        assertEquals(2, accepted.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 \r\n\r\n",
                "HTTP/1.1 2000 OK\r\n\r\n",
                "HTTP/1.1 -20 OK\r\n\r\n",
                "HTTP/2.0 200 OK\r\n\r\n",
                OK + "Content-Length: " + CUT,
                OK + "Content-Length: -1\r\n\r\n",
                OK + "Content-Length:\r\n\r\n",
                OK + "Content-Length: 99999999999999999999\r\n\r\n",
                OK + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab",
                OK + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n"
            })
    void aHeadThatLeavesItsBodyInDoubtFails(String answer) throws IOException {
        Connections connections = plain(answer);
        assertThrows(IOException.class, () -> send(connections, "GET"));
        assertEquals("whole", get(connections));
    }

    @Test
    void aValueStaysInItsHeader() throws IOException {
        plain().send("GET", "/a/../b?c", Map.of("If-Match", "x\r\n\r\nDELETE /"))
                .close();
        assertEquals(List.of("GET /a/../b?c HTTP/1.1", "If-Match: x    DELETE /", ""), received);
    }

    @Test
    void aRepeatedHeaderHasItsFirstValue() throws IOException {
        try (Reads.Body body = send(plain(OK + "ETag:\r\n \"a\"\r\nETag: a\r\n\r\n"), "HEAD")) {
            assertEquals("\"a\"", body.header("ETag"));
        }
    }

    @Test
    void aHeadMayEndAnywhereInABufferButNotGrowWithoutEnd() throws IOException {
        Connections connections = plain();
        for (int length : IntStream.concat(IntStream.range(4040, 4100), IntStream.of(60_000))
                .toArray()) {
            answers.add(OK + "Long: " + "x".repeat(length) + "\r\nContent-Length: 4\r\n\r\nbody");
            try (Reads.Body body = send(connections, "GET")) {
                assertEquals(length, body.header("long").length());
                assertEquals("body", new String(body.bytes().readAllBytes(), US_ASCII));
            }
        }
        for (String headers : List.of(
                "Long: " + "x".repeat(80_000) + "\r\n",
                "Many: x\r\n".repeat(1001),
                "A: x\r\n" + " x\r\n".repeat(40_000))) {
            answers.add(OK + headers + "Content-Length: 0\r\n\r\n");
            assertThrows(IOException.class, () -> send(connections, "GET"));
        }
    }

    @Test
    void aClosedBodyTakesNothingFromTheNextAnswer() throws IOException {
        Connections connections = plain(OK + "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\n\r\n");
        Reads.Body first = send(connections, "GET");
        first.close();
        try (Reads.Body second = send(connections, "GET")) {
            assertEquals(-1, first.bytes().read());
            first.bytes().abort();
            first.close();
            assertEquals("whole", new String(second.bytes().readAllBytes(), US_ASCII));
        }
        assertEquals("whole", get(connections));
        assertEquals(1, accepted.size());
    }

    @Test
    void aChunkedAnswerThatIsCutFails() throws IOException {
        String chunked = OK + "Transfer-Encoding: chunked\r\n\r\n";
        Connections connections = plain(chunked + "3\r\n" + CUT, chunked + "9\r\n" + CUT);
        assertThrows(IOException.class, () -> get(connections));
        assertThrows(IOException.class, () -> get(connections));
        assertEquals("whole", get(connections));
    }

    @Test
    void aServersRestartFailsOneTry() throws IOException {
        Connections connections = plain(
                OK + "Content-Length: 3\r\n\r\n" + CUT,
                OK + "Content-Length: 3\r\n\r\n" + CUT,
                OK + "Content-Length: 3\r\n\r\n" + CUT);
        for (Reads.Body body : List.of(send(connections, "GET"), send(connections, "GET"), send(connections, "GET"))) {
            body.close();
        }
        assertThrows(IOException.class, () -> get(connections));
        assertEquals("whole", get(connections));
    }

    @Test
    void eachAddressOfAHostIsTried() throws IOException {
        int port = serve("http", ServerSocketFactory.getDefault()).getPort();
        InetAddress unserved = InetAddress.getByName("::1");
        try (Socket socket = Connections.firstThatAccepts(List.of(unserved, listener.getInetAddress()), port)) {
            assertEquals(listener.getLocalSocketAddress(), socket.getRemoteSocketAddress());
        }
    }

    @Test
    void anotherProtocolsTextIsNotShown() throws IOException {
        Connections connections = plain("SSH-2.0-secret\r\n\r\n");
        assertEquals(
                "an answer that is not HTTP",
                assertThrows(IOException.class, () -> get(connections)).getMessage());
    }

    @Test
    @Tag("process")
    void aCertificateMustBeTrustedAndNameTheHost(@TempDir Path directory) throws Exception {
        SSLContext right = context(directory.resolve("right.p12"), "ip:" + HOST);
        URI endpoint = serve("https", right.getServerSocketFactory());
        assertEquals("whole", get(new Connections(endpoint, right::getSocketFactory)));
        Connections untrusting = new Connections(endpoint, () -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        assertAdvised(endpoint, assertThrows(SSLHandshakeException.class, () -> get(untrusting)));
        listener.close();

        SSLContext other = context(directory.resolve("other.p12"), "dns:other.invalid");
        Connections misled = new Connections(serve("https", other.getServerSocketFactory()), other::getSocketFactory);
        assertAdvised(endpoint, assertThrows(SSLHandshakeException.class, () -> get(misled)));
    }

    private static void assertAdvised(URI endpoint, IOException failure) {
        Access access = new Access(Optional.of(endpoint), Optional.of("us-east-1"), () -> null);
        String message = Refusals.unreachable(failure, access, Location.of("s3://b/k", bucket -> access), "read")
                .getMessage();
        assertTrue(message.contains("certificate") && message.contains("trustStore"), message);
    }

    /** With a new certificate, which is the only one that it trusts. */
    private static SSLContext context(Path file, String name) throws Exception {
        ProcessBuilder keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool", "-genkeypair");
        keytool.command().addAll(List.of("-keyalg", "EC", "-dname", "CN=test", "-ext", "san=" + name));
        keytool.command().addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        assertEquals(0, keytool.start().waitFor());
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}

package io.rondo.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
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
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Reads from a server whose HTTP is unusual or broken, or whose certificate is wrong. */
class ConnectionsTest {
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "made-up";
    private static final String OK = "HTTP/1.1 200 OK\r\nETag: e\r\n";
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

    private S3Storage plain(String... first) throws IOException {
        answers.addAll(List.of(first));
        return storage(serve("http", ServerSocketFactory.getDefault()));
    }

    private static S3Storage storage(URI endpoint) {
        Access access = access(endpoint);
        return new S3Storage(bucket -> access);
    }

    private static Access access(URI endpoint) {
        return new Access(
                Optional.of(endpoint),
                Optional.of("us-east-1"),
                StaticCredentialsProvider.create(AwsBasicCredentials.create("made", "up")));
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
        for (Socket socket : accepted) {
            socket.close();
        }
    }

    private static String get(S3Storage storage) throws IOException {
        return new String(storage.get("s3://bucket/a").orElseThrow().bytes(), US_ASCII);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OK + "Transfer-Encoding: chunked\r\n\r\n2\r\nbo\r\n2\r\ndy\r\n0\r\n\r\n",
                "HTTP/1.1 100 Continue\r\n\r\n" + OK + "Content-Length: 4\r\n\r\nbody",
                OK + "Folded: a\r\n Content-Length: 1\r\n \r\nContent-Length: 4\r\n\r\nbody",
                "\r\nHTTP/1.1 200\nETag: e\nCONTENT-LENGTH:4\n\nbody",
                OK + "Content-Length:\r\n\t4\r\n\r\nbody",
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Hints\r\nContent-Length: 1\r\n\r\n" + OK
                        + "Content-Length: 4\r\n\r\nbody",
                OK + "Content-Length: 1\r\nTransfer-Encoding: Chunked\r\n\r\n4;a=b\r\nbody\r\n0\r\nTrailer: c\r\n\r\n",
                "HTTP/1.0 200 OK\r\nETag: e\r\nConnection: Keep-Alive\r\nContent-Length: 4\r\n\r\nbody"
            })
    void unusualHeadsAreUnderstood(String answer) throws IOException {
        S3Storage storage = plain(answer);
        assertEquals("body", get(storage));
        assertEquals("whole", get(storage));
        assertEquals(1, accepted.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 \r\n\r\n" + CUT,
                "HTTP/1.1 2000 OK\r\n\r\n" + CUT,
                "HTTP/1.1 -20 OK\r\n\r\n" + CUT,
                "HTTP/2.0 200 OK\r\n\r\n",
                OK + "Content-Length:\r\n\r\n",
                OK + "Content-Length: 99999999999999999999\r\n\r\n",
                OK + "Content-Length: " + CUT,
                OK + "Content-Length: -1\r\n\r\n",
                OK + "Content-Length: 9\r\n\r\n" + CUT,
                OK + "Content-Length: 4\r\ncontent-length: \t4 \r\n\r\nbody",
                OK + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab",
                OK + "Transfer-Encoding: chunked\r\n\r\n3\r\n" + CUT,
                OK + "Transfer-Encoding: chunked\r\n\r\n9\r\n" + CUT,
                OK + "Transfer-Encoding : chunked\r\n\r\n4\r\nbody\r\n0\r\n\r\n",
                OK + "Content-Length: x\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nbody\r\n0\r\n\r\n",
                OK + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n"
            })
    void anAnswerThatIsCutOrInDoubtIsAskedForAgain(String answer) throws IOException {
        assertEquals("whole", get(plain(answer)));
    }

    @ParameterizedTest
    @ValueSource(strings = {OK + "\r\n" + CUT, "HTTP/1.0 200 OK\r\nETag: e\r\nContent-Length: 3\r\n\r\ncutting"})
    void anOldVersionOrNoLengthEndsTheConnection(String answer) throws IOException {
        S3Storage storage = plain(answer);
        assertEquals("cut", get(storage));
        assertEquals("whole", get(storage));
        assertEquals(2, accepted.size());
    }

    @Test
    void aRepeatedHeaderHasItsFirstValue() throws IOException {
        S3Storage storage = plain(OK + "ETag: other\r\nContent-Length: 0\r\n\r\n");
        assertEquals("e", storage.get("s3://bucket/a").orElseThrow().identity());
    }

    @Test
    void aValueStaysInItsHeader() throws IOException {
        sendOnce("x\r\n\r\nDELETE /");
        assertEquals("GET /a/../b?c HTTP/1.1", received.get(0));
        assertTrue(received.contains("If-Match: x    DELETE /"), received::toString);
    }

    @Test
    void anotherProtocolsTextIsNotShown() {
        answers.add("SSH-2.0-secret\r\n\r\n" + CUT);
        assertEquals(
                "The target server failed to respond",
                Refusals.reason(assertThrows(IOException.class, () -> sendOnce("e"))));
    }

    @Test
    void aLineThatIsNoHeaderIsNotShown() {
        answers.add(OK + "secret\r\n\r\n");
        assertEquals(
                "an answer that is not HTTP", Refusals.reason(assertThrows(IOException.class, () -> sendOnce("e"))));
    }

    private void sendOnce(String ifMatch) throws IOException {
        URI endpoint = serve("http", ServerSocketFactory.getDefault());
        SdkHttpRequest request = SdkHttpRequest.builder()
                .method(SdkHttpMethod.GET)
                .uri(URI.create(endpoint + "/a/../b?c"))
                .putHeader("If-Match", ifMatch)
                .build();
        SharedHttpClient.to(access(endpoint))
                .prepareRequest(HttpExecuteRequest.builder().request(request).build())
                .call();
    }

    @Test
    @Tag("full")
    void aCertificateMustBeTrustedAndNameTheHost(@TempDir Path directory) throws Exception {
        Path right = directory.resolve("right.p12");
        Path other = directory.resolve("other.p12");
        S3Storage storage = storage(serve("https", context(right, "ip:" + HOST).getServerSocketFactory()));
        SSLContext ofOtherHost = context(other, "dns:other.invalid");
        assertEquals("whole", getTrusting(right, storage));
        assertAdvised(() -> getTrusting(other, storage(URI.create("https://" + HOST + ":" + listener.getLocalPort()))));

        listener.close();
        assertAdvised(() -> getTrusting(other, storage(serve("https", ofOtherHost.getServerSocketFactory()))));
    }

    private static String getTrusting(Path certificates, S3Storage storage) throws IOException {
        Properties before = (Properties) System.getProperties().clone();
        try {
            System.setProperty("javax.net.ssl.trustStore", certificates.toString());
            System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
            SharedHttpClient.disconnect();
            return get(storage);
        } finally {
            System.setProperties(before);
            SharedHttpClient.disconnect();
        }
    }

    private static void assertAdvised(Executable read) {
        String message = assertThrows(RondoException.class, read).getMessage();
        assertTrue(message.contains("certificate") && message.contains("trustStore"), message);
    }

    /** Makes a server's context with a new certificate, which it stores in the file. */
    private static SSLContext context(Path file, String name) throws Exception {
        ProcessBuilder keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool", "-genkeypair");
        keytool.command().addAll(List.of("-keyalg", "EC", "-dname", "CN=test", "-ext", "san=" + name));
        keytool.command().addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        assertEquals(0, keytool.start().waitFor());
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}

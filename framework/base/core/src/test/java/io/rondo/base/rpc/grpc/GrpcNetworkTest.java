package io.rondo.base.rpc.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcContract;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.Secrets;
import io.rondo.base.wire.FeatureLevels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RPC over real sockets, with authentication. */
class GrpcNetworkTest extends RpcContract {
    @TempDir
    Path directory;

    private static final Address LOOPBACK = new Address("127.0.0.1", 0);

    @Override
    protected RpcNetwork network() {
        Secrets.generate(directory.resolve("all"), List.of("client", "worker", "task"));
        return new GrpcNetwork(PeerRole.CLIENT, Secrets.load(directory.resolve("all")));
    }

    @Override
    protected Address bind() {
        return LOOPBACK;
    }

    /** Calls a server, and checks that the call is refused before it reaches the handler. */
    private RondoException refusalOf(PeerRole role, Secrets secrets, String text) {
        AtomicInteger served = new AtomicInteger();
        try (RpcNetwork network = network();
                RpcServer server = network.serve(LOOPBACK, new RpcServices().on(ECHO, (request, caller) -> {
                            served.incrementAndGet();
                            return CompletableFuture.completedFuture(request);
                        }));
                RpcNetwork otherNetwork = new GrpcNetwork(role, secrets)) {
            CompletableFuture<Text> call =
                    otherNetwork.client(server.address()).call(ECHO, new Text(text), Duration.ofSeconds(20));
            CompletionException failed = assertThrows(CompletionException.class, call::join);
            assertEquals(0, served.get());
            return assertInstanceOf(RondoException.class, failed.getCause());
        }
    }

    @Test
    void aCallerWithoutSecretIsRefused() {
        assertEquals(
                "not-authenticated",
                refusalOf(PeerRole.CLIENT, Secrets.none(), "").code());
    }

    @Test
    void aCallerWithAnotherSecretIsRefused() {
        Secrets.generate(directory.resolve("other"), List.of("client"));
        Secrets other = Secrets.load(directory.resolve("other"));
        assertEquals("not-authenticated", refusalOf(PeerRole.CLIENT, other, "").code());
    }

    @Test
    void aRoleThatMayNotCallIsRefused() {
        Secrets.generate(directory.resolve("all"), List.of("client", "worker", "task"));
        Secrets all = Secrets.load(directory.resolve("all"));
        assertEquals("forbidden", refusalOf(PeerRole.WORKER, all, "").code());
    }

    @Test
    void aMessageThatIsTooLargeIsRefused() {
        Secrets.generate(directory.resolve("all"), List.of("client", "worker", "task"));
        RondoException refused =
                refusalOf(PeerRole.CLIENT, Secrets.load(directory.resolve("all")), "x".repeat(9 << 20));
        assertEquals(ErrorKind.USER, refused.kind());
        assertEquals("message-too-large", refused.code());
        assertEquals("message-too-large", failureOfReply("x".repeat(9 << 20)));
    }

    /** Returns the code of the failure when a server replies with this text. */
    private String failureOfReply(String text) {
        try (RpcNetwork network = network();
                RpcServer server = network.serve(
                        LOOPBACK,
                        new RpcServices()
                                .on(ECHO, (request, caller) -> CompletableFuture.completedFuture(new Text(text))))) {
            CompletableFuture<Text> call =
                    network.client(server.address()).call(ECHO, new Text(""), Duration.ofSeconds(20));
            return ((RondoException)
                            assertThrows(CompletionException.class, call::join).getCause())
                    .code();
        }
    }

    @Test
    void aTaskIsAuthenticatedWithItsJob() {
        AtomicReference<Caller> seen = new AtomicReference<>();
        var method =
                new io.rondo.base.rpc.RpcMethod<>("test/task", Text.class, Text.class, java.util.Set.of(PeerRole.TASK));
        try (RpcNetwork network = network();
                RpcServer server = network.serve(LOOPBACK, new RpcServices().on(method, (request, caller) -> {
                            seen.set(caller);
                            return CompletableFuture.completedFuture(request);
                        }))) {
            Secrets task = Secrets.forTask(
                    "j1-1", Secrets.load(directory.resolve("all")).jobToken("j1-1"));
            try (RpcNetwork otherNetwork = new GrpcNetwork(PeerRole.TASK, task)) {
                otherNetwork
                        .client(server.address())
                        .call(method, new Text(""), Duration.ofSeconds(20))
                        .join();
            }
        }
        assertEquals(PeerRole.TASK, seen.get().role());
        assertEquals("j1-1", seen.get().job());
    }

    /** A machine that loses power leaves an open, silent connection. */
    @Test
    @Tag("full")
    void theConnectionOfASilentPeerIsClosed() throws IOException {
        byte[] preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        byte[] emptySettings = {0, 0, 0, 4, 0, 0, 0, 0, 0};
        Secrets.generate(directory.resolve("all"), List.of("client"));
        try (RpcNetwork network = new GrpcNetwork(
                        PeerRole.CLIENT,
                        Secrets.load(directory.resolve("all")),
                        Duration.ofMillis(50),
                        FeatureLevels.SUPPORTED);
                RpcServer server = network.serve(LOOPBACK, new RpcServices());
                Socket silent = new Socket(LOOPBACK.host(), server.address().port())) {
            silent.setSoTimeout(20_000);
            silent.getOutputStream().write(preface);
            silent.getOutputStream().write(emptySettings);
            while (silent.getInputStream().read() >= 0) {
                // the server sends its settings and a ping, then closes the connection
            }
        }
    }

    /** As when another program has taken the port of a daemon that died. */
    @Test
    void aCallFailsAsRetryableWhenThePeerSpeaksAnotherProtocol() throws IOException {
        try (RpcNetwork network = network();
                ServerSocket web = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RpcClient client = network.client(new Address("127.0.0.1", web.getLocalPort()));
            CompletableFuture<Text> call = client.call(ECHO, new Text(""), Duration.ofSeconds(20));
            try (Socket connection = web.accept()) {
                connection
                        .getOutputStream()
                        .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                CompletionException failed = assertThrows(CompletionException.class, call::join);
                RondoException failure = assertInstanceOf(RondoException.class, failed.getCause());
                assertEquals(ErrorKind.RETRYABLE, failure.kind(), failure::getMessage);
            }
        }
    }

    /** A connection may end while a call is being written, which gRPC reports in several ways. */
    @Test
    @Tag("full")
    void aCallFailsAsRetryableWhenItsConnectionEnds() throws IOException {
        byte[] emptySettings = {0, 0, 0, 4, 0, 0, 0, 0, 0};
        int connections = 300;
        try (RpcNetwork network = network();
                ServerSocket hangsUp = new ServerSocket(0)) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
                // Closed at the end, or the last calls would wait in its backlog until their deadline.
                try (hangsUp) {
                    for (int i = 0; i < connections; i++) {
                        try (Socket connection = hangsUp.accept()) {
                            connection.getOutputStream().write(emptySettings);
                            connection.getInputStream().read();
                        }
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            RpcClient client = network.client(new Address("127.0.0.1", hangsUp.getLocalPort()));
            while (!served.isDone()) {
                List<CompletableFuture<Text>> calls = new ArrayList<>();
                for (int i = 0; i < 50; i++) {
                    calls.add(client.call(ECHO, new Text(""), Duration.ofSeconds(20)));
                }
                for (CompletableFuture<Text> call : calls) {
                    CompletionException failed = assertThrows(CompletionException.class, call::join);
                    RondoException failure = assertInstanceOf(RondoException.class, failed.getCause());
                    assertEquals(ErrorKind.RETRYABLE, failure.kind(), failure::getMessage);
                }
            }
            served.join();
        }
    }

    /** gRPC would log errors if its threads ended before its connections. */
    @Test
    @Tag("full")
    void closingDuringACallLogsNothing() throws IOException {
        List<LogRecord> logged = new CopyOnWriteArrayList<>();
        Logger grpc = Logger.getLogger("io.grpc");
        Handler listener = new Handler() {
            @Override
            public void publish(LogRecord record) {
                // A server warns of each call that crosses its farewell. No process shows gRPC's warnings by default.
                boolean crossed = record.getLevel().equals(Level.WARNING)
                        && record.getMessage().equals("Stream Error");
                if (record.getLevel().intValue() >= Level.WARNING.intValue() && !crossed) {
                    logged.add(record);
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        grpc.addHandler(listener);
        try {
            for (int round = 0; round < 200; round++) {
                try (RpcNetwork network = network()) {
                    RpcServer server = network.serve(LOOPBACK, new RpcServices());
                    CompletableFuture<Void> gone = CompletableFuture.runAsync(server::close);
                    while (!gone.isDone()) {
                        network.client(server.address()).call(ECHO, new Text(""), Duration.ofSeconds(20));
                    }
                }
            }
        } finally {
            grpc.removeHandler(listener);
        }
        assertEquals(List.of(), logged.stream().map(LogRecord::getMessage).toList());
    }

    @Test
    void withoutSecretsOnlyLoopbackIsAccepted() {
        try (RpcNetwork open = new GrpcNetwork(PeerRole.MASTER, Secrets.none())) {
            RondoException refused =
                    assertThrows(RondoException.class, () -> open.serve(new Address("0.0.0.0", 0), new RpcServices()));
            assertEquals("insecure-bind", refused.code());
        }
    }

    @Test
    void aHostWithAnUnderscoreIsRefusedWithAdvice() {
        try (RpcNetwork network = network()) {
            RondoException refusal = assertThrows(
                    RondoException.class,
                    () -> network.client(new Address("my_host.invalid", 7000))
                            .await(ECHO, new Text(""), Duration.ofSeconds(20)));
            assertEquals("bad-address", refusal.code());
        }
    }
}

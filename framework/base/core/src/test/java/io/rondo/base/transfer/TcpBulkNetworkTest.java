package io.rondo.base.transfer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.checksum.Crc32c;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.base.wire.FeatureLevels;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Bulk transfer over real sockets, with authentication. */
class TcpBulkNetworkTest extends BulkContract {
    private static final Address LOOPBACK = new Address("127.0.0.1", 0);

    @Override
    BulkNetwork network() {
        Secrets.generate(directory.resolve("secrets"), java.util.List.of("worker"));
        return new TcpBulkNetwork(PeerRole.WORKER, Secrets.load(directory.resolve("secrets")));
    }

    @Override
    Address bind() {
        return LOOPBACK;
    }

    @Test
    void aClientWithoutSecretIsRefused() {
        try (BulkNetwork unauthenticated = new TcpBulkNetwork(PeerRole.WORKER, Secrets.none())) {
            Exception refused = assertThrows(Exception.class, () -> {
                try (InputStream in =
                        unauthenticated.client(server.address()).read("m".getBytes(StandardCharsets.US_ASCII))) {
                    in.readAllBytes();
                }
            });
            assertTrue(refused instanceof IOException || refused instanceof RondoException, refused.toString());
        }
    }

    private BulkNetwork withLevels(int oldest, int newest) {
        Secrets secrets = Secrets.load(directory.resolve("secrets"));
        return new TcpBulkNetwork(PeerRole.WORKER, secrets, Duration.ofMinutes(1), new FeatureLevels(oldest, newest));
    }

    private static void write(BulkClient client, byte[] bytes) throws IOException {
        try (BulkWriter writer = client.write("w".getBytes(StandardCharsets.US_ASCII))) {
            writer.write(bytes, 0, bytes.length);
            writer.finish();
        }
    }

    @Test
    void versionsWithoutACommonLevelAreRefusedWithTheReason() throws IOException {
        int newest = FeatureLevels.SUPPORTED.newest();
        try (BulkNetwork neighbour = withLevels(newest, newest + 1);
                BulkNetwork later = withLevels(newest + 1, newest + 2)) {
            write(neighbour.client(server.address()), content);
            assertArrayEquals(content, store.written.toByteArray());
            BulkClient refused = later.client(server.address());
            RondoException reading =
                    assertThrows(RondoException.class, () -> refused.read("m".getBytes(StandardCharsets.US_ASCII)));
            assertEquals("wrong-version", reading.code());
            RondoException writing = assertThrows(RondoException.class, () -> write(refused, content));
            assertEquals(reading.getMessage(), writing.getMessage());
        }
    }

    @Test
    void aClientWithAnotherProtocolIsDisconnected() throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.address().port())) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertEquals(-1, socket.getInputStream().read());
        } catch (IOException e) {
            // Disconnected before the server had read the request.
            assertTrue(e.getMessage().contains("reset"), e.toString());
        }
    }

    @Test
    void withoutSecretsOnlyLoopbackIsAccepted() {
        try (BulkNetwork open = new TcpBulkNetwork(PeerRole.WORKER, Secrets.none())) {
            RondoException refused =
                    assertThrows(RondoException.class, () -> open.serve(new Address("0.0.0.0", 0), store));
            assertEquals("insecure-bind", refused.code());
        }
    }

    @Test
    void everyFlippedBitOfAFrameIsDetected() throws IOException {
        byte[] data = new byte[40];
        new Random(7).nextBytes(data);
        ByteBuffer frame = ByteBuffer.allocate(BulkFrames.HEAD + data.length);
        BulkFrames.putHead(frame, BulkFrames.DATA, data.length, Crc32c.of(data, 0, data.length));
        frame.put(data).flip();
        assertArrayEquals(data, BulkFrames.take(frame.duplicate()).copy());
        for (int bit = 0; bit < 8 * frame.capacity(); bit++) {
            byte[] damaged = frame.array().clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            ByteBuffer in = ByteBuffer.wrap(damaged);
            assertThrows(IOException.class, () -> {
                if (BulkFrames.size(in, BulkFrames.MAX_DATA) > in.remaining()) {
                    throw new EOFException(); // the receiver would wait for more bytes
                }
                BulkFrames.take(in);
            });
        }
    }

    /** Writes more than fits into a buffer, in frames that end at any position. */
    @Test
    void framesOfAllLengthsArrive() throws IOException {
        try (BulkWriter writer = network.client(server.address()).write("w".getBytes(StandardCharsets.US_ASCII))) {
            Random lengths = new Random(11);
            int at = 0;
            for (int i = 0; i < 60; i++) {
                int length = lengths.nextBoolean() ? lengths.nextInt(BulkWriter.MAX_CHECKED + 1) : lengths.nextInt(20);
                writer.write(content, at, length, Crc32c.of(content, at, length));
                at += length;
            }
            writer.finish();
            assertArrayEquals(java.util.Arrays.copyOf(content, at), store.written.toByteArray());
        }
    }

    @Test
    void aSilentPeerCausesATimeout() throws IOException {
        try (ServerSocketChannel silent = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
                FrameChannel channel =
                        new FrameChannel(SocketLink.connect((InetSocketAddress) silent.getLocalAddress(), 1_000), 50)) {
            assertThrows(SocketTimeoutException.class, () -> channel.read(BulkFrames.MAX_DATA));
            assertThrows(SocketTimeoutException.class, () -> {
                while (true) { // until the kernel's buffers are full
                    channel.write(BulkFrames.DATA, content, 0, BulkFrames.MAX_CONTROL);
                }
            });
        }
    }

    /** Forwards bytes, and flips a bit in the replies of each connection. */
    private static void flippingProxy(ServerSocket listener, Address server, long flipAt) {
        start(() -> {
            while (true) {
                Socket front = listener.accept();
                Socket back = new Socket(server.host(), server.port());
                start(() -> pass(front, back, -1));
                start(() -> pass(back, front, flipAt));
            }
        });
    }

    /** The work of a thread that ends when its sockets are closed. */
    private interface Passing {
        void run() throws IOException;
    }

    private static void start(Passing passing) {
        Thread thread = new Thread(() -> {
            try {
                passing.run();
            } catch (IOException e) {
                return; // one side has closed its connection
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static void pass(Socket from, Socket to, long flipAt) throws IOException {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[8192];
            long at = 0;
            for (int n = in.read(buffer); n > 0; n = in.read(buffer)) {
                if (flipAt >= at && flipAt < at + n) {
                    buffer[(int) (flipAt - at)] ^= 4;
                }
                at += n;
                out.write(buffer, 0, n);
            }
        }
    }

    @Test
    void damageOnTheWayIsDetected() throws IOException {
        for (long flipAt : new long[] {0, 3, 100, 1_000_000}) {
            try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                flippingProxy(listener, server.address(), flipAt);
                Address damaged = new Address("127.0.0.1", listener.getLocalPort());
                assertThrows(IOException.class, () -> {
                    try (InputStream in = network.client(damaged).read("m".getBytes(StandardCharsets.US_ASCII))) {
                        in.readAllBytes();
                    }
                });
            }
        }
    }

    /** Forwards bytes, and closes both connections when one side has sent this many. */
    private static void cuttingProxy(ServerSocket listener, Address server, long fromFront, long fromBack) {
        start(() -> {
            while (true) {
                Socket front = listener.accept();
                Socket back = new Socket(server.host(), server.port());
                start(() -> passUntil(front, back, fromFront));
                start(() -> passUntil(back, front, fromBack));
            }
        });
    }

    private static void passUntil(Socket from, Socket to, long cutAt) throws IOException {
        try (from;
                to) {
            byte[] buffer = new byte[8192];
            long left = cutAt;
            for (int n = 1; n > 0 && left > 0; left -= n) {
                n = from.getInputStream().read(buffer, 0, (int) Math.min(buffer.length, left));
                to.getOutputStream().write(buffer, 0, Math.max(n, 0));
            }
        }
    }

    @Test
    void aReadFailsWhenItsConnectionIsCut() throws IOException {
        for (long cutAt : new long[] {1, 50, 65_600, 1_000_000, 2_999_999}) {
            try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                cuttingProxy(listener, server.address(), Long.MAX_VALUE, cutAt);
                Address cut = new Address("127.0.0.1", listener.getLocalPort());
                assertThrows(
                        IOException.class,
                        () -> {
                            try (InputStream in = network.client(cut).read("m".getBytes(StandardCharsets.US_ASCII))) {
                                in.readAllBytes();
                            }
                        },
                        "cut at " + cutAt);
            }
        }
    }

    @Test
    void aWriteFailsOnBothSidesWhenItsConnectionIsCut() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            cuttingProxy(listener, server.address(), 1_000_000, Long.MAX_VALUE);
            Address cut = new Address("127.0.0.1", listener.getLocalPort());
            assertThrows(IOException.class, () -> {
                try (BulkWriter writer = network.client(cut).write("w".getBytes(StandardCharsets.US_ASCII))) {
                    writer.write(content, 0, content.length);
                    writer.finish();
                }
            });
            assertEquals(true, store.aborted.get(20, TimeUnit.SECONDS));
        }
    }

    /** Forwards this many bytes and then the end of the stream, while replies still pass. */
    private static void endingProxy(ServerSocket listener, Address server, int endAt) {
        start(() -> {
            while (true) {
                Socket front = listener.accept();
                Socket back = new Socket(server.host(), server.port());
                start(() -> {
                    back.getOutputStream().write(front.getInputStream().readNBytes(endAt));
                    back.shutdownOutput();
                    front.getInputStream().transferTo(OutputStream.nullOutputStream());
                });
                start(() -> pass(back, front, -1));
            }
        });
    }

    @Test
    void anInterruptedWriteFailsAsAConnectionFailure() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            endingProxy(listener, server.address(), 1_000_000);
            Address ended = new Address("127.0.0.1", listener.getLocalPort());
            assertThrows(IOException.class, () -> {
                try (BulkWriter writer = network.client(ended).write("w".getBytes(StandardCharsets.US_ASCII))) {
                    writer.write(content, 0, content.length);
                    writer.finish();
                }
            });
            assertEquals(true, store.aborted.get(20, TimeUnit.SECONDS));
        }
    }

    private static void readAll(BulkNetwork network, Address peer) throws IOException {
        try (InputStream in = network.client(peer).read("m".getBytes(StandardCharsets.US_ASCII))) {
            in.readAllBytes();
        }
    }

    /** Connections to peers that are gone must not keep file descriptors open. */
    @Test
    void aConnectionIsClosedAfterTheMaximumIdleTime() throws Exception {
        Secrets secrets = Secrets.load(directory.resolve("secrets"));
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                BulkNetwork forgetful =
                        new TcpBulkNetwork(PeerRole.WORKER, secrets, Duration.ZERO, FeatureLevels.SUPPORTED)) {
            start(() -> {
                Socket front = listener.accept();
                Socket back =
                        new Socket(server.address().host(), server.address().port());
                start(() -> pass(back, front, -1));
                pass(front, back, -1);
                closed.complete(true);
            });
            readAll(forgetful, new Address("127.0.0.1", listener.getLocalPort()));
            assertFalse(closed.isDone());
            readAll(forgetful, server.address());
            assertEquals(true, closed.get(20, TimeUnit.SECONDS));
        }
    }

    private static BulkHandler silent() {
        return new BulkHandler() {
            @Override
            public BulkSource read(byte[] request, Caller caller) {
                return new BulkSource.Memory(ByteBuffer.allocate(0));
            }

            @Override
            public BulkSink write(byte[] request, Caller caller) {
                throw new UnsupportedOperationException();
            }
        };
    }

    @Test
    void idleConnectionsDoNotGrowWithThePeers() throws Exception {
        BulkHandler silent = silent();
        try (Closer all = new Closer()) {
            TcpBulkNetwork calling = all.add(new TcpBulkNetwork(PeerRole.WORKER, Secrets.ofUser()));
            for (int i = 0; i <= TcpBulkNetwork.MAX_IDLE_PEERS; i++) {
                readAll(
                        calling,
                        all.add(calling.serve(new Address("127.0.0.1", 0), silent))
                                .address());
            }
            assertEquals(TcpBulkNetwork.MAX_IDLE_PEERS, calling.idlePeers());
        }
    }

    @Test
    void aServerOfThisHostIsReachedWhereItListens() throws Exception {
        try (TcpBulkNetwork calling = new TcpBulkNetwork(PeerRole.WORKER, Secrets.ofUser());
                BulkServer own = calling.serve(new Address("127.0.0.1", 0), silent())) {
            Address announced = new Address("behind-nat.invalid", own.address().port());
            calling.addShortcut(announced, "0.0.0.0");
            readAll(calling, announced);
            assertEquals(1, calling.idlePeers());
        }
    }

    @Test
    void aClientWithAnotherSecretIsRefused() {
        Secrets.generate(directory.resolve("others"), java.util.List.of("worker"));
        try (BulkNetwork unauthenticated =
                new TcpBulkNetwork(PeerRole.WORKER, Secrets.load(directory.resolve("others")))) {
            assertThrows(IOException.class, () -> {
                try (InputStream in =
                        unauthenticated.client(server.address()).read("m".getBytes(StandardCharsets.US_ASCII))) {
                    in.readAllBytes();
                }
            });
        }
    }
}

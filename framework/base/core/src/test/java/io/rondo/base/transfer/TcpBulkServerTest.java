package io.rondo.base.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.net.Authentication;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.base.wire.FeatureLevels;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server that keeps one connection at once. */
@Timeout(60)
class TcpBulkServerTest {
    private final TcpBulkNetwork first = network();
    private final TcpBulkNetwork second = network();
    private TcpBulkServer server;

    private static TcpBulkNetwork network() {
        return new TcpBulkNetwork(PeerRole.WORKER, Secrets.ofUser());
    }

    @BeforeEach
    void start() throws IOException {
        BulkHandler echo = new BulkHandler() {
            @Override
            public BulkSource read(byte[] request, Caller caller) {
                return new BulkSource.Memory(ByteBuffer.wrap(request));
            }

            @Override
            public BulkSink write(byte[] request, Caller caller) {
                throw new UnsupportedOperationException();
            }
        };
        server = new TcpBulkServer(
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                1,
                "127.0.0.1",
                new Authentication(PeerRole.WORKER, Secrets.ofUser()),
                FeatureLevels.SUPPORTED,
                echo);
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
        server.close();
    }

    private String read(TcpBulkNetwork network) throws IOException {
        try (InputStream in = network.client(server.address()).read("hello".getBytes(StandardCharsets.US_ASCII))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void aNewConnectionReplacesTheOneThatIsIdleForLongest() throws IOException {
        assertEquals("hello", read(first));
        assertEquals("hello", read(second));
        try (FrameChannel replaced = first.connection(new TcpBulkNetwork.Peer(server.address(), false), false)) {
            assertThrows(IOException.class, () -> replaced.read(BulkFrames.MAX_DATA));
        }
    }

    @Test
    void aSilentStrangerTakesNoConnectionFromOthers() throws IOException {
        Socket silent = new Socket("127.0.0.1", server.address().port());
        assertEquals("hello", read(first));
        silent.close();
    }
}

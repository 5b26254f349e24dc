package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.net.ReservedPorts;
import io.rondo.base.rpc.Address;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ensemble of three servers, of which two are enough. */
@Tag("slow")
class EnsembleServerTest {
    private static final byte[] SECRET = {1, 2, 3};
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    @TempDir
    Path directory;

    private static List<String> servers() throws IOException {
        List<String> servers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            servers.add("127.0.0.1:" + ReservedPorts.next() + ":" + ReservedPorts.next());
        }
        return servers;
    }

    private EnsembleServer start(int number, List<String> servers, byte[] secret) throws IOException {
        EnsembleServer.Membership place =
                new EnsembleServer.Membership(number, servers, new Address("127.0.0.1", ReservedPorts.next()));
        return EnsembleServer.start(directory.resolve("zookeeper-" + number), place, secret);
    }

    /** Returns a server's reply to the command {@code srvr}. */
    private static String srvr(EnsembleServer server) throws IOException {
        Address at = Address.parse(server.connectString());
        try (Socket socket = new Socket(at.host(), at.port())) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void aMajorityServesAndAServerWithoutSecretCannotJoin() throws Exception {
        List<String> servers = servers();
        try (EnsembleServer first = start(1, servers, SECRET);
                EnsembleServer unauthorized = start(3, servers, new byte[0])) {
            try (EnsembleServer second = start(2, servers, SECRET);
                    Coordination session = ZooKeeperCoordination.connect(new ZooKeeperSettings(
                            first.connectString() + "," + second.connectString(), Duration.ofSeconds(20), SECRET))) {
                assertTrue(session.leader(Role.NAMESPACE).isEmpty());
                for (EnsembleServer server : List.of(first, second)) {
                    requireClosed(server);
                }
                assertTrue(srvr(first).contains("Mode: "));
                assertEquals(NOT_SERVING, srvr(unauthorized).strip());
            }
            Conditions.until(
                    "a single server notices that the others are gone",
                    () -> srvr(first).strip().equals(NOT_SERVING));
        }
    }

    /**
     * Checks that the server refuses clients without the secret, and gives all rights to those with it, whether it
     * leads or follows.
     */
    private static void requireClosed(EnsembleServer server) throws Exception {
        try (UnauthorizedClient unauthorized = UnauthorizedClient.at(server.connectString());
                ZooKeeperCoordination member = ZooKeeperCoordination.connect(
                        new ZooKeeperSettings(server.connectString(), Duration.ofSeconds(20), SECRET))) {
            assertEquals(List.of(), unauthorized.allowed("/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"));
            member.session().client().setData().forPath("/zookeeper/config", new byte[0]);
        }
    }

    @Test
    void aServerPortThatIsInUseIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> servers = List.of("127.0.0.1:" + ReservedPorts.next() + ":" + taken.getLocalPort());
            RondoException refused = assertThrows(RondoException.class, () -> start(1, servers, SECRET));
            assertTrue(refused.getMessage().contains("127.0.0.1:" + taken.getLocalPort()), refused.getMessage());
        }
    }

    @Test
    void anInvalidPlaceIsRefused() {
        Address clients = new Address("127.0.0.1", 0);
        assertThrows(
                RondoException.class,
                () -> new EnsembleServer.Membership(4, List.of("a:1:2", "b:1:2", "c:1:2"), clients));
        assertThrows(RondoException.class, () -> new EnsembleServer.Membership(1, List.of("a:1"), clients));
    }

    @Test
    void aServerMayHaveAnIpv6Address() {
        EnsembleServer.Membership place =
                new EnsembleServer.Membership(2, List.of("a:1:2", "[2001:db8::2]:3:4"), new Address("::", 0));

        assertEquals(List.of(new Address("2001:db8::2", 3), new Address("2001:db8::2", 4)), place.own());
    }

    @Test
    void theLimitForASlowServerIsGivenInSeconds() throws Exception {
        EnsembleServer.Membership place =
                new EnsembleServer.Membership(1, servers(), new Address("127.0.0.1", ReservedPorts.next()));
        QuorumPeerConfig config = EnsembleServer.config(directory, place, new byte[0], Optional.empty(), 10);
        assertEquals(10_000, config.getSyncLimit() * config.getTickTime());
        assertEquals(50_000, config.getInitLimit() * config.getTickTime());
        assertEquals(60_000, config.getMaxSessionTimeout());
        config = EnsembleServer.config(directory, place, new byte[0], Optional.empty(), 60);
        assertEquals(180_000, config.getMaxSessionTimeout(), "a session may last three times as long");
    }
}

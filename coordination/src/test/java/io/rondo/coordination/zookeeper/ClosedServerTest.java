package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A server of Rondo serves only clients with its secret, from its first moment. */
@Execution(ExecutionMode.CONCURRENT) // the tests mostly wait for timers of ZooKeeper
class ClosedServerTest {
    private static final byte[] SECRET = {1, 2, 3};
    private static final byte[] CONTENT = {7};
    private static final String[] ALL_PATHS = {"/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config", "/rondo"};

    @TempDir
    Path directory;

    private static ZooKeeperCoordination connect(EmbeddedZooKeeper server, byte[] secret) {
        return ZooKeeperCoordination.connect(
                new ZooKeeperSettings(server.connectString(), Duration.ofSeconds(20), secret));
    }

    private static ZooKeeper session(ZooKeeperCoordination member) throws Exception {
        return member.session().zooKeeper();
    }

    @Test
    void aClientWithoutSecretGetsNothingEvenIfItConnectsFirst() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0, SECRET);
                UnauthorizedClient first = UnauthorizedClient.at(server.connectString())) {
            assertEquals(List.of(), first.allowed(ALL_PATHS));
            assertEquals(KeeperState.Expired, first.firstState());
            try (ZooKeeperCoordination member = connect(server, SECRET);
                    UnauthorizedClient second = UnauthorizedClient.at(server.connectString())) {
                member.session().ensure("/rondo", CONTENT);
                assertEquals(List.of(), second.allowed(ALL_PATHS));
                assertArrayEquals(CONTENT, session(member).getData("/rondo", false, null));
                assertEquals(
                        List.of("rondo", "zookeeper"),
                        session(member).getChildren("/", false).stream()
                                .sorted()
                                .toList());
            }
        }
    }

    @Test
    void aClientWithAnotherSecretIsRefusedWithTheReason() {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0, SECRET)) {
            for (byte[] other : List.of(new byte[0], new byte[] {1, 2, 4})) {
                RondoException refusal = assertThrows(
                        RondoException.class, () -> connect(server, other).close());
                assertTrue(refusal.is(ErrorCode.NOT_AUTHENTICATED), refusal.toString());
            }
        }
    }

    /** Session ids are consecutive, and the passwords follow from them. */
    @Test
    @Tag("full")
    void aStolenSessionCannotBeUsedOrEnded() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0, SECRET);
                ZooKeeperCoordination member = connect(server, SECRET)) {
            long id = member.session().id();
            session(member).create("/here", CONTENT, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
            try (UnauthorizedClient thief = UnauthorizedClient.withSessionOf(session(member), server.connectString())) {
                assertEquals(List.of(), thief.allowed("/here"));
            }
            assertArrayEquals(CONTENT, member.session().client().getData().forPath("/here"));
            assertEquals(id, member.session().id());
        }
    }

    @Test
    void dataAndAccessListsFromAnOpenServerDoNotLockOutMembers() throws Exception {
        try (EmbeddedZooKeeper open = EmbeddedZooKeeper.start(directory, 0);
                ZooKeeperCoordination member = connect(open, SECRET);
                UnauthorizedClient unauthorized = UnauthorizedClient.at(open.connectString())) {
            member.session().ensure("/rondo/journal", CONTENT);
            unauthorized.client().addAuthInfo("digest", "stranger:word".getBytes(StandardCharsets.US_ASCII));
            unauthorized.client().create("/rondo-2", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            unauthorized.client().setACL("/", Ids.CREATOR_ALL_ACL, -1);
        }
        for (byte[] secret : List.of(SECRET, new byte[] {9})) { // the secret may be replaced
            try (EmbeddedZooKeeper closed = EmbeddedZooKeeper.start(directory, 0, secret);
                    ZooKeeperCoordination member = connect(closed, secret);
                    UnauthorizedClient unauthorized = UnauthorizedClient.at(closed.connectString())) {
                assertEquals(List.of(), unauthorized.allowed(ALL_PATHS));
                assertArrayEquals(CONTENT, session(member).getData("/rondo/journal", false, null));
                member.session().ensure("/new-" + secret.length, CONTENT);
                member.session().ensure("/rondo-2/new-" + secret.length, CONTENT);
            }
        }
    }

    @Test
    void nodesStayProtectedIfTheServerIsOpenedAgain() throws Exception {
        try (EmbeddedZooKeeper closed = EmbeddedZooKeeper.start(directory, 0, SECRET);
                ZooKeeperCoordination member = connect(closed, SECRET)) {
            member.session().ensure("/rondo/journal", CONTENT);
            Id us = new Credential(SECRET).id();
            assertEquals(List.of(new ACL(Perms.ALL, us)), session(member).getACL("/rondo", null));
        }
    }

    /** Each connection may announce a packet of 1 MB, for which a server reserves memory. */
    @Test
    @Tag("full")
    void manyConnectionsWithoutSecretDoNotLockOutMembers() throws Exception {
        List<Socket> held = new ArrayList<>();
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0, SECRET)) {
            Address address = Address.parse(server.connectString());
            for (int i = 0; i < ServerDefaults.MAX_CLIENTS + 100; i++) {
                Socket socket = new Socket(address.host(), address.port());
                socket.setSoTimeout(20_000);
                held.add(socket);
            }
            connect(server, SECRET).close();
            assertEquals(-1, end(held.get(0)), "the oldest connection is closed");
            Socket last = new Socket(address.host(), address.port());
            held.add(last);
            last.setSoTimeout(20_000);
            last.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES).putInt(1_000_000).array());
            assertEquals(-1, end(last), "a large packet is refused before authentication");
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }

    private static int end(Socket socket) throws IOException {
        return socket.getInputStream().read();
    }
}

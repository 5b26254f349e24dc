package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.coordination.Membership.Member;
import io.rondo.testing.Conditions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ensemble that others use too. A cluster protects its own directory there and changes nothing else. */
@Tag("slow")
class SharedEnsembleTest {
    private static final byte[] SECRET = {1, 2, 3};
    private static final byte[] NO_SECRET = {};

    @TempDir
    Path directory;

    private EmbeddedZooKeeper server;
    private UnauthorizedClient neighbour;

    @BeforeEach
    void start() throws Exception {
        server = EmbeddedZooKeeper.start(directory, 0);
        neighbour = UnauthorizedClient.at(server.connectString());
    }

    @AfterEach
    void stop() throws Exception {
        neighbour.close();
        server.close();
    }

    private ZooKeeperCoordination connect(String path, byte[] secret) {
        return ZooKeeperCoordination.connect(
                new ZooKeeperSettings(server.connectString() + path, Duration.ofSeconds(20), secret));
    }

    private void refused(String path, byte[] secret) {
        RondoException refusal =
                assertThrows(RondoException.class, () -> connect(path, secret).close(), path);
        assertEquals(ErrorKind.USER, refusal.kind(), refusal.toString());
        assertTrue(refusal.code().equals("bad-zookeeper"), refusal.toString());
    }

    private static Member member(String id) {
        return new Member(id, "storage", "a:1", "a:2", "a", "default", 1.0, "1");
    }

    /** These requests came with 3.6 and with 3.7. */
    @Test
    void aServerBefore36IsRefusedAndOneOf36Serves() throws Exception {
        try (FaultyProxy older =
                new FaultyProxy(Integer.parseInt(server.connectString().replaceFirst(".*:", "")))) {
            var settings = new ZooKeeperSettings("127.0.0.1:" + older.port() + "/own", Duration.ofSeconds(20), SECRET);
            older.hideRequestsFrom(OpCode.getEphemerals);
            RondoException refusal = assertThrows(
                    RondoException.class,
                    () -> ZooKeeperCoordination.await(settings).close());
            assertEquals("bad-zookeeper", refusal.code());
            assertTrue(refusal.getMessage().contains("3.6 or newer"), refusal.getMessage());

            older.hideRequestsFrom(OpCode.whoAmI);
            ZooKeeperCoordination.await(settings).close();
            assertEquals(List.of(), neighbour.allowed("/own/rondo"));
        }
    }

    @Test
    void theDirectoryIsCreatedWithItsPathAndProtected() throws Exception {
        try (ZooKeeperCoordination cluster = connect("/teams/data/rondo", SECRET)) {
            cluster.session().ensure("/rondo/journal", new byte[] {7});
            assertEquals(List.of(), neighbour.allowed("/teams/data/rondo"));
            assertEquals(List.of(), neighbour.allowed("/teams/data/rondo/rondo"));
        }
        try (ZooKeeperCoordination again = connect("/teams/data/rondo", SECRET)) {
            assertArrayEquals(new byte[] {7}, again.session().zooKeeper().getData("/rondo/journal", false, null));
        }
    }

    @Test
    void withoutAPathOnlyTheClustersDirectoryIsProtected() throws Exception {
        ZooKeeper client = neighbour.client();
        client.create("/kafka", new byte[] {1}, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        try (ZooKeeperCoordination cluster = connect("", SECRET)) {
            assertEquals(List.of(), neighbour.allowed("/rondo"), cluster.toString());
            assertEquals(Ids.OPEN_ACL_UNSAFE, client.getACL("/", null));
            assertEquals(Ids.OPEN_ACL_UNSAFE, client.getACL("/kafka", null));
            assertArrayEquals(new byte[] {1}, client.getData("/kafka", false, null));
            assertFalse(neighbour.allowed("/kafka").isEmpty());
        }
    }

    @Test
    @SuppressWarnings("try") // close may throw InterruptedException
    void clustersWithDifferentPathsAreSeparate() throws Exception {
        try (ZooKeeperCoordination one = connect("/rondo/one", SECRET);
                ZooKeeperCoordination two = connect("/rondo/two", new byte[] {4});
                AutoCloseable inOne = one.membership().announce(member("n1"));
                AutoCloseable inTwo = two.membership().announce(member("n2"))) {
            Conditions.until(
                    "each sees its own",
                    () -> one.membership().members().equals(List.of(member("n1")))
                            && two.membership().members().equals(List.of(member("n2"))));
            refused("/rondo/one", new byte[] {4});
        }
    }

    @Test
    void theDirectoryOfAClusterWithoutSecretIsProtectedLater() throws Exception {
        try (ZooKeeperCoordination before = connect("/a", NO_SECRET)) {
            before.session().ensure("/rondo/journal/keeper", new byte[] {7});
        }
        try (ZooKeeperCoordination cluster = connect("/a", SECRET)) {
            assertEquals(List.of(), neighbour.allowed("/a/rondo/journal/keeper"));
            assertArrayEquals(
                    new byte[] {7}, cluster.session().zooKeeper().getData("/rondo/journal/keeper", false, null));
        }
    }

    @Test
    void aDirectoryOfOthersIsRefused() throws Exception {
        neighbour.client().addAuthInfo("digest", "neighbour:word".getBytes(StandardCharsets.US_ASCII));
        neighbour.client().create("/theirs", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        neighbour.client().create("/rondo", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        neighbour.client().create("/session", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        refused("", SECRET);
        refused("/theirs", SECRET);
        refused("/theirs/deeper", SECRET);
        refused("/session/deeper", SECRET);
    }

    @Test
    void anInvalidPathIsRefused() {
        for (String path : List.of("/a/", "//a", "/a/../b", "/a,b:2181/a", "/zookeeper", "/zookeeper/a", ":a")) {
            refused(path, SECRET);
        }
    }
}

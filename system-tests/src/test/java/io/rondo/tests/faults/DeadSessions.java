package io.rondo.tests.faults;

import io.rondo.coordination.Role;
import io.rondo.coordination.zookeeper.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Removes the ephemeral nodes of killed daemons, as ZooKeeper does when their sessions expire. So a test can have a
 * timeout that no busy machine trips, and need not wait for it. Not for a daemon that lives: it would trust its lease.
 */
public final class DeadSessions {
    /** The longest {@code rondo.session-timeout} that a single server grants. */
    public static final String TIMEOUT = "60s";

    private static final int OWN_SESSION_MILLIS = 60_000;

    private DeadSessions() {}

    private record Node(String path, long session, String content) {}

    /** Expires the session of the master or storage node that had this address. */
    public static void expire(String zooKeeper, byte[] secret, String address) throws IOException {
        expire(zooKeeper, secret, node -> node.content().equals(address));
    }

    /** Expires all sessions in the directory of a server that was killed with its clients. */
    public static void expireAll(Path data, byte[] secret) throws IOException {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(data, 0, secret)) {
            expire(server.connectString(), secret, node -> true);
        }
    }

    @SuppressWarnings("try") // close may throw InterruptedException
    private static void expire(String zooKeeper, byte[] secret, Predicate<Node> ofTheDead) throws IOException {
        byte[] credential = ("rondo:" + HexFormat.of().formatHex(secret)).getBytes(StandardCharsets.US_ASCII);
        try (ZooKeeper client = new ZooKeeper(zooKeeper, OWN_SESSION_MILLIS, event -> {}, 0, credential)) {
            List<Node> nodes = children(client, "/rondo/members");
            for (Role role : Role.values()) {
                nodes.addAll(children(client, "/rondo/latch/" + role.label()));
            }
            List<Long> dead =
                    nodes.stream().filter(ofTheDead).map(Node::session).toList();
            for (Node node : nodes) {
                if (dead.contains(node.session())) {
                    client.delete(node.path(), -1);
                }
            }
        } catch (KeeperException | InterruptedException e) {
            throw new AssertionError("The sessions could not be expired", e);
        }
    }

    private static List<Node> children(ZooKeeper client, String parent) throws KeeperException, InterruptedException {
        List<Node> nodes = new ArrayList<>();
        if (client.exists(parent, false) != null) {
            for (String name : client.getChildren(parent, false)) {
                Stat stat = new Stat();
                byte[] content = client.getData(parent + "/" + name, false, stat);
                nodes.add(new Node(
                        parent + "/" + name, stat.getEphemeralOwner(), new String(content, StandardCharsets.UTF_8)));
            }
        }
        return nodes;
    }
}

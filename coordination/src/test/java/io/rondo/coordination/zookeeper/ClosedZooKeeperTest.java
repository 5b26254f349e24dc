package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.leader.Guard;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader's data is closed to clients without the secret, even if the server itself is open. */
class ClosedZooKeeperTest {
    @TempDir
    Path directory;

    private ZooKeeper unauthorized;

    @Test
    void aClientWithoutSecretCanNeitherReadNorWrite() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0);
                Coordination member = ZooKeeperCoordination.connect(
                        new ZooKeeperSettings(server.connectString(), Duration.ofSeconds(20), new byte[] {1, 2, 3}))) {
            CompletableFuture<Term> granted = new CompletableFuture<>();
            Coordination.Candidacy candidacy = member.campaign(Role.NAMESPACE, "a:1", null, listener(granted));
            Term term = granted.get();
            term.journal().recover();
            term.journal().append(new byte[] {1}, new Guard(List.of())).join();
            unauthorized = connect(server.connectString());
            List<String> nodes = visibleNodes();
            assertFalse(nodes.isEmpty());
            for (String node : nodes) {
                assertThrows(NoAuthException.class, () -> unauthorized.getData(node, false, null), node);
                assertThrows(NoAuthException.class, () -> unauthorized.setData(node, new byte[0], -1), node);
                assertThrows(NoAuthException.class, () -> unauthorized.getChildren(node, false), node);
            }
            unauthorized.close();
            candidacy.close();
        }
    }

    /** Returns the nodes below the root. Clients without the secret cannot list deeper ones. */
    private List<String> visibleNodes() throws Exception {
        return unauthorized.getChildren("/", false).stream()
                .filter(name -> !name.equals("zookeeper"))
                .map(name -> "/" + name)
                .toList();
    }

    private static Coordination.TermListener listener(CompletableFuture<Term> granted) {
        return new Coordination.TermListener() {
            @Override
            public void granted(Term term) {
                granted.complete(term);
            }

            @Override
            public void ended(Term term) {
                assertTrue(term.isOver());
            }
        };
    }

    private static ZooKeeper connect(String address) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(address, 4_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        connected.await();
        return client;
    }
}

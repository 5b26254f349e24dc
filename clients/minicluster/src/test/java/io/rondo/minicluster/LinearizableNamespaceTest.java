package io.rondo.minicluster;

import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.testing.Conditions;
import io.rondo.testing.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The namespace is linearizable: the replies to concurrent clients are possible for some sequential order, while the
 * namespace leader changes and replies get lost. {@code -Drondo.rounds=N} sets how often the leader changes, {@code
 * -Drondo.seed=N} the random choices.
 */
@Tag("slow")
class LinearizableNamespaceTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int NODES = 3;
    /** May be shorter than a change of leader, so that some outcomes stay unknown. */
    private static final Duration TIMEOUT = Duration.ofMillis(1_500);

    private static final Duration IN_PROCESS_TIMEOUT = Duration.ofMillis(100);
    private static final long TERM_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    @TempDir
    Path directory;

    @Test
    void whileNamespaceLeadersResignAndAnswersGetLost() throws InterruptedException {
        Random random = new Random(SEED);
        int rounds = Integer.getInteger("rondo.rounds", Rounds.of(2, 4));
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small().with(1, NODES, 1))) {
            NamespaceClients clients = new NamespaceClients(
                    SEED,
                    () -> cluster.protocols()
                            .namespace(network -> new LossyNetwork(network, new Random(SEED), 15), IN_PROCESS_TIMEOUT));
            try (clients) {
                for (int round = 0; round < rounds; round++) {
                    LockSupport.parkNanos(TERM_NANOS);
                    int leading = cluster.leadingNode();
                    cluster.stopNode(leading);
                    LockSupport.parkNanos(random.nextLong(TERM_NANOS));
                    cluster.startNode(leading);
                }
            }
            System.out.println(rounds + " namespace leaders resigned: " + clients.requireLinearizable(SEED));
        }
    }

    @Tag("full")
    @Test
    void whileNamespaceLeadersAreKilled() throws InterruptedException {
        Random random = new Random(SEED);
        int rounds = Integer.getInteger("rondo.rounds", 5);
        Settings settings = Settings.of(Map.of("rondo.session-timeout", "3s", "rondo.dead-after", "20s"));
        try (ProcessCluster cluster =
                        ProcessCluster.start(new MiniClusterSettings(directory, false, 1, NODES, 1, settings));
                RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings)
                        .mustAnswer()) {
            NamespaceClients clients =
                    new NamespaceClients(SEED, () -> new NamespaceClient(remote.addresses(), remote.rpc(), TIMEOUT));
            try (clients) {
                for (int round = 0; round < rounds; round++) {
                    LockSupport.parkNanos(2 * TERM_NANOS + random.nextLong(TERM_NANOS));
                    int leading = leadingNode(cluster, remote);
                    cluster.kill("storage-" + leading);
                    LockSupport.parkNanos(random.nextLong(8 * TERM_NANOS));
                    cluster.startStorage(leading);
                }
            }
            System.out.println(rounds + " namespace leaders killed: " + clients.requireLinearizable(SEED));
        }
    }

    private static int leadingNode(ProcessCluster cluster, RemoteStore remote) {
        List<String> nodes = IntStream.range(0, NODES)
                .mapToObj(node -> cluster.storageAddress(node).toString())
                .toList();
        AtomicInteger leading = new AtomicInteger();
        Conditions.until("a namespace leader is elected, seed " + SEED, () -> {
            try {
                leading.set(nodes.indexOf(remote.rpc()
                        .client(remote.addresses().get(0))
                        .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), Duration.ofSeconds(10))
                        .join()
                        .namespaceLeader()));
                return leading.get() >= 0;
            } catch (CompletionException e) {
                return false;
            }
        });
        return leading.get();
    }
}

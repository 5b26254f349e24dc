package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.disk.LiveFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of four storage nodes is lost for good. Its chunks must get all their replicas again, and the test prints how
 * long that takes. {@code -Drondo.loss-mebibytes=N} sets the data on the lost node, {@code -Drondo.loss-chunk=SIZE} the
 * size of chunks, and {@code -Drondo.loss-rate=SIZE} how much each node copies in a second.
 */
@Tag("full")
class LostNodeTest {
    private static final int NODES = 4;
    private static final int REPLICAS = 3;
    private static final int FILE_MEBIBYTES = 8;
    private static final int MEBIBYTES = Integer.getInteger("rondo.loss-mebibytes", 48);
    private static final String CHUNK = System.getProperty("rondo.loss-chunk", "4m");
    private static final String RATE = System.getProperty("rondo.loss-rate", "100m");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private final Closer parts = new Closer();
    private ProcessCluster cluster;
    private RemoteStore remote;
    private NamespaceClient namespace;

    @BeforeEach
    void start() {
        Settings settings = Settings.of(Map.of(
                "rondo.chunk-size",
                CHUNK,
                "rondo.repair-rate",
                RATE,
                "rondo.session-timeout",
                "3s",
                "rondo.dead-after",
                "4s"));
        cluster = parts.add(ProcessCluster.start(new MiniClusterSettings(directory, false, 1, NODES, 1, settings)));
        remote = parts.add(RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings));
        namespace = new NamespaceClient(remote.addresses(), remote.rpc(), TIMEOUT);
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    private static byte[] content(int file) {
        byte[] content = new byte[FILE_MEBIBYTES << 20];
        new Random(file).nextBytes(content);
        return content;
    }

    private void await(String what, int nodes) {
        long begun = System.nanoTime();
        while (true) {
            NamespaceReply.Ring ring = (NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing());
            if (ring.table().nodes().size() == nodes
                    && !ring.table().handingOff()
                    && StoreCheck.of(namespace, remote.store(), remote.rpc(), "/")
                            .healthy()) {
                return;
            }
            assertTrue(System.nanoTime() - begun < TIMEOUT.toNanos(), () -> what + " lasts too long: " + ring.nodes());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private static long bytes(Path chunks) throws IOException {
        return LiveFiles.below(chunks)
                .filter(Files::isRegularFile)
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    private int nodes() {
        return ((NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing()))
                .table()
                .nodes()
                .size();
    }

    @Test
    void chunksOfALostNodeAreReplicatedAgain() throws IOException {
        int files = Math.max(1, MEBIBYTES * NODES / REPLICAS / FILE_MEBIBYTES);
        for (int i = 0; i < files; i++) {
            byte[] content = content(i);
            FileStore.StoreOutput out = remote.store().create("/loss/f" + i, false);
            out.write(content, 0, content.length);
            out.close();
        }
        await("the first replication", NODES);
        double gibibytes = bytes(directory.resolve("storage-0/chunks")) / (double) (1 << 30);
        cluster.kill("storage-0");
        long killed = System.nanoTime();
        while (nodes() == NODES) {
            assertTrue(System.nanoTime() - killed < TIMEOUT.toNanos(), "the node does not count as lost");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        long declaredLost = System.nanoTime();
        await("the replication", NODES - 1);
        double seconds = (System.nanoTime() - declaredLost) / 1e9;
        for (int i = 0; i < files; i++) {
            assertArrayEquals(content(i), remote.store().readAll("/loss/f" + i));
        }
        System.out.printf(
                "a node of %.2f GiB in chunks of %s is lost: given up after %.1f s, all replicated again %.1f s later, %.1f s/GiB"
                        + " at %s a second and node at most%n",
                gibibytes, CHUNK, (declaredLost - killed) / 1e9, seconds, seconds / gibibytes, RATE);
    }
}

package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All data of a cluster, ZooKeeper's log too, is on one small disk that another program fills to the last byte. */
@Tag("full")
@Timeout(300)
class FullStoreTest {
    private static final int BLOCK = 1 << 16;

    @TempDir
    Path disk;

    private ProcessCluster cluster;
    private RemoteStore remote;
    private FileStore store;

    @BeforeEach
    void startOnASmallDisk() throws Exception {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=500m", "tmpfs", disk.toString()), "only root may mount");
        Settings settings = Settings.of(Map.of("rondo.disk-reserve", "100m"));
        cluster = ProcessCluster.start(new MiniClusterSettings(disk.resolve("cluster"), false, 1, 2, 1, settings));
        remote =
                RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings).mustAnswer();
        store = remote.store();
    }

    @AfterEach
    void stop() throws Exception {
        if (cluster != null) {
            remote.close();
            cluster.close();
            run("umount", "-l", disk.toString());
        }
    }

    private static boolean run(String... words) throws IOException, InterruptedException {
        return new ProcessBuilder(words).inheritIO().start().waitFor() == 0;
    }

    /**
     * ZooKeeper's log is a sparse file, and this test also takes the space that ZooKeeper releases for it. The log would
     * then last only to the end of its page. {@code FullDiskTest} covers a server whose log cannot grow.
     */
    private void allocateZooKeepersLog() throws IOException, InterruptedException {
        Path log = disk.resolve("cluster/zookeeper/version-2/log.1");
        assertTrue(run("fallocate", "--length", Long.toString(Files.size(log)), log.toString()));
    }

    /** Writes until the disk has no byte left. */
    private void fill(String name) {
        assertThrows(IOException.class, () -> {
            try (OutputStream out = Files.newOutputStream(disk.resolve(name))) {
                while (true) {
                    out.write(new byte[BLOCK]);
                }
            }
        });
    }

    private void write(String path, byte[] content) throws IOException {
        try (FileStore.StoreOutput out = store.create(path, false)) {
            out.write(content, 0, content.length);
        }
    }

    /** The bytes of the replicas on the disk. Free space does not show these, since reserves come and go. */
    private long replicaBytes() {
        return bytesIn(disk.resolve("cluster/storage-0/chunks").toFile())
                + bytesIn(disk.resolve("cluster/storage-1/chunks").toFile());
    }

    /** The space of files that are deleted, but still open. */
    private long unnamedBytes() {
        File root = disk.toFile();
        return root.getTotalSpace() - root.getFreeSpace() - bytesIn(root);
    }

    /** A file that is deleted meanwhile counts as empty. */
    private static long bytesIn(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(FullStoreTest::bytesIn).sum();
    }

    @Test
    void deletingFilesFreesSpaceAndTheStoreAcceptsFilesAgain() throws Exception {
        byte[] content = new byte[20 << 20];
        new Random(1).nextBytes(content);
        write("/kept", content);
        write("/gone", content);
        allocateZooKeepersLog();
        fill("others");
        assertEquals(
                "no-space",
                assertThrows(RondoException.class, () -> write("/refused", content))
                        .code());
        fill("more-of-others"); // the daemons have released reserves in the meantime
        assertEquals(4, replicaBytes() / content.length, "two replicas of each file");
        store.delete("/gone", false);
        Conditions.until(
                "the chunks of a deleted file are gone",
                () -> replicaBytes() / content.length <= 2 && unnamedBytes() <= content.length / 2);
        Files.delete(disk.resolve("others"));
        write("/taken", content);
        assertArrayEquals(content, store.readAll("/taken"));
        assertArrayEquals(content, store.readAll("/kept"));
    }
}

package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceExport;
import io.rondo.dfs.client.RondoFileStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster that was stopped as a whole comes back with its data, although the namespace leader's snapshot is in the
 * store itself.
 */
class ClusterRestartTest {
    private static final int DIRECTORIES = 1_000;

    @TempDir
    Path data;

    @Test
    @Tag("full")
    void theNamespaceLeaderFindsItsSnapshotWithoutANamespace() {
        MiniClusterSettings shape = new MiniClusterSettings(data, false, 1, 3, 1, Settings.of(Map.of()));
        try (MiniCluster cluster = MiniCluster.start(shape)) {
            for (int i = 0; i < DIRECTORIES; i++) {
                cluster.store().mkdirs("/d" + i);
            }
        }
        try (MiniCluster cluster = MiniCluster.start(shape)) {
            assertEquals(
                    DIRECTORIES,
                    cluster.store().list("/").stream()
                            .filter(entry -> entry.path().startsWith("/d"))
                            .count());
        }
    }

    @Test
    @Tag("full")
    void withZooKeepersDataLostItStartsFromAnExport() throws IOException {
        MiniClusterSettings shape = new MiniClusterSettings(data.resolve("c"), false, 1, 2, 1, Settings.of(Map.of()));
        Path export = data.resolve("names");
        try (MiniCluster cluster = MiniCluster.start(shape)) {
            try (FileStore.StoreOutput out = cluster.store().create("/f", false)) {
                out.write(new byte[] {1, 2, 3}, 0, 3);
            }
            RondoFileStore store = (RondoFileStore) cluster.store();
            new NamespaceExport(cluster.protocols().namespace(), store.directoryAdmin(), store.snapshots()).to(export);
        }
        Disk.deleteTree(data.resolve("c/zookeeper"));
        RondoException lost = assertThrows(
                RondoException.class, () -> MiniCluster.start(shape).close());
        assertEquals("journal-lost", lost.code());
        try (MiniCluster cluster = MiniCluster.start(shape.importing(export))) {
            assertArrayEquals(new byte[] {1, 2, 3}, cluster.store().readAll("/f"));
        }
        RondoException served = assertThrows(
                RondoException.class,
                () -> MiniCluster.start(shape.importing(export)).close());
        assertEquals("namespace-served", served.code());
    }
}

package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.disk.LiveFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Most storage nodes are away while names go on being changed, until the leader's journal is full, since no snapshot
 * can be stored. Nodes come back at other addresses, which the full journal cannot take.
 */
class FullJournalTest {
    /** More than a journal takes. */
    private static final int CHANGES = 3_000;

    @TempDir
    Path data;

    private long bytes() throws IOException {
        return LiveFiles.below(data)
                .filter(file -> file.toString().contains("storage-"))
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    @Test
    @Tag("full")
    void theStoreGoesOnOnceTheNodesAreBack() throws IOException {
        MiniClusterSettings shape = new MiniClusterSettings(data, false, 1, 3, 1, Settings.of(Map.of()));
        try (MiniCluster cluster = MiniCluster.start(shape)) {
            try (FileStore.StoreOutput out = cluster.store().create("/f", false)) {
                out.write(new byte[] {1, 2, 3}, 0, 3);
            }
            List<Integer> away = new ArrayList<>(List.of(0, 1, 2));
            away.remove((Integer) cluster.leadingNode());
            away.forEach(cluster::stopNode);
            long before = bytes();
            NamespaceClient impatient = cluster.protocols().namespace(rpc -> rpc, Duration.ofMillis(500));
            RondoException full = assertThrows(RondoException.class, () -> {
                for (int i = 0; i < CHANGES; i++) {
                    impatient.call(new NamespaceRequest.MakeDirectories("r" + i, "/d" + i, "me"));
                }
            });
            assertEquals(ErrorKind.RETRYABLE, full.kind(), full::getMessage);
            assertTrue(bytes() - before < 1 << 20, "bytes that failed snapshots leave: " + (bytes() - before));
            away.forEach(cluster::startNode);
            cluster.store().mkdirs("/later");
            assertArrayEquals(new byte[] {1, 2, 3}, cluster.store().readAll("/f"));
        }
    }
}

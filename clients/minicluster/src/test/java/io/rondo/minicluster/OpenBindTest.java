package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.dfs.client.RemoteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A minicluster in this JVM and who can reach it. */
@Tag("slow")
class OpenBindTest {
    @TempDir
    Path directory;

    private final MiniClusterSettings shape =
            MiniClusterSettings.small().with(Settings.of(Map.of("rondo.bind", "0.0.0.0")));

    @Test
    void onlyCallersWithItsSecretsAreServed() throws IOException {
        Secrets.generate(directory.resolve("others"), List.of("client"));
        Settings others =
                Settings.of(Map.of("rondo.secrets", directory.resolve("others").toString()));
        try (ThreadCluster cluster = ThreadCluster.start(shape.with(Settings.of(Map.of())))) {
            String port = String.valueOf(Address.parse(cluster.addresses()).port());
            // Another user does not find the secret that the cluster has left in this user's home.
            Path left = RemoteStore.secretsDirectory(Address.parse(cluster.addresses()));
            Path hidden = Files.move(left, left.resolveSibling(left.getFileName() + "-hidden"));
            for (Settings stranger : List.of(others, Settings.of(Map.of()))) {
                RondoException refused = assertThrows(
                        RondoException.class,
                        () -> RemoteStore.open(PeerRole.CLIENT, "localhost:" + port, stranger)
                                .mustAnswer());
                assertEquals("not-authenticated", refused.code());
            }
            Files.move(hidden, left);
            for (String address : List.of(cluster.addresses(), "localhost:" + port)) {
                RemoteStore.open(PeerRole.CLIENT, address, Settings.of(Map.of()))
                        .mustAnswer()
                        .close();
            }
        }
    }

    @Test
    void itsSecretForCommandsIsRemovedWhenItStops() {
        Path left;
        try (ThreadCluster cluster = ThreadCluster.start(MiniClusterSettings.small())) {
            left = RemoteStore.secretsDirectory(Address.parse(cluster.addresses()));
            assertTrue(Files.exists(left.resolve("client.secret")));
        }
        assertTrue(Files.notExists(left));
    }

    @Test
    void withoutSecretsItDoesNotStart() {
        RondoException refused = assertThrows(
                RondoException.class, () -> MiniCluster.start(shape, Networks.tcp("0.0.0.0", Secrets.none())));
        assertEquals("insecure-bind", refused.code());
    }

    @Test
    void secretsAreNotEnoughBeyondLoopback() {
        assertEquals(
                "insecure-bind",
                assertThrows(RondoException.class, () -> ThreadCluster.start(shape))
                        .code());
        Secrets.generate(directory, List.of("client", "worker", "storage", "master"));
        assertEquals(
                "insecure-bind",
                assertThrows(
                                RondoException.class,
                                () -> MiniCluster.start(shape, Networks.tcp("0.0.0.0", Secrets.load(directory))))
                        .code());
    }
}

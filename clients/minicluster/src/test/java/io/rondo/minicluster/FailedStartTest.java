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

/** A minicluster that fails to start stops all daemons that it had started. */
class FailedStartTest {
    private static List<Thread> zooKeepers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.isAlive() && thread.getName().startsWith("NIOServerCxnFactory.AcceptThread"))
                .toList();
    }

    @Test
    void noDaemonAndNoFileIsLeft() {
        List<Thread> ofOtherTests = zooKeepers();
        MiniClusterSettings shape = MiniClusterSettings.small();
        RondoException refused = assertThrows(
                RondoException.class, () -> MiniCluster.start(shape, Networks.tcp("0.0.0.0", Secrets.none())));
        assertEquals("insecure-bind", refused.code());
        assertTrue(ofOtherTests.containsAll(zooKeepers()), "its ZooKeeper has stopped");
        assertTrue(Files.notExists(shape.data()), "the temporary directory is gone");
    }

    @Test
    @Tag("full")
    void theClusterThatHasThePortsKeepsItsSecretUntilItStops(@TempDir Path first, @TempDir Path copy)
            throws IOException {
        Settings none = Settings.of(Map.of());
        Path left;
        try (ProcessCluster running = ProcessCluster.start(new MiniClusterSettings(first, false, 1, 1, 1, none))) {
            left = RemoteStore.secretsDirectory(Address.parse(running.addresses()));
            Files.copy(first.resolve("ports.properties"), copy.resolve("ports.properties"));
            RondoException refused = assertThrows(
                    RondoException.class,
                    () -> ProcessCluster.start(new MiniClusterSettings(copy, false, 1, 1, 1, none)));
            assertEquals("daemon-failed", refused.code());
            RemoteStore.open(PeerRole.CLIENT, running.addresses(), none)
                    .mustAnswer()
                    .close();
            assertTrue(Files.exists(left));
        }
        assertTrue(Files.notExists(left));
    }
}

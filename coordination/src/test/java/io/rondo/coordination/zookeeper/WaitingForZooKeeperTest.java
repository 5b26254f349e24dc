package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.net.ReservedPorts;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WaitingForZooKeeperTest {
    private static final Duration SESSION = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void aDaemonSaysWhyItWaitsAndConnectsToAServerThatStartsLater() throws Exception {
        int port = ReservedPorts.next();
        ZooKeeperSettings settings = ZooKeeperSettings.open("127.0.0.1:" + port, SESSION);
        CompletableFuture<String> why = new CompletableFuture<>();
        CompletableFuture<ZooKeeperCoordination> session = CompletableFuture.supplyAsync(
                () -> ZooKeeperCoordination.connect(settings, FeatureLevels.SUPPORTED, Optional.of(why::complete)));

        assertTrue(why.get().startsWith("127.0.0.1:" + port + " cannot be reached"), why.get());

        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, port);
                ZooKeeperCoordination connected = session.get()) {
            assertEquals(settings.connectString(), server.connectString());
            assertTrue(connected.leader(Role.NAMESPACE).isEmpty());
        }
    }

    @Test
    void aWrongSecretEndsTheWait() {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0, new byte[] {1})) {
            ZooKeeperSettings wrong = new ZooKeeperSettings(server.connectString(), SESSION, new byte[] {2});

            assertTrue(assertThrows(RondoException.class, () -> ZooKeeperCoordination.await(wrong))
                    .is(ErrorCode.NOT_AUTHENTICATED));
        }
    }
}

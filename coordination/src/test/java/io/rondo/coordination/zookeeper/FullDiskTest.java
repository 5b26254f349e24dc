package io.rondo.coordination.zookeeper;

import io.rondo.base.net.ReservedPorts;
import io.rondo.base.rpc.Address;
import io.rondo.testing.Conditions;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** ZooKeeper's disk is full for a time: its log file is a link to {@code /dev/full}. */
@Isolated("servers of an ensemble share system properties")
@Tag("slow")
class FullDiskTest {
    private static final Path FULL = Path.of("/dev/full");

    @TempDir
    Path directory;

    private static CompletableFuture<ZooKeeperCoordination> connect(String server) {
        return CompletableFuture.supplyAsync(
                () -> ZooKeeperCoordination.connect(ZooKeeperSettings.open(server, Duration.ofSeconds(4))));
    }

    /** Waits until no server listens at the address. */
    private static void awaitEnd(String server) {
        Address at = Address.parse(server);
        Conditions.until("the server ends", () -> {
            try (Socket socket = new Socket(at.host(), at.port())) {
                socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().readAllBytes();
                return false;
            } catch (SocketException e) {
                return e instanceof ConnectException; // otherwise it has ended during the request
            }
        });
    }

    @Test
    void aServerIsRestartedWhenThereIsSpace() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0)) {
            Path log = Files.createSymbolicLink(directory.resolve("version-2/log.1"), FULL);
            CompletableFuture<ZooKeeperCoordination> session = connect(server.connectString());
            awaitEnd(server.connectString());
            Files.delete(log);
            session.get().close();
        }
    }

    @Test
    @Tag("full")
    void aServerOfAnEnsembleIsRestartedWhenThereIsSpace() throws Exception {
        String others = "127.0.0.1:" + ReservedPorts.next() + ":" + ReservedPorts.next();
        EnsembleServer.Membership place =
                new EnsembleServer.Membership(1, List.of(others), new Address("127.0.0.1", ReservedPorts.next()));
        try (EnsembleServer server = EnsembleServer.start(directory, place, new byte[0])) {
            List<Path> logs = new ArrayList<>();
            for (int i = 1; i < 9; i++) {
                logs.add(Files.createSymbolicLink(directory.resolve("version-2/log.10000000" + i), FULL));
            }
            CompletableFuture<ZooKeeperCoordination> session = connect(server.connectString());
            awaitEnd(server.connectString());
            for (Path log : logs) {
                Files.delete(log);
            }
            session.get().close();
        }
    }
}

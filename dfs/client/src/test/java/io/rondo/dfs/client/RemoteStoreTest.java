package io.rondo.dfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.net.ReservedPorts;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteStoreTest {
    @Test
    void theRefusalOfAnotherVersionIsReported() {
        RpcServices services = new RpcServices().on(ClusterProtocol.DESCRIBE, (request, caller) -> {
            throw RondoException.user(ErrorCode.WRONG_VERSION, "Use the same version on both sides.");
        });
        try (RpcNetwork network = new GrpcNetwork(PeerRole.STORAGE, Secrets.ofUser());
                RpcServer server = network.serve(new Address("127.0.0.1", 0), services)) {
            RemoteStore store =
                    RemoteStore.open(PeerRole.CLIENT, server.address().toString(), Settings.of(Map.of()));
            assertEquals(
                    "Use the same version on both sides.",
                    assertThrows(RondoException.class, store::mustAnswer).getMessage());
        }
    }

    @Test
    void aClientWithoutASecretIsToldSo(@TempDir Path directory) {
        Secrets.generate(directory, List.of("storage"));
        RpcServices services = new RpcServices().on(ClusterProtocol.DESCRIBE, (request, caller) -> {
            throw RondoException.user("unexpected", "A caller without a pass came through.");
        });
        try (RpcNetwork network = new GrpcNetwork(PeerRole.STORAGE, Secrets.load(directory));
                RpcServer server = network.serve(new Address("127.0.0.1", 0), services)) {
            RemoteStore store =
                    RemoteStore.open(PeerRole.CLIENT, server.address().toString(), Settings.of(Map.of()));
            RondoException refused = assertThrows(RondoException.class, store::mustAnswer);
            assertEquals("not-authenticated", refused.code());
            assertTrue(refused.getMessage().contains("requires a secret that this client lacks"), refused.getMessage());
        }
    }

    @Test
    void aRefusedSecretOfAnEarlierMiniclusterIsNamed(@TempDir Path directory) {
        Secrets.generate(directory, List.of("storage", "client"));
        RpcServices services = new RpcServices().on(ClusterProtocol.DESCRIBE, (request, caller) -> {
            throw RondoException.user("unexpected", "A caller with a wrong pass came through.");
        });
        try (RpcNetwork network = new GrpcNetwork(PeerRole.STORAGE, Secrets.load(directory));
                RpcServer server = network.serve(new Address("127.0.0.1", 0), services)) {
            Path left = RemoteStore.secretsDirectory(server.address());
            Secrets.generate(left, List.of("client"));
            RemoteStore store =
                    RemoteStore.open(PeerRole.CLIENT, server.address().toString(), Settings.of(Map.of()));
            RondoException refused = assertThrows(RondoException.class, store::mustAnswer);
            assertEquals("not-authenticated", refused.code());
            assertTrue(refused.getMessage().contains("a minicluster left in " + left), refused.getMessage());
        }
    }

    @Test
    void theCauseOfAMissingClusterIsKept() throws IOException {
        int unused = ReservedPorts.next();
        RemoteStore store = RemoteStore.open(PeerRole.CLIENT, "127.0.0.1:" + unused, Settings.of(Map.of()));
        RondoException missing = assertThrows(RondoException.class, store::mustAnswer);
        assertEquals("no-cluster", missing.code());
        List<String> causes = Stream.<Throwable>iterate(missing, Objects::nonNull, Throwable::getCause)
                .map(cause -> cause.getClass().getName())
                .toList();
        assertTrue(causes.stream().anyMatch(cause -> cause.endsWith("ConnectException")), causes.toString());
    }
}

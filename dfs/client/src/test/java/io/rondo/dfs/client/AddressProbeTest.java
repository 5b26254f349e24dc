package io.rondo.dfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.dfs.client.CheckProtocol.Cause;
import io.rondo.dfs.client.CheckProtocol.Failure;
import io.rondo.dfs.client.CheckProtocol.Order;
import io.rondo.dfs.client.CheckProtocol.Port;
import io.rondo.dfs.client.CheckProtocol.Result;
import io.rondo.dfs.client.CheckProtocol.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressProbeTest {
    private static final Address ANY = new Address("127.0.0.1", 0);

    @TempDir
    Path directory;

    private static final class Refusing implements BulkHandler {
        @Override
        public BulkSource read(byte[] request, Caller caller) {
            throw RondoException.user("bad-request", "empty");
        }

        @Override
        public BulkSink write(byte[] request, Caller caller) {
            throw RondoException.user("bad-request", "empty");
        }
    }

    private Secrets secrets(String name) {
        Secrets.generate(directory.resolve(name), List.of("worker", "master"));
        return Secrets.load(directory.resolve(name));
    }

    private static Target master(Closer closer, Secrets secrets) {
        RpcServices services = new RpcServices()
                .on(
                        ClusterProtocol.DESCRIBE,
                        (request, caller) -> CompletableFuture.completedFuture(
                                new ClusterProtocol.ClusterView(List.of(), List.of(), "", "")));
        GrpcNetwork network = closer.add(new GrpcNetwork(PeerRole.MASTER, secrets));
        return new Target(
                Port.MASTER, closer.add(network.serve(ANY, services)).address().toString());
    }

    @Test
    void tellsOpenClosedAndForeignPortsApartAndSkipsThoseOfOtherRoles() throws IOException {
        Secrets own = secrets("own");
        try (Closer closer = new Closer();
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(ANY.host(), 0));
            String closed = ANY.host() + ":" + notListening.getLocalPort();
            BulkServer shuffle = closer.add(
                    closer.add(new TcpBulkNetwork(PeerRole.WORKER, own)).serve(ANY, new Refusing()));
            Target foreign = master(closer, secrets("other"));
            List<Target> targets = List.of(
                    master(closer, own),
                    new Target(Port.SHUFFLE, shuffle.address().toString()),
                    new Target(Port.STORAGE_DATA, closed),
                    new Target(Port.WEB, closed),
                    foreign);
            GrpcNetwork rpc = closer.add(new GrpcNetwork(PeerRole.WORKER, own));

            Result result = new AddressProbe(PeerRole.WORKER, own, rpc, Settings.of(Map.of()))
                    .run(new Order("id", targets), PeerRole.WORKER, "w");

            assertEquals(4, result.tried());
            assertEquals(
                    Map.of(closed, Cause.CLOSED_PORT, foreign.address(), Cause.CERTIFICATE),
                    result.failures().stream()
                            .collect(Collectors.toMap(one -> one.target().address(), Failure::cause)));
        }
    }
}

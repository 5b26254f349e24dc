package io.rondo.minicluster;

import io.rondo.base.config.SettingKey;
import io.rondo.base.disk.DataDirectory;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.dfs.client.AddressProbe;
import io.rondo.dfs.client.SettingsAnnouncer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A minicluster in this JVM that other processes can reach over TCP, with secrets. */
public final class ThreadCluster implements AutoCloseable {
    private static final List<String> ROLES = List.of("client", "worker", "task", "storage", "master");

    private final Closer closer = new Closer();
    private final Address master;
    private final MiniCluster cluster;

    private ThreadCluster(MiniClusterSettings shape) {
        if (!Address.isLoopback(shape.settings().text(SettingKey.BIND))) {
            throw RondoException.user(
                    "insecure-bind",
                    "A minicluster in one process listens on loopback only, since its jobs run beside its"
                            + " credentials. Add --processes.");
        }
        DataDirectory data = shape.takeDirectory();
        Path directory = shape.data().resolve("secrets/all");
        Secrets.generate(directory, ROLES);
        Secrets secrets = Secrets.load(directory);
        cluster = closer.add(
                new MiniCluster(shape, data, Networks.tcp(shape.settings().text(SettingKey.BIND), secrets), false));
        master = cluster.master().orElseThrow();
        Path client = shape.data().resolve("secrets/client");
        Secrets.share(directory, client, List.of("client"));
        closer.add(ClusterSecrets.leaveForCommands(client, master));
        RpcNetwork rpc = closer.add(new GrpcNetwork(PeerRole.MASTER, secrets));
        for (PeerRole role : List.of(PeerRole.MASTER, PeerRole.STORAGE, PeerRole.WORKER)) {
            closer.add(new SettingsAnnouncer(
                    role,
                    SettingsAnnouncer.ALL_IN_ONE,
                    shape.settings(),
                    rpc,
                    () -> List.of(master),
                    new AddressProbe(PeerRole.MASTER, secrets, rpc, shape.settings())));
        }
    }

    public static ThreadCluster start(MiniClusterSettings shape) {
        return new ThreadCluster(shape);
    }

    /** The address for the option {@code --cluster}. */
    public String addresses() {
        return master.toString();
    }

    /** See {@link MiniCluster#monitored}. */
    public Map<String, List<Monitored>> monitored() {
        return cluster.monitored();
    }

    @Override
    public void close() {
        closer.close();
    }
}

package io.rondo.minicluster;

import io.rondo.api.Internal;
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
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A minicluster in this JVM that other processes can reach over TCP, with secrets. */
public final class ThreadCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadCluster.class);
    private static final List<String> ROLES = List.of("client", "worker", "task", "storage", "master");

    private final Closer closer = new Closer();
    private final Address master;
    private final MiniCluster cluster;

    private ThreadCluster(MiniClusterSettings shape, boolean keepsPort, boolean isolatesTasks) {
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
        Networks networks = Networks.tcp(
                shape.settings().text(SettingKey.BIND), secrets, keepsPort ? keptPort(shape) : 0, isolatesTasks);
        cluster = closer.add(new MiniCluster(shape, data, networks, false));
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

    /** Starts a cluster on a free port. Its tasks are threads of this JVM. */
    public static ThreadCluster start(MiniClusterSettings shape) {
        return new ThreadCluster(shape, false, false);
    }

    /**
     * Starts the cluster of {@code bin/minicluster}, on the port that it had before if that is free.
     *
     * @param isolatesTasks whether tasks run in other processes, so that none can end the cluster
     */
    @Internal
    public static ThreadCluster startOnKeptPort(MiniClusterSettings shape, boolean isolatesTasks) {
        return new ThreadCluster(shape, true, isolatesTasks);
    }

    private static int keptPort(MiniClusterSettings shape) {
        Path file = shape.data().resolve("ports.properties");
        try {
            return new PortAssignments(file).reserve("master-0");
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("The cluster takes any free port, since {} cannot be used: {}", file, e.toString());
            return 0;
        }
    }

    /** The address for the option {@code --cluster}. */
    public String addresses() {
        return master.toString();
    }

    /** See {@link MiniCluster#monitored}. */
    @Internal
    public Map<String, List<Monitored>> monitored() {
        return cluster.monitored();
    }

    @Override
    public void close() {
        closer.close();
    }
}

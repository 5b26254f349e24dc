package io.rondo.coordination.zookeeper;

import io.rondo.base.disk.DataDirectory;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.metrics.Monitored;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * A ZooKeeper server in this process, on loopback only. It syncs its transaction log at every write. Old snapshots
 * and logs are purged at the start and every hour.
 */
public final class EmbeddedZooKeeper implements AutoCloseable {
    private final DataDirectory directory;
    private final byte[] secret;
    private final ServerSupervisor supervisor;
    private final DatadirCleanupManager purge;
    /** The same after a restart, so that clients find the server again. */
    private int port;

    private EmbeddedZooKeeper(DataDirectory directory, int port, byte[] secret) {
        this.directory = directory;
        this.port = port;
        this.secret = secret.clone();
        this.supervisor = ServerSupervisor.start(directory.path(), this::run);
        this.purge = ServerDefaults.purge(directory.path());
    }

    /** Starts a server that serves all clients of this machine. */
    public static EmbeddedZooKeeper start(Path data, int port) {
        return start(data, port, new byte[0]);
    }

    /**
     * Starts a server on {@code 127.0.0.1:port}, or on a free port for 0, with the data in the directory. Throws
     * RESOURCE {@code zookeeper-failed}.
     *
     * @param secret that clients must have; empty to serve all clients
     */
    public static EmbeddedZooKeeper start(Path data, int port, byte[] secret) {
        ServerDefaults.change();
        DataDirectory directory = DataDirectory.take(data, ServerDefaults.DIRECTORY);
        try {
            return new EmbeddedZooKeeper(directory, port, secret);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private record Run(FailStopStorage storage, ZooKeeperServer server, ServerCnxnFactory connections)
            implements ServerInstance {
        @Override
        public IOException failure() {
            return storage.failure(server.isRunning());
        }

        @Override
        public void close() {
            connections.shutdown();
            server.shutdown();
        }
    }

    private ServerInstance run() {
        AuthenticatedConnections connections = new AuthenticatedConnections();
        connections.requireSecret(secret);
        try {
            FailStopStorage storage = new FailStopStorage(directory.path());
            ZooKeeperServer server = new ZooKeeperServer(storage, ServerDefaults.TICK_MILLIS, "");
            server.setMinSessionTimeout(ServerDefaults.MIN_SESSION_MILLIS);
            server.setMaxSessionTimeout(ServerDefaults.MAX_SESSION_MILLIS);
            connections.configure(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port), ServerDefaults.MAX_CLIENTS);
            connections.startup(server);
            port = connections.getLocalPort();
            return new Run(storage, server, connections);
        } catch (IOException | IllegalStateException e) {
            connections.shutdown();
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "zookeeper-failed",
                    "ZooKeeper cannot start on port " + port + " with the data in " + directory.path() + ": " + e,
                    e);
        } catch (InterruptedException e) {
            connections.shutdown();
            Thread.currentThread().interrupt();
            throw new RondoException(ErrorKind.RETRYABLE, "interrupted", "ZooKeeper's start was interrupted.", e);
        }
    }

    /** Returns the address for clients. */
    public String connectString() {
        return "127.0.0.1:" + port;
    }

    /** The parts that tell its metrics and health. */
    public List<Monitored> monitored() {
        return supervisor.monitored();
    }

    @Override
    public void close() {
        purge.shutdown();
        supervisor.close();
        directory.close();
    }
}

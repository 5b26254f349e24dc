package io.rondo.coordination.zookeeper;

import io.rondo.base.disk.DataDirectory;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.log.StateLog;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.ThisHost;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * One server of a ZooKeeper ensemble, which serves while more than half of its servers reach each other. A process
 * can run only one. With a secret, the servers prove to each other that they have it, and serve only clients that
 * have it.
 */
public final class EnsembleServer implements AutoCloseable {
    /**
     * A leader and a follower part if one does not hear from the other for this long. The default is at most the
     * shortest sensible session timeout, so that sessions outlast a frozen leader.
     */
    static final int SYNC_SECONDS = 2;

    /** A session must be able to last this many times as long, or a slow disk would end it. */
    private static final int SYNCS_PER_SESSION = 3;

    /** Joining may take this many times as long, since the leader sends its data then. */
    private static final int SYNCS_TO_JOIN = 5;

    private static final long PAUSE_NANOS = 5_000_000;

    /** The server's number in the ensemble, and the addresses of the servers. */
    public record Membership(int number, List<String> servers, Address clients) {
        /**
         * @param number of this server, from 1
         * @param servers all servers, in the same order everywhere, each {@code host:port:port}, with a port for
         *     followers and a port for elections
         * @param clients the address for clients
         */
        public Membership {
            servers = List.copyOf(servers);
            if (number < 1 || number > servers.size()) {
                throw RondoException.user(
                        "bad-ensemble",
                        "This server's number must be from 1 to " + servers.size() + ", its place in the list, not "
                                + number + ".");
            }
            for (String server : servers) {
                if (!server.matches("([^:,\\s]+|\\[[0-9a-fA-F:.]+]):\\d{1,5}:\\d{1,5}")) {
                    throw RondoException.user(
                            "bad-ensemble",
                            "Each server of an ensemble is host:port:port (ports for followers and for elections),"
                                    + " with an IPv6 address in brackets, not "
                                    + server + ".");
                }
            }
        }

        /** This server's entry in the list, as the addresses for followers and for elections. */
        List<Address> own() {
            String entry = servers.get(number - 1);
            int colon = entry.lastIndexOf(':');
            Address followers = Address.parse(entry.substring(0, colon));
            return List.of(followers, new Address(followers.host(), Integer.parseInt(entry.substring(colon + 1))));
        }

        /** The host by which the other servers call this one. */
        String ownHost() {
            return own().get(0).host();
        }
    }

    private final Membership place;
    private final DataDirectory directory;
    private final ServerSupervisor supervisor;
    private final DatadirCleanupManager purge;

    private EnsembleServer(Membership place, DataDirectory directory, ServerSupervisor supervisor) {
        this.place = place;
        this.directory = directory;
        this.supervisor = supervisor;
        this.purge = ServerDefaults.purge(directory.path());
    }

    /**
     * ZooKeeper's own server program. The subclass finds out when the server listens, and sets the secret and the
     * storage.
     */
    private static final class Peer extends QuorumPeerMain implements ServerInstance {
        private final byte[] secret;
        private final Optional<Certificates> certificates;
        private final FailStopStorage storage;
        private volatile QuorumPeer running;
        private volatile ServerCnxnFactory clientPort;

        Peer(Path data, byte[] secret, Optional<Certificates> certificates) throws IOException {
            this.certificates = certificates;
            this.secret = secret;
            this.storage = new FailStopStorage(data);
        }

        @Override
        protected QuorumPeer getQuorumPeer() throws SaslException {
            if (certificates.isPresent()) {
                running = new TlsQuorumPeer(storage, certificates.get(), new Credential(secret));
                return running;
            }
            running = new QuorumPeer() {
                @Override
                public void setCnxnFactory(ServerCnxnFactory connections) {
                    ((AuthenticatedConnections) connections).requireSecret(secret);
                    clientPort = connections;
                    super.setCnxnFactory(connections);
                }

                @Override
                public void setTxnFactory(FileTxnSnapLog ignored) {
                    super.setTxnFactory(storage);
                }
            };
            return running;
        }

        /** Runs the server on another thread. Returns when it listens, and throws if it ends before that. */
        void begin(QuorumPeerConfig config) {
            CompletableFuture<Void> over = new CompletableFuture<>();
            new DaemonThreads("zookeeper")
                    .newThread(() -> {
                        try {
                            runFromConfig(config);
                            over.completeExceptionally(new IllegalStateException("the server has ended"));
                        } catch (IOException | AdminServerException | RuntimeException e) {
                            over.completeExceptionally(e);
                        }
                    })
                    .start();
            while (!listens()) {
                if (over.isDone()) {
                    over.join();
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }

        /** ZooKeeper's own method for this takes a lock, which is held while it writes to its disk. */
        @Override
        public ZooKeeperServer server() {
            ServerCnxnFactory port = running instanceof TlsQuorumPeer secure ? secure.clientPort() : clientPort;
            return port.getZooKeeperServer();
        }

        private boolean listens() {
            QuorumPeer now = running;
            return now != null && now.isAlive();
        }

        @Override
        public IOException failure() {
            return storage.failure(listens());
        }

        @Override
        public StateLog.State state() {
            return switch (running.getPeerState()) {
                case LOOKING -> StateLog.State.trouble("serves nobody until it finds a majority of its ensemble");
                case LEADING -> StateLog.State.fine("leads its ensemble");
                case FOLLOWING, OBSERVING -> StateLog.State.fine("follows the leader of its ensemble");
            };
        }

        /** Called when ZooKeeper wants to end its process. */
        private void end(int code) {
            IllegalStateException exit = ServerDefaults.exit(code);
            storage.fail(exit);
            throw exit;
        }
    }

    /**
     * Starts a server with the data in the directory. Returns when it listens; it serves when it has found enough
     * other servers. Throws RESOURCE {@code zookeeper-failed}.
     *
     * @param secret that the servers and their clients must have; empty for none
     */
    public static EnsembleServer start(Path data, Membership place, byte[] secret) {
        return start(data, place, secret, Optional.empty(), SYNC_SECONDS);
    }

    /** The same with TLS on all ports, if there is a bundle, and with another limit than {@link #SYNC_SECONDS}. */
    static EnsembleServer start(Path data, Membership place, byte[] secret, Optional<Bundle> tls, int syncSeconds) {
        tls.map(Certificates::load).ifPresent(own -> requireOwnEntry(place, own));
        DataDirectory directory = DataDirectory.take(data, ServerDefaults.DIRECTORY);
        try {
            ServerDefaults.change();
            System.setProperty(
                    ServerCnxnFactory.ZOOKEEPER_SERVER_CNXN_FACTORY, AuthenticatedConnections.class.getName());
            return new EnsembleServer(
                    place,
                    directory,
                    ServerSupervisor.start(
                            directory.path(), () -> run(directory.path(), place, secret, tls, syncSeconds)));
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** Checks that the ports for other servers are free. ZooKeeper itself would find out later, on other threads. */
    private static void requireFree(Membership place, boolean onAllAddresses) throws IOException {
        for (Address own : place.own()) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.setReuseAddress(true);
                socket.bind(
                        onAllAddresses
                                ? new InetSocketAddress(own.port())
                                : new InetSocketAddress(own.host(), own.port()));
            } catch (IOException e) {
                throw new IOException("it cannot listen on " + own + ": " + e.getMessage());
            }
        }
    }

    /** Behind NAT, only the certificate tells this server's entry from that of another. */
    private static void requireOwnEntry(Membership place, Certificates certificates) {
        List<String> hosts = certificates.current().own().hosts();
        if (hosts.stream().noneMatch(place.ownHost()::equalsIgnoreCase) && !new ThisHost().is(place.ownHost())) {
            throw RondoException.user(
                    "bad-ensemble",
                    "Server " + place.number() + " of the ensemble is " + place.ownHost()
                            + ", which is not this host, and the certificate is for " + hosts
                            + ". Correct --number or --ensemble.");
        }
    }

    /** ZooKeeper's ports for other servers listen on the server's entry or on all addresses, and on nothing else. */
    private static boolean listensOnAllAddresses(Membership place, Optional<Bundle> tls) {
        return tls.isPresent() && (Address.isWildcard(place.clients().host()) || !new ThisHost().is(place.ownHost()));
    }

    private static ServerInstance run(
            Path data, Membership place, byte[] secret, Optional<Bundle> tls, int syncSeconds) {
        try {
            requireFree(place, listensOnAllAddresses(place, tls));
            Peer peer = new Peer(data, secret, tls.map(Certificates::load));
            ServiceUtils.setSystemExitProcedure(peer::end);
            try {
                peer.begin(config(data, place, secret, tls, syncSeconds));
                return peer;
            } catch (RuntimeException e) {
                peer.close(); // the server may be listening already
                throw e;
            }
        } catch (IOException | ConfigException | RuntimeException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "zookeeper-failed",
                    "ZooKeeper cannot start at " + place.clients() + " as number " + place.number() + " of "
                            + place.servers() + ": " + cause,
                    e);
        }
    }

    static QuorumPeerConfig config(Path data, Membership place, byte[] secret, Optional<Bundle> tls, int syncSeconds)
            throws IOException, ConfigException {
        Files.writeString(data.resolve("myid"), Integer.toString(place.number()));
        int longestSession = Math.max(ServerDefaults.MAX_SESSION_MILLIS, SYNCS_PER_SESSION * syncSeconds * 1_000);
        int syncTicks = syncSeconds * 1_000 / ServerDefaults.TICK_MILLIS;
        Properties settings = new Properties();
        settings.setProperty("dataDir", data.toString());
        settings.setProperty("tickTime", Integer.toString(ServerDefaults.TICK_MILLIS));
        settings.setProperty("initLimit", Integer.toString(SYNCS_TO_JOIN * syncTicks));
        settings.setProperty("syncLimit", Integer.toString(syncTicks));
        settings.setProperty("minSessionTimeout", Integer.toString(ServerDefaults.MIN_SESSION_MILLIS));
        settings.setProperty("maxSessionTimeout", Integer.toString(longestSession));
        settings.setProperty("maxClientCnxns", Integer.toString(ServerDefaults.MAX_CLIENTS));
        settings.setProperty("clientPortAddress", place.clients().host());
        settings.setProperty("clientPort", Integer.toString(place.clients().port()));
        for (int i = 0; i < place.servers().size(); i++) {
            settings.setProperty("server." + (i + 1), place.servers().get(i));
        }
        if (tls.isPresent()) {
            settings.setProperty("quorumListenOnAllIPs", Boolean.toString(listensOnAllAddresses(place, tls)));
            TlsQuorumPeer.configure(tls.get(), settings);
        } else if (secret.length > 0) {
            EnsembleSecret.requireSecret(secret, settings);
        }
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parseProperties(settings);
        return config;
    }

    /** Returns the address for clients. */
    public String connectString() {
        return place.clients().toString();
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

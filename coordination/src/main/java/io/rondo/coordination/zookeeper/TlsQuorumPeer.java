package io.rondo.coordination.zookeeper;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.net.ConnectionLimits;
import io.rondo.base.net.LimitedAccepts;
import io.rondo.base.net.RefusalLog;
import io.rondo.base.net.Tls;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import io.rondo.base.time.Clock;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.NettyServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.auth.X509AuthenticationProvider;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.UnifiedServerSocket.UnifiedSocket;
import org.apache.zookeeper.server.quorum.auth.NullQuorumAuthLearner;
import org.apache.zookeeper.server.quorum.auth.NullQuorumAuthServer;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthServer;

/**
 * A server of an ensemble whose three ports require a certificate of ZooKeeper's authority. TLS is ZooKeeper's own.
 * This class adds {@link ConnectionLimits} to each port: by itself, ZooKeeper lets one silent stranger hold up
 * elections.
 */
final class TlsQuorumPeer extends QuorumPeer {

    private static final int MAX_CONNECTIONS = 10_000;
    /** Servers do not report closed connections, so these count until newer ones replace them. */
    private static final int MAX_SERVER_CONNECTIONS = 1_000;

    private static final int CONNECTING_THREADS = 20;

    private final FileTxnSnapLog storage;
    private final Certificates certificates;
    private final ConnectionLimits clients = new ConnectionLimits(MAX_CONNECTIONS, Clock.SYSTEM);
    private final ConnectionLimits followers = new ConnectionLimits(MAX_SERVER_CONNECTIONS, Clock.SYSTEM);
    private final ConnectionLimits voters = new ConnectionLimits(MAX_SERVER_CONNECTIONS, Clock.SYSTEM);
    private volatile ServerCnxnFactory clientPort;

    TlsQuorumPeer(FileTxnSnapLog storage, Certificates certificates, Credential credential) throws SaslException {
        this.storage = storage;
        this.certificates = certificates;
        ((ClientCertificates) ProviderRegistry.getProvider("x509")).server = this;
        ((DigestWithAllRights) ProviderRegistry.getProvider(Credential.DIGEST)).credential = credential;
        try { // ZooKeeper's hook for this is not public
            Field sockets = QuorumPeer.class.getDeclaredField("x509Util");
            sockets.setAccessible(true);
            sockets.set(this, new FailedHandshakes.BetweenServers());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of ZooKeeper makes its TLS sockets elsewhere", e);
        }
    }

    /** Changes a server's settings, and the system properties that ZooKeeper reads. */
    static void configure(Bundle bundle, Properties settings) {
        settings.put("secureClientPortAddress", settings.remove("clientPortAddress"));
        settings.put("secureClientPort", settings.remove("clientPort"));
        settings.setProperty("sslQuorum", "true");
        settings.setProperty("sslQuorumReloadCertFiles", "true");

        ZooKeeperTls.configure("zookeeper.ssl.quorum.", bundle, System::setProperty);
        // A caller is known by its authority. Its address would have to be in its certificate, which may have only
        // names.
        System.setProperty("zookeeper.ssl.quorum.clientHostnameVerification", "false");
        System.setProperty("zookeeper.authProvider.x509", ClientCertificates.class.getName());
        System.setProperty("zookeeper.authProvider.digest", DigestWithAllRights.class.getName());
        System.setProperty("zookeeper.ssl.authProvider", "x509"); // the client port takes its keys from the provider
        System.setProperty(ServerCnxnFactory.ZOOKEEPER_SERVER_CNXN_FACTORY, NettyServerCnxnFactory.class.getName());
    }

    @Override
    public void setTxnFactory(FileTxnSnapLog ignored) {
        super.setTxnFactory(storage);
    }

    /** ZooKeeper has no hook for connections before their handshake, so a field is read by reflection. */
    @Override
    public void setSecureCnxnFactory(ServerCnxnFactory connections) {
        try {
            Field bootstrap = NettyServerCnxnFactory.class.getDeclaredField("bootstrap");
            bootstrap.setAccessible(true);
            ((ServerBootstrap) bootstrap.get(connections)).handler(new ChannelInitializer<Channel>() {
                @Override
                protected void initChannel(Channel listener) {
                    listener.pipeline().addLast(new FailedHandshakes(), new LimitedAccepts(clients));
                }
            });
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of ZooKeeper keeps its listener elsewhere", e);
        }
        clientPort = connections;
        super.setSecureCnxnFactory(connections);
    }

    ServerCnxnFactory clientPort() {
        return clientPort;
    }

    /** Does each handshake of the election port on a thread of its own. {@link #voters} limits the connections. */
    @Override
    public QuorumCnxManager createCnxnManager() {
        return new QuorumCnxManager(
                this,
                getMyId(),
                getView(),
                new NullQuorumAuthServer(),
                new NullQuorumAuthLearner(),
                getTickTime() * getSyncLimit(),
                getQuorumListenOnAllIPs(),
                CONNECTING_THREADS,
                false) {
            @Override
            public void receiveConnection(Socket socket) {
                voters.accepted((InetSocketAddress) socket.getRemoteSocketAddress(), socket);
                new DaemonThreads("election-handshake")
                        .newThread(() -> {
                            if (shakeHands(socket) && admit(socket, voters)) {
                                super.receiveConnection(socket);
                            }
                        })
                        .start();
            }
        };
    }

    @Override
    protected Leader makeLeader(FileTxnSnapLog log) throws IOException, X509Exception {
        return new Leader(this, new LeaderZooKeeperServer(log, this, getZkDb())) {
            /** Called for each new connection, before its own thread does the handshake. */
            @Override
            public QuorumAuthServer getQuorumAuthServer() {
                return new NullQuorumAuthServer() {
                    @Override
                    public void authenticate(Socket socket, DataInputStream in) {
                        followers.accepted((InetSocketAddress) socket.getRemoteSocketAddress(), socket);
                    }
                };
            }

            /** Called when a follower has sent its first packet. */
            @Override
            public void registerLearnerHandlerBean(LearnerHandler handler, Socket socket) {
                admit(socket, followers);
                super.registerLearnerHandlerBean(handler, socket);
            }
        };
    }

    /** Asking for the TLS socket does the handshake, and one that fails closes it. */
    private static boolean shakeHands(Socket socket) {
        try {
            return !((UnifiedSocket) socket).getSslSocket().isClosed();
        } catch (IOException e) {
            FailedHandshakes.log(socket.getRemoteSocketAddress(), e);
            return false;
        }
    }

    /** If the caller is refused, the limits close its connection when its time is over. */
    private boolean admit(Socket socket, ConnectionLimits limits) {
        try {
            admit(
                    socket.getRemoteSocketAddress(),
                    Tls.peerChain(((UnifiedSocket) socket).getSslSocket().getSession()),
                    limits);
            return true;
        } catch (IOException | RondoException e) {
            RefusalLog.refused(socket.getRemoteSocketAddress(), "It is no server of this ensemble: " + e.getMessage());
            return false;
        }
    }

    private void admit(SocketAddress remote, List<X509Certificate> chain, ConnectionLimits limits) {
        Runnable check = () -> certificates.current().trust().check(chain);
        check.run();
        limits.authenticated(remote, chain.get(0).getSubjectX500Principal().getName(), check);
    }

    @Override
    public void shutdown() {
        List.of(clients, followers, voters).forEach(ConnectionLimits::close);
        super.shutdown();
    }

    /** A certificate lets a client connect, and gives it no rights. Public, as ZooKeeper creates it by name. */
    public static final class ClientCertificates extends X509AuthenticationProvider {
        private volatile TlsQuorumPeer server;

        public ClientCertificates() {
            super(null, null);
        }

        @Override
        public X509TrustManager getTrustManager() {
            return server.certificates.current().trust().validator();
        }

        @Override
        public X509KeyManager getKeyManager() {
            return (X509KeyManager) server.certificates.current().keys().getKeyManagers()[0];
        }

        @Override
        public KeeperException.Code handleAuthentication(ServerCnxn connection, byte[] unused) {
            try {
                server.admit(
                        connection.getRemoteSocketAddress(),
                        Stream.of(connection.getClientCertificateChain())
                                .map(X509Certificate.class::cast)
                                .toList(),
                        server.clients);
                return KeeperException.Code.OK;
            } catch (RondoException e) {
                return KeeperException.Code.AUTHFAILED;
            }
        }
    }

    /** The digest gives all rights, as in {@link AuthenticatedConnection}. */
    public static final class DigestWithAllRights extends DigestAuthenticationProvider {
        private volatile Credential credential;

        @Override
        public KeeperException.Code handleAuthentication(ServerCnxn connection, byte[] shown) {
            if (!credential.matches(shown)) {
                return KeeperException.Code.AUTHFAILED;
            }
            connection.addAuthInfo(credential.id());
            connection.addAuthInfo(new Id(AuthenticatedConnection.ALL_RIGHTS, ""));
            return KeeperException.Code.OK;
        }
    }
}

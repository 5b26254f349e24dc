package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.state.SessionConnectionStateErrorPolicy;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates Curator's clients. Dangerous defaults of Curator are changed only here. */
final class CuratorClients {
    private static final Logger LOG = LoggerFactory.getLogger(CuratorClients.class);
    private static final int CONNECT_MILLIS = 5_000;
    private static final int TIMEOUT_SECONDS = 30;
    /** Connecting is tried again, as a new session that expires on a busy server looks like a refused one. */
    private static final int ATTEMPTS = 3;

    private final ZooKeeperSettings settings;
    /** Null if there is no secret. */
    private final Credential credential;

    CuratorClients(ZooKeeperSettings settings) {
        this.settings = settings;
        if (settings.tls().isEmpty()
                && !new ConnectStringParser(settings.connectString())
                        .getServerAddresses().stream()
                                .map(InetSocketAddress::getHostString)
                                .allMatch(Address::isLoopback)) {
            LOG.warn("There is no zookeeper.pem in rondo.secrets, so the network can read and change all "
                    + "that is sent to ZooKeeper.");
        }
        this.credential = settings.secret().length == 0 ? null : new Credential(settings.secret());
    }

    /** The access list of nodes that a client creates. */
    private static final class Access implements ACLProvider {
        private volatile List<ACL> rights;

        Access(List<ACL> rights) {
            this.rights = rights;
        }

        @Override
        public List<ACL> getDefaultAcl() {
            return rights;
        }

        @Override
        public List<ACL> getAclForPath(String path) {
            return rights;
        }
    }

    /**
     * A client.
     *
     * @param ownEnsemble whether the ensemble belongs to Rondo: it serves only clients with the secret, and gives
     *     them all rights
     */
    record Client(CuratorFramework curator, boolean ownEnsemble) implements AutoCloseable {
        @Override
        public void close() {
            curator.close();
        }
    }

    boolean hasSecret() {
        return credential != null;
    }

    /**
     * Connects, and waits up to 30 seconds for ZooKeeper. Throws USER {@code not-authenticated} if ZooKeeper refuses
     * this process.
     */
    Client connect(String address) {
        for (int attempt = 1; ; attempt++) {
            try {
                return tryToConnect(address);
            } catch (RondoException e) {
                if (attempt == ATTEMPTS || !e.is(ErrorCode.NOT_AUTHENTICATED)) {
                    throw e;
                }
            }
        }
    }

    private Client tryToConnect(String address) {
        CompletableFuture<Boolean> served = new CompletableFuture<>();
        CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder()
                .connectString(address)
                .sessionTimeoutMs((int) settings.session().toMillis())
                .connectionTimeoutMs(CONNECT_MILLIS)
                .simulatedSessionExpirationPercent(80) // the client gives up its session before the server does
                .connectionStateErrorPolicy(new SessionConnectionStateErrorPolicy())
                .ensembleTracker(false)
                .defaultData(new byte[0]) // Curator's default is the address of this host
                .retryPolicy(new RetryNTimes(3, 100))
                .zookeeperFactory(factory(served));
        Access access = new Access(credential == null ? ZooDefs.Ids.OPEN_ACL_UNSAFE : ZooDefs.Ids.CREATOR_ALL_ACL);
        builder.aclProvider(access);
        if (credential != null) {
            builder.authorization(Credential.DIGEST, credential.text());
        }
        CuratorFramework client = builder.build();
        client.start();
        try {
            await(client, served, address);
            boolean ownEnsemble = credential != null && hasAllRights(client);
            if (ownEnsemble) { // the default list would make the server log warnings about the scheme of all rights
                access.rights = credential.access();
            }
            return new Client(client, ownEnsemble);
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private static boolean hasAllRights(CuratorFramework client) {
        try {
            List<ClientInfo> names = client.getZookeeperClient().getZooKeeper().whoAmI();
            return names != null
                    && names.stream().anyMatch(name -> name.getAuthScheme().equals(AuthenticatedConnection.ALL_RIGHTS));
        } catch (Exception e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, "coordination-unreachable", "ZooKeeper cannot be asked: " + e, e);
        }
    }

    /**
     * Sends the credential where a client that resumes a session sends its password. Rondo's own servers expect it
     * there; others ignore it.
     */
    private ZookeeperFactory factory(CompletableFuture<Boolean> served) {
        return (address, sessionMillis, watcher, mayBeReadOnly) -> {
            Watcher watching = event -> {
                note(event, served);
                watcher.process(event);
            };
            return credential == null
                    ? new QuicklyClosingZooKeeper(
                            address, sessionMillis, watching, mayBeReadOnly, ZooKeeperTls.clientConfig(settings.tls()))
                    : new QuicklyClosingZooKeeper(
                            address,
                            sessionMillis,
                            watching,
                            credential.text(),
                            mayBeReadOnly,
                            ZooKeeperTls.hosts(address),
                            ZooKeeperTls.clientConfig(settings.tls()));
        };
    }

    /** A session that expires before it has begun was refused. */
    private static void note(WatchedEvent event, CompletableFuture<Boolean> served) {
        if (event.getState() == KeeperState.SyncConnected) {
            served.complete(true);
        } else if (event.getState() == KeeperState.Expired) {
            served.complete(false);
        }
    }

    private void await(CuratorFramework client, CompletableFuture<Boolean> served, String address) {
        try {
            if (!served.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw RondoException.user(
                        ErrorCode.NOT_AUTHENTICATED,
                        "ZooKeeper at " + address + " requires its secret, and this process has "
                                + (credential == null ? "none" : "another")
                                + ": all processes need the same zookeeper.secret in the directory rondo.secrets.");
            }
            client.blockUntilConnected(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    "coordination-unreachable",
                    "There is no ZooKeeper at " + address
                            + settings.tls()
                                    .map(bundle -> " that accepts the certificate " + bundle.key())
                                    .orElse("") + "."
                            + ZooKeeperTls.whyRefused(address, settings.tls())
                                    .map(why -> " " + why)
                                    .orElse(" An ensemble serves only while most of its servers run."),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RondoException(ErrorKind.RETRYABLE, "interrupted", "Connecting to ZooKeeper was interrupted.", e);
        }
    }
}

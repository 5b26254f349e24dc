package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.curator.RetryLoop;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.state.SessionConnectionStateErrorPolicy;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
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
    private static final int FIRST_LOOK_SECONDS = 3;
    /** Connecting is tried again, as a new session that expires on a busy server looks like a refused one. */
    private static final int ATTEMPTS = 3;

    private final ZooKeeperSettings settings;
    private final Optional<Consumer<String>> waiting;
    /** Null if there is no secret. */
    private final Credential credential;

    /** @param waiting is told again and again why no server serves; empty to give up after 30 seconds */
    CuratorClients(ZooKeeperSettings settings, Optional<Consumer<String>> waiting) {
        this.waiting = waiting;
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
     * Connects, and waits for ZooKeeper. Throws USER {@code not-authenticated} if ZooKeeper refuses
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
            requireVersion(client, address);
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

    /**
     * An older server grants a session, but lacks the persistent watches by which leaders learn of members. Its version is told only
     * by a command that may be turned off, so it gets a harmless request that came with the same release.
     */
    private static void requireVersion(CuratorFramework client, String address) {
        try {
            RetryLoop.callWithRetry(
                    client.getZookeeperClient(),
                    () -> client.getZookeeperClient().getZooKeeper().getEphemerals());
        } catch (KeeperException.UnimplementedException e) {
            throw RondoException.user(
                    "bad-zookeeper",
                    "ZooKeeper at " + address + " is too old: Rondo needs 3.6 or newer. Upgrade the ensemble, or give"
                            + " rondo.zookeeper the servers of bin/zookeeper.");
        } catch (Exception e) {
            throw cannotAsk(e);
        }
    }

    /** With TLS a server grants the session first, and checks the secret before it answers a request. */
    private static boolean isSecretRefused(CuratorFramework client) {
        try {
            ZooKeeper session = client.getZookeeperClient().getZooKeeper();
            session.whoAmI();
            return session.getState() == ZooKeeper.States.AUTH_FAILED;
        } catch (Exception e) {
            throw cannotAsk(e);
        }
    }

    private static RondoException cannotAsk(Exception e) {
        return new RondoException(
                ErrorKind.RETRYABLE, "coordination-unreachable", "ZooKeeper cannot be asked: " + e, e);
    }

    private static boolean hasAllRights(CuratorFramework client) {
        try {
            List<ClientInfo> names = client.getZookeeperClient().getZooKeeper().whoAmI();
            return names != null
                    && names.stream().anyMatch(name -> name.getAuthScheme().equals(AuthenticatedConnection.ALL_RIGHTS));
        } catch (Exception e) {
            throw cannotAsk(e);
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

    /** Whether the session is granted. */
    private boolean outcome(CompletableFuture<Boolean> served, String address) throws InterruptedException {
        for (int seconds = waiting.isPresent() ? FIRST_LOOK_SECONDS : TIMEOUT_SECONDS; ; seconds = TIMEOUT_SECONDS) {
            try {
                return served.get(seconds, TimeUnit.SECONDS);
            } catch (TimeoutException | ExecutionException e) {
                EnsembleProbe probe = EnsembleProbe.of(address, settings.tls());
                if (waiting.isEmpty()) {
                    throw new RondoException(
                            ErrorKind.RETRYABLE,
                            "coordination-unreachable",
                            "There is no ZooKeeper at " + address + ". " + probe.text(),
                            e);
                }
                if (probe.allRefuse()) {
                    throw RondoException.user(
                            ErrorCode.NOT_AUTHENTICATED, "No ZooKeeper server can be used. " + probe.text());
                }
                waiting.get().accept(probe.text());
            }
        }
    }

    private void await(CuratorFramework client, CompletableFuture<Boolean> served, String address) {
        try {
            if (!outcome(served, address) || (settings.tls().isPresent() && isSecretRefused(client))) {
                throw RondoException.user(
                        ErrorCode.NOT_AUTHENTICATED,
                        "ZooKeeper at " + address + " requires its secret, and this process has "
                                + (credential == null ? "none" : "another")
                                + ": all processes need the same zookeeper.secret. Start them as one user, or give each a"
                                + " copy in the directory rondo.secrets.");
            }
            client.blockUntilConnected(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RondoException(ErrorKind.RETRYABLE, "interrupted", "Connecting to ZooKeeper was interrupted.", e);
        }
    }
}

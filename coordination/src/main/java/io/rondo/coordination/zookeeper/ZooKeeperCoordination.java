package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.log.Outage;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.log.StartupWait;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Membership;
import io.rondo.coordination.Role;
import io.rondo.coordination.StoredSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link Coordination} on ZooKeeper. */
public final class ZooKeeperCoordination implements Coordination {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperCoordination.class);

    private final CuratorFramework client;
    private final ZooKeeperSession session;
    private final Membership membership;
    private final FeatureLevelNode levels;

    private ZooKeeperCoordination(CuratorFramework client, FeatureLevels supported) {
        this.client = client;
        this.session = new ZooKeeperSession(client);
        this.membership = new ZooKeeperMembership(client);
        this.levels = new FeatureLevelNode(session, membership, supported);
        if (ProcessLog.isOfDaemon()) {
            logOutages(client);
        }
    }

    private static void logOutages(CuratorFramework client) {
        String servers = client.getZookeeperClient().getCurrentConnectionString();
        Outage outage = new Outage(LOG, "ZooKeeper at " + servers, Duration.ZERO, Clock.SYSTEM);
        client.getConnectionStateListenable().addListener((same, state) -> {
            if (state.isConnected()) {
                outage.succeeded();
            } else {
                outage.failed("the connection is lost, so this process cannot lead");
            }
        });
    }

    /**
     * Connects, and waits up to 30 seconds for ZooKeeper. Creates and protects this cluster's directory there. Throws
     * USER {@code bad-zookeeper} if the connect string or its path cannot be used, and {@code not-authenticated} if
     * ZooKeeper refuses this process.
     */
    public static ZooKeeperCoordination connect(ZooKeeperSettings settings) {
        return connect(settings, FeatureLevels.SUPPORTED);
    }

    /**
     * Like {@link #connect}, for a daemon: waits as long as it takes, and logs why. Throws USER {@code
     * not-authenticated} also if the certificates fit at none of the servers.
     */
    public static ZooKeeperCoordination await(ZooKeeperSettings settings) {
        StartupWait wait = new StartupWait(LOG, "ZooKeeper");
        return wait.retrying(() -> connect(settings, FeatureLevels.SUPPORTED, Optional.of(wait::continues)));
    }

    /** Connects as a version that supports these feature levels. */
    static ZooKeeperCoordination connect(ZooKeeperSettings settings, FeatureLevels supported) {
        return connect(settings, supported, Optional.empty());
    }

    /** @param waiting as for {@link CuratorClients} */
    static ZooKeeperCoordination connect(
            ZooKeeperSettings settings, FeatureLevels supported, Optional<Consumer<String>> waiting) {
        ConnectString place = ConnectString.parse(settings.connectString());
        CuratorClients clients = new CuratorClients(settings, waiting);
        if (place.path().isEmpty()) {
            CuratorClients.Client client = clients.connect(place.servers());
            try {
                prepare(client, place, clients.hasSecret());
                return new ZooKeeperCoordination(client.curator(), supported);
            } catch (RuntimeException e) {
                client.close();
                throw e;
            }
        }
        try (CuratorClients.Client root = clients.connect(place.servers())) {
            prepare(root, place, clients.hasSecret());
        }
        return new ZooKeeperCoordination(
                clients.connect(place.servers() + place.path()).curator(), supported);
    }

    private static void prepare(CuratorClients.Client client, ConnectString place, boolean hasSecret) {
        ClusterRoot directory = new ClusterRoot(client.curator(), place);
        directory.makePath();
        if (hasSecret && !client.ownEnsemble()) {
            directory.protect();
            directory.warnOfOpenDirectories();
        } else if (!hasSecret && !place.isLocal()) {
            LOG.warn(
                    "This process has no zookeeper.secret: all clients that reach ZooKeeper at {} can read and change the data of"
                            + " this cluster.",
                    place.servers());
        }
    }

    ZooKeeperSession session() {
        return session;
    }

    @Override
    public Candidacy campaign(Role role, String advertised, SnapshotStore snapshots, TermListener listener) {
        return new ZooKeeperCandidacy(session, levels, role, advertised, snapshots, listener);
    }

    @Override
    public Optional<LeaderHint> leader(Role role) {
        try {
            Stat stat = new Stat();
            byte[] data = client.getData().storingStatIn(stat).forPath(ZooKeeperPaths.epoch(role));
            return data.length == 0
                    ? Optional.empty()
                    : Optional.of(new LeaderHint(EpochRecord.WIRE.decode(data).advertised(), stat.getVersion()));
        } catch (Exception e) {
            return Optional.empty(); // only a hint, so the failure does not matter
        }
    }

    @Override
    public Optional<ReferredSnapshots> referredSnapshots(Role role) {
        try {
            // Read the epoch before the head, so that the head has all changes of earlier terms. In the other order,
            // a term could move the head and end in between, and the snapshot that it refers to would be missing in
            // the answer.
            Stat epoch = new Stat();
            session.readSynced(ZooKeeperPaths.epoch(role), epoch);
            JournalHead head = JournalHead.WIRE.decode(session.readSynced(ZooKeeperPaths.head(role), new Stat()));
            return Optional.of(new ReferredSnapshots(epoch.getVersion(), head.references()));
        } catch (KeeperException.NoNodeException e) {
            return Optional.empty();
        } catch (Exception e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    "coordination-unreachable",
                    "The journal of " + role.label() + " cannot be read: " + e,
                    e);
        }
    }

    @Override
    public long raiseEpoch(Role role, long above) {
        return new JournalReplacement(session, role).raiseEpoch(above);
    }

    @Override
    public void replaceJournal(Role role, StoredSnapshot snapshot) {
        new JournalReplacement(session, role).replace(snapshot);
    }

    @Override
    public Membership membership() {
        return membership;
    }

    @Override
    public int level() {
        try {
            return levels.read().level();
        } catch (Exception e) {
            throw levelFailed(e);
        }
    }

    @Override
    public void finalise(int level) {
        try {
            levels.finalise(level);
        } catch (RondoException e) {
            throw e;
        } catch (Exception e) {
            throw levelFailed(e);
        }
    }

    private static RondoException levelFailed(Exception e) {
        return new RondoException(
                ErrorKind.RETRYABLE,
                "coordination-unreachable",
                "The cluster's feature level cannot be read or changed: " + e,
                e);
    }

    @Override
    public Optional<byte[]> readOnce(String cell) {
        try {
            return Optional.of(session.readSynced(ZooKeeperPaths.once(cell), new Stat()));
        } catch (KeeperException.NoNodeException e) {
            return Optional.empty();
        } catch (Exception e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, "coordination-unreachable", "The cell " + cell + " cannot be read: " + e, e);
        }
    }

    @Override
    public void forgetOnce(String cell) {
        try {
            client.delete().quietly().forPath(ZooKeeperPaths.once(cell));
        } catch (Exception e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    "coordination-unreachable",
                    "The cell " + cell + " cannot be removed: " + e,
                    e);
        }
    }

    @Override
    public List<Monitored> monitored() {
        return List.of(new SessionMetrics(session));
    }

    @Override
    public void close() {
        client.close();
    }
}

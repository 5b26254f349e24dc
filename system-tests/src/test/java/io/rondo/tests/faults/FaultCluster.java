package io.rondo.tests.faults;

import io.rondo.base.disk.DataDirectory;
import io.rondo.base.disk.DiskOperations;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.zookeeper.EmbeddedZooKeeper;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.coordination.zookeeper.ZooKeeperSettings;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.node.StorageNode;
import io.rondo.dfs.node.StorageNodeSettings;
import io.rondo.dfs.node.repair.RepairSettings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.storage.Storages;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.server.JobMaster;
import io.rondo.jobmaster.server.JobMasterSettings;
import io.rondo.testing.Conditions;
import io.rondo.testing.fault.Faults;
import io.rondo.tests.faults.Daemon.Kind;
import io.rondo.worker.Worker;
import io.rondo.worker.WorkerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Masters, storage nodes and workers in this JVM with a real ZooKeeper. Each has its own connections, so that it can be
 * killed, stopped and cut off individually. The ZooKeeper session of a dead daemon is ended at once instead of after
 * its timeout, to save time.
 */
final class FaultCluster implements AutoCloseable {
    static final int MASTERS = 3;
    static final int NODES = 3;
    static final int WORKERS = 2;
    private static final Duration SESSION = Duration.ofSeconds(4);
    private static final Duration WORKER_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration LONG_SESSION = Duration.ofSeconds(60);
    /** Not longer, since a job that is killed in its commit may take a third of this to end. */
    private static final Duration LONG_WORKER_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    static final Conditions.Wait WAIT = Conditions.within(Duration.ofMinutes(1)).everyMillis(5);
    private static final Duration FOR_EVER = Duration.ofHours(1);
    private static final int CHUNK = 64 << 10;
    private static final int KEEP_JOBS = 1_000;
    private static final Duration HISTORY = Duration.ofDays(1);

    private final Path directory;
    private final Duration session;
    private final Duration workerTimeout;
    private final Fabric fabric = new Fabric();
    private final BulkFabric bulk = new BulkFabric(fabric);
    private final EmbeddedZooKeeper zooKeeper;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    /** The last leader of each role. */
    private final Map<Kind, Daemon> leaders = new ConcurrentHashMap<>();

    private final List<FaultTrap> traps = new java.util.concurrent.CopyOnWriteArrayList<>();
    private final List<BiConsumer<Daemon, FaultPoint>> watchers = new java.util.concurrent.CopyOnWriteArrayList<>();
    private int incarnations;
    final Daemon client = new Daemon("client", Kind.CLIENT, this::reached);
    /** A direct connection to ZooKeeper. */
    final Coordination witness;

    final RondoFileStore store;
    final Storages storages;
    final JobClient jobs;

    /** A daemon, its connection to ZooKeeper if it has one, and its resources. */
    record Running(Daemon daemon, ZooKeeperLink link, Closer parts) {}

    /** A cluster with short timeouts, for tests that pause a daemon until its session expires by itself. */
    FaultCluster(Path directory) {
        this(directory, SESSION, WORKER_TIMEOUT);
    }

    /**
     * A cluster whose timeouts no busy machine trips. A session ends only by {@link #expire}.
     *
     * @param losesWorkers whether the test waits until a worker counts as lost; a living one may then do so too
     */
    static FaultCluster patient(Path directory, boolean losesWorkers) {
        return new FaultCluster(directory, LONG_SESSION, losesWorkers ? WORKER_TIMEOUT : LONG_WORKER_TIMEOUT);
    }

    private FaultCluster(Path directory, Duration session, Duration workerTimeout) {
        this.directory = directory;
        this.session = session;
        this.workerTimeout = workerTimeout;
        zooKeeper = EmbeddedZooKeeper.start(directory.resolve("zookeeper"), 0);
        witness = ZooKeeperCoordination.connect(ZooKeeperSettings.open(zooKeeper.connectString(), TIMEOUT));
        for (int i = 0; i < NODES; i++) {
            startNode(i);
        }
        store = store(client);
        storages = new Storages(store);
        Conditions.until("all nodes have joined", () -> table().nodes().size() == NODES);
        for (int i = 0; i < MASTERS; i++) {
            startMaster(i);
        }
        for (int i = 0; i < WORKERS; i++) {
            startWorker();
        }
        jobs = JobClient.connect(masters(), fabric.of(client));
        Conditions.until("a master leads", () -> leaders.containsKey(Kind.MASTER));
    }

    private io.rondo.dfs.placement.SlotTable table() {
        NamespaceReply.Table table = (NamespaceReply.Table) namespace().call(new NamespaceRequest.GetTable(-1));
        return table.table().orElseThrow();
    }

    NamespaceClient namespace() {
        return new NamespaceClient(nodes(), fabric.of(client), TIMEOUT);
    }

    private int port(String name) {
        return ports.computeIfAbsent(name, any -> fabric.freePort());
    }

    private List<Address> addresses(String prefix, int count) {
        List<Address> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(new Address(Address.IN_PROCESS, port(prefix + i)));
        }
        return all;
    }

    List<Address> masters() {
        return addresses("master-", MASTERS);
    }

    private List<Address> nodes() {
        return addresses("node-", NODES);
    }

    private RondoFileStore store(Daemon daemon) {
        return RondoFileStore.connect(
                nodes(), fabric.of(daemon), bulk.of(daemon), new StoreSettings(NODES, 2, CHUNK, TIMEOUT));
    }

    /** Starts a daemon whose fault points are reported to this cluster. */
    private void start(String name, Kind kind, Starter starter) {
        Daemon daemon = new Daemon(name, kind, this::reached);
        try {
            ZooKeeperLink link = kind == Kind.WORKER ? null : new ZooKeeperLink(daemon, zooKeeper.connectString());
            Closer parts = new Closer();
            running.put(name, new Running(daemon, link, parts));
            Faults.under(daemon, () -> {
                starter.start(daemon, link, parts);
                return null;
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface Starter {
        void start(Daemon daemon, ZooKeeperLink link, Closer parts);
    }

    private Coordination connect(ZooKeeperLink link) {
        return ZooKeeperCoordination.connect(ZooKeeperSettings.open(link.connectString(), session));
    }

    void startNode(int number) {
        String name = "node-" + number;
        start(name, Kind.NODE, (daemon, link, parts) -> {
            Coordination coordination = parts.add(connect(link));
            StorageNodeSettings settings = new StorageNodeSettings(
                    List.of(directory.resolve(name)),
                    DiskOperations.REAL,
                    new Address(Address.IN_PROCESS, port(name)),
                    "host-" + number,
                    "",
                    1,
                    NODES,
                    2,
                    0,
                    true,
                    FOR_EVER,
                    Duration.ZERO,
                    new RepairSettings(Duration.ofSeconds(10), 64 << 20, 0));
            parts.add(StorageNode.start(settings, fabric.of(daemon), bulk.of(daemon), coordination));
        });
    }

    void startMaster(int number) {
        String name = "master-" + number;
        start(name, Kind.MASTER, (daemon, link, parts) -> {
            Coordination coordination = parts.add(connect(link));
            RondoFileStore itsStore = parts.add(store(daemon));
            parts.add(JobMaster.start(
                    new JobMasterSettings(
                            name,
                            new Address(Address.IN_PROCESS, port(name)),
                            "host",
                            4,
                            workerTimeout,
                            KEEP_JOBS,
                            HISTORY),
                    fabric.of(daemon),
                    coordination,
                    itsStore,
                    itsStore.snapshots()));
        });
    }

    void startWorker() {
        String name = "worker-" + ++incarnations;
        start(name, Kind.WORKER, (daemon, link, parts) -> {
            RondoFileStore itsStore = parts.add(store(daemon));
            parts.add(Worker.start(
                    new WorkerSettings(
                            name,
                            "host-" + name,
                            new Address(Address.IN_PROCESS, 0),
                            directory.resolve("scratch/" + name),
                            1,
                            16 << 20),
                    fabric.of(daemon),
                    bulk.of(daemon),
                    masters(),
                    itsStore,
                    new Storages(itsStore)));
        });
    }

    /** Called when any daemon reaches any fault point. */
    void reached(Daemon daemon, FaultPoint point) {
        if (point == FaultPoint.STATE_RECOVERED && daemon.running()) {
            leaders.put(daemon.kind, daemon);
        }
        traps.forEach(trap -> trap.reached(daemon, point));
        watchers.forEach(watcher -> watcher.accept(daemon, point));
    }

    /** Activates a trap. */
    FaultTrap set(FaultTrap trap) {
        traps.add(trap);
        return trap;
    }

    /** Calls a listener at each passing of a point, until the cluster is healed. */
    void onEach(FaultPoint point, Consumer<Daemon> look) {
        onAny((daemon, where) -> {
            if (where == point) {
                look.accept(daemon);
            }
        });
    }

    /** Calls a listener at each passing of any point. */
    void onAny(BiConsumer<Daemon, FaultPoint> look) {
        watchers.add(look);
    }

    void remove(FaultTrap trap) {
        traps.remove(trap);
    }

    Daemon leader(Kind kind) {
        return leaders.get(kind);
    }

    boolean leads(Daemon daemon) {
        return leaders.get(daemon.kind) == daemon;
    }

    /** Null if the daemon has none. */
    ZooKeeperLink link(Daemon daemon) {
        Running known = running.get(daemon.name);
        return known == null ? null : known.link();
    }

    Fabric fabric() {
        return fabric;
    }

    RpcNetwork network(Daemon daemon) {
        return fabric.of(daemon);
    }

    /** Kills a daemon. Its session lives until {@link #expire}. */
    void kill(Daemon daemon) {
        daemon.kill();
        fabric.breakConnections(daemon);
        ZooKeeperLink link = link(daemon);
        if (link != null) {
            try {
                link.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Ends a daemon's session, like the server does after the timeout. */
    void expire(Daemon daemon) {
        ZooKeeperLink link = link(daemon);
        if (link != null) {
            try {
                link.expire();
            } catch (IOException e) {
                throw new UncheckedIOException("the session of " + daemon + " could not be ended", e);
            }
        }
    }

    /** Restarts a dead daemon on its data directory; a worker starts as a new one. */
    void revive(Daemon daemon) {
        Running dead = running.remove(daemon.name);
        if (daemon.kind == Kind.NODE) {
            unlock(directory.resolve(daemon.name));
        }
        int number = Integer.parseInt(daemon.name.substring(daemon.name.indexOf('-') + 1));
        switch (daemon.kind) {
            case MASTER -> startMaster(number);
            case NODE -> startNode(number);
            default -> startWorker();
        }
        release(dead);
    }

    /** Deletes the lock file of a dead daemon, since the operating system releases a lock only with its process. */
    private static void unlock(Path data) {
        try {
            Files.deleteIfExists(data.resolve(DataDirectory.LOCK));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets the threads of a dead daemon end, in the background. */
    private void release(Running dead) {
        fabric.threads.execute(() -> {
            dead.daemon().release();
            dead.parts().close();
        });
    }

    /** Restores all links and daemons. */
    void heal() {
        traps.clear();
        watchers.clear();
        fabric.mend();
        for (Running one : List.copyOf(running.values())) {
            one.daemon().resume();
            if (one.daemon().dead()) {
                revive(one.daemon());
            }
        }
        WAIT.until(
                "somebody leads",
                () -> !leader(Kind.MASTER).dead() && !leader(Kind.NODE).dead());
    }

    Path data(int node) {
        return directory.resolve("node-" + node);
    }

    @Override
    public void close() {
        for (Running one : running.values()) {
            one.daemon().resume();
            if (one.daemon().dead()) {
                release(one);
            } else {
                one.parts().close();
            }
        }
        witness.close();
        store.close();
        zooKeeper.close();
        fabric.close();
    }
}

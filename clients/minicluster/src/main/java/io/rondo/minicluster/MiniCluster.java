package io.rondo.minicluster;

import io.rondo.api.Internal;
import io.rondo.api.Program;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.DataDirectory;
import io.rondo.base.disk.Disk;
import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.Secrets;
import io.rondo.base.time.Clock;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.client.Submission;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.IdleRuns;
import io.rondo.commit.output.StepSupervisor;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.coordination.zookeeper.EmbeddedZooKeeper;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.coordination.zookeeper.ZooKeeperSettings;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.node.StorageNode;
import io.rondo.dfs.node.StorageNodeSettings;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.server.JobMaster;
import io.rondo.jobmaster.server.JobMasterSettings;
import io.rondo.worker.Worker;
import io.rondo.worker.WorkerSettings;
import io.rondo.worker.host.OwnMachine;
import io.rondo.worker.host.TaskProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A whole cluster in this JVM: a real ZooKeeper on loopback, and masters, storage nodes and workers that call each
 * other within the process. They are the same classes as on many machines; only the networks differ.
 */
public final class MiniCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Longer than an election takes if nothing is wrong. */
    private static final Duration ELECTION = Duration.ofSeconds(2);

    /** The number of finished jobs that an embedded engine keeps in its store. */
    private static final int EMBEDDED_HISTORY = 200;

    /** The replies and ended transactions that its store keeps. Sessions answer repeated requests without them. */
    private static final int EMBEDDED_REMEMBERED = 500;

    private final MiniClusterSettings shape;
    private final Closer closer = new Closer();
    private final Networks networks;
    private final Supplier<Coordination> sessions;

    /** The parts of ZooKeeper that tell its metrics and health. */
    private final Supplier<List<Monitored>> zooKeeperParts;
    /** By number. */
    private final Map<Integer, RunningNode> nodes = new TreeMap<>();

    /** By number. */
    private final Map<Integer, Worker> workers = new TreeMap<>();

    private final List<JobMaster> masters = new ArrayList<>();
    private final StepSupervisor supervisor;
    private final Clock storeClock;
    private final FileStore store;
    private final Storages storages;
    private final JobClient jobs;
    private final Rondo client;
    /** Knows the runs of that client that have started no job. */
    private final Engine clientEngine;

    private final boolean embedded;

    /**
     * @param data the cluster's directory; closed with the cluster
     * @param embedded whether the cluster serves one client and ends with it. Nobody could read its data or its attempts'
     *     logs later, so it syncs nothing, keeps its journals in memory instead of ZooKeeper, and tasks just print.
     */
    MiniCluster(
            MiniClusterSettings shape,
            DataDirectory data,
            Networks networks,
            boolean embedded,
            StepSupervisor supervisor,
            Clock storeClock) {
        this.supervisor = supervisor;
        this.storeClock = storeClock;
        this.embedded = embedded;
        this.shape = shape;
        closer.add(data);
        this.networks = closer.add(networks);
        try {
            Settings settings = shape.settings();
            if (embedded) {
                // At most one thread for each listener of a daemon, since its calls are made in turn.
                ExecutorService listeners = Executors.newCachedThreadPool(new DaemonThreads("coordination"));
                closer.add(listeners::shutdown);
                sessions = new MemoryService(listeners)::connect;
                zooKeeperParts = List::of;
            } else {
                byte[] secret = zooKeeperSecret(shape.data().resolve("secrets/all"));
                EmbeddedZooKeeper zooKeeper =
                        closer.add(EmbeddedZooKeeper.start(shape.data().resolve("zookeeper"), 0, secret));
                sessions = () -> ZooKeeperCoordination.connect(new ZooKeeperSettings(
                        zooKeeper.connectString(), settings.duration(SettingKey.SESSION), secret));
                zooKeeperParts = zooKeeper::monitored;
            }
            Closer storage = closer.add(new Closer());
            if (embedded && networks.secrets().isEmpty()) { // tasks in other processes need a real store
                StoreOnDemand late = new StoreOnDemand(() -> {
                    RondoFileStore started = startStore(storage);
                    awaitNodes();
                    return started;
                });
                store = closer.add(new EmbeddedStore(late));
                startMasters(late.snapshots());
            } else {
                RondoFileStore started = startStore(storage);
                store = started;
                if (shape.replacesJournal()) {
                    recoverNamespace();
                }
                boolean recovers = !shape.temporary() || shape.replacesJournal();
                if (recovers) { // the masters may read their state from the store
                    awaitNodes();
                }
                startMasters(started.snapshots());
                if (!recovers) {
                    awaitNodes();
                }
            }
            storages = new Storages(store);
            awaitBriefly(CompletableFuture.anyOf(
                    masters.stream().map(JobMaster::firstTerm).toArray(CompletableFuture<?>[]::new)));
            jobs = JobClient.connect(masterAddresses(), networks.calls(PeerRole.CLIENT));
            for (int i = 0; i < shape.workers(); i++) {
                startWorker(i);
            }
            clientEngine = new IdleRuns(engine());
            client = closer.add(Rondo.on(clientEngine));
        } catch (RuntimeException e) {
            close(); // stops the daemons that were already started
            throw e;
        }
    }

    MiniCluster(MiniClusterSettings shape, DataDirectory data, Networks networks, boolean embedded) {
        this(shape, data, networks, embedded, StepSupervisor.NONE, Clock.SYSTEM);
    }

    /** Starts a cluster whose only open port is ZooKeeper's. */
    public static MiniCluster start(MiniClusterSettings shape) {
        return start(shape, Networks.inProcess());
    }

    /** Starts a cluster with other networks, for example so that other processes can reach it. */
    public static MiniCluster start(MiniClusterSettings shape, Networks networks) {
        return new MiniCluster(shape, shape.takeDirectory(), networks, false);
    }

    /** Starts a cluster whose storage nodes keep a test's time. */
    static MiniCluster startWithStoreClock(MiniClusterSettings shape, Clock clock) {
        return new MiniCluster(shape, shape.takeDirectory(), Networks.inProcess(), false, StepSupervisor.NONE, clock);
    }

    private RondoFileStore startStore(Closer parts) {
        for (int i = 0; i < shape.nodes(); i++) {
            startNode(i, settings -> settings, parts);
        }
        return parts.add(RondoFileStore.connect(
                nodeAddresses(),
                networks.calls(PeerRole.MASTER),
                networks.bulk(PeerRole.MASTER),
                storeSettings(shape.settings())));
    }

    private List<Address> nodeAddresses() {
        return nodes.values().stream().map(running -> running.node().address()).toList();
    }

    private void awaitNodes() {
        List<Address> seeds = nodeAddresses();
        awaitBriefly(CompletableFuture.allOf(
                nodes.values().stream().map(running -> running.node().joined()).toArray(CompletableFuture<?>[]::new)));
        StorageReadiness.await(new NamespaceClient(seeds, networks.calls(PeerRole.MASTER), TIMEOUT), seeds);
    }

    /** Only saves time: clients that ask a daemon too early pause before they ask again. */
    private static void awaitBriefly(CompletableFuture<?> event) {
        event.completeOnTimeout(null, ELECTION.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private StoreSettings storeSettings(Settings settings) {
        return new StoreSettings(
                Math.min(settings.number(SettingKey.REPLICATION), shape.nodes()),
                settings.number(SettingKey.WRITE_QUORUM),
                settings.bytes(SettingKey.CHUNK_SIZE),
                TIMEOUT);
    }

    private void recoverNamespace() {
        try (Coordination coordination = sessions.get()) {
            NamespaceRecovery.run(
                    shape,
                    nodeAddresses(),
                    coordination,
                    networks.calls(PeerRole.STORAGE),
                    networks.bulk(PeerRole.STORAGE));
        }
    }

    /** ZooKeeper listens on a port that other users of this machine can reach, so it needs a secret. */
    private static byte[] zooKeeperSecret(Path directory) {
        Secrets.generate(directory, List.of("zookeeper"));
        return Secrets.load(directory).zooKeeper();
    }

    /** A storage node and the resources to close with it. */
    private record RunningNode(StorageNode node, Closer closer) {}

    /** Starts a storage node on its directory: a new one, or one that was stopped. */
    public void startNode(int number) {
        startNode(number, settings -> settings);
    }

    /** Starts a storage node with changed settings. */
    @Internal
    public void startNode(int number, UnaryOperator<StorageNodeSettings> change) {
        startNode(number, change, closer);
    }

    private void startNode(int number, UnaryOperator<StorageNodeSettings> change, Closer parts) {
        List<Path> data = List.of(shape.data().resolve("storage-" + number));
        Closer running = parts.add(new Closer());
        Coordination coordination = running.add(sessions.get());
        StorageNodeSettings settings =
                StorageNodeSettings.of(shape.settings(), data, networks.bind(), networks.host(), shape.nodes());
        StorageNode node = running.add(StorageNode.start(
                change.apply(
                        embedded
                                ? settings.withoutSync()
                                        .with(data, DiskOperations.SCRATCH)
                                        .remembering(EMBEDDED_REMEMBERED)
                                : settings),
                networks.calls(PeerRole.STORAGE),
                networks.bulk(PeerRole.STORAGE),
                coordination,
                AccessControl.NONE,
                0,
                storeClock));
        nodes.put(number, new RunningNode(node, running));
    }

    /** Stops a storage node; its directory stays. */
    public void stopNode(int number) {
        nodes.remove(number).closer().close();
    }

    /** For Rondo's own modules and tests. What it leads to may change with any release. */
    public Protocols protocols() {
        return new Protocols();
    }

    /** Clients that speak the daemons' wire protocols. */
    @Internal
    public final class Protocols {
        private Protocols() {}

        public JobClient jobs() {
            return jobs;
        }

        public NamespaceClient namespace() {
            return new NamespaceClient(nodeAddresses(), rpc(PeerRole.CLIENT), TIMEOUT);
        }

        /** Over a wrapped network. It finds the leader through the masters, so it works while storage nodes are stopped. */
        public NamespaceClient namespace(UnaryOperator<RpcNetwork> through, Duration timeout) {
            return new NamespaceClient(masterAddresses(), through.apply(rpc(PeerRole.CLIENT)), timeout);
        }

        public RpcNetwork rpc(PeerRole role) {
            return networks.calls(role);
        }
    }

    /** The number of the storage node that is the namespace leader. Waits until there is one. */
    public int leadingNode() {
        while (true) {
            protocols()
                    .namespace()
                    .call(new NamespaceRequest.GetTable(Long.MAX_VALUE)); // answered only if there is a leader
            String leader = networks.calls(PeerRole.CLIENT)
                    .client(masterAddresses().get(0))
                    .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), TIMEOUT)
                    .join()
                    .namespaceLeader();
            for (Map.Entry<Integer, RunningNode> node : nodes.entrySet()) {
                if (node.getValue().node().address().toString().equals(leader)) {
                    return node.getKey();
                }
            }
        }
    }

    /** Makes all storage nodes verify their chunks. */
    public void scrub() {
        RpcNetwork rpc = networks.calls(PeerRole.CLIENT);
        nodes.values()
                .forEach(running -> rpc.client(running.node().address())
                        .call(StorageProtocol.CALL, new StorageRequest.Scrub(), TIMEOUT)
                        .join());
    }

    /** Checks whether each chunk below a path has its replicas on the slot's owners. */
    public StoreCheck.Result check(String path) {
        return StoreCheck.of(protocols().namespace(), store, networks.calls(PeerRole.CLIENT), path);
    }

    private void startMasters(SnapshotStore snapshots) {
        for (int i = 0; i < shape.masters(); i++) {
            startMaster(i, snapshots);
        }
    }

    private void startMaster(int number, SnapshotStore snapshots) {
        Coordination coordination = closer.add(sessions.get());
        JobMasterSettings settings = JobMasterSettings.of(
                shape.settings(), "master-" + number, networks.bindOfMaster(number), networks.host());
        boolean shortHistory = embedded && !shape.settings().given().containsKey(SettingKey.HISTORY.key());
        masters.add(closer.add(JobMaster.start(
                shortHistory ? settings.withHistoryJobs(EMBEDDED_HISTORY) : settings,
                networks.calls(PeerRole.MASTER),
                coordination,
                store,
                snapshots,
                supervisor.decisions())));
    }

    private List<Address> masterAddresses() {
        return masters.stream().map(JobMaster::address).toList();
    }

    /**
     * Runs a job to its end, like {@code bin/submit}.
     *
     * @throws TestJobFailed if it does not succeed, with what {@code bin/submit} prints
     * @throws RondoException if the job is refused, for example because its output exists
     */
    public JobStatus run(TestJob job) {
        JobStatus end = outcome(job);
        if (end.state() != JobState.SUCCEEDED) {
            throw new TestJobFailed(end);
        }
        return end;
    }

    /** Runs a program, as above. */
    public JobStatus run(Class<? extends Program> program, int reducers, String... arguments) {
        return run(program, reducers, false, arguments);
    }

    /** Runs a program, as above; with {@code overwrite}, an existing output is replaced. */
    public JobStatus run(Class<? extends Program> program, int reducers, boolean overwrite, String... arguments) {
        return run(job(program, reducers, overwrite, arguments));
    }

    /** Runs a job to its end, whatever that is: for tests of failures. */
    public JobStatus outcome(TestJob job) {
        return clientEngine.await(submit(job));
    }

    /** Submits a program from this class path and returns the job's id. */
    public String submit(Class<? extends Program> program, int reducers, boolean overwrite, String... arguments) {
        return submit(job(program, reducers, overwrite, arguments));
    }

    private static TestJob job(Class<? extends Program> program, int reducers, boolean overwrite, String... arguments) {
        TestJob job = TestJob.of(program, (Object[]) arguments).reducers(reducers);
        return overwrite ? job.overwriting() : job;
    }

    /** Submits a job and returns its id. */
    public String submit(TestJob job) {
        Submission submission = client.job(job.program(), job.arguments().toArray(String[]::new))
                .files(job.files().toArray(Path[]::new));
        for (Map.Entry<String, String> setting : job.settings().entrySet()) {
            submission = submission.setting(setting.getKey(), setting.getValue());
        }
        try {
            return (job.overwrite() ? submission.overwrite() : submission)
                    .submit()
                    .id();
        } catch (JobFailed e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RondoException(ErrorKind.RETRYABLE, "interrupted", "The calling thread was interrupted.", e);
        }
    }

    /** The cluster's client, for workflows and for code that takes one. It is closed with the cluster. */
    public Rondo client() {
        return client;
    }

    /** The cluster as the engine of a further client. Closing that leaves the cluster running. */
    public Engine engine() {
        return new ClusterEngine(store, storages, jobs, new PathResolution(true), shape.settings(), () -> {});
    }

    /** Starts a worker, or starts it again after it was stopped. */
    public void startWorker(int number) {
        WorkerSettings settings = WorkerSettings.of(
                        shape.settings(),
                        "worker-" + number,
                        shape.data().resolve("scratch-" + number),
                        networks.bind(),
                        networks.host(),
                        shape.workers())
                .keepingLogs(!embedded);
        Optional<OwnMachine> machine =
                networks.isolatesTasks() ? Optional.of(OwnMachine.ofThisProcess()) : Optional.empty();
        Worker worker = closer.add(Worker.start(
                networks.secrets()
                        .map(secrets -> TaskProcesses.onOwnMachine(
                                shape.settings(), masterAddresses(), storeSettings(shape.settings()), secrets, machine))
                        .map(processes -> processes.sharedBy(shape.workers()))
                        .map(networks.isolatesTasks() ? settings::with : settings::withOnRequest)
                        .orElse(settings),
                networks.calls(PeerRole.WORKER),
                networks.bulk(PeerRole.WORKER),
                masterAddresses(),
                store,
                storages,
                supervisor));
        if (embedded && shape.workers() == 1) {
            worker.workAlone();
        }
        workers.put(number, worker);
    }

    /** Stops a worker at once, like a crash: its attempts and map outputs are lost. */
    public void stopWorker(int number) {
        workers.remove(number).close();
    }

    /** Stops a worker like SIGTERM: drains it first, for {@code atMost}. */
    public void drainWorker(int number, Duration atMost) {
        workers.remove(number).leave(atMost);
    }

    /** The parts that tell metrics and health, by the name of each daemon that runs now. */
    @Internal
    public Map<String, List<Monitored>> monitored() {
        Map<String, List<Monitored>> parts = new TreeMap<>(Map.of("zookeeper", zooKeeperParts.get()));
        nodes.forEach((number, running) ->
                parts.put("storage-" + number, running.node().monitored()));
        workers.forEach((number, worker) -> parts.put("worker-" + number, worker.monitored()));
        for (int i = 0; i < masters.size(); i++) {
            parts.put("master-" + i, masters.get(i).monitored());
        }
        return parts;
    }

    public FileStore store() {
        return store;
    }

    @Internal
    public Storages storages() {
        return storages;
    }

    /** The address of a master, for clients in this process. */
    @Internal
    public Optional<Address> master() {
        return masters.stream().map(JobMaster::address).findFirst();
    }

    @Override
    public void close() {
        closer.close();
        if (shape.temporary()) {
            try {
                Disk.deleteTree(shape.data());
            } catch (java.io.IOException e) {
                throw new java.io.UncheckedIOException("the directory " + shape.data() + " could not be removed", e);
            }
        }
    }
}

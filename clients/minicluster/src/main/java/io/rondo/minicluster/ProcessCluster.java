package io.rondo.minicluster;

import com.sun.management.OperatingSystemMXBean;
import io.rondo.api.Internal;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.DataDirectory;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.zookeeper.ZooKeeperCommand;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.coordination.zookeeper.ZooKeeperSettings;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.node.StorageCommand;
import io.rondo.jobmaster.server.JobMasterCommand;
import io.rondo.worker.WorkerCommand;
import io.rondo.worker.WorkerSettings;
import io.rondo.worker.host.HeapSizes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster that runs each daemon in its own JVM. Ports and data are the same after a restart, so a killed daemon can
 * be started again. Beyond loopback the daemons have certificates, as those of a real cluster do.
 *
 * <p>ZooKeeper is the process {@code zookeeper}, or the processes {@code zookeeper-0} and so on of an ensemble.
 */
public final class ProcessCluster implements AutoCloseable {

    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(30);
    private static final String FOLLOW = "-follow";
    private static final String ELECT = "-elect";
    private static final String METRICS = "-metrics";

    private final MiniClusterSettings shape;
    private final DataDirectory data;
    private final Machines machines;
    private final ClusterSecrets secrets;
    private final DaemonProcesses processes;
    private final List<Address> masters = new ArrayList<>();
    private final Closer leftForCommands = new Closer();
    private final boolean certificates;
    private PortAssignments ports;

    private ProcessCluster(MiniClusterSettings shape, Machines machines, boolean certificates) {
        this.secrets = new ClusterSecrets(shape.data().resolve("secrets"), certificates);
        this.shape = shape;
        this.certificates = certificates;
        this.data = shape.takeDirectory();
        this.machines = machines;
        this.processes = new DaemonProcesses(shape.data().resolve("logs"), machines);
    }

    /** Starts all daemons and waits until they are ready. */
    public static ProcessCluster start(MiniClusterSettings shape) {
        return start(shape, Machines.here(shape.settings().text(SettingKey.BIND)));
    }

    /** Starts a cluster on other machines. */
    public static ProcessCluster start(MiniClusterSettings shape, Machines machines) {
        return start(shape, machines, !Address.isLoopback(machines.address("master-0")));
    }

    /** Starts a cluster with certificates, even on loopback. */
    public static ProcessCluster startWithCertificates(MiniClusterSettings shape, Machines machines) {
        return start(shape, machines, true);
    }

    private static ProcessCluster start(MiniClusterSettings shape, Machines machines, boolean certificates) {
        if (!List.of("", SettingKey.NO_TASK_USERS).contains(shape.settings().text(SettingKey.TASK_USERS))) {
            throw RondoException.user(
                    "bad-task-users",
                    "A minicluster's directory is closed to other users, so rondo.task-users is for a "
                            + "bin/worker of its own.");
        }
        ProcessCluster cluster = new ProcessCluster(shape, machines, certificates);
        try {
            cluster.startAll();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void startAll() {
        prepare();
        DaemonProcesses.await(numbered(shape.zooKeepers(), this::spawnZooKeeper));
        List<DaemonProcesses.Starting> servers = numbered(shape.nodes(), node -> spawnStorage(node, Map.of()));
        servers.addAll(numbered(shape.masters(), this::spawnMaster));
        DaemonProcesses.await(servers);
        for (Address master : masters) {
            leftForCommands.add(ClusterSecrets.leaveForCommands(secrets.ofClient(), master));
        }
        if (shape.replacesJournal()) {
            recoverNamespace();
        }
        awaitNodes();
        DaemonProcesses.await(numbered(shape.workers(), this::spawnWorker));
    }

    private static List<DaemonProcesses.Starting> numbered(int count, IntFunction<DaemonProcesses.Starting> spawn) {
        return IntStream.range(0, count).mapToObj(spawn).collect(Collectors.toCollection(ArrayList::new));
    }

    private void recoverNamespace() {
        Secrets ofNode = Secrets.load(secrets.of("storage-0"));
        Settings settings = shape.settings();
        try (Coordination coordination =
                        ZooKeeperCoordination.connect(zooKeeperSettings(settings.duration(SettingKey.SESSION)));
                RpcNetwork rpc = new GrpcNetwork(PeerRole.STORAGE, ofNode);
                BulkNetwork bulk = new TcpBulkNetwork(PeerRole.STORAGE, ofNode)) {
            NamespaceRecovery.run(shape, storageAddresses(), coordination, rpc, bulk);
        }
    }

    private List<Address> storageAddresses() {
        return IntStream.range(0, shape.nodes()).mapToObj(this::storageAddress).toList();
    }

    private void awaitNodes() {
        List<Address> nodes = storageAddresses();
        try (RpcNetwork rpc = new GrpcNetwork(PeerRole.CLIENT, Secrets.load(secrets.ofClient()))) {
            StorageReadiness.await(new NamespaceClient(nodes, rpc, NODE_TIMEOUT), nodes);
        }
    }

    private void prepare() {
        List<String> daemons = new ArrayList<>();
        IntStream.range(0, shape.zooKeepers()).forEach(i -> daemons.add(zooKeeper(i)));
        IntStream.range(0, shape.nodes()).forEach(i -> daemons.add("storage-" + i));
        IntStream.range(0, shape.masters()).forEach(i -> daemons.add("master-" + i));
        IntStream.range(0, shape.workers()).forEach(i -> daemons.add("worker-" + i));
        try {
            ports = new PortAssignments(shape.data().resolve("ports.properties"));
            refuseOtherEnsemble();
            secrets.make(
                    daemons.stream().collect(Collectors.toMap(name -> name, machines::address)),
                    shape.zooKeepers() > 1);
            for (int i = 0; i < shape.zooKeepers(); i++) {
                ports.assign(zooKeeper(i));
                if (shape.zooKeepers() > 1) {
                    ports.assign(zooKeeper(i) + FOLLOW);
                    ports.assign(zooKeeper(i) + ELECT);
                }
            }
            for (int i = 0; i < shape.nodes(); i++) {
                ports.assign("storage-" + i);
            }
            for (int i = 0; i < shape.masters(); i++) {
                ports.assign("master-" + i);
                masters.add(address("master-" + i));
            }
            for (String daemon : daemons) {
                ports.assign(daemon + METRICS);
            }
            ports.save();
        } catch (IOException e) {
            throw new UncheckedIOException("the directory " + shape.data() + " cannot be used", e);
        }
    }

    /** The directory for {@code bin/secrets --authority}, if the cluster has certificates. */
    public Path authority() {
        return secrets.authority();
    }

    /** The credentials and settings for a web server beside the first master. */
    public Map<String, String> webSettings() {
        Map<String, String> given =
                new LinkedHashMap<>(secrets.defaults(shape.data().resolve("logs")));
        given.put(
                SettingKey.SECRETS.key(),
                secrets.ofWeb(machines.address("master-0")).toString());
        return given;
    }

    private Address address(String name) {
        return new Address(machines.address(name), ports.of(name));
    }

    private String port(String name) {
        return Integer.toString(ports.of(name));
    }

    private String zooKeeper(int number) {
        return shape.zooKeepers() == 1 ? "zookeeper" : "zookeeper-" + number;
    }

    /**
     * Refuses another number of ZooKeeper servers than the cluster was made with, since the new servers would not have
     * its data.
     */
    private void refuseOtherEnsemble() {
        long known = ports.names().stream()
                .filter(name -> name.matches("zookeeper(-\\d+)?"))
                .count();
        if (known != 0 && known != shape.zooKeepers()) {
            throw RondoException.user(
                    "other-ensemble",
                    "The cluster in " + shape.data() + " was made with " + known
                            + " ZooKeeper servers; start it with as many, or choose another directory.");
        }
    }

    /** The addresses of ZooKeeper, for the setting {@code rondo.zookeeper}. */
    public String zooKeepers() {
        if (shape.zooKeepers() == 1) {
            return "127.0.0.1:" + port("zookeeper"); // a single server listens on loopback only
        }
        return IntStream.range(0, shape.zooKeepers())
                .mapToObj(number -> address(zooKeeper(number)).toString())
                .collect(Collectors.joining(","));
    }

    /** How a storage node reaches ZooKeeper. */
    @Internal
    public ZooKeeperSettings zooKeeperSettings(Duration session) {
        Secrets ofNode = Secrets.load(secrets.of("storage-0"));
        return new ZooKeeperSettings(zooKeepers(), session, ofNode.zooKeeper(), ofNode.zooKeeperBundle());
    }

    /** Starts the only ZooKeeper server. */
    public void startZooKeeper() {
        startZooKeeper(0);
    }

    /** Starts one ZooKeeper server of an ensemble. Blocks until it has found a majority. */
    public void startZooKeeper(int number) {
        DaemonProcesses.await(List.of(spawnZooKeeper(number)));
    }

    private DaemonProcesses.Starting spawnZooKeeper(int number) {
        String name = zooKeeper(number);
        List<String> words = new ArrayList<>(List.of("--data", directory(name), "--port", port(name)));
        if (shape.zooKeepers() > 1) {
            String ensemble = IntStream.range(0, shape.zooKeepers())
                    .mapToObj(this::zooKeeper)
                    .map(one -> new Address(machines.address(one), ports.of(one + FOLLOW)) + ":" + port(one + ELECT))
                    .collect(Collectors.joining(","));
            words.addAll(List.of("--ensemble", ensemble, "--number", Integer.toString(number + 1)));
            words.addAll(List.of("-D", SettingKey.BIND.key() + "=" + machines.address(name)));
        }
        words.addAll(List.of("-D", SettingKey.SECRETS.key() + "=" + secrets.of(name)));
        words.addAll(List.of("-D", SettingKey.HOST.key() + "="));
        for (SettingKey key : List.of(SettingKey.LOG_LEVEL, SettingKey.LOG_DIRECTORY)) {
            words.addAll(List.of("-D", key.key() + "=" + shape.settings().text(key)));
        }
        words.addAll(metricsOption(name));
        return processes.spawn(name, ZooKeeperCommand.class, 256, words.toArray(String[]::new));
    }

    public void startStorage(int number) {
        startStorage(number, Map.of());
    }

    /** Starts a storage node with some other settings than the cluster's. */
    public void startStorage(int number, Map<String, String> settings) {
        DaemonProcesses.await(List.of(spawnStorage(number, settings)));
    }

    private DaemonProcesses.Starting spawnStorage(int number, Map<String, String> settings) {
        String name = "storage-" + number;
        return processes.spawn(
                name, StorageCommand.class, 512, with(name, settings, "--data", directory(name), "--port", port(name)));
    }

    public void startMaster(int number) {
        DaemonProcesses.await(List.of(spawnMaster(number)));
    }

    private DaemonProcesses.Starting spawnMaster(int number) {
        String name = "master-" + number;
        return processes.spawn(name, JobMasterCommand.class, 512, with(name, "--port", port(name)));
    }

    public void startWorker(int number) {
        DaemonProcesses.await(List.of(spawnWorker(number)));
    }

    private DaemonProcesses.Starting spawnWorker(int number) {
        String name = "worker-" + number;
        int heap = (int) Math.max(256, Math.min(1_536, (Runtime.getRuntime().maxMemory() >> 20)));
        long machine =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        List<String> share =
                shape.workers() > 1 ? List.of(HeapSizes.MACHINE_OPTION + machine / shape.workers()) : List.of();
        return processes.spawn(
                name,
                WorkerCommand.class,
                heap,
                share,
                with(name, "--cluster", addresses(), "--scratch", directory("scratch/" + name)));
    }

    private String directory(String name) {
        return shape.data().resolve(name).toString();
    }

    /** A daemon's arguments, with the settings that it needs. */
    private String[] with(String name, String... arguments) {
        return with(name, Map.of(), arguments);
    }

    private String[] with(String name, Map<String, String> own, String... arguments) {
        Map<String, String> given = new LinkedHashMap<>(shape.settings().given());
        given.putAll(own);
        given.put(SettingKey.SECRETS.key(), secrets.of(name).toString());
        secrets.defaults(shape.data().resolve("logs")).forEach(given::putIfAbsent);
        given.put(SettingKey.ZOOKEEPER.key(), zooKeepers());
        given.put(SettingKey.BIND.key(), machines.address(name));
        given.put(SettingKey.HOST.key(), ""); // that of the settings file is not in these certificates
        given.putIfAbsent(
                SettingKey.SLOTS.key(),
                Integer.toString(WorkerSettings.slots(shape.settings(), Math.max(1, shape.workers()))));
        given.putIfAbsent(
                SettingKey.REPLICATION.key(),
                Integer.toString(Math.min(shape.nodes(), Settings.of(Map.of()).number(SettingKey.REPLICATION))));
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(metricsOption(name));
        given.forEach((key, value) -> {
            all.add("-D");
            all.add(key + "=" + value);
        });
        return all.toArray(String[]::new);
    }

    /** The addresses of the masters, for the option {@code --cluster}. */
    public String addresses() {
        return String.join(",", masters.stream().map(Address::toString).toList());
    }

    /** A worker that is added later has no assigned port, and chooses one itself. */
    private List<String> metricsOption(String name) {
        return ports.names().contains(name + METRICS) ? List.of("--metrics-port", port(name + METRICS)) : List.of();
    }

    /** Where a daemon that was started with the cluster serves its metrics; {@code /health} is beside it. */
    public URI metrics(String name) {
        boolean onLoopback = name.equals("zookeeper"); // a single server has no certificate
        String host = onLoopback ? "127.0.0.1" : machines.address(name);
        return URI.create((certificates && !onLoopback ? "https://" : "http://")
                + (host.contains(":") ? "[" + host + "]" : host) + ":" + port(name + METRICS) + "/metrics");
    }

    /** The address of a storage node. */
    @Internal
    public Address storageAddress(int number) {
        return address("storage-" + number);
    }

    /** The processes by name: zookeeper or zookeeper-N, storage-N, master-N, worker-N. */
    public Map<String, Process> processes() {
        return processes.byName();
    }

    /** Kills a process like {@code kill -9} and waits for its end. */
    public void kill(String name) {
        processes.kill(name);
    }

    /** Stops a process with SIGTERM and waits for its end. */
    public void stop(String name) {
        processes.stop(name);
    }

    @Override
    public void close() {
        leftForCommands.close();
        processes.close();
        data.close();
    }
}

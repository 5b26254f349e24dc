package io.rondo.tests.faults.machines;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.minicluster.Machines;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * A cluster of processes with three ZooKeeper servers, each process in its own network, so that it can be killed,
 * stopped and cut off. Without the right to create networks all processes use 127.0.0.1, and a process is stopped with
 * SIGSTOP instead of being cut off.
 */
final class MachineRoom implements AutoCloseable {
    static final Conditions.Wait WAIT = Conditions.within(Duration.ofSeconds(90));
    static final int ZOOKEEPERS = 3;
    static final int MASTERS = 3;
    static final int NODES = 3;
    static final int WORKERS = 2;
    private static final Duration WITNESS_SESSION = Duration.ofSeconds(30);

    private final Optional<NetworkNamespaces> namespaces;
    private final ProcessCluster cluster;
    private final TreeSet<String> stopped = new TreeSet<>();
    final RemoteStore remote;
    final JobClient jobs;
    /** A connection to ZooKeeper that no fault affects. */
    final Coordination witness;

    private MachineRoom(
            Path directory, Settings settings, Optional<NetworkNamespaces> namespaces, UnaryOperator<Machines> change) {
        this.namespaces = namespaces;
        System.out.println(
                namespaces.isPresent()
                        ? "each process is in a network namespace of its own"
                        : "there are no network namespaces here: processes are stopped in place of cutting them off");
        cluster = ProcessCluster.start(
                new MiniClusterSettings(directory, false, MASTERS, NODES, WORKERS, settings).withZooKeepers(ZOOKEEPERS),
                new QuickStarting(
                        change.apply(namespaces.map(Machines.class::cast).orElse(Machines.here("127.0.0.1")))));
        remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings);
        jobs = JobClient.connect(remote.addresses(), remote.rpc());
        witness = ZooKeeperCoordination.connect(cluster.zooKeeperSettings(WITNESS_SESSION));
    }

    static MachineRoom open(Path directory, Settings settings) {
        return open(directory, settings, machines -> machines);
    }

    static MachineRoom open(Path directory, Settings settings, UnaryOperator<Machines> change) {
        Optional<NetworkNamespaces> namespaces = NetworkNamespaces.make();
        try {
            return new MachineRoom(directory, settings, namespaces, change);
        } catch (RuntimeException e) {
            namespaces.ifPresent(NetworkNamespaces::close);
            throw e;
        }
    }

    ProcessCluster cluster() {
        return cluster;
    }

    /** Wraps a command so that it runs in a network of its own. */
    List<String> command(String name, List<String> words) {
        return namespaces.orElseThrow().command(name, words);
    }

    /** Whether single links can be cut, also in one direction. */
    boolean hasNetworks() {
        return namespaces.isPresent();
    }

    /** Prepares a program from this class path as a job. */
    JobSubmission prepare(Class<?> program, int reducers, long splitBytes, List<String> arguments) {
        try (LoadedProgram loaded = LoadedProgram.load(List.of(), program.getName())) {
            return new JobPreparation(remote.store(), new Storages(remote.store())::of, new PathResolution(false))
                    .prepare(new JobRequest(
                            loaded,
                            List.of(),
                            arguments,
                            List.of(),
                            List.of(),
                            Map.of(),
                            SaveMode.ERROR_IF_EXISTS,
                            splitBytes,
                            new ReducerCount(reducers, 1),
                            "test"));
        }
    }

    static List<String> named(String kind, int count) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            names.add(kind + "-" + i);
        }
        return names;
    }

    static List<String> zooKeepers() {
        return named("zookeeper", ZOOKEEPERS);
    }

    static List<String> masters() {
        return named("master", MASTERS);
    }

    static List<String> nodes() {
        return named("storage", NODES);
    }

    static List<String> workers() {
        return named("worker", WORKERS);
    }

    /** The process that started the role's last term. */
    String leader(Role role) {
        String at = hint(role).advertised();
        if (role == Role.JOBMASTER) {
            return "master-" + List.of(cluster.addresses().split(",")).indexOf(at);
        }
        return nodes().stream()
                .filter(node -> cluster.storageAddress(number(node)).toString().equals(at))
                .findFirst()
                .orElseThrow();
    }

    private Coordination.LeaderHint hint(Role role) {
        Coordination.LeaderHint[] found = new Coordination.LeaderHint[1];
        Conditions.until("somebody leads", () -> {
            found[0] = witness.leader(role).orElse(null);
            return found[0] != null;
        });
        return found[0];
    }

    long epoch(Role role) {
        return hint(role).epoch();
    }

    void untilAnotherLeads(Role role, long than) {
        Conditions.until(
                "a term begins after number " + than + " of " + role,
                () -> witness.leader(role).filter(hint -> hint.epoch() > than).isPresent());
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    }

    void kill(String name) {
        cluster.kill(name);
    }

    /** Restarts a process that was killed. */
    void start(String name) {
        int number = number(name);
        switch (name.substring(0, name.lastIndexOf('-'))) {
            case "zookeeper" -> cluster.startZooKeeper(number);
            case "storage" -> cluster.startStorage(number);
            case "master" -> cluster.startMaster(number);
            default -> cluster.startWorker(number);
        }
    }

    /** Stops a process and its children with SIGSTOP. */
    void stop(String name) {
        signal("STOP", name);
        stopped.add(name);
    }

    /** Continues a process and its children with SIGCONT. */
    void resume(String name) {
        signal("CONT", name);
        stopped.remove(name);
    }

    private void signal(String signal, String name) {
        Process process = cluster.processes().get(name);
        List<String> command = new ArrayList<>(List.of("kill", "-" + signal, Long.toString(process.pid())));
        process.descendants().forEach(child -> command.add(Long.toString(child.pid())));
        try {
            new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD) // a child may have ended in the meantime
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Cuts all links of a process. */
    void cutOff(String name) throws IOException {
        if (namespaces.isPresent()) {
            namespaces.get().isolate(name);
        } else {
            stop(name);
        }
    }

    /** Loses all messages from the first group to the second. */
    void deafen(List<String> from, List<String> to) throws IOException {
        for (String sender : from) {
            for (String receiver : to) {
                namespaces.orElseThrow().cut(sender, receiver);
            }
        }
    }

    /** Cuts all links between two groups. */
    void separate(List<String> some, List<String> others) throws IOException {
        deafen(some, others);
        deafen(others, some);
    }

    /** Restores all links and continues all processes. */
    void mend() throws IOException {
        if (namespaces.isPresent()) {
            namespaces.get().mend();
        }
        List.copyOf(stopped).forEach(this::resume);
        for (List<String> kind : List.of(zooKeepers(), masters(), nodes(), workers())) {
            for (String name : kind) {
                if (!cluster.processes().containsKey(name)) {
                    start(name);
                }
            }
        }
    }

    /** The value of a job's decision. Waits until ZooKeeper answers. */
    String decision(String job) {
        String[] read = new String[1];
        WAIT.until("ZooKeeper answers", () -> {
            try {
                read[0] = witness.readOnce("decisions/" + job)
                        .map(bytes -> new String(bytes, java.nio.charset.StandardCharsets.US_ASCII))
                        .orElse("nothing");
                return true;
            } catch (RondoException e) {
                return false;
            }
        });
        return read[0];
    }

    @Override
    public void close() {
        List.copyOf(stopped).forEach(this::resume);
        witness.close();
        remote.close();
        cluster.close();
        namespaces.ifPresent(NetworkNamespaces::close);
    }
}

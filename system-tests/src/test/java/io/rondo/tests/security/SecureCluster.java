package io.rondo.tests.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Secrets;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.minicluster.Machines;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import io.rondo.tests.faults.machines.NetworkNamespaces;
import io.rondo.tests.faults.machines.QuickStarting;
import io.rondo.tests.processes.ChildJvm;
import io.rondo.web.WebCommand;
import io.rondo.worker.WorkerCommand;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/**
 * A cluster of processes with certificates: three ZooKeeper servers, two storage nodes, a master, a worker and a web
 * server. When the superuser runs the tests, each has a network of its own, and the worker runs as systemd would start
 * it: as another user, with the right to change users and no other.
 */
final class SecureCluster implements AutoCloseable {
    static final int WORKER_USER = 869_999;
    static final Duration TIMEOUT = Duration.ofSeconds(90);
    /** For the end of a process, a file or a connection, which idleness or a timeout would also bring about. */
    static final Conditions.Wait WAIT = Conditions.within(TIMEOUT).everyMillis(100);

    private final Closer closer = new Closer();
    private final Map<String, RemoteStore> people = new HashMap<>();
    final Path directory;
    final boolean isolating;
    final ProcessCluster daemons;
    final Address web;
    private final Machines machines;

    SecureCluster() throws Exception {
        this(false);
    }

    /** One daemon of each kind on loopback, and no web server. */
    static SecureCluster small() throws Exception {
        return new SecureCluster(true);
    }

    private SecureCluster(boolean small) throws Exception {
        directory = Files.createTempDirectory("rondo-secure");
        try {
            closer.add(() -> Disk.deleteTree(directory));
            Optional<NetworkNamespaces> networks =
                    small ? Optional.empty() : NetworkNamespaces.make().map(closer::add);
            isolating = small ? Files.getAttribute(directory, "unix:uid").equals(0) : networks.isPresent();
            machines = networks.map(Machines.class::cast).orElse(Machines.here("127.0.0.1"));
            Settings settings = Settings.of(
                    Map.of("rondo.session-timeout", "20s", "rondo.worker-timeout", "60s", "rondo.chunk-size", "1m"));
            daemons = closer.add(ProcessCluster.startWithCertificates(
                    new MiniClusterSettings(directory.resolve("cluster"), false, 1, small ? 1 : 2, 0, settings)
                            .withZooKeepers(small ? 1 : 3),
                    new QuickStarting(machines)));
            startWorker(small ? "870010-870019" : "870000-870009");
            web = small
                    ? null
                    : Address.parse(URI.create(start(
                                    "web",
                                    List.of(),
                                    System.getProperty("java.class.path"),
                                    WebCommand.class,
                                    issueHost("web", PeerRole.WEB)))
                            .getAuthority());
        } catch (Exception | Error e) {
            closer.close();
            throw e;
        }
    }

    private Path issueHost(String name, PeerRole role) throws Exception {
        return issue(
                new Holder(name, List.of(machines.address(name)), Set.of(role), false), Authority.DEFAULT_LIFETIME);
    }

    Path issue(Holder holder, Duration lifetime) throws Exception {
        try (Authority authority = Authority.open(daemons.authority())) {
            return authority.renew(holder, lifetime);
        }
    }

    Path bundle(String name) {
        return Authority.bundle(daemons.authority(), name);
    }

    Path workerHome() {
        return directory.resolve("worker");
    }

    /** Other users may not be able to read the build, so the worker gets a copy of the class path. */
    private void startWorker(String users) throws Exception {
        List<String> classes = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (Files.exists(Path.of(entry))) {
                classes.add(directory.resolve("classes-" + classes.size()).toString());
                run("cp", "-r", entry, classes.get(classes.size() - 1));
            }
        }
        Files.createDirectory(workerHome());
        run("sh", "-c", "chmod a+rx \"$0\" \"$0/worker\" && chmod -R a+rX \"$0\"/classes-*", directory.toString());
        issueHost("worker", PeerRole.WORKER);
        copyWorkersBundle();
        List<String> service = !isolating
                ? List.of()
                : List.of(
                        "env",
                        "WORKERS_PASSWORD=swordfish",
                        "setpriv",
                        "--reuid=" + WORKER_USER,
                        "--regid=" + WORKER_USER,
                        "--clear-groups",
                        "--inh-caps=+setuid,+setgid",
                        "--ambient-caps=+setuid,+setgid");
        start(
                "worker",
                service,
                String.join(File.pathSeparator, classes),
                WorkerCommand.class,
                workerHome().resolve("secrets"),
                "--scratch",
                workerHome().resolve("scratch").toString(),
                "-Drondo.slots=4",
                "-Drondo.drain-timeout=0s",
                "-Drondo.task-users=" + (isolating ? users : "none"));
        Conditions.until("the worker registers", () -> !jobs("admin").workers().isEmpty());
    }

    void copyWorkersBundle() throws Exception {
        run("cp", "-r", bundle("worker") + "/.", workerHome().resolve("secrets").toString());
        if (isolating) {
            run(
                    "chown",
                    "-R",
                    "+" + WORKER_USER,
                    workerHome().resolve("secrets").toString());
            run("chown", "+" + WORKER_USER, workerHome().toString());
        }
    }

    private static List<String> java(String classes, String main) {
        return ChildJvm.command("-Xmx256m", "-cp", classes, main);
    }

    /** Returns what follows {@code ready}. */
    private String start(String name, List<String> service, String classes, Class<?> main, Path bundle, String... more)
            throws IOException {
        List<String> words = new ArrayList<>(service);
        words.addAll(java(classes, main.getName()));
        words.addAll(List.of(
                "--cluster",
                daemons.addresses(),
                "-Drondo.secrets=" + bundle,
                "-Drondo.bind=" + machines.address(name),
                "-Drondo.audit-log=" + audit()));
        words.addAll(List.of(more));
        Path log = directory.resolve("cluster/logs/" + name + ".log");
        Process process = new ProcessBuilder(machines.command(name, words))
                .directory(directory.toFile())
                .redirectError(log.toFile())
                .start();
        closer.add(() -> {
            process.destroy();
            process.waitFor();
        });
        String line = process.inputReader()
                .lines()
                .filter(printed -> printed.startsWith("ready "))
                .findFirst()
                .orElse(null);
        assertTrue(line != null, Files.readString(log));
        return line.substring("ready ".length());
    }

    /** Starts a program of this class path on a machine of its own. */
    Process startElsewhere(Class<?> main, List<String> arguments) throws IOException {
        List<String> words = new ArrayList<>(java(System.getProperty("java.class.path"), main.getName()));
        words.addAll(arguments);
        Process process = new ProcessBuilder(machines.command("stranger", words))
                .redirectErrorStream(true)
                .start();
        closer.add(process::destroy);
        return process;
    }

    /** Runs {@code bin/secrets}. */
    void secrets(String... arguments) throws Exception {
        List<String> words =
                new ArrayList<>(java(System.getProperty("java.class.path"), "io.rondo.cli.SecretsCommand"));
        words.addAll(List.of("--authority", daemons.authority().toString(), "--cluster", daemons.addresses()));
        words.addAll(List.of(arguments));
        run(words.toArray(String[]::new));
    }

    static void run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
    }

    Path audit() {
        return directory.resolve("cluster/logs/audit");
    }

    /** Makes a bundle, and a closed home directory with a file {@code diary}. */
    void addPerson(String name) throws Exception {
        issue(Holder.person(name), Authority.DEFAULT_LIFETIME);
        store("admin").mkdirs("/" + name, 0700);
        store("admin").setAttributes("/" + name, new FileStore.AttributeChanges(-1, name, name, -1, -1));
        write(store(name), "/" + name + "/diary", ("dear diary of " + name).getBytes(StandardCharsets.UTF_8));
    }

    static void write(FileStore store, String path, byte[] bytes) throws IOException {
        try (FileStore.StoreOutput out = store.create(path, true)) {
            out.write(bytes, 0, bytes.length);
        }
    }

    RemoteStore connect(String person) {
        return closer.add(RemoteStore.open(
                PeerRole.CLIENT,
                daemons.addresses(),
                Settings.of(Map.of("rondo.secrets", bundle(person).toString(), "rondo.chunk-size", "1m"))));
    }

    RemoteStore remote(String person) {
        return people.computeIfAbsent(person, this::connect);
    }

    FileStore store(String person) {
        return remote(person).store();
    }

    JobClient jobs(String person) {
        return JobClient.connect(remote(person).addresses(), remote(person).rpc());
    }

    JobSubmission prepare(String person, Class<? extends Program> program, String... arguments) {
        return prepare(person, Map.of(), program, arguments);
    }

    JobSubmission prepare(
            String person, Map<String, String> settings, Class<? extends Program> program, String... arguments) {
        try (LoadedProgram loaded = LoadedProgram.load(List.of(), program.getName())) {
            return new JobPreparation(store(person), new Storages(store(person))::of, new PathResolution(false))
                    .prepare(JobRequest.of(
                            loaded,
                            List.of(arguments),
                            List.of(),
                            settings,
                            Settings.of(Map.of("rondo.reducers", "1")),
                            SaveMode.OVERWRITE));
        }
    }

    JobStatus runJob(String person, JobSubmission submission) {
        return jobs(person).await(jobs(person).submit(submission), status -> {});
    }

    Address master() {
        return Address.parse(daemons.addresses());
    }

    Address namespaceLeader() {
        return Address.parse(remote("admin")
                .rpc()
                .client(master())
                .await(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), TIMEOUT)
                .namespaceLeader());
    }

    List<Address> dataPorts() {
        NamespaceReply.Ring ring = (NamespaceReply.Ring)
                new NamespaceClient(List.of(master()), remote("admin").rpc(), TIMEOUT)
                        .call(new NamespaceRequest.DescribeRing());
        return ring.nodes().stream()
                .map(node -> Address.parse(node.node().bulk()))
                .toList();
    }

    Address shufflePort() {
        return Address.parse(jobs("admin").workers().get(0).bulk());
    }

    /** All ports that listen, by name. Only ZooKeeper's leader listens for followers. */
    Map<String, Address> ports() throws IOException {
        Properties assigned = new Properties();
        assigned.load(new StringReader(Files.readString(directory.resolve("cluster/ports.properties"))));
        assigned.keySet().removeIf(name -> name.toString().endsWith("-metrics")); // these answer strangers too
        Map<String, Address> ports = new TreeMap<>(Map.of("web", web, "shuffle", shufflePort()));
        dataPorts().forEach(port -> ports.put("data-" + port, port));
        for (String name : assigned.stringPropertyNames()) {
            Address port = new Address(
                    machines.address(name.replaceFirst("-(follow|elect)", "")),
                    Integer.parseInt(assigned.getProperty(name)));
            try {
                new Socket(port.host(), port.port()).close();
                ports.put(name, port);
            } catch (ConnectException e) {
                assertTrue(name.endsWith("-follow"), name);
            }
        }
        return ports;
    }

    /** The credential that the worker would give to a process of the job. */
    Secrets ofTask(String job) throws IOException {
        try (RpcNetwork worker = new GrpcNetwork(PeerRole.WORKER, Secrets.load(bundle("worker")))) {
            String pem = worker.client(master())
                    .await(WorkerProtocol.CERTIFY_TASKS, new WorkerProtocol.DescribeJob(job), TIMEOUT)
                    .pem();
            return Secrets.of(
                    new Bundle.Text(pem, Files.readString(bundle("worker").resolve(Bundle.AUTHORITY)), ""));
        }
    }

    @Override
    public void close() {
        closer.close();
    }
}

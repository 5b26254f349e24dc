package io.rondo.tests.security;

import static io.rondo.tests.security.SecureCluster.WAIT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.api.Text;
import io.rondo.authority.Holder;
import io.rondo.authority.ReplacementStep;
import io.rondo.base.error.RondoException;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.CertifiedKey;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkClient;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkWriter;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.base.wire.Wire;
import io.rondo.client.Rondo;
import io.rondo.client.Stored;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.coordination.zookeeper.ZooKeeperSettings;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import io.rondo.examples.WordCount;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.submit.Artifacts;
import io.rondo.testing.Conditions;
import io.rondo.worker.shuffle.ShuffleRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;

/** Ann works on a {@link SecureCluster}, and Eve and strangers attack it. Tests that disturb the daemons run last. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecureClusterTest {
    private static final int FLOOD_SECONDS = Integer.getInteger("rondo.flood-seconds", 0);
    private static final String WAITING_SCRIPT = "echo private > note; exec sleep 600";

    private static SecureCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new SecureCluster();
        cluster.addPerson("ann");
        cluster.addPerson("eve");
        cluster.store("eve").mkdirs(JobSubmission.FILES); // as if hers were the first job
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static void assertDenied(Executable attempt) {
        assertEquals(
                "access-denied", assertThrows(RondoException.class, attempt).code());
    }

    private static String text(FileStore store, String path) {
        return new String(store.readAll(path), StandardCharsets.UTF_8);
    }

    private static void assertAnnsJobWorks() {
        JobStatus job =
                cluster.runJob("ann", cluster.prepare("ann", WordCount.class, "rondo:/ann/diary", "rondo:/ann/counts"));
        assertEquals(JobState.SUCCEEDED, job.state(), job::toString);
        assertEquals("ann", job.user());
        assertEquals("ann\t1\ndear\t1\ndiary\t1\nof\t1\n", text(cluster.store("ann"), "/ann/counts/part-r-00000"));
    }

    private static String startWaitingJob(String person) throws Exception {
        String job = cluster.jobs(person)
                .submit(cluster.prepare(
                        person, ShellJob.class, WAITING_SCRIPT, "rondo:/" + person + "/" + UUID.randomUUID()));
        Conditions.until("the job's script runs", () -> {
            JobStatus status = cluster.jobs(person).show(job).status();
            assertNull(status.failure());
            return Files.exists(workspace(job).resolve("note"));
        });
        return job;
    }

    private static Path scratch(String job) {
        return cluster.workerHome().resolve("scratch/rondo-jobs").resolve(job).resolve(cluster.isolating ? job : "");
    }

    /** The working directory of the job's process, or else the job's directory, which has no note. */
    private static Path workspace(String job) throws IOException {
        Path link = scratch(job).resolve(ShellJob.WORKSPACE);
        return Files.isSymbolicLink(link) ? Files.readSymbolicLink(link) : scratch(job);
    }

    private static void kill(String job) {
        cluster.jobs("admin").kill(job, "done");
        cluster.jobs("admin").await(job, status -> {});
    }

    @Test
    void aCommitterRunsAsTheJobsUserAlsoInAProcessThatStartsAfterTheDecision() {
        JobStatus job = cluster.runJob("ann", cluster.prepare("ann", SinkJob.class));
        assertEquals(JobState.SUCCEEDED, job.state(), job::toString);
        assertTrue(job.note().matches(cluster.isolating ? ".*users:( 87000\\d){3}" : ".*users:( \\d+){3}"), job.note());
    }

    @Test
    void aQueueKnowsItsSubmittersByTheirCertificatesAndGroups() {
        QueueRule rule = QueueRule.parse(List.of("etl", "submitters=ann,@supergroup"));
        cluster.jobs("admin").changeQueues(new QueueProtocol.ChangeQueues(List.of(rule), List.of(), false));

        assertDenied(() -> cluster.jobs("eve").submit(inQueue("eve", "etl").by("ann", "")));
        assertDenied(() -> cluster.jobs("eve").submit(inQueue("eve", "user.ann").by("ann", "")));
        for (String person : List.of("ann", "admin")) {
            kill(cluster.jobs(person).submit(inQueue(person, "etl")));
        }
    }

    private static JobSubmission inQueue(String person, String queue) {
        return cluster.prepare(
                person, Map.of("rondo.queue", queue), ShellJob.class, "true", "rondo:/" + person + "/queued");
    }

    @Test
    void anybodyGetsTheHealthOfDaemonsAndOnlyPeopleTheirMetrics() throws Exception {
        Optional<CertifiedKey> ann = RawTls.key(cluster.bundle("ann").resolve("client.pem"));
        Optional<CertifiedKey> worker = RawTls.key(cluster.bundle("worker").resolve("worker.pem"));
        for (String daemon : List.of("zookeeper-0", "storage-0", "master-0")) {
            Address port = Address.parse(cluster.daemons.metrics(daemon).getAuthority());
            Conditions.until(
                    daemon + " is healthy",
                    () -> RawTls.get(port, Optional.empty(), "/health").endsWith("yes\n"));
            assertTrue(RawTls.get(port, Optional.empty(), "/metrics").startsWith("HTTP/1.1 403"), daemon);
            assertTrue(RawTls.get(port, worker, "/metrics").startsWith("HTTP/1.1 403"), daemon);
            assertTrue(
                    RawTls.get(port, ann, "/metrics").contains("rondo_certificate_expiry_timestamp_seconds{"), daemon);
        }
    }

    @Test
    @Tag("smoke")
    void whatAnnStoresIsClosedToEve() throws Exception {
        cluster.store("eve").mkdirs(StorePath.TEMPORARY_DIRECTORY);
        try (Rondo ann = Rondo.connect(
                cluster.daemons.addresses(),
                Map.of("rondo.secrets", cluster.bundle("ann").toString()))) {
            Stored<Long, String> diary = ann.store(plan -> plan.read(Text.lines("rondo:/ann/diary")));
            StorePath path = StorePath.of(StoreUri.path(diary.name()));

            assertDenied(() -> cluster.store("eve").list(path.toString()));
            assertDenied(() -> cluster.store("eve").delete(path.parent().toString(), true));
            assertDenied(() -> cluster.prepare("eve", WordCount.class, "rondo:/eve/diary", diary.name()));
            assertEquals(List.of("dear diary of ann"), ann.collect(plan -> plan.read(diary)));
        }
    }

    /** With {@code -Drondo.write-table=true} reports/access.md is written instead. */
    @Test
    void eachCallerMayDoWhatTheDocumentsTableSays() throws Exception {
        String evesJob = startWaitingJob("eve");
        Path page = Path.of("reports/access.md");
        try (AccessTable table = new AccessTable(cluster, startWaitingJob("ann"), evesJob)) {
            String text = Files.readString(page);
            String tried = text.substring(0, text.indexOf("| request |")) + table.tryAll();
            if (Boolean.getBoolean("rondo.write-table")) {
                Files.writeString(page, tried);
            }
            assertEquals(Files.readString(page), tried);
        } finally {
            kill(evesJob);
        }
    }

    @Test
    void aJobGetsNothingOfTheWorkerOrOtherJobsAndLeavesNothingBehind() throws Exception {
        assumeTrue(cluster.isolating, "only the superuser can start such a worker");
        assertTrue(cluster.jobs("eve").workers().get(0).isolating());
        String annsJob = startWaitingJob("ann");
        Path litter = Path.of("/tmp/rondo-litter-" + UUID.randomUUID());
        String script = """
                got() { "$@" >/dev/null 2>&1 && echo "GOT $*"; }
                got cat WORKER/secrets/worker.pem; got ls CLUSTER; got ls WORKER/scratch/rondo-jobs
                got cat ANNS/note; got touch ANNS/planted; got ls MAPS; got touch MAPS/planted; got touch ../planted; got printenv WORKERS_PASSWORD
                got setpriv --reuid=0 true; got grep -E '^Cap(Inh|Prm|Eff|Amb):.*[1-9a-f]' /proc/self/status
                for other in /proc/[0-9]*; do
                  test "$(stat -c %u $other 2>/dev/null || id -u)" = "$(id -u)" && continue
                  got grep -q . $other/environ; got sh -c ": < $other/mem"; got ls $other/cwd/; got kill -0 ${other#/proc/}
                done
                mkdir -p LITTER/closed closed/closed; chmod 0 LITTER/closed LITTER closed
                setsid sleep 600 >/dev/null 2>&1 &
                echo "pid $!"
                """.replace("WORKER/", cluster.workerHome() + "/")
                .replace("CLUSTER", cluster.directory + "/cluster")
                .replace("ANNS", workspace(annsJob).toString())
                .replace("MAPS", scratch(annsJob).toString())
                .replace("LITTER", litter.toString());
        JobStatus escape = cluster.runJob("eve", cluster.prepare("eve", ShellJob.class, script, "rondo:/eve/loot"));
        kill(annsJob);
        String loot = text(cluster.store("eve"), "/eve/loot/part-r-00000").strip();
        assertTrue(loot.matches("pid \\d+"), loot);
        WAIT.until("its process ends", () -> !Files.exists(Path.of("/proc", loot.substring("pid ".length()), "exe")));
        WAIT.until(
                "its files go",
                () -> !Files.exists(litter)
                        && !Files.exists(scratch(escape.job()).getParent()));
    }

    /** Runs a script in a job with a jar, and returns the id of the job's process, and what the script has printed. */
    private static List<String> runWithJar(String person, String script) throws Exception {
        try (Rondo rondo = Rondo.connect(
                cluster.daemons.addresses(),
                Map.of("rondo.secrets", cluster.bundle(person).toString()))) {
            rondo.overwrite()
                    .setting("rondo.reducers", "1")
                    .run(ShellJob.class, "echo $PPID; " + script, "rondo:/" + person + "/warm");
        }
        return text(cluster.store(person), "/" + person + "/warm/part-r-00000")
                .strip()
                .lines()
                .toList();
    }

    /** The second job could write nothing with the certificate of the first, which has ended. */
    @Test
    void aProcessStaysWarmForItsUserUntilThatIsRevoked() throws Exception {
        assumeTrue(cluster.isolating, "only the superuser can start such a worker");
        cluster.addPerson("cyd");
        String litter = "note /tmp/rondo-litter-" + UUID.randomUUID();
        List<String> first = runWithJar("cyd", "touch " + litter);

        assertEquals(first, runWithJar("cyd", "ls " + litter + " 2>/dev/null; setsid sleep 600 <&- >&- 2>&- &"));
        List<String> afterOrphan = runWithJar("cyd", "true");
        assertNotEquals(first, afterOrphan);
        assertNotEquals(afterOrphan, runWithJar("eve", "true"));

        Path process = Path.of("/proc", afterOrphan.get(0));
        assertTrue(Files.exists(process));
        cluster.secrets("revoke", "cyd");
        WAIT.until("the warm process ends", () -> !Files.exists(process));
    }

    @Test
    void aWorkerServesNoLinkOrPipeInThePlaceOfAMapOutput() throws Exception {
        String job = startWaitingJob("eve");
        AttemptId map = cluster.jobs("eve").show(job).attempts().stream()
                .map(attempt -> attempt.attempt())
                .filter(id -> id.kind() == StageKind.MAP)
                .findFirst()
                .orElseThrow();
        Files.delete(scratch(job).resolve(map.name()));
        Files.createSymbolicLink(
                scratch(job).resolve(map.name()), cluster.workerHome().resolve("secrets/worker.pem"));
        try (BulkNetwork task = new TcpBulkNetwork(PeerRole.TASK, cluster.ofTask(job))) {
            BulkClient worker = task.client(cluster.shufflePort());
            Executable fetch = () -> worker.read(ShuffleRequest.WIRE.encode(new ShuffleRequest.ReadOutput(map)));
            assertTrue(assertThrows(RondoException.class, fetch).getMessage().contains("no regular file"));

            Files.delete(scratch(job).resolve(map.name()));
            SecureCluster.run(
                    "mkfifo", "-m", "666", scratch(job).resolve(map.name()).toString());
            assertTrue(assertThrows(RondoException.class, fetch).getMessage().contains("no regular file"));
        } finally {
            kill(job);
        }
    }

    @Test
    void aTasksCertificateEndsWithItsJob() throws Exception {
        String job = startWaitingJob("eve");
        try (RpcNetwork rpc = new GrpcNetwork(PeerRole.TASK, cluster.ofTask(job))) {
            NamespaceClient task = new NamespaceClient(List.of(cluster.master()), rpc, SecureCluster.TIMEOUT);
            task.call(new NamespaceRequest.Open("/eve/diary"));
            assertDenied(() -> task.call(new NamespaceRequest.GetWriteToken("tj9-9")));
            assertWritesOnlyNewChunks(job);
            kill(job);
            assertDenied(() -> task.call(new NamespaceRequest.Open("/eve/diary")));
        }
    }

    private static void assertWritesOnlyNewChunks(String job) throws IOException {
        Secrets task = cluster.ofTask(job);
        try (RpcNetwork rpc = new GrpcNetwork(PeerRole.TASK, task);
                BulkNetwork bulk = new TcpBulkNetwork(PeerRole.TASK, task)) {
            NamespaceReply.WithTokens granted = (NamespaceReply.WithTokens) rpc.client(cluster.namespaceLeader())
                    .await(
                            NamespaceProtocol.CALL,
                            new NamespaceRequest.AsUser(
                                    UserIdentity.ENGINE, new NamespaceRequest.GetWriteToken("t" + job)),
                            SecureCluster.TIMEOUT);
            IntFunction<Executable> put = index -> () -> {
                ChunkRequest request = new ChunkRequest.WithToken(
                        granted.tokens().get(0),
                        new ChunkRequest.Put(new ChunkId("t" + job, index, 1, 1), Long.MAX_VALUE));
                try (BulkWriter writer = bulk.client(cluster.dataPorts().get(0))
                        .write(Wire.of(ChunkRequest.class).encode(request))) {
                    writer.finish();
                }
            };
            assertDoesNotThrow(put.apply(0));
            assertDenied(put.apply(0));
            assertDenied(put.apply(ChunkId.MANIFEST_INDEX));
        }
    }

    @Test
    void anOutputDoesNotReplaceWhatAnotherPersonMadeSinceItsReservation() throws Exception {
        cluster.store("admin").mkdirs("/tmp", 01777);
        String job = cluster.jobs("eve")
                .submit(cluster.prepare("eve", ShellJob.class, "mkfifo note; cat note", "rondo:/tmp/ann/data"));
        Conditions.until(
                "the job's script runs", () -> Files.exists(workspace(job).resolve("note")));
        cluster.store("ann").mkdirs("/tmp/ann/data", 0700);
        Files.writeString(workspace(job).resolve("note"), "go on");
        assertEquals(
                "access-denied",
                cluster.jobs("eve").await(job, status -> {}).failure().code());
        assertEquals(List.of(), cluster.store("ann").list("/tmp/ann/data"));
    }

    @Test
    void aJobThatStopsAllProcessesOfItsUserIsKilledAllTheSame() throws Exception {
        assumeTrue(cluster.isolating, "it would stop the processes of the user who runs the tests");
        String script = "test $(id -u) -gt " + SecureCluster.WORKER_USER
                + " || exit; echo $$ > pid; mv pid note; while :; do kill -STOP -1; done";
        String job = cluster.jobs("eve").submit(cluster.prepare("eve", ShellJob.class, script, "rondo:/eve/stubborn"));
        Conditions.until(
                "the job's script runs", () -> Files.exists(workspace(job).resolve("note")));
        Path process = Path.of(
                "/proc", Files.readString(workspace(job).resolve("note")).strip(), "exe");
        kill(job);
        WAIT.until("its process ends", () -> !Files.exists(process));
    }

    @Test
    void aForgedSubmissionWritesNowhereElse() {
        for (String target : List.of("rondo:/ann/planted", "rondo:/ann", "file:" + cluster.workerHome() + "/planted")) {
            assumeTrue(cluster.isolating || target.startsWith("rondo:"), "only the superuser can start such a worker");
            JobSubmission own = cluster.prepare("eve", ShellJob.class, "true", "rondo:/eve/out");
            JobStatus job = cluster.runJob(
                    "eve",
                    new JobSubmission(
                            own.submission(),
                            own.name(),
                            "ann",
                            own.code(),
                            own.fingerprint(),
                            own.jobFile(),
                            1,
                            1,
                            List.of(new OutputTarget("main", target, true)),
                            own.settings()));
            assertEquals("eve", job.user());
            assertEquals(
                    target.startsWith("rondo:") ? "access-denied" : "output-unusable",
                    job.failure().code());
            assertNull(cluster.jobs("ann").list(1).get(0).failure());
        }
    }

    @Test
    void theFilesOfJobsAndReplacedOutputsAreForTheirOwner() {
        FileStore eve = cluster.store("eve");
        JobSubmission anns = cluster.prepare("ann", ShellJob.class, "true", "rondo:/ann/out");
        String jar = StoreUri.path(new Artifacts(cluster.store("ann"), false)
                .bring("file", Path.of("pom.xml"))
                .uri());
        for (String path : List.of(anns.jobFile(), jar)) {
            assertDenied(() -> eve.readAll(path));
            assertDenied(() -> eve.delete(path, false));
        }
        assertDenied(() -> cluster.jobs("eve").submit(anns));
        assertDenied(() -> eve.rename(JobSubmission.FILES, "/eve/jobs"));
        assertDenied(() -> eve.create("/.rondo/artifacts-2999-01-01", false));
        assertAnnsJobWorks();
        assertAnnsJobWorks();
        String replaced = eve.list("/.rondo/trash").stream()
                        .filter(old -> old.owner().equals("ann"))
                        .findFirst()
                        .orElseThrow()
                        .path()
                + "/part-r-00000";
        assertDenied(() -> eve.readAll(replaced));
        NamespaceClient admin = new NamespaceClient(
                List.of(cluster.master()), cluster.remote("admin").rpc(), SecureCluster.TIMEOUT);
        admin.call(new NamespaceRequest.TakeSnapshot("nightly", "/", "nightly"));
        assertDenied(() -> eve.readAll("/.snapshot/nightly" + replaced));
        assertDenied(() -> eve.append("/.rondo/history/any"));
        assertDenied(() -> eve.setAttributes(JobSubmission.FILES, new FileStore.AttributeChanges(-1, "", "", 0, 0)));
        assertTrue(text(cluster.store("ann"), replaced).startsWith("ann"));
    }

    @Test
    void allWaysToWriteAndReadWorkWithTokens() throws IOException {
        FileStore ann = cluster.store("ann");
        try (FileStore.StoreOutput out = ann.create("/ann/log", false)) {
            for (int i = 0; i < 40; i++) {
                out.write(new byte[] {'x'}, 0, 1);
                out.sync();
            }
        }
        assertTrue(ann.locate("/ann/log").size() < 40, "small chunks are joined");
        SecureCluster.write(ann, "/ann/more", new byte[] {'y', 'z'});
        ann.concat("/ann/log", List.of("/ann/more"));
        cluster.connect("ann").store().truncate("/ann/log", 41);
        assertEquals("x".repeat(40) + "y", text(cluster.connect("ann").store(), "/ann/log"));
    }

    @Test
    void refusedAndServedRequestsAreInTheAuditLog() throws IOException {
        assertDenied(() -> cluster.store("eve").delete("/ann/diary", false));
        assertAudited("user:eve.*action:Delete,targets:./ann/diary.,result:access-denied");
        assertAudited("user:ann.*action:Create,targets:./ann/diary.,result:ok");
    }

    private static void assertAudited(String line) throws IOException {
        StringBuilder lines = new StringBuilder();
        try (Stream<Path> files = Files.list(cluster.audit())) {
            for (Path file : files.toList()) {
                lines.append(Files.readString(file).replace("\"", ""));
            }
        }
        assertTrue(Pattern.compile(line).matcher(lines).find(), line);
    }

    @Test
    void noPortServesAMissingForeignOrExpiredCertificate() throws Exception {
        Path old = cluster.issue(new Holder("old", List.of(), Set.of(PeerRole.CLIENT), true), Duration.ofMinutes(-1));
        for (Map.Entry<String, Address> port : cluster.ports().entrySet()) {
            boolean zooKeeper = port.getKey().startsWith("zookeeper");
            Path expired = old.resolve(zooKeeper ? "zookeeper.pem" : "client.pem");
            Path foreign = cluster.bundle("master-0").resolve(zooKeeper ? "master.pem" : "zookeeper.pem");
            for (Optional<CertifiedKey> key :
                    List.of(Optional.<CertifiedKey>empty(), RawTls.key(expired), RawTls.key(foreign))) {
                String reply = port.getKey().equals("web")
                        ? RawTls.get(port.getValue(), key, "/files/")
                        : RawTls.ask(port.getValue(), key, "");
                System.out.println(port.getKey() + ", " + key + ": "
                        + reply.lines().findFirst().orElse(""));
                // A reset of the connection may overtake the alert.
                assertTrue(
                        reply.matches("(?s)failed: .*(alert: .*certificate|unknown_ca|reset|Broken "
                                + "pipe).*|HTTP/1.1 403.*no certificate.*"),
                        port + ": " + reply);
            }
        }
    }

    @Test
    void aDaemonCanFindOutWhyItDoesNotGetToZooKeeper() throws Exception {
        Certificates foreign = Certificates.load(Bundle.of(cluster.bundle("master-0"), PeerRole.MASTER));

        String why = Tls.refusalAt(cluster.ports().get("zookeeper-0"), foreign.current())
                .orElseThrow()
                .getMessage();

        assertTrue(why.contains("another authority"), why);
    }

    @Test
    void aDaemonDoesNotWaitForAZooKeeperThatRefusesItsSecret() {
        ZooKeeperSettings right = cluster.daemons.zooKeeperSettings(Duration.ofSeconds(20));
        ZooKeeperSettings wrongSecret =
                new ZooKeeperSettings(right.connectString(), right.session(), new byte[] {1}, right.tls());

        RondoException refusal = assertThrows(RondoException.class, () -> ZooKeeperCoordination.await(wrongSecret));

        assertTrue(refusal.getMessage().contains("the same zookeeper.secret"), refusal.getMessage());
    }

    @Test
    void aJobThatBlocksItsPipeHoldsUpNoOtherAndIsKilled() throws Exception {
        String job = cluster.jobs("eve").submit(cluster.prepare("eve", PipeBlockingJob.class, "rondo:/eve/blocked"));
        Conditions.until("the pipe is full", () -> {
            assertNull(cluster.jobs("eve").show(job).status().failure());
            return Files.exists(workspace(job).resolve("note"));
        });

        assertAnnsJobWorks();
        kill(job);

        WAIT.until("its files go", () -> !Files.exists(scratch(job)));
    }

    @Test
    void aRevocationReachesAllDaemonsAndEndsConnectionsAndTokens() throws Exception {
        cluster.addPerson("bob");
        String job = startWaitingJob("bob");
        Secrets stolenFromJob = cluster.ofTask(job);
        Optional<CertifiedKey> key = RawTls.key(cluster.bundle("bob").resolve("client.pem"));
        String token = RawTls.get(cluster.web, key, "/webhdfs/v1/?op=GETDELEGATIONTOKEN")
                .replaceFirst("(?s).*urlString\":\"([^\"]+).*", "$1");
        String delegated = "/webhdfs/v1/bob/diary?op=OPEN&delegation=" + token;
        assertTrue(RawTls.get(cluster.web, Optional.empty(), delegated).endsWith("dear diary of bob"));
        assertTrue(RawTls.get(cluster.web, Optional.empty(), "/webhdfs/v1/?op=GETDELEGATIONTOKEN&delegation=" + token)
                .startsWith("HTTP/1.1 403"));
        try (BulkNetwork bulk =
                new TcpBulkNetwork(PeerRole.CLIENT, cluster.remote("bob").secrets())) {
            BulkClient worker = bulk.client(
                    cluster.shufflePort()); // only the worker has a copy of its bundle, and must learn by gossip
            Callable<String> answer = () -> assertThrows(Exception.class, () -> worker.read(new byte[0]))
                    .toString();
            assertTrue(answer.call().contains("may not call"));
            cluster.secrets("revoke", "bob");
            WAIT.until("the open connection is closed", () -> answer.call().contains("was revoked"));
        }
        WAIT.until(
                "the token ends",
                () -> RawTls.get(cluster.web, Optional.empty(), delegated).contains("was revoked"));
        assertTrue(assertThrows(RondoException.class, () -> cluster.jobs("bob").list(1))
                .getMessage()
                .contains("was revoked"));
        assertEquals(
                JobState.KILLED, cluster.jobs("admin").await(job, status -> {}).state());
        try (RpcNetwork task = new GrpcNetwork(PeerRole.TASK, stolenFromJob)) {
            Executable call = () -> task.client(cluster.master())
                    .await(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), SecureCluster.TIMEOUT);
            assertTrue(assertThrows(RondoException.class, call).getMessage().contains("was revoked"));
        }
        assertAudited("user:bob.*action:VisitWithToken,targets:./webhdfs/v1/bob/diary.,result:ok");
        assertAudited("user:bob.*action:(jobmaster|cluster)/.*result:not-authenticated");
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void filesAndJobsGoOnWhileStrangersFloodAllPorts() throws Exception {
        assumeTrue(cluster.isolating, "the stranger needs an address of its own");
        work("before the flood");
        List<String> ports =
                cluster.ports().values().stream().map(Address::toString).toList();
        Process flood = cluster.startElsewhere(Flood.class, ports);
        try {
            assertEquals("flooding", flood.inputReader().readLine());
            long end = System.nanoTime() + Duration.ofSeconds(FLOOD_SECONDS).toNanos();
            do {
                work("in the flood");
            } while (System.nanoTime() < end);
        } finally {
            flood.getOutputStream().close();
        }
        System.out.println(flood.inputReader().readLine() + " to " + ports.size() + " ports");
    }

    private static void work(String when) throws Exception {
        byte[] bytes = new byte[5_000_000];
        new Random(1).nextBytes(bytes);
        long start = System.nanoTime();
        FileStore newcomer = cluster.connect("ann").store();
        SecureCluster.write(newcomer, "/ann/large", bytes);
        assertArrayEquals(bytes, newcomer.readAll("/ann/large"));
        assertTrue(RawTls.get(cluster.web, RawTls.key(cluster.bundle("ann").resolve("client.pem")), "/files/ann/diary")
                .endsWith("of ann"));
        long middle = System.nanoTime();
        assertAnnsJobWorks();
        System.out.println(when + ": files " + (middle - start) / 1_000_000 + " ms, a job "
                + (System.nanoTime() - middle) / 1_000_000 + " ms");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void bothAuthoritiesAreReplacedWhileAllDaemonsAndAJobRun() throws Exception {
        String job = cluster.jobs("ann")
                .submit(cluster.prepare("ann", ShellJob.class, "mkfifo note; cat note", "rondo:/ann/lasting"));
        Conditions.until(
                "the job's script runs", () -> Files.exists(workspace(job).resolve("note")));
        Optional<CertifiedKey> old = RawTls.key(cluster.bundle("master-0").resolve("zookeeper.pem"));
        for (ReplacementStep step : ReplacementStep.values()) {
            cluster.secrets("replace", "zookeeper");
            cluster.secrets("replace", "cluster");
            cluster.copyWorkersBundle();
            if (step == ReplacementStep.NEW_ISSUES) {
                Conditions.until("all ports show new certificates", SecureClusterTest::allPortsHaveNewIssuers);
            }
        }
        Address zooKeeper = cluster.ports().get("zookeeper-0");
        Conditions.until(
                "ZooKeeper refuses the old authority",
                () -> RawTls.ask(zooKeeper, old, "srvr").startsWith("failed"));
        work("with new authorities");
        Files.writeString(workspace(job).resolve("note"), "go on");
        assertEquals(
                JobState.SUCCEEDED, cluster.jobs("ann").await(job, status -> {}).state());
        assertEquals("go on\n", text(cluster.store("ann"), "/ann/lasting/part-r-00000"));
    }

    private static boolean allPortsHaveNewIssuers() throws Exception {
        for (Map.Entry<String, Address> port : cluster.ports().entrySet()) {
            Optional<CertifiedKey> own = RawTls.key(cluster.bundle("master-0")
                    .resolve(port.getKey().startsWith("zookeeper") ? "zookeeper.pem" : "master.pem"));
            try (SSLSocket socket = RawTls.connect(port.getValue(), own)) {
                X500Principal issuer = own.orElseThrow().certificate().getIssuerX500Principal();
                if (Tls.peerChain(socket.getSession()).stream()
                        .noneMatch(shown -> shown.getIssuerX500Principal().equals(issuer))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The keys of tokens end with the storage nodes, which is to a reader as if the tokens had expired. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aReaderGetsNewTokensOnlyWhileItMayReadTheFile() throws Exception {
        SecureCluster.write(cluster.store("admin"), "/notice", new byte[] {42});
        try (FileStore.StoreInput anns = cluster.store("ann").open("/notice");
                FileStore.StoreInput eves = cluster.store("eve").open("/notice")) {
            cluster.store("admin").setAttributes("/notice", new FileStore.AttributeChanges(0600, "ann", "", -1, -1));
            List<Address> before = cluster.dataPorts();
            for (int node = 0; node < 2; node++) {
                cluster.daemons.stop("storage-" + node);
            }
            for (int node = 0; node < 2; node++) {
                cluster.daemons.startStorage(node);
            }
            // The table of rights has lowered the replication to one, so either node may hold the only replica.
            Conditions.until(
                    "both nodes report",
                    () -> cluster.dataPorts().stream()
                                    .filter(port -> !before.contains(port))
                                    .count()
                            == 2);
            byte[] read = new byte[1];
            anns.read(0, read, 0, 1);
            assertEquals(42, read[0]);
            assertDenied(() -> eves.read(0, read, 0, 1));
        }
    }
}

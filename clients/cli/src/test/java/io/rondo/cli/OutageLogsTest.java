package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.client.Rondo;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of processes loses one daemon after the other, and its logs are read as an operator reads them. */
@Tag("full")
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutageLogsTest {
    private static final Settings SETTINGS = Settings.of(Map.of(
            SettingKey.SESSION.key(),
            "4s",
            "rondo.worker-timeout",
            "5s",
            "rondo.max-attempts",
            "1",
            "rondo.speculation",
            "false"));

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;
    private static ClusterEngine engine;
    private static Rondo client;

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.start(new MiniClusterSettings(directory.resolve("data"), false, 2, 1, 1, SETTINGS));
        engine = ClusterEngine.connect(
                Settings.of(Map.of("rondo.cluster", cluster.addresses(), "rondo.replication", "1")));
        client = Rondo.on(engine);
    }

    @AfterAll
    static void stop() {
        try (Closer closer = new Closer()) {
            closer.add(cluster);
            closer.add(client);
        }
    }

    /** Waits until the pattern is found in the text, or the test's time is over. */
    static void await(Supplier<String> text, String pattern) {
        Conditions.until(
                () -> pattern + " is in:\n" + text.get(),
                () -> Pattern.compile(pattern, Pattern.DOTALL)
                        .matcher(text.get())
                        .find());
    }

    private static String log(String daemon) {
        try {
            return Files.readString(directory.resolve("data/logs/" + daemon + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitIn(String daemon, String pattern) {
        await(() -> log(daemon), pattern);
    }

    private static String leader() {
        engine.jobs().workers();
        return cluster.processes().keySet().stream()
                .filter(name ->
                        log(name).lastIndexOf("elected jobmaster") > log(name).lastIndexOf("as jobmaster is over"))
                .findFirst()
                .orElseThrow();
    }

    private static AttemptId submit(String deed) throws Exception {
        String job = client.job(
                        PrintingJob.class,
                        deed,
                        "1",
                        "rondo:/" + deed,
                        directory.resolve("gate").toString())
                .submit()
                .id();
        return new AttemptId(job, StageKind.MAP.stage(), 0, 0);
    }

    private static JobStatus end(AttemptId attempt) {
        return engine.jobs().await(attempt.job(), status -> {});
    }

    @Test
    @Order(1)
    void aCrashedJvmLeavesItsLastWordsAndItsReport() throws Exception {
        AttemptId attempt = submit("crash");
        assertTrue(end(attempt).failure().log().contains("Problematic frame"));
        String log = engine.jobs().log(attempt);
        for (String part : List.of("from a shell", "last words", "SIGSEGV", "PrintingJob$Printer.crash")) {
            assertTrue(log.contains(part), part + " in " + log);
        }
        awaitIn("worker-0", "Attempt " + attempt + " has failed: task-process-killed");
        awaitIn(leader(), "Job " + attempt.job() + " was submitted by .* is being aborted: .* has ended: failed");
    }

    @Test
    @Order(2)
    void aStrangerIsNamedOnceWithTheReason() {
        try (RpcNetwork stranger = new GrpcNetwork(PeerRole.CLIENT, Secrets.none())) {
            RpcClient node = stranger.client(cluster.storageAddress(0));
            for (int i = 0; i < 50; i++) {
                assertThrows(
                        RondoException.class,
                        () -> node.await(
                                ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), Duration.ofSeconds(30)));
            }
        }
        assertEquals(
                1,
                log("storage-0")
                        .lines()
                        .filter(line -> line.matches(".*A caller at 127.0.0.1 was refused: .*(secret|credential).*"))
                        .count(),
                log("storage-0"));
    }

    @Test
    @Order(3)
    void aFollowerMissesNoLineWhileTheLeaderZooKeeperAndTheStoreFail() throws Exception {
        AttemptId attempt = submit("count");
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        FutureTask<Void> follower = new FutureTask<>(() -> {
            new LogsAction(
                            engine.jobs(),
                            List.of(attempt.toString()),
                            false,
                            new PrintStream(seen, true, StandardCharsets.UTF_8))
                    .run(true);
            return null;
        });
        new DaemonThreads("follower").newThread(follower).start();
        await(() -> seen.toString(StandardCharsets.UTF_8), "^0\n");

        String other = leader().equals("master-0") ? "master-1" : "master-0";
        cluster.kill(leader());
        awaitIn(other, "Master \\S+ at \\S+ has gone");
        awaitIn(other, "was elected jobmaster.*Worker \\S+ on \\S+ takes work");

        cluster.kill("zookeeper");
        awaitIn("storage-0", "ZooKeeper at \\S+ is unavailable.*as namespace leader is over");
        awaitIn("worker-0", "jobmaster is unavailable");
        cluster.kill("storage-0");
        cluster.startZooKeeper();
        awaitIn(other, "ZooKeeper at \\S+ is unavailable.*ZooKeeper at \\S+ is available again after \\d+ s");
        awaitIn(other, "Storage node \\S+ at \\S+ has gone");
        awaitIn(other, "namespace leader is unavailable");
        cluster.startStorage(0);
        awaitIn(other, "namespace leader is available again");
        awaitIn("worker-0", "jobmaster is available again");
        awaitIn("storage-0", "is over.*was elected namespace leader.*is up");

        Files.createFile(directory.resolve("gate"));
        follower.get();
        List<String> lines = seen.toString(StandardCharsets.UTF_8).lines().toList();
        assertEquals(
                Stream.concat(IntStream.range(0, lines.size() - 1).mapToObj(Integer::toString), Stream.of("done"))
                        .toList(),
                lines);
        awaitIn(other, "Job " + attempt.job() + " has ended: succeeded");
    }

    @Test
    @Order(4)
    void aLogOutlivesItsWorker() throws Exception {
        AttemptId attempt = submit("all");
        end(attempt);
        cluster.kill("worker-0");
        String log = engine.jobs().log(attempt);
        assertTrue(log.matches(PrintingJob.allOf(0)), log);
        awaitIn(leader(), "Worker \\S+ on \\S+ has gone");
    }

    @Test
    @Order(5)
    void allThisFitsOnAPageOfLinesWithTimeAndLevel() {
        for (String daemon : List.of("zookeeper", "storage-0", "master-0", "master-1", "worker-0")) {
            String log = log(daemon);
            assertTrue(log.matches("(\\d{4}-\\S+ (INFO |WARN |ERROR) \\S+: .+\n){1,70}"), log);
            assertFalse(log.contains("last words"), "what tasks print is for their submitter");
        }
    }
}

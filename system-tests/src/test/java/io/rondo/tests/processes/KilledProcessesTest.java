package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.examples.WordCount;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Rounds;
import io.rondo.tests.faults.DeadSessions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes of a cluster are killed with {@code kill -9} while jobs run. {@code -Drondo.rounds=N} sets the number of
 * rounds, {@code -Drondo.seed=N} the random moments; the seed is printed. The tests share a cluster, so each
 * starts again what it has killed.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KilledProcessesTest {
    private static final int ROUNDS = Integer.getInteger("rondo.rounds", Rounds.of(1, 2));
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int WORDS = 2_000_000;

    /** For the tests that assert that no output is lost: a busy machine does not trip this worker timeout. */
    private static final String KEEPING_WORKERS = "45s";

    /** For the tests that wait until a killed worker counts as lost. They also pass if a living one does. */
    private static final String LOSING_WORKERS = "4s";

    @TempDir
    static Path directory;

    private final Random random = new Random(SEED);
    private ProcessCluster cluster;
    private RemoteStore remote;
    private JobClient jobs;
    private byte[] zooKeeperSecret;

    @BeforeAll
    void start() throws IOException {
        System.out.println("seed " + SEED);
        startCluster(KEEPING_WORKERS);
        try (FileStore.StoreOutput out = remote.store().create("/in", false)) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < WORDS; i++) {
                text.append('w').append(i * 7919L % 5_003).append(i % 10 == 0 ? '\n' : ' ');
            }
            byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
            out.write(bytes, 0, bytes.length);
        }
    }

    private void startCluster(String workerTimeout) {
        Settings settings = Settings.of(Map.of(
                "rondo.chunk-size",
                "2m",
                "rondo.session-timeout",
                DeadSessions.TIMEOUT,
                "rondo.worker-timeout",
                workerTimeout));
        cluster = ProcessCluster.start(new MiniClusterSettings(directory, false, 2, 3, 2, settings));
        zooKeeperSecret = cluster.zooKeeperSettings(Duration.ZERO).secret();
        remote =
                RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings).mustAnswer();
        jobs = JobClient.connect(remote.addresses(), remote.rpc());
    }

    /** Kills a master or a storage node, and expires its session. */
    private void kill(String name, Address address) throws IOException {
        cluster.kill(name);
        DeadSessions.expire(cluster.zooKeepers(), zooKeeperSecret, address.toString());
    }

    private void killAllAndStartAgain() throws IOException {
        for (String name : List.copyOf(cluster.processes().keySet())) {
            cluster.kill(name);
        }
        stop();
        DeadSessions.expireAll(directory.resolve("zookeeper"), zooKeeperSecret);
        startCluster(LOSING_WORKERS);
    }

    @AfterAll
    void stop() {
        remote.close();
        cluster.close();
    }

    /** @param output a path in the store, or a URI */
    private String submit(String output) {
        try (LoadedProgram program = LoadedProgram.load(List.of(), WordCount.class.getName())) {
            JobPreparation preparation =
                    new JobPreparation(remote.store(), new Storages(remote.store())::of, new PathResolution(false));
            return jobs.submit(preparation.prepare(new JobRequest(
                    program,
                    List.of(),
                    List.of("rondo:/in", output.startsWith("/") ? "rondo:" + output : output),
                    List.of(),
                    List.of(),
                    Map.of(),
                    SaveMode.ERROR_IF_EXISTS,
                    2 << 20,
                    new ReducerCount(2, 1),
                    "test")));
        }
    }

    /** Waits until a random number of maps is done. */
    private void awaitRandomProgress(String job) {
        int wanted = random.nextInt(6);
        awaitStatus(job, status -> status.maps().done() >= wanted || status.state() != JobState.RUNNING);
    }

    private void awaitStatus(String job, Predicate<JobStatus> passed) {
        try {
            jobs.await(job, status -> {
                if (passed.test(status)) {
                    throw new Reached();
                }
            });
        } catch (Reached e) {
            return;
        }
    }

    private static final class Reached extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private JobStatus awaitSuccess(String job) {
        JobStatus end = jobs.await(job, status -> {});
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        return end;
    }

    private void assertAllWords(String output) {
        long sum = 0;
        for (var file : remote.store().list(output)) {
            if (file.path().contains("/part-")) {
                sum += count(remote.store().readAll(file.path()));
            }
        }
        assertEquals(WORDS, sum);
    }

    private static long count(byte[] table) {
        return new String(table, StandardCharsets.US_ASCII)
                .lines()
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf('\t') + 1)))
                .sum();
    }

    /** Number of successful attempts of each finished task. */
    private Map<String, Long> successes(String job) {
        return jobs.show(job).attempts().stream()
                .filter(attempt -> attempt.state().equals("SUCCEEDED"))
                .collect(Collectors.groupingBy(KilledProcessesTest::task, TreeMap::new, Collectors.counting()));
    }

    private static String task(AttemptInfo attempt) {
        return attempt.attempt().kind() + "-" + attempt.attempt().task();
    }

    private int leadingMaster() {
        jobs.list(1); // answered only by a leader, so all masters know its address
        for (Address asked : remote.addresses()) {
            try {
                String leader = remote.rpc()
                        .client(asked)
                        .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), Duration.ofSeconds(10))
                        .join()
                        .leadingMaster();
                return remote.addresses().indexOf(Address.parse(leader));
            } catch (CompletionException e) {
                continue; // a master that was just restarted may not be connected yet; the other one knows the leader
            }
        }
        throw new AssertionError("no master leads");
    }

    @Test
    @Order(1)
    @Tag("smoke")
    void aJobOutlivesItsMasterAndRepeatsNoFinishedTask() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            int master = leadingMaster();
            String job = submit("/master-" + round);
            awaitRandomProgress(job);
            kill("master-" + master, remote.addresses().get(master));
            awaitSuccess(job);
            assertAllWords("/master-" + round);
            assertTrue(
                    successes(job).values().stream().allMatch(count -> count == 1),
                    () -> successes(job).toString());
            assertTrue(
                    jobs.show(job).attempts().stream()
                            .noneMatch(attempt -> attempt.state().equals("OUTPUT_LOST")),
                    "no finished map was lost");
            cluster.startMaster(master);
        }
    }

    @Test
    @Order(3)
    void aJobOutlivesAWorkerAndAStorageNode() throws IOException {
        killAllAndStartAgain(); // for the short worker timeout
        for (int round = 0; round < ROUNDS; round++) {
            String job = submit("/worker-" + round);
            awaitRandomProgress(job);
            cluster.kill("worker-0");
            int node = random.nextInt(3);
            kill("storage-" + node, cluster.storageAddress(node));
            awaitSuccess(job);
            assertAllWords("/worker-" + round);
            cluster.startStorage(node);
            cluster.startWorker(0);
        }
    }

    @Test
    @Order(2)
    void aStoppedWorkerHandsItsMapOutputsOverAndNoMapRunsAgain() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            String job = submit("/stop-" + round);
            awaitRandomProgress(job);
            cluster.stop("worker-0");
            awaitSuccess(job);
            assertAllWords("/stop-" + round);
            assertTrue(
                    jobs.show(job).attempts().stream()
                            .noneMatch(attempt -> attempt.state().equals("OUTPUT_LOST")),
                    () -> jobs.show(job).attempts().toString());
            cluster.startWorker(0);
        }
    }

    @Test
    void aJobPausesWithoutZooKeeperAndContinues() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            String job = submit("/zookeeper-" + round);
            awaitRandomProgress(job);
            cluster.kill("zookeeper");
            cluster.startZooKeeper();
            awaitSuccess(job);
            assertAllWords("/zookeeper-" + round);
        }
    }

    @Test
    void afterKillingAllProcessesDuringTheCommitOutputAndJobStateAgree() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            String output = "/all-" + round;
            JobStatus end = endAfterKillDuringCommit(output);
            Optional<?> there = remote.store().status(output);
            assertEquals(end.state() == JobState.SUCCEEDED, there.isPresent(), () -> String.valueOf(end));
            if (there.isPresent()) {
                assertAllWords(output);
            }
        }
    }

    @Test
    void afterKillingAllProcessesDuringTheCommitALocalOutputAgreesToo() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            Path output = directory.resolve("local/all-" + round);
            JobStatus end = endAfterKillDuringCommit(output.toUri().toString());
            assertEquals(end.state() == JobState.SUCCEEDED, Files.exists(output), () -> String.valueOf(end));
            if (Files.exists(output)) {
                assertTrue(Files.exists(output.resolve("_SUCCESS")));
                long sum = 0;
                for (int part = 0; part < 2; part++) {
                    sum += count(Files.readAllBytes(output.resolve("part-r-0000" + part)));
                }
                assertEquals(WORDS, sum);
            }
            try (Stream<Path> hidden = Files.list(output.getParent())) {
                assertTrue(
                        hidden.noneMatch(path -> path.getFileName().toString().startsWith(".")),
                        "nothing hidden is left once the job is over");
            }
        }
    }

    /** Runs a job, kills all processes at a random moment of its commit, and starts them again. */
    private JobStatus endAfterKillDuringCommit(String output) throws IOException {
        String job = submit(output);
        awaitStatus(job, status -> status.state() != JobState.RUNNING && status.state() != JobState.RESERVING);
        LockSupport.parkNanos(random.nextInt(60_000_000)); // the steps of the commit take about this time
        killAllAndStartAgain();
        return jobs.await(job, status -> {});
    }
}

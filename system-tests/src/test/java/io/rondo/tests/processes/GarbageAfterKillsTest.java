package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.DirectoryAdmin;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.OrphanCheck;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.examples.WordCount;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import io.rondo.testing.Rounds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes are killed at random moments: writers, workers, masters and storage nodes. Afterwards all acknowledged data
 * must be there with all replicas, and after a sweep no orphaned chunk may be left. {@code -Drondo.rounds=N} sets the
 * number of rounds, {@code -Drondo.minutes=N} the longest time, and {@code -Drondo.seed=N} the random choices; the seed
 * is printed.
 */
@Tag("full")
class GarbageAfterKillsTest {
    private static final int ROUNDS = Integer.getInteger("rondo.rounds", Rounds.of(1, 2));
    /** No round starts later than this many minutes after the first. */
    private static final long MINUTES = Long.getLong("rondo.minutes", 600);

    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int NODES = 3;
    private static final int WRITERS = 2;
    private static final int WORDS = 60_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Settings SETTINGS = Settings.of(Map.of(
            "rondo.chunk-size",
            "64k",
            "rondo.session-timeout",
            "3s",
            "rondo.dead-after",
            "5s",
            "rondo.worker-timeout",
            "4s",
            "rondo.task-heap",
            "128m"));

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private final Closer parts = new Closer();
    private ProcessCluster cluster;
    private RemoteStore remote;
    private NamespaceClient namespace;
    private JobClient jobs;
    private final List<WriterProcess> writers = new ArrayList<>();
    /** The files that killed writers wrote, and what the store had acknowledged. */
    private final Map<String, WriterProcess.Written> written = new HashMap<>();
    /** Numbers of kills and of the jobs' results. */
    private final Map<String, Integer> events = new TreeMap<>();

    private long files;
    private long maxLeaderChunks;
    private long swept;

    @BeforeEach
    void start() throws IOException {
        System.out.println("seed " + SEED);
        cluster = parts.add(ProcessCluster.start(new MiniClusterSettings(directory, false, 1, NODES, 1, SETTINGS)));
        remote = parts.add(RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), SETTINGS));
        namespace = new NamespaceClient(remote.addresses(), remote.rpc(), TIMEOUT);
        jobs = JobClient.connect(remote.addresses(), remote.rpc());
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < WORDS; i++) {
            text.append('w').append(i * 7919L % 503).append(i % 10 == 0 ? '\n' : ' ');
        }
        try (FileStore.StoreOutput out = remote.store().create("/in", false)) {
            byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
            out.write(bytes, 0, bytes.length);
        }
    }

    @AfterEach
    void stop() throws IOException {
        try {
            killWriters(writers.size());
        } finally {
            parts.close();
        }
    }

    @Test
    void nothingAcknowledgedIsLostAndNothingElseIsLeft() throws IOException {
        long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
        for (int round = 0; round < ROUNDS && System.nanoTime() < until; round++) {
            for (int i = 0; i < WRITERS; i++) {
                writers.add(WriterProcess.start(
                        cluster.addresses(),
                        SETTINGS,
                        "/w/" + round + "-" + i,
                        random.nextLong(),
                        directory.resolve("logs/writer.log")));
            }
            remote.store().mkdirs("/w");
            remote.store().directoryAdmin().takeSnapshot("/w", "s" + round);
            deleteFiles("/w/" + (round - 2) + "-");
            String output = "/out/" + round % 3;
            String job = submit(output);
            changeAnotherOutput(round);
            for (int i = 1 + random.nextInt(3); i > 0; i--) {
                pause(random.nextInt(2_500));
                killSomething(job);
            }
            killWriters(writers.size());
            JobStatus end = jobs.await(job, status -> {});
            events.merge("job " + end.state(), 1, Integer::sum);
            assertOutput(output, end);
            if (random.nextBoolean()) {
                dropSnapshots();
            }
            awaitHealed();
            assertNoGarbage();
            assertFiles();
            System.out.println(round + 1 + " rounds right: " + counts());
        }
        dropSnapshots();
        assertNoGarbage();
        assertFiles();
        System.out.println("the end is right too: " + counts());
    }

    private String counts() {
        return files + " files of killed writers as they were acknowledged, " + swept
                + " replicas found by sweeping, no orphan left, at most " + maxLeaderChunks
                + " chunks of leaders' snapshots; " + events;
    }

    /** Deletes the files of an earlier round's writers. */
    private void deleteFiles(String earlier) {
        for (PathStatus writersDirectory : remote.store().list("/w")) {
            if (writersDirectory.path().startsWith(earlier)) {
                remote.store().delete(writersDirectory.path(), true);
            }
        }
        written.keySet().removeIf(path -> path.startsWith(earlier));
    }

    private String submit(String output) {
        try (LoadedProgram program = LoadedProgram.load(List.of(), WordCount.class.getName())) {
            JobPreparation preparation =
                    new JobPreparation(remote.store(), new Storages(remote.store())::of, new PathResolution(false));
            return jobs.submit(preparation.prepare(new JobRequest(
                    program,
                    List.of(),
                    List.of("rondo:/in", "rondo:" + output),
                    List.of(),
                    List.of(),
                    Map.of(),
                    SaveMode.OVERWRITE,
                    64 << 10,
                    new ReducerCount(2, 1),
                    "test")));
        }
    }

    /** Deletes one part of a job's output, which unseals the directory, while a namespace leader may be killed. */
    private void changeAnotherOutput(int round) {
        String part = "/out/" + (round + 1) % 3 + "/part-r-00001";
        if (remote.store().status(part).isPresent()) {
            remote.store().delete(part, false);
        }
    }

    private void killSomething(String job) throws IOException {
        switch (random.nextInt(6)) {
            case 0 -> {
                events.merge("kill job", 1, Integer::sum);
                jobs.kill(job, "the test wants it");
            }
            case 1 -> {
                events.merge("kill worker", 1, Integer::sum);
                cluster.kill("worker-0");
                cluster.startWorker(0);
            }
            case 2 -> {
                events.merge("kill master", 1, Integer::sum);
                cluster.kill("master-0");
                cluster.startMaster(0);
            }
            case 3 -> killWriters(1);
            case 4 -> killNode(random.nextInt(NODES));
            default -> killNode(leadingNode());
        }
    }

    private void killNode(int node) {
        events.merge(node == leadingNode() ? "kill namespace leader" : "kill node", 1, Integer::sum);
        cluster.kill("storage-" + node);
        pause(random.nextBoolean() ? 0 : random.nextInt(8_000));
        cluster.startStorage(node);
    }

    private int leadingNode() {
        namespace.call(new NamespaceRequest.GetTable(Long.MAX_VALUE)); // answered only if there is a leader
        List<String> nodes = IntStream.range(0, NODES)
                .mapToObj(node -> cluster.storageAddress(node).toString())
                .toList();
        AtomicInteger leader = new AtomicInteger();
        Conditions.until("a namespace leader is elected, seed " + SEED, () -> {
            leader.set(nodes.indexOf(describe().namespaceLeader()));
            return leader.get() >= 0;
        });
        return leader.get();
    }

    private ClusterProtocol.ClusterView describe() {
        return remote.rpc()
                .client(remote.addresses().get(0))
                .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), TIMEOUT)
                .join();
    }

    private void killWriters(int some) throws IOException {
        for (int i = Math.min(some, writers.size()); i > 0; i--) {
            Map<String, WriterProcess.Written> told =
                    writers.remove(random.nextInt(writers.size())).kill();
            files += told.size();
            written.putAll(told);
        }
    }

    private static void pause(int millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Checks that the output is complete if the job succeeded, and otherwise the one from before. */
    private void assertOutput(String output, JobStatus end) {
        if (end.state() == JobState.SUCCEEDED) {
            long sum = 0;
            for (PathStatus file : remote.store().list(output)) {
                if (file.path().contains("/part-")) {
                    sum += new String(remote.store().readAll(file.path()), StandardCharsets.US_ASCII)
                            .lines()
                            .mapToLong(line -> Long.parseLong(line.substring(line.indexOf('\t') + 1)))
                            .sum();
                }
            }
            assertEquals(WORDS, sum, () -> output + ", seed " + SEED);
        } else {
            assertEquals(JobState.KILLED, end.state(), () -> String.valueOf(end.failure()) + ", seed " + SEED);
        }
    }

    private void dropSnapshots() {
        for (DirectoryAdmin.TakenSnapshot snapshot :
                remote.store().directoryAdmin().snapshots()) {
            remote.store().directoryAdmin().dropSnapshot(snapshot.directory(), snapshot.name());
        }
    }

    private void awaitHealed() {
        AtomicReference<String> last = new AtomicReference<>();
        Conditions.until(() -> "the store heals: " + last + ", seed " + SEED, () -> {
            StoreCheck.Result result = StoreCheck.of(namespace, remote.store(), remote.rpc(), "/");
            NamespaceReply.Ring ring = (NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing());
            last.set(result.findings() + " with " + ring.nodes());
            return result.healthy()
                    && ring.table().nodes().size() == NODES
                    && !ring.table().handingOff();
        });
    }

    /**
     * Checks like {@code bin/ring sweep 0} and {@code bin/ring orphans}. Swept chunks are deleted when the nodes get
     * their next orders.
     */
    private void assertNoGarbage() {
        for (int node = 0; node < NODES; node++) {
            sweep(cluster.storageAddress(node));
        }
        AtomicReference<OrphanCheck.Result> last = new AtomicReference<>();
        Conditions.until(() -> "no garbage is left: " + last + ", seed " + SEED, () -> {
            OrphanCheck.Result result = OrphanCheck.of(namespace, remote.store(), remote.rpc());
            last.set(result);
            return result.orphans().isEmpty()
                    && result.open() == 0
                    && result.silentNodes().isEmpty();
        });
        maxLeaderChunks = Math.max(maxLeaderChunks, last.get().leaders());
    }

    private void sweep(Address node) {
        Conditions.until(node + " has started, seed " + SEED, () -> {
            try {
                StorageReply.OrphansSwept found = (StorageReply.OrphansSwept) remote.rpc()
                        .client(node)
                        .call(StorageProtocol.CALL, new StorageRequest.SweepOrphans(0), TIMEOUT)
                        .join();
                swept += found.chunks();
                return true;
            } catch (CompletionException e) {
                assertTrue(
                        e.getCause() instanceof RondoException failure
                                && failure.code().equals("starting"),
                        () -> "not swept: " + e + ", seed " + SEED);
                return false;
            }
        });
    }

    private void assertFiles() {
        Map<String, PathStatus> there = new HashMap<>();
        for (PathStatus writersDirectory : remote.store().list("/w")) {
            remote.store().list(writersDirectory.path()).forEach(file -> there.put(file.path(), file));
        }
        there.keySet().forEach(path -> {
            byte[] content = remote.store().readAll(path);
            assertArrayEquals(WriterProcess.content(path, content.length), content, path + ", seed " + SEED);
        });
        written.forEach((path, told) -> {
            Optional<Long> length = Optional.ofNullable(there.get(path)).map(PathStatus::length);
            boolean right = switch (told.fate()) {
                case HELD -> length.isPresent() && length.get() >= told.acknowledged();
                case OPEN -> true;
                case GONE -> length.isEmpty();
            };
            assertTrue(right, () -> path + " was " + told + " and has " + length + ", seed " + SEED);
        });
    }
}

package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.namespace.NamespaceRestore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import io.rondo.tests.faults.CountJob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's data and the leading storage node's disk are destroyed together, under a writer and a series of jobs. */
@Tag("full")
class LostZooKeeperTest {
    private static final int NODES = 3;
    private static final Settings SETTINGS =
            Settings.of(Map.of("rondo.session-timeout", "4s", "rondo.task-heap", "128m"));

    @TempDir
    Path directory;

    /** When each file was closed, and when each job had succeeded. */
    private final Map<Integer, Instant> closed = new ConcurrentHashMap<>();

    private final Map<Integer, Instant> succeeded = new ConcurrentHashMap<>();
    private final AtomicBoolean destroyed = new AtomicBoolean();

    private static byte[] content(int file) {
        byte[] content = new byte[1 + file * 7_919 % 50_000];
        new Random(file).nextBytes(content);
        return content;
    }

    private static void write(FileStore store, String path, byte[] content) {
        try (FileStore.StoreOutput out = store.create(path, true)) {
            out.write(content, 0, content.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void count(RemoteStore remote, int job) {
        JobClient jobs = JobClient.connect(remote.addresses(), remote.rpc());
        try (LoadedProgram program = LoadedProgram.load(List.of(), CountJob.class.getName())) {
            String id = jobs.submit(
                    new JobPreparation(remote.store(), new Storages(remote.store())::of, new PathResolution(false))
                            .prepare(new JobRequest(
                                    program,
                                    List.of(),
                                    List.of("rondo:/in", "rondo:/a/" + job, "rondo:/b/" + job),
                                    List.of(),
                                    List.of(),
                                    Map.of(),
                                    SaveMode.OVERWRITE,
                                    64 << 10,
                                    new ReducerCount(1, 1),
                                    "test")));
            assertEquals(JobState.SUCCEEDED, jobs.await(id, status -> {}).state());
        }
    }

    private CompletableFuture<Void> untilDestroyed(Map<Integer, Instant> done, IntConsumer step) {
        return CompletableFuture.runAsync(
                () -> {
                    for (int i = 0; !destroyed.get(); i++) {
                        step.accept(i);
                        done.put(i, Instant.now());
                    }
                },
                new DaemonThreads("load").atMost(1));
    }

    @Test
    void oneRestoreBringsBackAllUpToTheMomentThatItNames() throws IOException {
        try (ProcessCluster cluster =
                        ProcessCluster.start(new MiniClusterSettings(directory, false, 1, NODES, 1, SETTINGS));
                RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), SETTINGS)) {
            FileStore store = remote.store();
            write(store, "/in", "to be or not to be\n".getBytes(StandardCharsets.UTF_8));
            CompletableFuture<?> load = CompletableFuture.anyOf(
                    untilDestroyed(succeeded, job -> count(remote, job)), untilDestroyed(closed, file -> {
                        write(store, "/files/" + file, content(file));
                        write(store, "/replaced/" + file % 20, content(file));
                    }));
            Conditions.until(
                    "there is much to lose",
                    () -> load.getNow(null) == null && succeeded.size() >= 3 && closed.size() >= 100);

            String leader = "storage-"
                    + new OperatorMishaps(cluster, remote, directory, NODES, new Random(1), Set.of()).leader();
            String id = Files.readString(directory.resolve(leader + "/node-id"));
            cluster.kill("zookeeper");
            cluster.kill(leader);
            destroyed.set(true);
            Disk.deleteTree(directory.resolve("zookeeper"));
            Disk.deleteTree(directory.resolve(leader));
            cluster.startZooKeeper();

            NamespaceRestore.Restored restored = restore(cluster, id);
            System.out.println(
                    restored.describe() + " The last file was closed at " + Collections.max(closed.values()));
            assertEquals(Set.of(id), restored.without());
            assertTrue(closed.get(0).isBefore(restored.moment()));
            closed.forEach((file, time) -> {
                if (time.isBefore(restored.moment())) {
                    assertArrayEquals(content(file), store.readAll("/files/" + file));
                }
            });
            for (int job = 0; job <= succeeded.size(); job++) {
                assertOutputs(
                        store, job, succeeded.getOrDefault(job, Instant.MAX).isBefore(restored.moment()));
            }
            NamespaceClient namespace = new NamespaceClient(remote.addresses(), remote.rpc(), Duration.ofMinutes(1));
            assertEquals(
                    0,
                    StoreCheck.of(namespace, store, remote.rpc(), "/replaced").missing());
            count(remote, -1);
            assertOutputs(store, -1, true);
        }
    }

    private NamespaceRestore.Restored restore(ProcessCluster cluster, String gone) {
        Secrets secrets = Secrets.load(directory.resolve("secrets/all"));
        try (Coordination session = ZooKeeperCoordination.connect(cluster.zooKeeperSettings(Duration.ofSeconds(10)));
                GrpcNetwork rpc = new GrpcNetwork(PeerRole.STORAGE, secrets);
                TcpBulkNetwork bulk = new TcpBulkNetwork(PeerRole.STORAGE, secrets)) {
            return new NamespaceRestore(session, rpc, bulk, 2, Duration.ofMinutes(1)).run(gone::equals, false);
        }
    }

    private static void assertOutputs(FileStore store, int job, boolean promised) {
        if (promised
                || store.status("/a/" + job).isPresent()
                || store.status("/b/" + job).isPresent()) {
            for (String output : List.of("/a/" + job, "/b/" + job)) {
                assertEquals(
                        "be\t2\nnot\t1\nor\t1\nto\t2\n",
                        new String(store.readAll(output + "/part-r-00000"), StandardCharsets.UTF_8));
            }
        }
    }
}

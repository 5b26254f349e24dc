package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.client.Rondo;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.testing.Conditions;
import io.rondo.testing.clock.FastClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is started again after its ZooKeeper's directory was deleted, or replaced by an older copy. */
@Tag("slow")
class RestoreTest {
    private static final int NODES = 3;

    @TempDir
    Path directory;

    private MiniClusterSettings shape() {
        return new MiniClusterSettings(directory.resolve("cluster"), false, 1, NODES, 0, Settings.of(Map.of()));
    }

    private static MiniCluster start(MiniClusterSettings shape) {
        return MiniCluster.startWithStoreClock(shape, new FastClock(10));
    }

    /** Writes a file, and waits until the nodes' copies have it: a node deletes no chunk before its copy has the deletion. */
    private void write(MiniCluster cluster, String path) throws IOException {
        for (String file : List.of(path, "/deleted")) {
            try (FileStore.StoreOutput out = cluster.store().create(file, false)) {
                out.write(path.getBytes(StandardCharsets.UTF_8), 0, path.length());
            }
        }
        ChunkRef chunk =
                cluster.store().listWithChunks("/deleted").get(0).chunks().get(0);
        cluster.store().delete("/deleted", false);
        Conditions.until(
                "the chunk is deleted",
                () -> IntStream.range(0, NODES)
                        .mapToObj(node -> shape().data().resolve("storage-" + node))
                        .flatMap(node -> HealingTest.files(node).stream())
                        .noneMatch(file -> file.getFileName()
                                .toString()
                                .startsWith(chunk.id().writerId() + "_")));
    }

    private static void assertThere(MiniCluster cluster, String... paths) {
        for (String path : paths) {
            assertEquals(path, new String(cluster.store().readAll(path), StandardCharsets.UTF_8));
        }
        assertEquals(Optional.empty(), cluster.store().status("/deleted"));
    }

    @Test
    void aNodeThatHasFoundedAnEmptyStoreJoinsTheRestoredOne() throws IOException {
        try (MiniCluster cluster = start(shape())) {
            cluster.store().mkdirs("/d");
            cluster.store().directoryAdmin().setQuota("/d", 7, -1);
            write(cluster, "/d/file");
        }
        Disk.deleteTree(shape().data().resolve("zookeeper"));
        Disk.deleteTree(shape().data().resolve("storage-0"));
        start(shape().with(1, 1, 0)).close();

        try (MiniCluster cluster = start(shape().restoring())) {
            assertThere(cluster, "/d/file");
            assertEquals(7, cluster.store().directoryAdmin().summary("/d").nameQuota());
            assertEquals(List.of(), cluster.store().directoryAdmin().snapshots());
            Conditions.until("the new disk is filled", () -> cluster.check("/").healthy());
            assertEquals(NODES, cluster.check("/").replication());
        }
    }

    @Test
    @Tag("full")
    void anOlderZooKeeperIsReplacedThoughANewDiskHasFollowedItFurther() throws Exception {
        Path zooKeeper = shape().data().resolve("zookeeper");
        try (MiniCluster cluster = start(shape())) {
            write(cluster, "/early");
        }
        HealingTest.copy(zooKeeper, directory.resolve("old"));
        try (MiniCluster cluster = start(shape())) {
            write(cluster, "/late");
        }
        Disk.deleteTree(zooKeeper);
        Files.move(directory.resolve("old"), zooKeeper);
        Disk.deleteTree(shape().data().resolve("storage-0"));
        try (MiniCluster cluster = start(shape().with(1, 1, 0))) {
            IntStream.range(0, 100).forEach(i -> cluster.store().mkdirs("/stray" + i));
        }

        try (MiniCluster cluster = start(shape().restoring())) {
            assertThere(cluster, "/early", "/late");
            write(cluster, "/restored");
        }
        assertEquals(
                "namespace-served",
                assertThrows(RondoException.class, () -> start(shape().restoring()))
                        .code());
        Disk.deleteTree(zooKeeper);
        try (MiniCluster cluster = start(shape().restoring())) {
            assertThere(cluster, "/early", "/late", "/restored");
        }
    }

    static final class Numbers implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(1, 1)).mapWithKey((number, none) -> number).write(Text.table(args.get(0)));
        }
    }

    /** The submitter reads the list of run ids, so it must free that before it plans. */
    @Test
    void whatALostJobHadOnlyReservedIsFreed() throws Exception {
        Path results = directory.resolve("results");
        String output = results.resolve("out").toString();
        try (MiniCluster cluster = start(shape().with(1, NODES, 1))) {
            JobClient jobs = cluster.protocols().jobs();
            jobs.changeQueues(new QueueProtocol.ChangeQueues(
                    List.of(QueueRule.parse(List.of("held", "limit=0"))), List.of(), false));
            String job = cluster.submit(TestJob.of(Numbers.class, output)
                    .setting("rondo.run-id", "monday")
                    .setting("rondo.queue", "held"));
            Conditions.until("the outputs are reserved", () -> jobs.status(job).state() == JobState.RUNNING);
            assertEquals(
                    "output-reserved",
                    cluster.outcome(TestJob.of(Numbers.class, output)).failure().code());
            write(cluster, "/file");
        }
        Disk.deleteTree(shape().data().resolve("zookeeper"));
        try (MiniCluster cluster = start(shape().with(1, NODES, 1).restoring());
                Rondo rondo = cluster.client()) {
            rondo.job(Numbers.class, output)
                    .setting("rondo.run-id", "monday")
                    .submit()
                    .await();
        }
        assertEquals(Set.of("out", ".out.rondo-ids"), Set.of(results.toFile().list()));
    }
}

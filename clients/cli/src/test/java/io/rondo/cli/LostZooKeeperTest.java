package io.rondo.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.command.ExitCode;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The data of ZooKeeper is lost, or replaced by an older copy, while a cluster of processes runs. The tests use the
 * commands that an operator would.
 */
@Tag("full")
@Timeout(300)
class LostZooKeeperTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private ProcessCluster cluster;
    private RemoteStore remote;
    private FileStore store;
    private Path export;

    @BeforeEach
    void start() {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "128m"));
        cluster = ProcessCluster.start(new MiniClusterSettings(directory.resolve("cluster"), false, 1, 2, 1, settings));
        remote =
                RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings).mustAnswer();
        store = remote.store();
        export = directory.resolve("names.export");
    }

    @AfterEach
    void stop() {
        remote.close();
        cluster.close();
    }

    private ExitCode ring(String... words) {
        List<String> all = new ArrayList<>(List.of("--cluster", cluster.addresses()));
        all.addAll(List.of(words));
        return new RingCommand().execute(all.toArray(String[]::new));
    }

    private ExitCode importNames() {
        return new RingCommand().execute(new String[] {
            "import",
            export.toString(),
            "-D",
            "rondo.zookeeper=" + cluster.zooKeepers(),
            "-D",
            "rondo.secrets=" + directory.resolve("cluster/secrets/all")
        });
    }

    private void write(String path) throws IOException {
        byte[] line = (path + "\n").getBytes(UTF_8);
        try (FileStore.StoreOutput out = store.create(path, false)) {
            out.write(line, 0, line.length);
        }
    }

    private void assertThere(String... paths) {
        for (String path : paths) {
            assertArrayEquals((path + "\n").getBytes(UTF_8), store.readAll(path), path);
        }
    }

    static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .map(new Lines(), String.class, Long.class)
                    .fold(Long::sum)
                    .reducers(1)
                    .write(Text.table(args.get(1)));
        }
    }

    private static final class Lines implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) throws Exception {
            out.emit(line, 1L);
        }
    }

    private void runJob(String input, String output) {
        JobClient jobs = JobClient.connect(remote.addresses(), remote.rpc());
        try (LoadedProgram program = LoadedProgram.load(List.of(), Copy.class.getName())) {
            JobPreparation preparation = new JobPreparation(store, new Storages(store)::of, new PathResolution(false));
            JobStatus end = jobs.await(
                    jobs.submit(preparation.prepare(new JobRequest(
                            program,
                            List.of(),
                            List.of("rondo:" + input, "rondo:" + output),
                            List.of(),
                            List.of(),
                            Map.of(),
                            SaveMode.ERROR_IF_EXISTS,
                            2 << 20,
                            new ReducerCount(1, 1),
                            "test"))),
                    status -> {});
            assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        }
        assertEquals(input + "\t1\n", new String(store.readAll(output + "/part-r-00000"), UTF_8));
    }

    private Path zooKeeper() {
        return directory.resolve("cluster/zookeeper");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }

    /** The error message for a change, once a storage node has reported to the new namespace leader. */
    private String refusal() {
        RondoException refused = assertThrows(
                RondoException.class,
                () -> Conditions.until("a change is refused", () -> {
                    store.mkdirs("/more-" + System.nanoTime());
                    return false;
                }));
        assertEquals("journal-lost", refused.code(), refused::getMessage);
        return refused.getMessage();
    }

    private StorageReply.HighWaterMarks history(int node) {
        return (StorageReply.HighWaterMarks) remote.rpc()
                .client(cluster.storageAddress(node))
                .await(StorageProtocol.CALL, new StorageRequest.GetHighWaterMarks(), TIMEOUT);
    }

    private void awaitDeletions() {
        Conditions.until(
                "both nodes have deleted",
                () -> history(0).order() != 0 && history(1).order() != 0);
    }

    /** Writes a file, and waits until the first node has heard of more changes than before. */
    private void writeAndAwaitReport(String path) throws IOException {
        long before = history(0).journaled();
        write(path);
        Conditions.until("the node has reported", () -> history(0).journaled() != before);
    }

    @Test
    void anExportRestoresTheNamespaceAfterZooKeepersDataWasLost() throws Exception {
        write("/stays");
        write("/removed-later");
        runJob("/stays", "/out");
        assertEquals(ExitCode.SUCCEEDED, ring("export", export.toString()));
        write("/later");
        store.delete("/removed-later", false);
        store.delete("/out", true);

        cluster.kill("zookeeper");
        Disk.deleteTree(zooKeeper());
        cluster.startZooKeeper();
        assertTrue(refusal().contains("bin/ring import FILE"));
        assertEquals(ExitCode.SUCCEEDED, importNames());

        assertThere("/stays", "/removed-later");
        assertEquals("/stays\t1\n", new String(store.readAll("/out/part-r-00000"), UTF_8));
        assertEquals(Optional.empty(), store.status("/later"));
        write("/new");
        runJob("/new", "/out-2");
        assertEquals(ExitCode.SUCCEEDED, ring("sweep", "0"));
        assertEquals(ExitCode.SUCCEEDED, ring("balance"));
        assertEquals(ExitCode.SUCCEEDED, ring("fsck"));
        assertThere("/stays", "/removed-later", "/new");
        assertEquals("/stays\t1\n", new String(store.readAll("/out/part-r-00000"), UTF_8));
        assertEquals(ExitCode.BAD_USE, importNames(), "the store serves");
    }

    private void copyZooKeeper() throws IOException {
        cluster.stop("zookeeper");
        copy(zooKeeper(), directory.resolve("copy"));
        cluster.startZooKeeper();
    }

    /** Replaces ZooKeeper's data by the copy, and waits until a storage node has noticed. */
    private void putBackTheCopy() throws IOException {
        cluster.stop("zookeeper");
        Disk.deleteTree(zooKeeper());
        copy(directory.resolve("copy"), zooKeeper());
        cluster.startZooKeeper();
        assertTrue(refusal().contains("older copy"));
        assertEquals(
                "journal-lost",
                assertThrows(RondoException.class, () -> store.readAll("/old")).code());
    }

    @Test
    void anOlderCopyOfZooKeepersDataIsDetectedAndReplacedByTheExport() throws Exception {
        write("/old");
        copyZooKeeper();
        write("/exported");
        write("/removed");
        store.delete("/removed", false);
        assertEquals(ExitCode.SUCCEEDED, ring("export", export.toString()));
        awaitDeletions();
        putBackTheCopy();
        assertEquals(ExitCode.SUCCEEDED, importNames());
        assertThere("/old", "/exported");
        runJob("/exported", "/out");
    }

    @Test
    void anOlderCopyIsDetectedThoughNothingWasDeleted() throws Exception {
        write("/old");
        copyZooKeeper();
        writeAndAwaitReport("/new"); // the report may be about earlier changes
        writeAndAwaitReport("/newer");
        putBackTheCopy();
    }

    @Test
    void anOlderCopyCanBeExportedAndImportedIfThereIsNothingNewer() throws Exception {
        write("/old");
        copyZooKeeper();
        write("/removed");
        store.delete("/removed", false);
        awaitDeletions();
        putBackTheCopy();
        assertEquals(ExitCode.SUCCEEDED, ring("export", export.toString()));
        assertEquals(ExitCode.SUCCEEDED, importNames());
        assertThere("/old");
        write("/new");
        assertThere("/new");
        runJob("/new", "/out");
    }
}

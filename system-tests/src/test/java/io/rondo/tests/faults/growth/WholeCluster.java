package io.rondo.tests.faults.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.dfs.chunk.ChunkSnapshotStore;
import io.rondo.dfs.client.FileStore.StoreOutput;
import io.rondo.examples.WordCount;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.disk.LiveFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/** Repeats appends, syncs and jobs in a cluster in this JVM, with a real ZooKeeper, sockets and files. */
final class WholeCluster implements AutoCloseable {
    private static final byte[] LINE = "a line of a log\n".getBytes(StandardCharsets.US_ASCII);

    private static final int MAX_RUNNING = 8;

    private final MiniClusterSettings shape;
    private MiniCluster cluster;
    private StoreOutput synced;
    private final Queue<Running> running = new ArrayDeque<>();

    private record Running(String id, String output) {}

    WholeCluster(MiniClusterSettings shape) throws IOException {
        this.shape = shape;
        this.cluster = MiniCluster.start(shape);
        cluster.store().create("/appended", false).close();
        cluster.store().create("/synced", false).close();
        try (StoreOutput in = cluster.store().create("/in", false)) {
            in.write(LINE, 0, LINE.length);
        }
    }

    void append() throws IOException {
        try (StoreOutput out = cluster.store().append("/appended")) {
            out.write(LINE, 0, LINE.length);
        }
    }

    void sync() throws IOException {
        if (synced == null) {
            synced = cluster.store().append("/synced");
        }
        synced.write(LINE, 0, LINE.length);
        synced.sync();
    }

    /** Submits a job while some others run. */
    void job(int number) {
        running.add(new Running(
                cluster.submit(WordCount.class, 1, false, "rondo:/in", "rondo:/out-" + number), "/out-" + number));
        if (running.size() > MAX_RUNNING) {
            end(running.remove());
        }
    }

    /** Waits for a job and deletes its output. */
    private void end(Running job) {
        JobStatus end = cluster.protocols().jobs().await(job.id(), status -> {});
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        cluster.store().delete(job.output(), true);
    }

    /** Restarts the cluster and measures the time until both leaders answer. */
    LeaderSize size(String after) throws IOException {
        if (synced != null) {
            synced.close();
            synced = null;
        }
        while (!running.isEmpty()) {
            end(running.remove());
        }
        long heap = LeaderSize.heapInUse();
        cluster.close();
        long snapshots = snapshotBytes();
        long begun = System.nanoTime();
        cluster = MiniCluster.start(shape);
        cluster.store().list("/");
        cluster.protocols().jobs().list(1);
        return new LeaderSize(after, heap, snapshots, System.nanoTime() - begun);
    }

    /** Size of each leader's last snapshot. Its chunks are named by role and term. */
    private long snapshotBytes() throws IOException {
        Map<String, Path> last = new HashMap<>();
        LiveFiles.below(shape.data().resolve("storage-0/chunks"))
                .filter(file -> file.getFileName().toString().startsWith(ChunkSnapshotStore.WRITER_ID))
                .sorted(Comparator.comparing(file -> file.toFile().lastModified()))
                .forEach(file -> last.put(file.getFileName().toString().split("-")[0], file));
        return last.values().stream().mapToLong(file -> file.toFile().length()).sum();
    }

    @Override
    public void close() {
        cluster.close();
    }
}

package io.rondo.tests.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes small files in a cluster of processes for {@code -Drondo.waits.minutes=N}, and then while each daemon is
 * restarted. Every write must succeed. The longest waits are written to the page, but not asserted.
 */
@Tag("faults")
class WriteWaitsTest {
    private static final int WRITERS = 4;
    private static final int NODES = 3;
    private static final int MASTERS = 2;
    /** Number of directories that exist before, so that snapshots of the namespace are not empty. */
    private static final int DIRECTORIES = Integer.getInteger("rondo.waits.directories", 2_000);

    private static final long STEADY_NANOS =
            (long) (Double.parseDouble(System.getProperty("rondo.waits.minutes", "0.2")) * 60e9);
    /** Number of files that each writer keeps. */
    private static final int KEPT = 1_000;

    @TempDir
    Path directory;

    /** The durations of all writes in a phase, sorted. */
    private record Waits(long[] nanos) {
        static Waits of(List<long[]> parts) {
            return new Waits(
                    parts.stream().flatMapToLong(Arrays::stream).sorted().toArray());
        }

        double millis(double part) {
            return nanos[(int) Math.min(nanos.length - 1L, (long) (part * nanos.length))] / 1e6;
        }

        String row(String phase) {
            return String.format(
                    Locale.ROOT,
                    "| %s | %,d | %.0f | %.0f | %.0f |%n",
                    phase,
                    nanos.length,
                    millis(0.5),
                    millis(0.999),
                    millis(1));
        }
    }

    @Test
    void writesSucceedDuringSnapshotsAndRestarts() throws Exception {
        Settings settings = Settings.of(Map.of());
        try (ProcessCluster cluster =
                        ProcessCluster.start(new MiniClusterSettings(directory, false, MASTERS, NODES, 1, settings));
                RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings)
                        .mustAnswer()) {
            FileStore store = remote.store();
            together(writer -> {
                for (int i = writer; i < DIRECTORIES; i += WRITERS) {
                    store.mkdirs("/before/" + i % 100 + "/" + i, 0755);
                }
            });
            Waits steady = write(store, "/steady", () -> TimeUnit.NANOSECONDS.sleep(STEADY_NANOS));
            System.out.println(steady.row("steady"));
            Waits nodes = write(store, "/nodes", () -> restart(cluster, "storage-", NODES, cluster::startStorage));
            System.out.println(nodes.row("nodes"));
            Waits masters = write(store, "/masters", () -> restart(cluster, "master-", MASTERS, cluster::startMaster));
            String report = String.format(
                    Locale.ROOT,
                    """
                # Write latency during snapshots and restarts

                %d clients write files of a few bytes in a loop, to a store of %d nodes whose namespace holds %,d directories.
                The namespace leader takes a snapshot every 1,000 journal entries. A rolling restart of the daemons follows.
                The test fails if any write does.

                | Phase | Writes | p50, ms | p99.9, ms | Maximum, ms |
                |---|---|---|---|---|
                %s%s%s""",
                    WRITERS,
                    NODES,
                    DIRECTORIES,
                    steady.row(String.format(Locale.ROOT, "Steady state, %.1f minutes", STEADY_NANOS / 60e9)),
                    nodes.row("Restart of the storage nodes"),
                    masters.row("Restart of the masters"));
            Waits all = Waits.of(List.of(steady.nanos(), nodes.nanos(), masters.nanos()));
            FaultsPage.publish(
                    "waits",
                    String.format(Locale.ROOT, "%,d writes", all.nanos().length),
                    String.format(Locale.ROOT, "none failed; the slowest took %,.0f ms", all.millis(1)),
                    report);
        }
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private static void restart(ProcessCluster cluster, String kind, int count, IntConsumer start) {
        for (int i = 0; i < count; i++) {
            cluster.stop(kind + i);
            start.accept(i);
        }
    }

    private static Waits write(FileStore store, String directory, Work meanwhile) throws Exception {
        AtomicBoolean over = new AtomicBoolean();
        List<long[]> parts = Collections.synchronizedList(new ArrayList<>());
        ExecutorService writing = Executors.newSingleThreadExecutor();
        try {
            Future<?> all = writing.submit(() -> {
                together(writer -> parts.add(writeUntil(store, directory + "/" + writer + "/", over)));
                return null;
            });
            try {
                meanwhile.run();
            } finally {
                over.set(true);
            }
            all.get();
        } finally {
            writing.shutdown();
        }
        return Waits.of(parts);
    }

    private static long[] writeUntil(FileStore store, String directory, AtomicBoolean over) throws IOException {
        byte[] content = directory.getBytes(UTF_8);
        List<Long> nanos = new ArrayList<>();
        for (int i = 0; !over.get(); i++) {
            long start = System.nanoTime();
            try (FileStore.StoreOutput out = store.create(directory + i, false)) {
                out.write(content, 0, content.length);
            }
            nanos.add(System.nanoTime() - start);
            if (i >= KEPT) {
                store.delete(directory + (i - KEPT), false);
            }
        }
        return nanos.stream().mapToLong(Long::longValue).toArray();
    }

    private interface Writer {
        void run(int number) throws IOException;
    }

    /** Runs all writers at the same time. Throws the exception of the first that fails. */
    private static void together(Writer writer) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                int number = i;
                running.add(threads.submit(() -> {
                    writer.run(number);
                    return null;
                }));
            }
            for (Future<?> one : running) {
                one.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}

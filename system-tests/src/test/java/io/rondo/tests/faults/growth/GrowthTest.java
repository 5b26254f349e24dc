package io.rondo.tests.faults.growth;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.tests.faults.FaultsPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The memory of leaders does not grow with finished work. {@code -Drondo.growth=1000000} sets the number of appends to
 * a file, and the other work in proportion; {@code -Drondo.growth.cluster=10000} sets the numbers for a whole cluster.
 */
@Tag("faults")
class GrowthTest {
    private static final int TIMES = Integer.getInteger("rondo.growth", 20_000);
    private static final int TIMES_IN_CLUSTER = Integer.getInteger("rondo.growth.cluster", 100);
    /** A larger difference between half of the work and all of it counts as growth, in bytes. */
    private static final long SNAPSHOT_NOISE = 100_000;
    /** Size of the namespace leader's retry cache, which holds 20,000 replies. */
    private static final long BYTES_OF_ANSWERS = 1_500_000;
    /** For each line in a cluster: chunks that were joined are kept for a day, since readers may have the file open. */
    private static final long BYTES_OF_A_JOINED_CHUNK = 50;
    /** For each job in a cluster: its files in the history and of its submission are kept for days. */
    private static final long BYTES_OF_TWO_FILES = 600;

    @TempDir
    Path directory;

    private final List<LeaderSize> sizes = new ArrayList<>();

    private interface Step {
        void run(int number) throws IOException;
    }

    private interface Measure {
        LeaderSize size(String after) throws IOException;
    }

    /** Repeats a step and measures after a tenth, a half and all of the repetitions. */
    private void repeat(int times, String what, Step step, Measure measure) throws IOException {
        repeat(times, what, 0, step, measure);
    }

    /** @param left bytes that each repetition may add to a snapshot */
    private void repeat(int times, String what, long left, Step step, Measure measure) throws IOException {
        for (int i = 1; i <= times; i++) {
            step.run(i);
            if (i == times / 10 || i == times / 2 || i == times) {
                add(measure.size(String.format(Locale.ROOT, "%,d %s", i, what)));
            }
        }
        LeaderSize half = sizes.get(sizes.size() - 2);
        LeaderSize all = sizes.get(sizes.size() - 1);
        long most = Math.max(half.snapshots(), BYTES_OF_ANSWERS) + SNAPSHOT_NOISE + left * times;
        assertTrue(all.snapshots() < most, () -> "it grows: " + sizes);
    }

    private void add(LeaderSize size) {
        sizes.add(size);
        System.out.print(size.row());
    }

    private String table() {
        return LeaderSize.HEAD + sizes.stream().map(LeaderSize::row).collect(Collectors.joining());
    }

    private void publish(String experiment, String size, String method) {
        long peak = sizes.stream().mapToLong(LeaderSize::heap).max().orElseThrow();
        long last = sizes.get(sizes.size() - 1).heap();
        String result = String.format(Locale.ROOT, "heap peaks at %.1f MB, ends at %.1f MB", peak / 1e6, last / 1e6);
        FaultsPage.publish(experiment, size, result, method + table());
    }

    @Test
    void leadersDoNotGrowWithFinishedWork() throws IOException {
        appends();
        syncs();
        smallJobs();
        oneLargeJob();
        publish("growth", String.format(Locale.ROOT, "%,d appends; a job of as many maps", TIMES), """
                # Growth of the leaders' state

                This experiment drives the cores directly, without I/O: the namespace leader's for appends and syncs, the
                master's for jobs. After appends and syncs, most of the snapshot is the retry cache of 20,000 replies.

                """);
    }

    private void appends() throws IOException {
        LogFiles files = new LogFiles();
        files.create("/log");
        repeat(TIMES, "appends to one file", i -> files.append("/log"), files::size);
    }

    private void syncs() throws IOException {
        LogFiles files = new LogFiles();
        files.create("/log");
        repeat(TIMES * 3 / 10, "syncs of an open file", i -> files.sync(), files::size);
    }

    private void smallJobs() throws IOException {
        JobsAlone jobs = new JobsAlone(2);
        Step step = i -> {
            end(jobs, jobs.submit(1, 1));
            jobs.pass(Duration.ofSeconds(1));
        };
        repeat(TIMES / 10, "small jobs, one a second", step, jobs::size);
    }

    private void oneLargeJob() {
        JobsAlone jobs = new JobsAlone(1_000);
        String job = jobs.submit(TIMES, 1);
        int done = 0;
        for (int next : List.of(TIMES / 10, TIMES / 2, TIMES)) {
            done += jobs.work(next - done);
            add(jobs.size(String.format(Locale.ROOT, "%,d of the %,d maps of one job", Math.min(done, TIMES), TIMES)));
        }
        end(jobs, job);
        jobs.pass(Duration.ofMinutes(20));
        jobs.pass(Duration.ofMinutes(20));
        add(jobs.size("that job is over"));
        assertTrue(sizes.get(sizes.size() - 1).snapshots() < SNAPSHOT_NOISE, sizes::toString);
    }

    private static void end(JobsAlone jobs, String job) {
        jobs.work(Integer.MAX_VALUE);
        jobs.clean(job);
    }

    @Test
    void aClusterDoesNotGrowWithFinishedWork() throws Exception {
        try (WholeCluster cluster = new WholeCluster(MiniClusterSettings.small().in(directory))) {
            add(cluster.size("its start"));
            repeat(
                    TIMES_IN_CLUSTER,
                    "appends to one file",
                    BYTES_OF_A_JOINED_CHUNK,
                    i -> cluster.append(),
                    cluster::size);
            repeat(
                    TIMES_IN_CLUSTER,
                    "syncs of an open file",
                    BYTES_OF_A_JOINED_CHUNK,
                    i -> cluster.sync(),
                    cluster::size);
            repeat(TIMES_IN_CLUSTER, "small jobs", BYTES_OF_TWO_FILES, cluster::job, cluster::size);
        }
        publish("growth-cluster", String.format(Locale.ROOT, "%,d of each", TIMES_IN_CLUSTER), """
                # Growth of a whole cluster

                All daemons run in one process, with ZooKeeper, sockets and files. The heap is their total, and recovery lasts
                from their start until both leaders serve requests. The retry cache can fill about 1 MB of the snapshot. Small chunks
                that were merged stay for a day, for readers that have the file open, at about 35 bytes per sync. Each job
                leaves two small files for a few days: its submission and its history entry.

                """);
    }
}

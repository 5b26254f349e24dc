package io.rondo.tests.faults;

import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.security.Secrets;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.fault.Faults;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The process that {@link DatabaseKillsTest} kills: ZooKeeper, a storage node, a master and a worker on a lasting
 * directory. It takes orders on standard input, ends with that, and prints each fault point that it passes.
 */
final class KilledCluster {
    private static final Map<String, Long> EXPECTED = Map.of("a", 3L, "b", 2L, "c", 1L, "d", 1L);

    private final Path directory;
    private final String url;
    private final MiniCluster cluster;
    /** Holds the job that its user kills when the database has prepared. */
    private volatile CompletableFuture<String> doomed;

    private KilledCluster(Path directory, String url) throws IOException {
        this.directory = directory;
        this.url = url;
        Path data = directory.resolve("cluster");
        if (Files.exists(data)) {
            DeadSessions.expireAll(
                    data.resolve("zookeeper"),
                    Secrets.load(data.resolve("secrets/all")).zooKeeper());
        }
        Settings settings = Settings.of(Map.of("rondo.session-timeout", DeadSessions.TIMEOUT, "rondo.slots", "2"));
        this.cluster = Faults.under(
                this::reached, () -> MiniCluster.start(new MiniClusterSettings(data, false, 1, 1, 1, settings)));
    }

    /** The arguments are the directory and the database's URL. */
    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        ProcessHandle.current()
                .parent()
                .orElseThrow()
                .onExit()
                .thenRun(() -> Runtime.getRuntime().halt(1));
        KilledCluster process = new KilledCluster(Path.of(arguments[0]), arguments[1]);
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            String[] words = order.split(" ", 3);
            System.out.println("answer "
                    + (words[0].equals("submit")
                            ? process.submit(words[1], Boolean.parseBoolean(words[2]))
                            : process.check(words[1], words[2])));
        }
        process.cluster.close();
        System.exit(0);
    }

    private void reached(FaultPoint point) {
        if (!point.name().startsWith("CHUNK_")) {
            System.out.println("point " + point);
        }
        if (point == FaultPoint.SINK_PREPARED && doomed != null) {
            cluster.protocols().jobs().kill(doomed.join(), "its user has changed their mind");
        }
    }

    static Path localOutput(Path directory, String round) {
        return directory.resolve(round).resolve("out");
    }

    private String submit(String round, boolean abort) throws IOException {
        Path input = Files.writeString(directory.resolve("words"), "a b c\na b\na d\n");
        CountTables.create(url);
        CompletableFuture<String> job = new CompletableFuture<>();
        doomed = abort ? job : null;
        job.complete(cluster.submit(
                TestJob.of(CountToTables.class, input, "rondo:/" + round, localOutput(directory, round), url)
                        .reducers(2)));
        return job.join();
    }

    /** Waits for the job's end, and returns its state with all that is wrong at that moment. */
    private String check(String round, String job) throws IOException {
        try (CountTables tables = CountTables.open(url)) {
            List<JobOutput> outputs = List.of(
                    new JobOutput.InStore(cluster.store(), "/" + round),
                    new JobOutput.InDirectory(localOutput(directory, round)),
                    tables);
            OutputWatch watch = new OutputWatch(outputs, OutputWatch.table(EXPECTED, 2), 100);
            JobStatus end = cluster.protocols().jobs().await(job, status -> {});
            List<String> wrong = new ArrayList<>(watch.end(end.state() == JobState.SUCCEEDED));
            for (JobOutput output : outputs) {
                wrong.addAll(output.leftovers());
            }
            if (end.state() == JobState.FAILED) {
                wrong.add(end.failure().message());
            }
            return end.state() + (wrong.isEmpty() ? "" : " " + wrong.toString().replace('\n', ' '));
        }
    }
}

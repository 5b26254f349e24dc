package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.fault.FaultPoint;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.testing.Java17;
import io.rondo.tests.faults.Daemon.Kind;
import io.rondo.tests.faults.FaultCase.Outputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a daemon at a random moment of a job's commit, in {@code -Drondo.kills=N} jobs, for at most {@code
 * -Drondo.kills.minutes=N}. {@code -Drondo.seed=N} sets the random choices; the seed is printed. A moment is a fault
 * point that a master, storage node or worker reaches between the end of the last task and the end of the job; the
 * daemon that reaches it dies.
 *
 * <p>With {@code -Drondo.peer.hadoop=CLASSPATH} Hadoop's committers are tested in the same way.
 */
@Tag("faults")
class CommitKillsTest {
    private static final int KILLS = Integer.getInteger("rondo.kills", 20);
    private static final long END =
            System.nanoTime() + TimeUnit.MINUTES.toNanos(Integer.getInteger("rondo.kills.minutes", 60));
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int CLUSTERS = Integer.getInteger("rondo.faults.clusters", 3);
    private static final int HADOOPS_COMMITTERS = 3;
    private static final long MAX_COMMIT_MILLIS = 20_000;

    @TempDir
    Path directory;

    private final List<String> violations = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger left = new AtomicInteger(KILLS);
    private final AtomicInteger jobs = new AtomicInteger();
    private final AtomicInteger killed = new AtomicInteger();
    private final AtomicInteger succeeded = new AtomicInteger();
    private final AtomicInteger partial = new AtomicInteger();
    private final AtomicInteger disagreeing = new AtomicInteger();

    @Test
    void outputsStayConsistentAfterAKillDuringTheCommit() throws Exception {
        System.out.println("seed " + SEED);
        List<Thread> runners = new ArrayList<>();
        for (int i = 0; i < CLUSTERS; i++) {
            Path own = Files.createDirectories(directory.resolve("cluster-" + i));
            long seed = SEED + i;
            Thread runner = new Thread(() -> runAll(own, new Random(seed)), "runner-" + i);
            runners.add(runner);
            runner.start();
        }
        for (Thread runner : runners) {
            runner.join();
        }
        System.out.printf("%d killed, %d succeeded: %s%n", killed.get(), succeeded.get(), violations);
        if (FaultsPage.requested().isPresent()) {
            report(FaultsPage.requested().get());
        }
        assertEquals(List.of(), violations);
    }

    private void runAll(Path own, Random random) {
        while (left.get() > 0 && System.nanoTime() < END) {
            try (FaultCluster cluster = new FaultCluster(Files.createTempDirectory(own, "cluster"))) {
                runAll(
                        cluster,
                        TrialDirectories.prepare(cluster, Files.createTempDirectory(own, "files"), null),
                        random);
            } catch (Exception | AssertionError e) {
                violations.add("it did not end: " + e); // the cluster may be broken, so the next kill gets a new one
            }
        }
    }

    private void runAll(FaultCluster cluster, TrialDirectories directories, Random random) throws Exception {
        int[] moments = {moments(cluster, directories, Outputs.STORE), moments(cluster, directories, Outputs.FILE)};
        while (System.nanoTime() < END) {
            int number = left.getAndUpdate(still -> Math.max(0, still - 1));
            if (number <= 0) {
                return;
            }
            int job = jobs.incrementAndGet();
            Outputs outputs = number % 2 == 0 ? Outputs.STORE : Outputs.FILE;
            int moment = 1 + random.nextInt(moments[outputs.ordinal()]);
            if (!kill(cluster, directories, outputs, moment, "kill-" + job)) {
                // this job passed fewer points than the one that was counted, so another is killed instead
                left.incrementAndGet();
            }
            if (number % 10 == 0) {
                System.out.println(number + " are left, " + violations.size() + " were wrong");
            }
        }
    }

    /** Calls the listener at each fault point after the end of the last task. */
    private static void onMoment(
            FaultCluster cluster, Outputs outputs, java.util.function.BiConsumer<Integer, Daemon> seen) {
        FaultPoint first = outputs == Outputs.STORE ? FaultPoint.STORE_PREPARING : FaultPoint.OUTPUT_GATHERED;
        AtomicInteger count = new AtomicInteger();
        cluster.onAny((daemon, point) -> {
            if (daemon.kind != Kind.CLIENT && (count.get() > 0 || point == first)) {
                seen.accept(count.incrementAndGet(), daemon);
            }
        });
    }

    private static int moments(FaultCluster cluster, TrialDirectories directories, Outputs outputs) throws Exception {
        AtomicInteger count = new AtomicInteger();
        try (Trial trial = new Trial(cluster, directories, "count-" + outputs, outputs, false)) {
            onMoment(cluster, outputs, (number, daemon) -> count.set(number));
            trial.end(cluster.jobs.submit(trial.submission));
            int moments = count.get();
            cluster.heal();
            return moments;
        }
    }

    /** Returns false if no daemon reached that moment. */
    private boolean kill(FaultCluster cluster, TrialDirectories directories, Outputs outputs, int moment, String name)
            throws Exception {
        try (Trial trial = new Trial(cluster, directories, name, outputs, false)) {
            CountDownLatch struck = new CountDownLatch(1);
            Daemon[] victim = new Daemon[1];
            onMoment(cluster, outputs, (number, daemon) -> {
                if (number == moment) {
                    victim[0] = daemon;
                    cluster.kill(daemon);
                    struck.countDown();
                }
            });
            String job = cluster.jobs.submit(trial.submission);
            boolean worker = false;
            boolean dead = struck.await(MAX_COMMIT_MILLIS, TimeUnit.MILLISECONDS);
            if (dead) {
                killed.incrementAndGet();
                worker = victim[0].kind == Kind.WORKER;
                cluster.expire(victim[0]);
                cluster.revive(victim[0]);
            }
            JobStatus end = trial.end(job);
            succeeded.addAndGet(end.state() == JobState.SUCCEEDED ? 1 : 0);
            List<String> wrong = trial.violations(job, end, worker);
            partial.addAndGet(
                    wrong.stream().anyMatch(one -> one.contains("has only") || one.contains("holds")) ? 1 : 0);
            disagreeing.addAndGet(
                    wrong.stream().anyMatch(one -> one.contains("committed") || one.contains("decided")) ? 1 : 0);
            for (String one : wrong) {
                violations.add(name + " at " + moment + " of " + victim[0] + ": " + one);
                System.out.println(violations.get(violations.size() - 1));
            }
            return dead;
        }
    }

    private void report(FaultsPage page) throws IOException, InterruptedException {
        page.putRow(
                "kills",
                List.of(String.format(Locale.ROOT, "%,d kills", killed.get()), violations.size() + " violations"));
        page.putRow(
                "Rondo", cells(Stream.of(jobs, succeeded, partial, disagreeing).map(AtomicInteger::get)));
        for (String row : hadoop()) {
            String[] parts = row.split("\\|");
            page.putRow(
                    "Hadoop 3.4.2, " + parts[0], cells(Stream.of(parts).skip(1).map(Integer::valueOf)));
        }
    }

    private static List<String> cells(Stream<Integer> counts) {
        return counts.map(count -> String.format(Locale.ROOT, "%,d", count)).toList();
    }

    private static List<String> hadoop() throws IOException, InterruptedException {
        String classes = System.getProperty("rondo.peer.hadoop", "");
        if (classes.isEmpty()) {
            return List.of();
        }
        Process process = new ProcessBuilder(
                        Java17.command(),
                        "-cp",
                        classes,
                        "io.rondo.peers.CommitKills",
                        Integer.toString(KILLS),
                        Long.toString(SEED))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> rows = process.inputReader()
                .lines()
                .filter(line -> line.startsWith("ROW "))
                .map(line -> line.substring("ROW ".length()))
                .toList();
        process.waitFor();
        assertEquals(HADOOPS_COMMITTERS, rows.size(), () -> "committers of Hadoop that were tried: " + rows);
        return rows;
    }
}

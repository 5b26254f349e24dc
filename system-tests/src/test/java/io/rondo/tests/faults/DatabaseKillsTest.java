package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a cluster and its database at {@code -Drondo.kills=N} random moments of jobs that write rows and files. */
@Tag("faults")
class DatabaseKillsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int KILLS = Integer.getInteger("rondo.kills", 8);
    /** A restarted cluster waits until its old worker counts as lost, so several take turns. */
    private static final int CLUSTERS = Integer.getInteger("rondo.faults.clusters", 4);

    @TempDir
    Path directory;

    @Test
    void onceAJobIsOverRowsAndFilesAreBothThereOrNeither() throws Exception {
        System.out.println("seed " + SEED);
        String classPath = ClassPaths.ofJars(directory);
        Path archive = directory.resolve("classes.jsa");
        int points;
        try (KillRounds first = new KillRounds(directory.resolve("rehearsal"), classPath)) {
            points = first.rehearse(archive);
        }
        List<Callable<List<KillRounds.Round>>> lanes = IntStream.range(0, CLUSTERS)
                .<Callable<List<KillRounds.Round>>>mapToObj(lane -> () -> {
                    try (KillRounds rounds = new KillRounds(directory.resolve("cluster-" + lane), classPath)) {
                        return rounds.run((KILLS + lane) / CLUSTERS, points, archive, new Random(SEED + lane));
                    }
                })
                .toList();
        List<KillRounds.Round> rounds = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<List<KillRounds.Round>> lane : threads.invokeAll(lanes)) {
                rounds.addAll(lane.get());
            }
        } finally {
            threads.shutdownNow();
        }
        long passed = rounds.stream().filter(KillRounds.Round::right).count();
        FaultsPage.publish("xa-kills", rounds.size() + " kills", passed + " passed", report(rounds));
        assertEquals(List.of(), rounds.stream().filter(round -> !round.right()).toList());
    }

    private static String report(List<KillRounds.Round> rounds) {
        StringBuilder text = new StringBuilder("""
                # A cluster and its database killed during a job

                A job writes to the store, to `file:` and to two PostgreSQL tables. One process runs ZooKeeper, a storage node, a
                master and a worker with its tasks. It gets `kill -9` together with all PostgreSQL processes, up to 10 ms after a
                random fault point, and both restart on their data directories. The page cache survives, so this is not a power
                failure. With a probability of one in four, a job is also killed by its user once the database has prepared.

                A round passes if all four outputs are complete or all are absent, in line with the job's final state, and no
                hidden file, staging table or prepared transaction is left behind.

                | State after the kill | Kills | Ended with all outputs | Ended with none |
                |---|---|---|---|
                """);
        Map<String, List<String>> ends = new TreeMap<>();
        rounds.forEach(round ->
                ends.computeIfAbsent(round.found(), found -> new ArrayList<>()).add(round.end()));
        ends.forEach((found, all) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %d | %d | %d |%n",
                found,
                all.size(),
                Collections.frequency(all, "SUCCEEDED"),
                Collections.frequency(all, "KILLED"))));
        return text.toString();
    }
}

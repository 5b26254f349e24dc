package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a cluster and its database at {@code -Drondo.kills=N} random moments of jobs that write rows and files. */
@Tag("faults")
class DatabaseKillsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int KILLS = Integer.getInteger("rondo.kills", 8);
    /** A restarted cluster waits for its old sessions to expire, so several take turns. */
    private static final int CLUSTERS = Integer.getInteger("rondo.faults.clusters", 4);

    @TempDir
    Path directory;

    @Test
    void onceAJobIsOverRowsAndFilesAreBothThereOrNeither() throws Exception {
        System.out.println("seed " + SEED);
        String classPath = classPathOfJars();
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
        Optional<FaultsPage> page = FaultsPage.requested();
        if (page.isPresent()) {
            page.get().put("xa-kills", report(rounds));
        }
        assertEquals(List.of(), rounds.stream().filter(round -> !round.right()).toList());
    }

    /** The JVM archives no classes from directories. */
    private String classPathOfJars() {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
                String jar = directory.resolve(jars.size() + ".jar").toString();
                assertEquals(
                        0,
                        ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, "c0Mf", jar, "-C", entry, "."));
                jars.add(jar);
            } else if (entry.endsWith(".jar")) {
                jars.add(entry);
            }
        }
        return String.join(File.pathSeparator, jars);
    }

    private static String report(List<KillRounds.Round> rounds) {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                """
                ## Everything is killed while a job writes rows and files

                **%d kills, %d right.** A job writes to the store, to `file:` and to two tables. One process holds ZooKeeper, a storage
                node, a master and a worker with its tasks. It gets `kill -9`, and so do all processes of PostgreSQL, up to 10 ms after a
                random one of the fault points between the job's submission and its end. Both then start again on their directories.
                A quarter of the jobs are killed by their user when the database has prepared, if they get that far before the crash.
                A kill is right if all four outputs are whole or all are absent when the job is reported over, as its state says, and no
                hidden file, staging table or prepared transaction is left. The system's cache survives, so this is no loss of power.

                | what the kill left in the tables and on `file:` | kills | in the end all outputs | in the end none |
                |---|---|---|---|
                """,
                rounds.size(),
                rounds.stream().filter(KillRounds.Round::right).count()));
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
        return text + "\n" + FaultsPage.made();
    }
}

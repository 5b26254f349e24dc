package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.testing.postgres.Postgres;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One cluster with its database, killed again and again. Each start ends the job before and begins the next, so a kill
 * costs one JVM.
 */
final class KillRounds implements AutoCloseable {
    private static final long MAX_DELAY_NANOS = 10_000_000;
    private static final long MAX_LIFE_MINUTES = 5;

    private final Path directory;
    private final String classPath;
    private final Postgres database = new Postgres();
    private Process cluster;
    /** Fault points passed before the last answer. */
    private int passed;

    /**
     * One kill.
     *
     * @param found what the kill left in the database and on {@code file:}
     * @param end the job's last state, followed by what was wrong
     */
    record Round(String found, boolean aborting, String end) {
        boolean right() {
            return end.equals("SUCCEEDED") || aborting && end.equals("KILLED");
        }
    }

    KillRounds(Path directory, String classPath) throws Exception {
        this.directory = Files.createDirectories(directory);
        this.classPath = classPath;
    }

    /**
     * Runs a job without a kill, leaves an archive of its classes for faster starts, and returns how many fault points
     * it passed.
     */
    int rehearse(Path archive) throws Exception {
        start("-XX:ArchiveClassesAtExit=" + archive);
        assertEquals("SUCCEEDED", ask("check first " + ask("submit first false")));
        cluster.outputWriter().close();
        cluster.inputReader().transferTo(Writer.nullWriter());
        return passed;
    }

    /** The moments are drawn by the job's progress, since times depend on the machine's load. */
    List<Round> run(int kills, int points, Path archive, Random random) throws Exception {
        List<Round> rounds = new ArrayList<>();
        start("-XX:SharedArchiveFile=" + archive);
        for (int i = 0; i < kills; i++) {
            String name = "round-" + i;
            boolean aborting = random.nextInt(4) == 0;
            String check = "check " + name + " " + ask("submit " + name + " " + aborting);
            send(check);
            awaitPoints(random.nextInt(points));
            LockSupport.parkNanos(random.nextLong(MAX_DELAY_NANOS));
            cluster.destroyForcibly();
            database.kill();
            cluster.waitFor();
            database.start();
            String found = found(name);
            start("-XX:SharedArchiveFile=" + archive);
            rounds.add(new Round(found, aborting, ask(check)));
            System.out.println(directory.getFileName() + ", " + name + ": " + rounds.get(i));
        }
        return rounds;
    }

    private String found(String round) {
        String rows = Postgres.sql(database.url(), """
                SELECT CASE WHEN EXISTS (SELECT FROM odd) THEN 'rows published'
                            WHEN EXISTS (SELECT FROM pg_prepared_xacts) THEN 'a prepared transaction'
                            ELSE 'no rows' END""").get(0);
        return rows + (Files.exists(KilledCluster.localOutput(directory, round)) ? ", files published" : ", no files");
    }

    private void start(String archiveFlag) throws IOException {
        cluster = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        archiveFlag,
                        "-Xlog:disable",
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:CompileThresholdScaling=10",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-cp",
                        classPath,
                        KilledCluster.class.getName(),
                        directory.toString(),
                        database.url())
                .redirectError(directory.resolve("log").toFile())
                .start();
        CompletableFuture.delayedExecutor(MAX_LIFE_MINUTES, TimeUnit.MINUTES)
                .execute(cluster.toHandle()::destroyForcibly);
    }

    private void send(String order) throws IOException {
        cluster.outputWriter().write(order + "\n");
        cluster.outputWriter().flush();
    }

    private String ask(String order) throws IOException {
        send(order);
        return awaitPoints(Integer.MAX_VALUE).orElseThrow();
    }

    /** Returns the answer to the last order if it comes earlier. */
    private Optional<String> awaitPoints(int points) throws IOException {
        for (passed = 0; passed < points; passed++) {
            String line = cluster.inputReader().readLine();
            if (line == null) {
                throw new AssertionError(
                        "The cluster has ended or hung: " + Files.readString(directory.resolve("log")));
            }
            if (line.startsWith("answer ")) {
                return Optional.of(line.substring("answer ".length()));
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        if (cluster != null) {
            cluster.destroyForcibly().onExit().join();
        }
        database.close();
    }
}

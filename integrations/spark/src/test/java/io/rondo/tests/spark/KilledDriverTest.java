package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.fault.KillTally;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.spark.SparkProcess.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills Spark's driver with {@code kill -9} while jobs write two directories and a table, and runs them again. One job
 * stands at each step of the commit, and {@code -Drondo.kills=N} further drivers die at random moments.
 */
@Tag("full")
class KilledDriverTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int KILLS = Integer.getInteger("rondo.kills", 1);
    /** About as long as the tasks of a driver's first job take. */
    private static final int TASK_MILLIS = 1_000;
    /** About as long as it takes from one gate of the commit to the next. */
    private static final int STEP_MILLIS = 10;
    /** This many jobs are run again at once. The server must have room for their prepared transactions. */
    private static final int BATCH = 40;

    private static final List<String> STEPS = List.of(
            "reserve-0",
            "reserve-2",
            "prepare-0",
            "prepare-1",
            "prepare-2",
            "prepare-3",
            "publish-0",
            "publish-1",
            "publish-2",
            "publish-3",
            "clean-0",
            "clean-3");

    @TempDir
    Path directory;

    private String url;

    @Test
    void theNextDriverLeavesEachOutputOnce() throws Exception {
        try (Postgres server = new Postgres()) {
            server.kill();
            server.start(BATCH + STEPS.size() + 2);
            url = server.url();
            List<String> stepped = new ArrayList<>();
            for (String step : STEPS) {
                String name = job(step.replace('-', '_'));
                Files.createFile(directory.resolve(name).resolve("stop-" + step));
                stepped.add(name);
            }
            try (SparkProcess spark = driver(stepped)) {
                for (String name : stepped) {
                    spark.await(directory.resolve(name).resolve("stopped"));
                }
                spark.killAt(directory.resolve(stepped.get(0)).resolve("stopped"), 0);
            }
            assertTrue(Postgres.leftovers(url).size() > STEPS.size() / 2, "the jobs were stopped in their commits");
            Random random = new Random(SEED);
            List<String> others = new ArrayList<>();
            Map<String, String> expected = new HashMap<>();
            KillTally tally = new KillTally();
            for (int i = 0; i < KILLS; i++) {
                String name = job("random_" + i);
                others.add(name);
                killAtRandom(name, random);
                expected.put(name, tally.count(directory.resolve(name).resolve("out/a")));
                if (i % BATCH == BATCH - 1) {
                    runAgain(Stream.concat(stepped.stream(), others.stream()).toList());
                    System.out.println(tally);
                }
            }
            runAgain(Stream.of(stepped, others, List.of(job("twice"), "twice"))
                    .flatMap(List::stream)
                    .toList());

            for (String name : stepped) {
                assertEquals(List.of("succeeded"), ends(name), name);
                assertOnce(name);
            }
            for (String name : others) {
                assertEquals(List.of(expected.get(name)), ends(name), name + ", seed " + SEED);
                assertOnce(name);
            }
            assertTrue(
                    String.join(" ", ends("twice")).matches("output-(reserved|exists) succeeded"), "" + ends("twice"));
            assertOnce("twice");
            assertEquals(List.of(), Postgres.leftovers(url));
            System.out.println(KILLS + " kills: " + tally);
        }
    }

    /** Moments are counted from a gate, so that they fall within the job however fast the machine is. */
    private void killAtRandom(String name, Random random) throws Exception {
        boolean inTasks = random.nextInt(5) == 0;
        String gate = inTasks
                ? "reserve-3"
                : List.of("reserve", "prepare", "publish", "clean").get(random.nextInt(4)) + "-" + random.nextInt(4);
        try (SparkProcess spark = driver(List.of(name))) {
            spark.killAt(
                    directory.resolve(name).resolve("at-" + gate), random.nextInt(inTasks ? TASK_MILLIS : STEP_MILLIS));
        }
        Files.deleteIfExists(directory.resolve(name).resolve("ends"));
    }

    private String job(String name) throws IOException {
        Postgres.sql(url, "CREATE TABLE " + name + " (id bigint)");
        Files.createDirectory(directory.resolve(name));
        return name;
    }

    /** Runs those jobs that have not ended. */
    private void runAgain(List<String> names) throws Exception {
        try (SparkProcess spark = driver(names.stream()
                .filter(name -> !Files.exists(directory.resolve(name).resolve("ends")))
                .toList())) {
            spark.ends(0);
        }
    }

    private SparkProcess driver(List<String> names) throws Exception {
        return new SparkProcess(
                Launcher.SPARK_SUBMIT,
                directory,
                "local[2]",
                List.of(
                        "-Xmn200m",
                        "-XX:-UsePerfData",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote"),
                List.of(
                        "-Drondo.run-directory=runs",
                        "-Drondo.success-list=true",
                        "--libjars",
                        SparkProcess.location(Class.forName("org.postgresql.Driver"))),
                GatedJobs.class,
                url,
                String.join(",", names));
    }

    private List<String> ends(String name) throws IOException {
        return Files.readAllLines(directory.resolve(name).resolve("ends")).stream()
                .sorted()
                .toList();
    }

    private void assertOnce(String name) throws IOException {
        String which = name + ", seed " + SEED;
        Path out = directory.resolve(name).resolve("out");
        try (Stream<Path> files = Files.list(out)) {
            assertEquals(
                    List.of(out.resolve("a"), out.resolve("b")), files.sorted().toList(), which);
        }
        assertEquals(
                GatedJobs.ROWS,
                Files.readAllLines(out.resolve("a/part-m-00000")).size(),
                which);
        assertEquals(Files.readString(out.resolve("a/_SUCCESS")), Files.readString(out.resolve("b/_SUCCESS")), which);
        assertEquals(
                List.of(GatedJobs.ROWS + " " + GatedJobs.ROWS),
                Postgres.sql(url, "SELECT count(*) || ' ' || count(DISTINCT id) FROM " + name),
                which);
    }
}

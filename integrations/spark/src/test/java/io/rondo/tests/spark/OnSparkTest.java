package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.Rondo;
import io.rondo.examples.WordCount;
import io.rondo.examples.tpch.Tpch;
import io.rondo.testing.graph.Habit;
import io.rondo.testing.tpch.TpchAnswers;
import io.rondo.tests.spark.SparkProcess.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The finished jar on Spark. {@code -Drondo.programs=200} runs more random graphs, and {@code -Drondo.spark=3.5} runs
 * them and TPC-H on that version.
 */
@Tag("full")
class OnSparkTest {
    private static final String LISTING = "-Drondo.success-list=true";
    private static final Launcher LAUNCHER =
            "3.5".equals(System.getProperty("rondo.spark")) ? Launcher.SPARK_SUBMIT_3_5 : Launcher.SPARK_SUBMIT;

    @TempDir
    Path directory;

    @Test
    @Tag("smoke")
    void programsGiveTheSameResultsAsElsewhere() throws Exception {
        String seed = String.valueOf(Long.getLong("rondo.seed", System.nanoTime()));
        System.out.println("-Drondo.seed=" + seed);
        try (SparkProcess spark = new SparkProcess(
                LAUNCHER,
                directory,
                "local[2]",
                List.of(),
                SameResults.class,
                seed,
                System.getProperty("rondo.programs", "2"),
                Habit.names(Habit.chosen()))) {
            spark.ends(0);
        }
        assertEquals(List.of(), names("tmp"));
    }

    @Test
    void allAnswersOfTpchAreRight() throws Exception {
        try (Rondo rondo = Rondo.embedded()) { // the generator needs more heap than Spark has here
            rondo.run(Tpch.class, "generate", TpchAnswers.SCALE, directory + "/tables", "--decimals");
        }
        try (SparkProcess spark = new SparkProcess(LAUNCHER, directory, "local[2]", List.of(), AllQueries.class)) {
            spark.ends(0);
        }
        for (int query = 1; query <= TpchAnswers.QUERIES; query++) {
            TpchAnswers.check(query, TpchAnswers.read(directory.resolve("q" + query)));
        }
    }

    @Test
    void eachTaskCountsAndWritesOnceThoughAnAttemptFailsAndAnExecutorDies() throws Exception {
        try (SparkProcess spark = troubled("local-cluster[1,1,1024]", "throw,die,none")) {
            spark.ends(0, "SUCCEEDED");
        }
        assertEquals(4, Files.size(directory.resolve("runs")), "both maps ran again");
        assertEquals(List.of("counts", "numbers", "sum"), names("out"));
        assertEquals(List.of("_SUCCESS", "part-m-00000", "part-m-00001"), names("out/numbers"));
        assertEquals("total\t4950\n", Files.readString(directory.resolve("out/sum/part-r-00000")));
        assertEquals("0\t50\n1\t50\n", Files.readString(directory.resolve("out/counts/part-r-00000")));
        String success = Files.readString(directory.resolve("out/sum/_SUCCESS"));
        assertTrue(success.contains("\"test.seen\": 100,") && success.contains("\"test.sums\": 1\n"), success);
    }

    @Test
    void severalTasksShareTheFrequentKeyOfAJoin() throws Exception {
        List<String> settings = List.of(LISTING, "-Drondo.reducers=4", "-Drondo.broadcast-limit=0");
        try (SparkProcess spark =
                new SparkProcess(LAUNCHER, directory, "local[2]", List.of(), settings, FrequentKey.class, "out")) {
            spark.ends(0, "SUCCEEDED");
        }
        List<Long> ids = new ArrayList<>();
        for (String part : names("out").subList(1, 5)) {
            List<String> lines = Files.readAllLines(directory.resolve("out").resolve(part));
            assertTrue(lines.size() < FrequentKey.ROWS * 0.4, part + " has " + lines.size());
            lines.forEach(line -> ids.add(Long.parseLong(line)));
        }
        assertEquals(
                LongStream.range(0, FrequentKey.ROWS).boxed().toList(),
                ids.stream().sorted().toList());
    }

    @Test
    void eachTaskBorrowsTheCoresThatSparkGaveIt() throws Exception {
        try (SparkProcess spark = new SparkProcess(
                LAUNCHER,
                directory,
                "local[2]",
                List.of("-Dspark.task.cpus=2"),
                List.of(LISTING),
                Borrowing.class,
                "out")) {
            spark.ends(0, "SUCCEEDED");
        }
        String success = Files.readString(directory.resolve("out/_SUCCESS"));
        assertTrue(success.contains("\"test.borrowers\": 2"), success);
    }

    @Test
    void theTasksOfAnExecutorShareAnObjectUntilTheJobEnds() throws Exception {
        Path events = directory.resolve("events");
        try (SparkProcess spark = new SparkProcess(
                LAUNCHER,
                directory,
                "local[2]",
                List.of(),
                List.of(LISTING),
                Sharing.class,
                "out",
                events.toString())) {
            spark.ends(0, "SUCCEEDED");
        }
        assertEquals(List.of("made", "closed"), Files.readAllLines(events));
        String success = Files.readString(directory.resolve("out/_SUCCESS"));
        assertTrue(success.contains("\"test.rows\": 40"), success);
    }

    @Test
    void aSharedObjectIsClosedIfNoTaskSucceeds() throws Exception {
        Path events = directory.resolve("events");
        try (SparkProcess spark = new SparkProcess(
                LAUNCHER,
                directory,
                "local[2]",
                List.of(),
                List.of(),
                Sharing.class,
                "out",
                events.toString(),
                "fail")) {
            spark.ends(1, "CancellationException: the model has no answer");
        }
        assertEquals(List.of("made", "closed"), Files.readAllLines(events));
    }

    @Test
    void copyRunsThereByBothCommands() throws Exception {
        Files.copy(Coverage.SAMPLES.resolve("city.xlsx"), directory.resolve("city.xlsx"));
        try (SparkProcess spark =
                new SparkProcess(Launcher.SPARK_SUBMIT, directory, "viewfs:/data/city.xlsx", "jdbc:sqlite:world.db")) {
            spark.ends(0, "\"rows\":1");
        }
        try (SparkProcess spark =
                new SparkProcess(Launcher.BIN_SUBMIT, directory, "jdbc:sqlite:world.db", "out.jsonl")) {
            spark.ends(0, "\"rows\":1");
        }
        assertEquals("{\"id\":1,\"name\":\"Oslo\"}\n", Files.readString(directory.resolve("out.jsonl")));
    }

    @Test
    void markingAsReadHasSparksFileSystems() throws Exception {
        runWithoutOutput("--mark-read");
    }

    @Test
    void explainingHasSparksFileSystems() throws Exception {
        runWithoutOutput("--explain");
    }

    private void runWithoutOutput(String option) throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("in")).resolve("monday"), "to be");
        try (SparkProcess spark = new SparkProcess(
                Launcher.SPARK_SUBMIT,
                directory,
                "local",
                List.of(option, "--incremental", "position"),
                WordCount.class,
                "viewfs:/data/in",
                "out")) {
            spark.ends(0, "/position");
        }
        assertEquals(option.equals("--mark-read"), Files.exists(directory.resolve("position")));
        assertFalse(Files.exists(directory.resolve("out")));
    }

    @Test
    void aFailureNamesTheUsersCodeAndLeavesNothing() throws Exception {
        try (SparkProcess spark = troubled("local[2]", "throw")) {
            spark.ends(1, "user-code-failed", "as told", "Troubled$Sum.reduce");
        }
        assertFalse(Files.readString(directory.resolve("json")).contains("org.apache.spark"));
        assertEquals(2, Files.size(directory.resolve("runs")), "each map ran once for its output and both shuffles");
        assertEquals(List.of(), names("out"));
    }

    @Test
    void executorsGetTheCharacterSetAndTheJobsOptionsAndTheDriversZone() throws Exception {
        Files.writeString(directory.resolve("Zürich.txt"), "one line");
        try (SparkProcess spark = new SparkProcess(
                Launcher.BIN_SUBMIT,
                directory,
                "local-cluster[1,1,1024]",
                List.of(
                        "-Dspark.executorEnv.LC_ALL=POSIX",
                        "-Dspark.executorEnv.TZ=Pacific/Chatham",
                        "-Drondo.task-java-options='-Dshop=New York' -Xms8g",
                        "-Drondo.running-maps=1",
                        "--fail-on-warning"),
                Leaning.class,
                "Zürich.txt",
                "out")) {
            spark.ends(0, "SUCCEEDED");
        }
        assertEquals(
                List.of("charset\tUTF-8", "zone\t" + ZoneId.systemDefault().getId(), "shop\tNew York"),
                Files.readAllLines(directory.resolve("out/part-m-00000")));
        String said = Files.readString(directory.resolve("log"));
        for (String part : List.of("-Xms8g has no effect", "Notice: rondo.running-maps has no effect")) {
            assertTrue(said.contains(part), said);
        }
    }

    @Test
    void theReportOfAFailureHasTheTasksLogLines() throws Exception {
        Files.writeString(directory.resolve("in"), "one line");
        for (String master : List.of("local", "local-cluster[1,1,1024]")) {
            List<String> options = List.of("-Dfail=true", "-Dspark.task.maxFailures=1");
            try (SparkProcess spark =
                    new SparkProcess(Launcher.BIN_SUBMIT, directory, master, options, Leaning.class, "in", "out")) {
                spark.ends(1, "\"printed one line\\u000aWARN Look: logged one line\"");
            }
        }
    }

    @Test
    @Tag("smoke")
    void onSpark35ExecutorsHaveEveryFormatAndTheDriverLeavesTheProcessToSpark() throws Exception {
        runAsGuest(Launcher.SPARK_SUBMIT_3_5);
    }

    @Test
    void onSpark4ExecutorsHaveEveryFormatAndTheDriverLeavesTheProcessToSpark() throws Exception {
        runAsGuest(Launcher.SPARK_SUBMIT);
    }

    private void runAsGuest(Launcher launcher) throws Exception {
        Path classes = directory.resolve("classes");
        Files.writeString(Files.createDirectory(directory.resolve("elsewhere")).resolve("label"), "total");
        try (SparkProcess spark = new SparkProcess(
                launcher,
                directory,
                "local-cluster[1,1,1024]",
                List.of(
                        "-Dspark.files=viewfs:/data/elsewhere/label",
                        "-Dspark.executor.defaultJavaOptions=-Xlog:class+load:file=" + classes),
                List.of("--files", "label"),
                Guest.class,
                directory.toString(),
                Coverage.SAMPLES.toString())) {
            spark.ends(0, "SUCCEEDED");
        }
        assertEquals("total\t100\n", Files.readString(directory.resolve("out/part-r-00000")));
        assertTrue(Files.exists(directory.resolve("returned")), "main has returned");
        Coverage.checkResults(directory);
        Coverage.checkClasses(classes);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anOutputThatExecutorsDoNotShareIsRefusedBeforeTheMaps() throws Exception {
        // Each process finds its own working directory there.
        try (SparkProcess spark = new SparkProcess(
                Launcher.SPARK_SUBMIT,
                directory,
                "local-cluster[1,1,1024]",
                List.of(),
                Troubled.class,
                directory.toString(),
                "file:/proc/self/cwd")) {
            spark.ends(2, "output-unusable", "is not shared: Spark's executor 0");
        }
        assertFalse(Files.exists(directory.resolve("runs")));
        assertEquals(List.of(), names("out"));
    }

    @Test
    void aSignalKillsTheJobAndLeavesNothing() throws Exception {
        try (SparkProcess spark = troubled("local[2]", "wait")) {
            spark.interruptAt(directory.resolve("attempts"));
            spark.ends(130, "KILLED");
        }
        assertEquals(List.of(), names("out"));
        // LZ4 removes its native library only at a normal exit.
        assertEquals(
                List.of(),
                names("tmp").stream().filter(name -> !name.startsWith("liblz4")).toList());
    }

    @Test
    void optionsThatSparkCannotFollowAreRefusedBeforeATaskRuns() throws Exception {
        assertRefused("--master takes local[N]", "localhost:7077");
        assertRefused("For cluster mode, use spark-submit", "local", "-Dspark.submit.deployMode=cluster");
        assertRefused("neither --cluster nor --detach", "local", "--detach");
        assertRefused("forbids speculative attempts", "local", "-Dspark.speculation=true", "-Drondo.speculation=false");
        assertFalse(Files.exists(directory.resolve("runs")));
    }

    private void assertRefused(String message, String master, String... options) throws Exception {
        try (SparkProcess spark = new SparkProcess(
                Launcher.BIN_SUBMIT, directory, master, List.of(options), Troubled.class, directory.toString())) {
            spark.ends(2, message);
        }
    }

    private SparkProcess troubled(String master, String trouble) throws Exception {
        Path label = Files.writeString(directory.resolve("a #label"), "total");
        return new SparkProcess(
                Launcher.BIN_SUBMIT,
                directory,
                master,
                List.of("-Dtrouble=" + trouble, LISTING, "--files", label.toString()),
                Troubled.class,
                directory.toString());
    }

    private List<String> names(String child) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(child))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}

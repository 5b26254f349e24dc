package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.cli.SubmitCommand;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.client.Submission;
import io.rondo.dfs.hadoop.FsCommand;
import io.rondo.minicluster.command.MiniClusterCommand;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's commands and their {@code bin/minicluster}, each in its own process, with a home of their own. */
@Tag("full")
class OwnMiniclusterTest {
    @TempDir
    Path directory;

    private final List<Process> clusters = new ArrayList<>();

    /** {@code exit|fill|hang OUTPUT}. */
    public static final class Sick implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String how = args.get(0);
            plan.read(Range.of(1, 1))
                    .mapWithKey((number, none) -> misbehave(how))
                    .write(Text.table(args.get(1)));
        }

        private static long misbehave(String how) {
            List<long[]> hoard = new ArrayList<>();
            while (hoard.size() < Integer.MAX_VALUE) {
                switch (how) {
                    case "exit" -> System.exit(7);
                    case "fill" -> hoard.add(new long[1 << 16]);
                    default -> new Semaphore(0).acquireUninterruptibly();
                }
            }
            return hoard.size();
        }
    }

    private Process start(Class<?> main, String arguments) throws IOException {
        List<String> words = ChildJvm.command("-Xmx256m", main.getName());
        words.addAll(List.of(arguments.split(" ")));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("RONDO_USER_HOME", directory.resolve("home").toString());
        return builder.start();
    }

    private String startCluster(String arguments) throws IOException {
        Process cluster = start(MiniClusterCommand.class, "--metrics-port off " + arguments);
        clusters.add(cluster);
        return cluster.inputReader()
                .lines()
                .filter(line -> line.startsWith("ready "))
                .findFirst()
                .orElseThrow()
                .substring("ready ".length());
    }

    private void assertPrints(int exit, String text, Class<?> main, String arguments) throws Exception {
        Process command = start(main, arguments);
        String printed = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exit, command.waitFor(), printed);
        assertTrue(printed.contains(text), printed);
    }

    @AfterEach
    void stopClusters() throws InterruptedException {
        for (Process cluster : clusters) {
            cluster.destroy();
            cluster.waitFor();
        }
    }

    @Test
    void noTaskEndsTheClusterAndPlainPathsWork() throws Exception {
        String address = startCluster("--data data -D rondo.task-heap=128m");
        Map<String, String> secrets =
                Map.of("rondo.secrets", directory.resolve("data/secrets/client").toString());
        try (Rondo rondo = Rondo.connect(address, secrets)) {
            assertFails("System.exit", rondo.job(Sick.class, "exit", "rondo:/out"));
            assertFails("memory", rondo.job(Sick.class, "fill", "rondo:/out"));
            assertFails("progress", rondo.job(Sick.class, "hang", "rondo:/out").setting("rondo.task-timeout", "1s"));
        }
        Files.writeString(directory.resolve("in"), "a a\n");
        assertPrints(2, "--cluster mini", SubmitCommand.class, "--cluster " + address + " examples wordcount in out");
        assertPrints(0, "", SubmitCommand.class, "--cluster mini -D rondo.reducers=1 examples wordcount in out");
        assertEquals("a\t2\n", Files.readString(directory.resolve("out/part-r-00000")));
        assertPrints(0, "", FsCommand.class, "-put in");
    }

    private static void assertFails(String cause, Submission job) {
        String message =
                assertThrows(JobFailed.class, () -> job.submit().await()).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void commandsFindTheOnlyLivingClusterWhichKeepsItsPort() throws Exception {
        Class<?> jobs = Class.forName("io.rondo.cli.JobsCommand");
        String first = startCluster("--threads");
        String second = startCluster("--data data");
        assertPrints(3, "--cluster " + second, jobs, "list");
        clusters.get(1).destroyForcibly().waitFor();
        assertPrints(0, "No jobs", jobs, "list");
        stopClusters();
        assertPrints(3, "No minicluster", jobs, "--cluster mini list");
        assertEquals(first, startCluster("--threads"));
    }

    @Test
    void theClusterAndItsHomeDirectoryAreUsedOnlyWhereTheyAreMeant() throws Exception {
        startCluster("--threads");
        Files.writeString(directory.resolve("in"), "a\n");
        Files.writeString(
                directory.resolve("site.xml"),
                "<configuration><property><name>rondo.cluster</name><value>127.0.0.1:1</value></property></configuration>");

        assertPrints(3, "Name the cluster", FsCommand.class, "-conf site.xml -moveFromLocal in /");
        assertPrints(
                3,
                "Name the cluster with --cluster host:port, or set rondo.cluster. For your running minicluster, give --cluster mini.",
                Class.forName("io.rondo.cli.CheckCommand"),
                "--json");
        assertPrints(0, "", Class.forName("io.rondo.cli.CheckCommand"), "--cluster mini");
        assertPrints(0, "", FsCommand.class, "-mkdir /user");
        assertPrints(0, "", FsCommand.class, "-put in");
    }

    @Test
    void clustersWithoutADirectoryKeepTheirFilesInTheHome() throws Exception {
        String first = startCluster("--threads");
        String second = startCluster("--threads");
        assertPrints(0, "", FsCommand.class, "--cluster " + first + " -mkdir /kept");
        assertPrints(1, "", FsCommand.class, "--cluster " + second + " -ls /kept");
        stopClusters();
        startCluster("--threads");
        assertPrints(0, "/kept", FsCommand.class, "-ls /");
    }

    @Test
    void aClusterWithoutADirectoryFreesTheOutputsOfItsJobsWhenItStops() throws Exception {
        startCluster("-D rondo.task-heap=128m");
        assertPrints(0, "", SubmitCommand.class, "--cluster mini --detach examples pi 2 100000000000 results/out");
        Conditions.until(
                "the output is reserved", () -> Files.exists(directory.resolve("results/.out.rondo-reserved")));
        stopClusters();
        assertEquals(List.of(), List.of(directory.resolve("results").toFile().list()));
    }
}

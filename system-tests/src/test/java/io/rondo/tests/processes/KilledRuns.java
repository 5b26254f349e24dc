package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.Rondo;
import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.faults.ClassPaths;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * For tests that kill processes without a cluster with {@code kill -9} while they write two directories and a table, and
 * run their jobs again. {@code -Drondo.kills=N} sets the number of kills at random moments.
 */
abstract class KilledRuns {
    static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    static final int KILLS = Integer.getInteger("rondo.kills", 2);
    static final int MAX_DELAY_NANOS = 10_000_000;

    static Postgres server;
    /** Has no password, which the job fetches. */
    static String url;

    @TempDir
    Path directory;

    Rondo rondo;
    Process doomed;
    private List<String> classOptions = List.of();

    private final Map<String, String> environment = new HashMap<>();

    @BeforeAll
    static void startServer() throws Exception {
        server = new Postgres();
        server.kill();
        server.start(40);
        url = server.address() + "?sslmode=disable&user=etl";
    }

    @AfterAll
    static void stopServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void startEngine() {
        rondo = DoomedRuns.engine(directory.toString());
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        kill();
        rondo.close();
        assertEquals(List.of(), hidden(directory));
        assertEquals(List.of(), Postgres.leftovers(server.url()));
    }

    void archiveClasses(String name) throws Exception {
        if (SharedClassArchive.exists()) {
            return;
        }
        String jars = ClassPaths.ofJars(directory);
        Path archive = directory.resolve("classes.jsa");
        classOptions = List.of("-cp", jars, "-XX:ArchiveClassesAtExit=" + archive);
        start(List.of(table(name) + ":0")).transferTo(Writer.nullWriter());
        assertEquals(0, doomed.waitFor());
        classOptions = List.of("-cp", jars, "-XX:SharedArchiveFile=" + archive);
    }

    interface BucketTrial {
        void run(ObjectServer objects, String bucket) throws Exception;
    }

    void withBucket(BucketTrial trial) throws Exception {
        withBucket(ObjectServer.Kind.SEAWEEDFS, trial);
    }

    void withBucket(ObjectServer.Kind kind, BucketTrial trial) throws Exception {
        try (ObjectServer objects = new ObjectServer(kind)) {
            String bucket = objects.newBucket();
            environment.putAll(objects.environment());
            System.setProperty(DoomedRuns.BUCKET, "s3://" + bucket);
            Endpoint.Restore settings = objects.useInThisJvm();
            try (settings) {
                trial.run(objects, bucket);
            }
            assertEquals(List.of(), objects.pendingUploads(bucket));
        } finally {
            System.clearProperty(DoomedRuns.BUCKET);
        }
    }

    static void setHeartbeat(ObjectServer objects, String bucket, String name, long millis) {
        for (String key : objects.keys(bucket)) {
            if (key.startsWith(name + "/") && key.endsWith("/alive")) {
                objects.put(bucket, key, objects.text(bucket, key).replaceFirst(" .*", " " + millis));
            }
        }
    }

    /** For {@code bin/submit}, with a job whose class is on the class path. */
    Path emptyJar() throws IOException {
        Path jar = directory.resolve("job.jar");
        if (!Files.exists(jar)) {
            new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        }
        return jar;
    }

    static String table(String name) {
        Postgres.sql(server.url(), "CREATE TABLE " + name + " (id bigint)");
        return name;
    }

    JobResult run(String name) throws JobFailed, InterruptedException {
        return DoomedRuns.run(rondo, directory.toString(), url, name);
    }

    String end(Rondo engine, String name) throws InterruptedException {
        try {
            DoomedRuns.run(engine, directory.toString(), url, name);
            return "succeeded";
        } catch (JobFailed e) {
            return e.code();
        }
    }

    String recover(String name) throws Exception {
        return Commands.run(0, "recover " + directory.resolve(name).resolve("two/b"))
                .at("/runs/0/state")
                .asText();
    }

    BufferedReader start(List<String> jobs) throws IOException {
        return start(
                DoomedRuns.class,
                Stream.concat(Stream.of(directory.toString(), url), jobs.stream())
                        .toList());
    }

    BufferedReader start(Class<?> main, List<String> arguments) throws IOException {
        List<String> command = ChildJvm.command(classOptions.toArray(String[]::new));
        command.add("-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")));
        command.add("-XX:-UsePerfData");
        command.add("-D" + DoomedRuns.BUCKET + "=" + System.getProperty(DoomedRuns.BUCKET, ""));

        command.add(main.getName());
        command.addAll(arguments);
        ProcessBuilder process = new ProcessBuilder(command)
                .redirectError(directory.resolve("log").toFile());
        process.environment().putAll(environment);
        doomed = process.start();
        return doomed.inputReader(StandardCharsets.UTF_8);
    }

    void startUntilReached(List<String> jobs) throws IOException {
        BufferedReader lines = start(jobs);
        for (int i = 0; i < jobs.size(); i++) {
            assertEquals(DoomedRuns.REACHED, lines.readLine(), Files.readString(directory.resolve("log")));
        }
    }

    void kill() throws InterruptedException {
        if (doomed != null) {
            doomed.destroyForcibly().waitFor();
        }
    }

    static List<Path> hidden(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root, 3)) {
            return files.filter(file -> file.getFileName().toString().matches("\\..*\\.rondo-(?!ids$).*"))
                    .toList();
        }
    }

    static void assertRowsOnce(String name) {
        assertEquals(
                List.of(DoomedRuns.ROWS + " " + DoomedRuns.ROWS),
                Postgres.sql(server.url(), "SELECT count(*) || ' ' || count(DISTINCT id) FROM " + name),
                name + ", seed " + SEED);
    }

    void assertOnce(String name) throws Exception {
        String which = name + ", seed " + SEED;
        assertRowsOnce(name);
        if (name.contains("lake")) {
            long rows = DoomedRuns.ROWS;
            assertEquals(
                    List.of(rows, rows),
                    DoomedRuns.lake(directory.toString(), url, name).rows(true),
                    which);
        }
        if (name.contains("file") && !name.contains("bucket")) {
            assertEquals(
                    DoomedRuns.ROWS,
                    Files.readAllLines(directory.resolve(name).resolve("one/c.txt"))
                            .size(),
                    which);
        }
        if (!name.startsWith("table")) {
            Path a = directory.resolve(name).resolve("one/a b");
            Path b = directory.resolve(name).resolve("two/b");
            assertEquals(
                    DoomedRuns.ROWS,
                    Files.readAllLines(a.resolve("part-m-00000")).size(),
                    which);
            assertEquals(Files.readString(a.resolve("_SUCCESS")), Files.readString(b.resolve("_SUCCESS")), which);
            assertEquals(List.of(), hidden(directory.resolve(name)), which);
        }
    }
}

package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.disk.Disk;
import io.rondo.base.fault.FaultPoint;
import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.Rondo;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.fault.KillTally;
import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.faults.ClassPaths;
import io.rondo.tests.faults.FaultsPage;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills processes without a cluster with {@code kill -9} while they write two directories and a table, and runs their
 * jobs again. {@code -Drondo.kills=N} sets the number of kills at random moments.
 */
@Tag("process")
class KilledRunsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int KILLS = Integer.getInteger("rondo.kills", 2);
    private static final int KILLS_WORTH_AN_ARCHIVE = 10;
    private static final int MAX_DELAY_NANOS = 10_000_000;
    /** A step of an Iceberg table has many requests. */
    private static final int MAX_LAKE_DELAY_NANOS = 150_000_000;

    private static Postgres server;
    /** Has no password, which the job fetches. */
    private static String url;

    @TempDir
    Path directory;

    private Rondo rondo;
    private Process doomed;
    private List<String> classOptions = List.of("-cp", System.getProperty("java.class.path"));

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

    @Test
    void afterAKillAtEachStepTheNextRunLeavesEachOutputOnce() throws Exception {
        List<String> jobs = new ArrayList<>();
        for (FaultPoint point : FaultPoint.values()) {
            if (DoomedRuns.isOfJob(point) && !point.name().matches("ATTEMPT_[BD].*|SINK_.*ING")) {
                jobs.add("at_" + point + ":" + point);
            }
        }
        jobs.addAll(List.of(
                "overwrite_undone:SINK_PREPARED",
                "overwrite_finished:OUTPUT_PUBLISHING",
                "table_undone:SINK_PREPARED",
                "table_finished:RUN_DECIDED",
                "command_undone:RUN_DECIDING",
                "command_finished:RUN_DECIDED"));
        for (String job : jobs) {
            String name = table(job.split(":", 2)[0]);
            if (name.startsWith("overwrite")) {
                run(name);
                Postgres.sql(server.url(), "TRUNCATE " + name);
            }
        }
        startUntilReached(jobs);

        assertEquals(
                "output-reserved",
                assertThrows(JobFailed.class, () -> run("at_RUN_DECIDING")).code());
        assertEquals("RUNNING", recover("command_finished"));
        kill();
        assertEquals("FINISHED", recover("command_finished"));
        assertOnce("command_finished");
        assertEquals("UNDONE", recover("command_undone"));
        assertFalse(Files.exists(directory.resolve("command_undone/two/b")));
        assertEquals(List.of(), hidden(directory.resolve("command_undone")));

        startUntilReached(List.of( // these die again, in the recovery
                "at_RUN_DECIDING:RUN_DECIDED",
                "at_SINK_PREPARED:SINK_CLEANED",
                "at_RUN_DECIDED:OUTPUT_PUBLISHED",
                "table_finished:SINK_PUBLISHED",
                "overwrite_finished:OUTPUT_CLEANED"));
        kill();
        for (String job : jobs) {
            String name = job.split(":", 2)[0];
            if (!name.equals("command_finished")) {
                assertEquals(DoomedRuns.ROWS, run(name).counter("test", "rows"), name);
                assertOnce(name);
            }
        }
    }

    @Test
    void afterAKillAtEachStepOfAnIncrementalRunEachRowIsThereOnce() throws Exception {
        List<String> jobs = new ArrayList<>();
        for (String step : stepsOfIncrementalRun("new_rehearsal")) {
            jobs.add(withPosition("new_" + jobs.size()) + ":" + step);
        }
        String held = withPosition("new_held");
        startUntilReached(
                Stream.concat(jobs.stream(), Stream.of(held + ":RUN_DECIDED")).toList());
        String reset = "position reset " + directory.resolve(held).resolve("position");
        assertEquals("output-reserved", end(rondo, held));
        assertEquals(
                "output-reserved", Commands.run(2, reset).at("/failure/code").asText());
        kill();
        assertEquals(
                "output-reserved", Commands.run(2, reset).at("/failure/code").asText());
        assertTrue(run(held).nothingNew());
        assertNewRowsOnce(held, 2);
        for (int i = 0; i < jobs.size(); i++) {
            String name = jobs.get(i).split(":", 2)[0];
            String show = "position show " + directory.resolve(name).resolve("position");
            assertTrue(Commands.run(0, show).at("/exists").asBoolean(), jobs.get(i));
            rerun(name, i % 2 == 0);
        }
    }

    @Test
    @Tag("faults")
    @EnabledIfSystemProperty(named = "rondo.kills", matches = ".+")
    void afterAKillAtEachStepAPositionInABucketLeavesEachRowOnce() throws Exception {
        withBucket((objects, bucket) -> {
            List<String> jobs = new ArrayList<>();
            for (String step : stepsOfIncrementalRun("new_bucket")) {
                jobs.add(withPosition("new_bucket_" + jobs.size()) + ":" + step);
            }
            startUntilReached(jobs);
            kill();
            for (int i = 0; i < jobs.size(); i++) {
                String name = jobs.get(i).split(":", 2)[0];
                setHeartbeat(objects, bucket, name, 0);
                rerun(name, i % 2 == 0);
                assertEquals(
                        2,
                        objects.keys(bucket).stream()
                                .filter(key -> key.startsWith(name + "/"))
                                .count(),
                        jobs.get(i));
            }
        });
    }

    /** Each time that a run which replaces a position reaches a point of its commit. */
    private List<String> stepsOfIncrementalRun(String name) throws Exception {
        withPosition(name);
        List<FaultPoint> points = new CopyOnWriteArrayList<>();
        try (Rondo counted = Faults.under(points::add, () -> DoomedRuns.engine(directory.toString()))) {
            DoomedRuns.run(counted, directory.toString(), url, name);
        }
        Map<FaultPoint, Integer> times = new HashMap<>();
        return points.stream()
                .filter(point -> point.name().matches("RUN_.*|OUTPUT_.*|SINK_(PREPARED|PUBLISHED)"))
                .map(point -> point + "#" + times.merge(point, 1, Integer::sum))
                .toList();
    }

    /** Runs an incremental job on one file, and adds a second. */
    private String withPosition(String name) throws Exception {
        addFile(table(name), 1);
        run(name);
        addFile(name, 2);
        return name;
    }

    private void addFile(String name, int number) throws IOException {
        Path in = Files.createDirectories(directory.resolve(name).resolve("in"));
        Files.writeString(in.resolve("file-" + number), number + "\n");
    }

    private void rerun(String name, boolean withMore) throws Exception {
        if (withMore) {
            addFile(name, 3);
        }
        run(name);
        assertNewRowsOnce(name, withMore ? 3 : 2);
        assertTrue(run(name).nothingNew(), name);
    }

    private void assertNewRowsOnce(String name, int rows) throws IOException {
        List<String> ids =
                IntStream.rangeClosed(1, rows).mapToObj(String::valueOf).toList();
        assertEquals(ids, Postgres.sql(server.url(), "SELECT id FROM " + name + " ORDER BY id"), name);
        List<String> lines = new ArrayList<>();
        try (DirectoryStream<Path> parts =
                Files.newDirectoryStream(directory.resolve(name).resolve("out"), "part-*")) {
            for (Path part : parts) {
                lines.addAll(Files.readAllLines(part));
            }
        }
        assertEquals(
                ids,
                lines.stream().map(line -> line.replaceAll("\\D", "")).sorted().toList(),
                name);
        assertEquals(List.of(), hidden(directory.resolve(name)), name);
    }

    @Test
    void afterAKillAtARandomMomentTheNextRunLeavesEachOutputOnce() throws Exception {
        AtomicInteger points = new AtomicInteger();
        try (Rondo counted = Faults.under(
                point -> points.addAndGet(DoomedRuns.isOfJob(point) ? 1 : 0),
                () -> DoomedRuns.engine(directory.toString()))) {
            DoomedRuns.run(counted, directory.toString(), url, table("rehearsal"));
        }
        if (KILLS >= KILLS_WORTH_AN_ARCHIVE) {
            archiveClasses("archived");
        }
        Random random = new Random(SEED);
        KillTally tally = new KillTally();
        for (int i = 0; i < KILLS; i++) {
            String name = table("random_" + i);
            startUntilReached(List.of(name + ":" + random.nextInt(points.get() - 1)));
            LockSupport.parkNanos(random.nextInt(MAX_DELAY_NANOS));
            kill();
            String expected = tally.count(directory.resolve(name).resolve("one/a b"));
            assertEquals(expected, end(rondo, name), name + ", seed " + SEED);
            assertOnce(name);
        }
        FaultsPage.publish("run-kills", KILLS + " kills", KILLS + " passed: " + tally, """
                # A job without a cluster, killed and run again

                The job writes two directories and a PostgreSQL table. Its process gets `kill -9` up to 10 ms after a random
                fault point. After the next run each output must be there once, with no hidden file, staging table or
                prepared transaction left behind.

                Of %d killed runs: %s.""".formatted(KILLS, tally));
    }

    private void archiveClasses(String name) throws Exception {
        String jars = ClassPaths.ofJars(directory);
        Path archive = directory.resolve("classes.jsa");
        classOptions = List.of("-cp", jars, "-XX:ArchiveClassesAtExit=" + archive);
        start(List.of(table(name) + ":0")).transferTo(Writer.nullWriter());
        assertEquals(0, doomed.waitFor());
        classOptions = List.of("-cp", jars, "-XX:SharedArchiveFile=" + archive);
    }

    @Test
    void aCommandThatIsKilledAfterPrintingItsResultDoesNotAppendAgain() throws Exception {
        String name = table("table_printed");
        String arguments = submission(directory.toString(), name);
        BufferedReader lines = start(DoomedRuns.Submit.class, List.of(("--json " + arguments).split(" ")));
        String result = lines.readLine();
        assertTrue(String.valueOf(result).contains("SUCCEEDED"), result + Files.readString(directory.resolve("log")));
        assertEquals(DoomedRuns.REACHED, lines.readLine());
        kill();
        Commands.run(0, "submit " + arguments);
        assertOnce(name);
    }

    /** The arguments of {@code bin/submit}. The job's class is on the class path, so its jar is empty. */
    private String submission(String root, String name) throws IOException {
        Path jar = directory.resolve("job.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        return String.join(
                " ",
                "-Drondo.run-directory=" + root + "/runs",
                jar.toString(),
                DoomedRuns.Job.class.getName(),
                root,
                url,
                name);
    }

    @Test
    void runsOnHdfsAreRecoveredOnceTheirHeartbeatsAreOld(@TempDir File data) throws Exception {
        try (MiniDFSCluster hdfs = new MiniDFSCluster.Builder(new Configuration(), data).build()) {
            String root = hdfs.getURI().toString();
            FileSystem files = hdfs.getFileSystem();
            BufferedReader lines = start(
                    DoomedRuns.class,
                    List.of(
                            root,
                            url,
                            table("hdfs_undone") + ":RUN_DECIDING",
                            table("hdfs_finished") + ":OUTPUT_PUBLISHED"));
            assertEquals(
                    List.of(DoomedRuns.REACHED, DoomedRuns.REACHED),
                    lines.lines().limit(2).toList());
            kill();
            for (FileStatus beat : glob(files, "/*/one/.*/alive-*")) {
                files.rename(beat.getPath(), beat.getPath().suffix("0")); // in the future, however slow this test is
            }
            JobFailed early = assertThrows(JobFailed.class, () -> DoomedRuns.run(rondo, root, url, "hdfs_undone"));
            assertEquals("output-reserved", early.code());
            for (FileStatus beat : glob(files, "/*/one/.*/alive-*")) {
                files.rename(beat.getPath(), beat.getPath().getParent().suffix("/alive-0"));
            }

            DoomedRuns.run(rondo, root, url, "hdfs_undone");
            DoomedRuns.run(rondo, root, url, "hdfs_finished");
            Commands.run(0, "submit " + submission(root, table("hdfs_command")));

            for (String name : List.of("hdfs_undone", "hdfs_finished", "hdfs_command")) {
                assertRowsOnce(name);
                assertEquals(2, glob(files, "/" + name + "/*/*").length, "nothing is beside the outputs of " + name);
                assertEquals(2, glob(files, "/" + name + "/*/*/part-m-00000").length, name);
            }
        }
    }

    /** The children share a temporary directory, like processes of one machine. This JVM stands for another machine. */
    @Test
    void runsThatAlsoWriteToABucketAreRecoveredHereAtOnceAndElsewhereLater() throws Exception {
        withBucket((objects, bucket) -> {
            List<String> jobs = List.of(
                    table("bucket_undone") + ":RUN_DECIDING",
                    table("bucket_finished") + ":OUTPUT_PUBLISHED",
                    table("bucket_elsewhere") + ":RUN_DECIDED");
            startUntilReached(jobs);
            kill();
            setHeartbeat(objects, bucket, "bucket_elsewhere", System.currentTimeMillis() * 2);
            // The run has local outputs too, so its record is followed only by a command that names it.
            var refusal = Commands.run(2, "recover s3://" + bucket + "/bucket_elsewhere/c")
                    .get("failure");
            assertEquals("output-reserved", refusal.get("code").asText());
            String elsewhere = refusal.get("message").asText().replaceFirst(".* bin/rondo (recover \\S+) .*", "$1");
            assertEquals(
                    "RUNNING", Commands.run(0, elsewhere).at("/runs/0/state").asText());
            setHeartbeat(objects, bucket, "bucket_elsewhere", 0);
            assertEquals(DoomedRuns.ROWS, run("bucket_elsewhere").counter("test", "rows"));

            runInChild(List.of("bucket_undone", "bucket_finished"));
            for (String job : jobs) {
                assertOnce(objects, bucket, job.split(":", 2)[0]);
            }
        });
    }

    @Test
    @Tag("faults")
    @EnabledIfSystemProperty(named = "rondo.kills", matches = ".+")
    void afterAKillAtARandomMomentTheNextRunLeavesABucketsOutputOnce() throws Exception {
        withBucket((objects, bucket) -> killAtRandom(objects, bucket, "bucket_random_", MAX_DELAY_NANOS));
    }

    @Test
    void runsThatAlsoWriteIcebergTablesAreRecoveredByTheNextRunOrTheCommand() throws Exception {
        List<String> jobs = List.of(
                table("lake_undone") + ":RUN_DECIDING",
                table("lake_finished") + ":SINK_PUBLISHED",
                table("lake_command") + ":RUN_DECIDED");
        startUntilReached(jobs);
        kill();
        assertEquals("FINISHED", recover("lake_command"));
        run("lake_undone");
        run("lake_finished");
        for (String job : jobs) {
            assertOnce(job.split(":", 2)[0]);
        }
    }

    @Test
    @Tag("faults")
    @EnabledIfSystemProperty(named = "rondo.kills", matches = ".+")
    void afterAKillAtARandomMomentTheNextRunLeavesABucketAndIcebergTablesOnce() throws Exception {
        withBucket(ObjectServer.Kind.MINIO, (objects, bucket) -> {
            archiveClasses("bucket_lake_archived");
            int undone = killAtRandom(objects, bucket, "bucket_lake_", MAX_LAKE_DELAY_NANOS);
            String result = undone + " before the decision, " + (KILLS - undone) + " after it";
            FaultsPage.publish(
                    "lake-kills", KILLS + " kills", KILLS + " passed: " + result, """
                    # A job with a bucket, Iceberg and a database, killed and run again

                    The job writes a directory in a bucket, two Iceberg tables there, two local directories and a PostgreSQL
                    table. Its process gets `kill -9` up to 150 ms after a random fault point. After the next run each output
                    must be there once, with no pending upload, unnamed data file or manifest, table property, staging table
                    or prepared transaction left behind.

                    Of %d kills: %s.""".formatted(KILLS, result));
        });
    }

    /** Returns the number of runs that had not decided. */
    private int killAtRandom(ObjectServer objects, String bucket, String prefix, int maxDelayNanos) throws Exception {
        AtomicInteger points = new AtomicInteger();
        try (Rondo counted = Faults.under(
                point -> points.addAndGet(DoomedRuns.isOfJob(point) ? 1 : 0),
                () -> DoomedRuns.engine(directory.toString()))) {
            DoomedRuns.run(counted, directory.toString(), url, table(prefix + "rehearsal"));
        }
        Random random = new Random(SEED);
        int undecided = 0;
        for (int i = 0; i < KILLS; i++) {
            String name = table(prefix + i);
            startUntilReached(List.of(name + ":" + random.nextInt(points.get() - 1)));
            LockSupport.parkNanos(random.nextInt(maxDelayNanos));
            kill();
            Pattern decided = Pattern.compile(name + "/.*/(decision|_SUCCESS)");
            undecided += objects.keys(bucket).stream().anyMatch(decided.asMatchPredicate()) ? 0 : 1;
            setHeartbeat(objects, bucket, name, 0);
            assertTrue(end(rondo, name).matches("succeeded|output-exists"), name + ", seed " + SEED);
            assertOnce(objects, bucket, name);
        }
        return undecided;
    }

    private interface BucketTrial {
        void run(ObjectServer objects, String bucket) throws Exception;
    }

    private void withBucket(BucketTrial trial) throws Exception {
        withBucket(ObjectServer.Kind.SEAWEEDFS, trial);
    }

    private void withBucket(ObjectServer.Kind kind, BucketTrial trial) throws Exception {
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

    private static void setHeartbeat(ObjectServer objects, String bucket, String name, long millis) {
        for (String key : objects.keys(bucket)) {
            if (key.startsWith(name + "/") && key.endsWith("/alive")) {
                objects.put(bucket, key, objects.text(bucket, key).replaceFirst(" .*", " " + millis));
            }
        }
    }

    private void runInChild(List<String> names) throws IOException {
        try (BufferedReader lines =
                start(names.stream().map(name -> name + ":1000").toList())) {
            for (String name : names) {
                assertEquals("ended", lines.readLine(), name);
            }
        }
    }

    private void assertOnce(ObjectServer objects, String bucket, String name) throws Exception {
        List<String> keys = objects.keys(bucket).stream()
                .filter(key -> key.startsWith(name + "/"))
                .toList();
        assertEquals(2, keys.size(), keys + ", seed " + SEED);
        assertEquals(name + "/c/_SUCCESS", keys.get(0));
        assertEquals(DoomedRuns.ROWS, objects.text(bucket, keys.get(1)).lines().count());
        assertOnce(name);
    }

    private static FileStatus[] glob(FileSystem files, String pattern) throws IOException {
        return files.globStatus(new org.apache.hadoop.fs.Path(pattern));
    }

    @Test
    void ofTwoRunsAtOnceOneWinsAndTheOtherIsTold() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (Rondo other = DoomedRuns.engine(directory.toString())) {
            for (int i = 0; i < 3; i++) {
                String name = table("twice_" + i);
                List<String> ends = new ArrayList<>();
                for (Future<String> end :
                        threads.invokeAll(List.<Callable<String>>of(() -> end(rondo, name), () -> end(other, name)))) {
                    ends.add(end.get());
                }
                ends.sort(null);
                assertTrue(String.join(" ", ends).matches("output-(reserved|exists) succeeded"), ends.toString());
                assertOnce(name);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** A file system whose locks do not reach other machines looks like one on which the lock is gone. */
    @Test
    void aRunThatWasTakenForDeadCannotCommit() throws Exception {
        String name = table("paused");
        List<String> ends = new ArrayList<>();
        try (Rondo paused = Faults.under(
                point -> {
                    if (point == FaultPoint.RUN_DECIDING) {
                        ends.add(takeOver(name));
                    }
                },
                () -> DoomedRuns.engine(directory.toString()))) {
            assertEquals("run-taken-over", end(paused, name));
        }
        assertEquals(List.of("ended"), ends);
        assertOnce(name);
    }

    private String takeOver(String name) {
        try {
            for (Path entry : hidden(directory)) {
                Disk.deleteTree(entry.resolve("lock"));
            }
            try (BufferedReader lines = start(List.of(name + ":1000"))) {
                return lines.readLine();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String table(String name) {
        Postgres.sql(server.url(), "CREATE TABLE " + name + " (id bigint)");
        return name;
    }

    private JobResult run(String name) throws JobFailed, InterruptedException {
        return DoomedRuns.run(rondo, directory.toString(), url, name);
    }

    private String end(Rondo engine, String name) throws InterruptedException {
        try {
            DoomedRuns.run(engine, directory.toString(), url, name);
            return "succeeded";
        } catch (JobFailed e) {
            return e.code();
        }
    }

    private String recover(String name) throws Exception {
        return Commands.run(0, "recover " + directory.resolve(name).resolve("two/b"))
                .at("/runs/0/state")
                .asText();
    }

    private BufferedReader start(List<String> jobs) throws IOException {
        return start(
                DoomedRuns.class,
                Stream.concat(Stream.of(directory.toString(), url), jobs.stream())
                        .toList());
    }

    private BufferedReader start(Class<?> main, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
                "-XX:-UsePerfData"));
        command.add("-D" + DoomedRuns.BUCKET + "=" + System.getProperty(DoomedRuns.BUCKET, ""));
        command.addAll(classOptions);
        command.add(main.getName());
        command.addAll(arguments);
        ProcessBuilder process = new ProcessBuilder(command)
                .redirectError(directory.resolve("log").toFile());
        process.environment().putAll(environment);
        doomed = process.start();
        return doomed.inputReader(StandardCharsets.UTF_8);
    }

    private void startUntilReached(List<String> jobs) throws IOException {
        BufferedReader lines = start(jobs);
        for (int i = 0; i < jobs.size(); i++) {
            assertEquals(DoomedRuns.REACHED, lines.readLine(), Files.readString(directory.resolve("log")));
        }
    }

    private void kill() throws InterruptedException {
        if (doomed != null) {
            doomed.destroyForcibly().waitFor();
        }
    }

    private static List<Path> hidden(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root, 3)) {
            return files.filter(file -> file.getFileName().toString().matches("\\..*\\.rondo-.*"))
                    .toList();
        }
    }

    private static void assertRowsOnce(String name) {
        assertEquals(
                List.of(DoomedRuns.ROWS + " " + DoomedRuns.ROWS),
                Postgres.sql(server.url(), "SELECT count(*) || ' ' || count(DISTINCT id) FROM " + name),
                name + ", seed " + SEED);
    }

    private void assertOnce(String name) throws Exception {
        String which = name + ", seed " + SEED;
        assertRowsOnce(name);
        if (name.contains("lake")) {
            long rows = DoomedRuns.ROWS;
            assertEquals(
                    List.of(rows, rows),
                    DoomedRuns.lake(directory.toString(), url, name).rows(true),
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

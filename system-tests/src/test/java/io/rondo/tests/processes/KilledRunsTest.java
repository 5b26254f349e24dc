package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.disk.Disk;
import io.rondo.base.fault.FaultPoint;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.fault.KillTally;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.faults.FaultsPage;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directories are on a disk or on HDFS. */
@Tag("full")
@Tag("own-jvm")
class KilledRunsTest extends KilledRuns {
    private static final int KILLS_WORTH_AN_ARCHIVE = 10;

    @Test
    @Tag("smoke")
    void afterAKillAtEachStepTheNextRunLeavesEachOutputOnce() throws Exception {
        List<String> jobs = new ArrayList<>();
        for (FaultPoint point : FaultPoint.values()) {
            if (DoomedRuns.isOfJob(point) && !point.name().matches("ATTEMPT_[BD].*|SINK_.*ING")) {
                jobs.add("at_" + point + ":" + point);
            }
            if (point.name().startsWith("OUTPUT_")) {
                jobs.add("file_" + point + ":" + point);
            }
        }
        jobs.addAll(List.of(
                "overwrite_undone:SINK_PREPARED",
                "overwrite_finished:OUTPUT_PUBLISHING",
                "overwrite_file:OUTPUT_PUBLISHING",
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
        FaultsPage.publish("run-kills", KILLS + " kills", KILLS + " passed", """
                # A job without a cluster, killed and run again

                The job writes two directories and a PostgreSQL table. Its process gets `kill -9` up to 10 ms after a random
                fault point. After the next run each output must be there once, with no hidden file, staging table or
                prepared transaction left behind.

                Of %d killed runs: %s.""".formatted(KILLS, tally));
    }

    @Test
    void aCommandThatIsKilledAfterPrintingItsResultDoesNotAppendAgain() throws Exception {
        String name = table("table_printed");
        String arguments = submission(directory.toString(), name);
        BufferedReader lines = start(DoomedRuns.Submit.class, List.of(("RUN_ENDING --json " + arguments).split(" ")));
        String result = lines.readLine();
        assertTrue(String.valueOf(result).contains("SUCCEEDED"), result + Files.readString(directory.resolve("log")));
        assertEquals(DoomedRuns.REACHED, lines.readLine());
        kill();
        Commands.run(0, "submit " + arguments);
        assertOnce(name);
    }

    @Test
    void anAppendFromPostgresIsRefusedAfterACommittedTryUntilThatIsRecovered() throws Exception {
        String name = table("table_copied");
        Postgres.sql(
                server.url(),
                "INSERT INTO " + table(name + "_source") + " SELECT generate_series(0, " + (DoomedRuns.ROWS - 1) + ")");
        startUntilReached(List.of(name + ":RUN_DECIDED"));
        kill();
        assertThrows(JobFailed.class, () -> run(name));
        String refusal = assertThrows(JobFailed.class, () -> run(name)).getMessage();
        assertRowsOnce(name);
        String place = refusal.replaceFirst("(?s).*run bin/rondo recover '?(.*?)'?\\.$", "$1");
        Commands.run(0, List.of("recover", place));
        run(name);
    }

    /** The arguments of {@code bin/submit}. */
    private String submission(String root, String name) throws IOException {
        return String.join(
                " ",
                "-Drondo.run-directory=" + root + "/runs",
                emptyJar().toString(),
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
                            table("hdfs_finished") + ":OUTPUT_PUBLISHED",
                            table("hdfs_file") + ":OUTPUT_PUBLISHED"));
            assertEquals(
                    Collections.nCopies(3, DoomedRuns.REACHED),
                    lines.lines().limit(3).toList());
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
            DoomedRuns.run(rondo, root, url, "hdfs_file");
            assertRowsOnce("hdfs_file");
            assertEquals(3, glob(files, "/hdfs_file/*/*").length);
            assertEquals(
                    glob(files, "/hdfs_file/two/b/part-m-00000")[0].getLen(),
                    glob(files, "/hdfs_file/one/c.txt")[0].getLen());
            Commands.run(0, "submit " + submission(root, table("hdfs_command")));

            for (String name : List.of("hdfs_undone", "hdfs_finished", "hdfs_command")) {
                assertRowsOnce(name);
                assertEquals(2, glob(files, "/" + name + "/*/*").length, "nothing is beside the outputs of " + name);
                assertEquals(2, glob(files, "/" + name + "/*/*/part-m-00000").length, name);
            }
        }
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

    @Test
    void aRunThatLosesItsRecordWhileItPublishesEndsWithAnUnknownOutcome() throws Exception {
        String name = table("robbed");
        try (Rondo paused = Faults.under(
                point -> {
                    if (point == FaultPoint.RUN_DECIDED) {
                        assertDoesNotThrow(() -> {
                            for (Path entry : hidden(directory)) {
                                Disk.deleteTree(entry);
                            }
                        });
                    }
                },
                () -> DoomedRuns.engine(directory.toString()))) {
            assertEquals("outcome-unknown", end(paused, name));
        }
        assertRowsOnce(name);
    }

    @Test
    void sigtermEndsACommandWhosePublicationNeverReturns() throws Exception {
        String name = table("table_stuck");
        String arguments = submission(directory.toString(), name);
        assertEquals(
                DoomedRuns.REACHED,
                start(DoomedRuns.Submit.class, List.of(("SINK_PUBLISHING " + arguments).split(" ")))
                        .readLine());
        doomed.destroy();
        assertEquals(130, doomed.waitFor());
        Commands.run(0, "submit " + arguments);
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
}

package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.PathStatus;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogBatch;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.logs.TaskLogs;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The logs of attempts in a minicluster's threads, and in its store. */
@Timeout(120)
@Tag("slow")
class TaskLogsTest {
    private static final String LOGS = "/.rondo/history/logs";
    private static MiniCluster cluster;

    @BeforeAll
    static void start() {
        cluster = start(Map.of("rondo.slots", "3", "rondo.max-attempts", "1", "rondo.speculation", "false"));
    }

    private static MiniCluster start(Map<String, String> settings) {
        return MiniCluster.start(MiniClusterSettings.small().with(Settings.of(settings)));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static JobStatus run(MiniCluster on, String deed, int tasks) {
        return on.outcome(TestJob.of(PrintingJob.class, deed, tasks, "rondo:/" + UUID.randomUUID(), "-"));
    }

    private static AttemptId map(JobStatus job, int task) {
        return new AttemptId(job.job(), StageKind.MAP.stage(), task, 0);
    }

    private static String directory(JobStatus job) {
        return LOGS + "/0/" + job.job() + "." + job.submitted();
    }

    private static String printed(boolean json, String... words) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new LogsAction(
                        cluster.protocols().jobs(),
                        List.of(words),
                        json,
                        new PrintStream(out, true, StandardCharsets.UTF_8))
                .run(false);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static LogBatch batch(JobStatus job, long sequence, int task, String text, LogEnd end) {
        return new LogBatch(
                job.job(),
                7,
                sequence,
                List.of(new LogPiece(map(job, task), text.getBytes(StandardCharsets.UTF_8), end)));
    }

    @Test
    void eachAttemptHasWhatItPrintedInAnyWay() {
        JobStatus job = run(cluster, "all", 6);
        for (int task = 0; task < 6; task++) {
            String log = cluster.protocols().jobs().log(map(job, task));
            assertTrue(log.matches(PrintingJob.allOf(task)), log);
        }
    }

    @Test
    void aPoolThatOutlivesAnAttemptPrintsForTheNext() {
        run(cluster, "pool", 1);
        assertEquals("pool 0\n", cluster.protocols().jobs().log(map(run(cluster, "pool", 1), 0)));
    }

    @Test
    void aFailureLeavesItsWholeStackTrace() {
        assertTrue(cluster.protocols()
                .jobs()
                .log(map(run(cluster, "throw", 1), 0))
                .contains("Caused by: java.lang.IllegalStateException: inner"));
    }

    @Test
    void aSilentJobHasNoFiles() throws InterruptedException {
        JobStatus job = run(cluster, "nothing", 2);
        assertEquals("", printed(false, job.job(), "map-00001-0"));
        assertTrue(cluster.store().status(directory(job)).isEmpty());
    }

    @Test
    void theCommandSelectsByNameAndRefusesUnknownOnes() throws InterruptedException {
        String job = run(cluster, "line", 2).job();
        assertEquals(
                List.of("map-00000-0 | line 0", "map-00001-0 | line 1"),
                printed(false, job).lines().sorted().toList());
        assertEquals("line 1\n", printed(false, job + "/map-00001-0"));
        assertEquals("{\"attempt\":\"map-00001-0\",\"line\":\"line 1\"}\n", printed(true, job, "map-1"));
        for (String name : List.of("map-00002-0", "../x")) {
            assertEquals(
                    "no-such-attempt",
                    assertThrows(RondoException.class, () -> printed(false, job, name))
                            .code());
        }
        assertEquals(
                "no-such-job",
                assertThrows(RondoException.class, () -> printed(false, "j9-999"))
                        .code());
    }

    @Test
    @Tag("full")
    void aHundredThousandAttemptsShareTwoFilesThatOthersCannotRead() throws InterruptedException {
        JobStatus job = run(cluster, "nothing", 1);
        try (TaskLogs logs = new TaskLogs(cluster.store(), TaskLogs.JOB_BYTES)) {
            for (int from = 0; from < 100_000; from += 5_000) {
                List<LogPiece> pieces = IntStream.range(from, from + 5_000)
                        .mapToObj(task -> batch(job, 1, task, "line " + task, LogEnd.ENDED)
                                .pieces()
                                .get(0))
                        .toList();
                logs.append(job, new LogBatch(job.job(), 7, from + 1L, pieces)).join();
            }
        }
        assertEquals(
                List.of(0600, 0600),
                cluster.store().list(directory(job)).stream()
                        .map(PathStatus::mode)
                        .toList());
        assertEquals("line 99999", cluster.protocols().jobs().log(map(job, 99_999)));
        assertEquals(100_000, printed(false, job.job()).lines().distinct().count());
    }

    @Test
    void theNextMasterFencesTheLastAndStoresARepeatedBatchOnce() {
        JobStatus job = run(cluster, "nothing", 1);
        try (TaskLogs old = new TaskLogs(cluster.store(), 1_000);
                TaskLogs next = new TaskLogs(cluster.store(), 1_000)) {
            old.append(job, batch(job, 1, 0, "one ", LogEnd.NONE)).join();
            next.append(job, batch(job, 1, 0, "one ", LogEnd.NONE)).join();
            next.append(job, batch(job, 2, 0, "two", LogEnd.NONE)).join();
            old.append(job, batch(job, 2, 0, "two", LogEnd.NONE))
                    .exceptionally(fenced -> null)
                    .join();
        }
        assertEquals("one two", cluster.protocols().jobs().log(map(job, 0)));
    }

    @Test
    void fullLogsSaySoAndStillTakeTheEndsOfFailures() {
        JobStatus job = run(cluster, "nothing", 1);
        try (TaskLogs logs = new TaskLogs(cluster.store(), 1_000)) {
            logs.append(job, batch(job, 1, 0, "x".repeat(1_000), LogEnd.ENDED)).join();
            logs.append(job, batch(job, 2, 1, "chatter", LogEnd.ENDED)).join();
            logs.append(job, batch(job, 3, 2, "the cause", LogEnd.FAILED)).join();
        }
        assertTrue(cluster.protocols().jobs().log(map(job, 1)).endsWith("are full]\n"));
        assertTrue(cluster.protocols().jobs().log(map(job, 2)).endsWith("are full]\nthe cause"));
    }

    @Test
    void failuresDoNotMakeFullLogsGrowWithoutEnd() {
        JobStatus job = run(cluster, "nothing", 1);
        List<LogPiece> pieces = IntStream.range(0, 1_000)
                .mapToObj(task -> new LogPiece(map(job, task), new byte[1], LogEnd.FAILED))
                .toList();
        try (TaskLogs logs = new TaskLogs(cluster.store(), 1_000)) {
            logs.append(job, new LogBatch(job.job(), 7, 1, pieces)).join();
        }
        try (TaskLogs next = new TaskLogs(cluster.store(), 1_000)) {
            next.append(job, batch(job, 2, 1_000, "one more", LogEnd.FAILED)).join();
        }
        assertTrue(cluster.protocols().jobs().log(map(job, 1_000)).endsWith("are full]\n"));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void aLargeLogGrowsOnlyWhileAllKeepToTheirShareOfTheStore(double share, boolean grows) {
        JobStatus job = run(cluster, "nothing", 1);
        LogPiece large = new LogPiece(map(job, 1), new byte[512 << 10], LogEnd.NONE);
        try (TaskLogs logs = new TaskLogs(cluster.store(), TaskLogs.JOB_BYTES, share)) {
            logs.append(job, batch(job, 1, 0, "early", LogEnd.ENDED)).join();
            logs.append(job, new LogBatch(job.job(), 7, 2, Collections.nCopies(16, large)))
                    .join();
            logs.append(job, batch(job, 3, 2, "late", LogEnd.ENDED)).join();
        }
        assertEquals("early", cluster.protocols().jobs().log(map(job, 0)));
        assertEquals(grows, cluster.protocols().jobs().log(map(job, 2)).equals("late"));
    }

    @Test
    void aBurstIsStoredInPartsSoThatTheMasterKeepsLittleMemoryForAJob() {
        JobStatus job = run(cluster, "nothing", 1);
        LogPiece large = new LogPiece(map(job, 0), new byte[512 << 10], LogEnd.NONE);
        try (TaskLogs logs = new TaskLogs(cluster.store(), TaskLogs.JOB_BYTES)) {
            logs.append(job, new LogBatch(job.job(), 7, 1, Collections.nCopies(6, large)))
                    .join();
        }
        assertEquals(3, cluster.store().locate(directory(job) + "/text").size());
    }

    @Test
    @Tag("full")
    void logsLeaveWithTheHistoryButNotWhileTheirJobRuns(@TempDir Path gates) {
        // With room for only two finished jobs, a job goes into the history at once, and not after a minute.
        try (MiniCluster forgetful = start(Map.of("rondo.history", "1s", "rondo.keep-jobs", "2", "rondo.slots", "2"))) {
            String job =
                    forgetful.submit(TestJob.of(PrintingJob.class, "count", 1, "rondo:/out", gates.resolve("never")));
            AttemptId running = new AttemptId(job, StageKind.MAP.stage(), 0, 0);
            OutageLogsTest.await(() -> forgetful.protocols().jobs().log(running), "^0\n1\n");
            JobStatus ended = run(forgetful, "line", 1);
            OutageLogsTest.await(
                    () -> forgetful
                            .store()
                            .status(directory(ended))
                            .map(PathStatus::path)
                            .orElse("gone"),
                    "gone");
            assertTrue(forgetful.protocols().jobs().log(running).startsWith("0\n1\n"));
        }
    }
}

package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.local.TestJob;
import io.rondo.dfs.client.FileStore;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogBatch;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.logs.TaskLogs;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.worker.log.AttemptLog;
import io.rondo.worker.log.LogShipper;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.function.Executable;

/** The limits of task logs. */
final class LogTrials {
    private static final int ATTEMPT_KIB = 4 << 10;
    private static final int TAIL_KIB = 256;

    private LogTrials() {}

    static void addTo(Map<String, Executable> trials) {
        trials.put("log of attempt", LogTrials::ofAttempt);
        trials.put("log share of store", LogTrials::shareOfStore);
        trials.put("log share of heap", LogTrials::shareOfHeap);
        trials.put("slow log of job", LogTrials::ofJob);
    }

    private static void ofAttempt() {
        try (MiniCluster cluster = start()) {
            assertEquals(ATTEMPT_KIB - 1, kibibytes(cluster, print(cluster, ATTEMPT_KIB - 1, 1), 0));
            assertEquals(ATTEMPT_KIB + TAIL_KIB, kibibytes(cluster, print(cluster, 10 * ATTEMPT_KIB, 1), 0));
        }
    }

    /** Needs a disk of 20 GiB, of which logs may take 5%. */
    private static void ofJob() {
        try (MiniCluster cluster = start()) {
            String job = print(cluster, 1 << 10, 2_000);
            assertEquals(1 << 10, kibibytes(cluster, job, 1_000));
            assertEquals(0, kibibytes(cluster, job, 1_100));
        }
    }

    /** The share is scaled to 40 MiB, whatever the disk's size. A job asks for room at every 8 MiB. */
    private static void shareOfStore() {
        try (MiniCluster cluster = start()) {
            FileStore.Space space = cluster.store().space();
            double share = (double) (40 << 20) / (space.used() + space.free());
            try (TaskLogs logs = new TaskLogs(cluster.store(), TaskLogs.JOB_BYTES, share)) {
                assertEquals(36, storedMebibytes(cluster, logs, "below", 36));
                assertEquals(8, storedMebibytes(cluster, logs, "above", 400));
            }
        }
    }

    private static int storedMebibytes(MiniCluster cluster, TaskLogs logs, String output, int mebibytes) {
        JobStatus job = cluster.run(TestJob.of(TrialProgram.class, "rondo:/" + output, "maps", 1));
        byte[] half = new byte[512 << 10];
        int stored = 0;
        for (int task = 0; task < mebibytes; task++) {
            AttemptId attempt = new AttemptId(job.job(), StageKind.MAP.stage(), task, 0);
            var pieces = List.of(new LogPiece(attempt, half, LogEnd.NONE), new LogPiece(attempt, half, LogEnd.ENDED));
            logs.append(job, new LogBatch(job.job(), 1, task + 1, pieces)).join();
        }
        for (int task = 0; task < Math.min(mebibytes, 50); task++) {
            stored += kibibytes(cluster, job.job(), task);
        }
        return stored >> 10;
    }

    /** A job that holds half of what is free holds a third of all, and one that holds as much as is free, half. */
    private static void shareOfHeap() {
        long share = Runtime.getRuntime().maxMemory() / 8;
        int below = (int) (share / 3 >> 20);
        assertEquals(below, keptWhileTheMasterHangs(share, below) >> 20);
        long kept = keptWhileTheMasterHangs(share, 1_024);
        assertTrue(kept > share / 3 && kept < share / 2 + (1 << 20), kept + " of " + share);
    }

    /** Each attempt prints a mebibyte. */
    private static long keptWhileTheMasterHangs(long share, int attempts) {
        CompletableFuture<Void> back = new CompletableFuture<>();
        AtomicLong sent = new AtomicLong();
        Consumer<LogBatch> master = batch -> {
            back.join();
            batch.pieces().forEach(piece -> sent.addAndGet(piece.bytes().length));
        };
        byte[] line = ("x".repeat(1_023) + "\n").getBytes(StandardCharsets.US_ASCII);
        try (LogShipper shipper = new LogShipper(master, share, Duration.ofHours(1))) {
            List<CompletableFuture<Void>> ends = new ArrayList<>();
            for (int task = 0; task < attempts; task++) {
                AttemptLog log = shipper.open(new AttemptId("j1-1", StageKind.MAP.stage(), task, 0));
                for (int i = 0; i < 1_024; i++) {
                    log.add(line, 0, line.length);
                }
                ends.add(log.end(false, () -> {}));
            }
            back.complete(null);
            ends.forEach(CompletableFuture::join);
        }
        return sent.get();
    }

    private static MiniCluster start() {
        return MiniCluster.start(MiniClusterSettings.small().with(1, 1, 1));
    }

    private static String print(MiniCluster cluster, int kibibytes, int tasks) {
        return cluster.run(TestJob.of(TrialProgram.class, "rondo:/" + kibibytes, "print", kibibytes, tasks))
                .job();
    }

    private static int kibibytes(MiniCluster cluster, String job, int task) {
        return cluster.protocols()
                        .jobs()
                        .log(new AttemptId(job, StageKind.MAP.stage(), task, 0))
                        .length()
                >> 10;
    }
}

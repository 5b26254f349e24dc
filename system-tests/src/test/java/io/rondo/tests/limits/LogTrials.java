package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.local.TestJob;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;

/** The limits of task logs that do not depend on the machine. */
final class LogTrials {
    private static final int ATTEMPT_KIB = 4 << 10;
    private static final int TAIL_KIB = 256;

    private LogTrials() {}

    static void addTo(Map<String, Executable> trials) {
        trials.put("log of attempt", LogTrials::ofAttempt);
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

    private static MiniCluster start() {
        return MiniCluster.start(MiniClusterSettings.small().with(1, 1, 1));
    }

    private static String print(MiniCluster cluster, int kibibytes, int tasks) {
        return cluster.run(TestJob.of(TrialProgram.class, "rondo:/" + kibibytes, "print", kibibytes, tasks))
                .job();
    }

    private static int kibibytes(MiniCluster cluster, String job, int task) {
        return cluster.jobs()
                        .log(new AttemptId(job, StageKind.MAP.stage(), task, 0))
                        .length()
                >> 10;
    }
}

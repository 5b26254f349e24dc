package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rondo.base.fault.FaultPoint;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.testing.Conditions;
import io.rondo.tests.faults.Daemon.Kind;
import io.rondo.tests.faults.FaultCase.Outputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts links between daemons that are all alive. */
@Tag("slow")
class CutLinksTest {
    private static final long CUT_NANOS = 10_000_000_000L;

    @TempDir
    Path directory;

    private FaultCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Runs a job. Makes the cut when a daemon reaches the point, and restores the links after {@code meanwhile}. */
    private void cutAt(Kind kind, FaultPoint point, Cut cut, Cut meanwhile, boolean workersDied) throws Exception {
        cluster = FaultCluster.patient(directory, workersDied);
        TrialDirectories directories = TrialDirectories.prepare(cluster, directory.resolve("files"), null);
        try (Trial trial = new Trial(cluster, directories, "out", Outputs.STORE, false)) {
            FaultTrap trap = cluster.set(new FaultTrap(point, kind, 1, comer -> {
                try {
                    cut.of(comer);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            }));
            String job = cluster.jobs.submit(trial.submission);
            Conditions.until("the links are cut", trap::sprung);
            meanwhile.of(trap.caught());
            cluster.fabric().mend();
            JobStatus end = trial.end(job);
            assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
            assertEquals(List.of(), trial.violations(job, end, workersDied));
        }
    }

    private interface Cut {
        void of(Daemon comer) throws IOException;
    }

    @Test
    void aMasterThatIsCutOffFromZooKeeperIsReplaced() throws Exception {
        cutAt(
                Kind.MASTER,
                FaultPoint.STORE_PREPARING,
                master -> cluster.link(master).cut(true),
                master -> {
                    cluster.expire(master);
                    Conditions.until("another leads", () -> cluster.leader(Kind.MASTER) != master);
                    cluster.link(master).cut(false);
                },
                false);
    }

    @Test
    void aMasterThatIsCutOffFromTheStoreWaits() throws Exception {
        cutAt(
                Kind.MASTER,
                FaultPoint.STORE_PREPARING,
                master -> cluster.fabric().cut((from, to) -> from == master && to.kind == Kind.NODE),
                master -> {
                    LockSupport.parkNanos(CUT_NANOS);
                    JobStatus status = cluster.jobs.list(1).get(0);
                    assertEquals(JobState.PREPARING, status.state());
                    assertEquals(master, cluster.leader(Kind.MASTER));
                },
                false);
    }

    @Test
    void workersThatReachOnlyADeposedMasterFindTheNewOne() throws Exception {
        cutAt(
                Kind.WORKER,
                FaultPoint.ATTEMPT_BEGINS,
                worker -> {
                    Daemon old = cluster.leader(Kind.MASTER);
                    cluster.link(old).cut(true);
                    cluster.fabric().cut((from, to) -> from.kind == Kind.WORKER && to.kind == Kind.MASTER && to != old);
                    deposed = old;
                },
                worker -> {
                    cluster.expire(deposed);
                    Conditions.until("another leads", () -> cluster.leader(Kind.MASTER) != deposed);
                    assertNotEquals(deposed, cluster.leader(Kind.MASTER));
                    cluster.link(deposed).cut(false);
                },
                false);
    }

    private volatile Daemon deposed;

    @Test
    void aMasterThatNoWorkerReachesStepsDown() throws Exception {
        cutAt(
                Kind.WORKER,
                FaultPoint.ATTEMPT_BEGINS,
                worker -> {
                    Daemon old = cluster.leader(Kind.MASTER);
                    cluster.fabric().cut((from, to) -> from.kind == Kind.WORKER && to == old);
                    deposed = old;
                },
                worker -> Conditions.until("another leads", () -> cluster.leader(Kind.MASTER) != deposed),
                true);
    }

    @Test
    void aWorkerThatIsCutOffFromTheMastersDoesNoHarm() throws Exception {
        cutAt(
                Kind.WORKER,
                FaultPoint.ATTEMPT_WRITING,
                worker -> cluster.fabric().cut((from, to) -> from == worker && to.kind == Kind.MASTER),
                worker -> LockSupport.parkNanos(CUT_NANOS),
                true);
    }
}

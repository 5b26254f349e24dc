package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobWait;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A job's work goes only to workers that have its feature level. */
class MixedWorkersTest {
    private static final String NEW_JOB = JobLevel.stamp("f");
    private static final String OLD_JOB = "f";

    private final CoreDriver driver = new CoreDriver();

    MixedWorkersTest() {
        driver.levels.put("0.3.0", new FeatureLevels(1, 4));
        driver.levels.put("0.4.0", new FeatureLevels(1, 5));
    }

    private String submit(String fingerprint, int maps, String output) {
        JobSubmission job = CoreDriver.submission(maps, 1, output);
        return driver.submit(new JobSubmission(
                job.submission(),
                job.name(),
                job.user(),
                job.code(),
                fingerprint,
                job.jobFile(),
                maps,
                1,
                job.outputs(),
                job.settings()));
    }

    private void jobFileShows(String job, int level) {
        driver.send(new JobCommand.SplitsKnown(job, List.of(), level));
    }

    private void assertWaitsForNewer(String job, JobWait.Reason reason) {
        JobWait wait = driver.status(job).waiting();
        assertEquals(reason, wait.reason());
        assertTrue(wait.text().startsWith("a newer worker"), wait::text);
    }

    @Test
    void aJobWaitsForAWorkerWithItsLevel() {
        String job = submit(NEW_JOB, 3, "rondo:/out");
        jobFileShows(job, 5);
        assertEquals(List.of(), driver.join("0.3.0"));
        assertEquals(List.of(), driver.join("0.4.0"));
        assertWaitsForNewer(job, JobWait.Reason.NO_WORKERS);
        assertEquals(2, driver.join("new").size());
        assertWaitsForNewer(job, JobWait.Reason.SLOTS);
    }

    @Test
    void commitWorkWaitsToo() {
        String job = submit(NEW_JOB, 1, "file:/out");
        assertEquals(List.of(), driver.join("0.4.0"));
        assertWaitsForNewer(job, JobWait.Reason.NO_WORKERS);
        assertEquals(1, driver.join("new").size());
    }

    @Test
    void theJobOfALaterClientWaitsAndHoldsUpNoOther() {
        String later = submit((JobLevel.CURRENT + 1) + ":f", 5, "rondo:/later");
        String job = submit(NEW_JOB, 1, "rondo:/out");
        assertEquals(
                List.of(job), driver.join("new").stream().map(AttemptId::job).toList());
        assertWaitsForNewer(later, JobWait.Reason.NO_WORKERS);
        driver.levels.put("later", new FeatureLevels(1, JobLevel.CURRENT + 1));
        assertEquals(2, driver.join("later").size());
    }

    @Test
    void theJobFileTellsWhichOldWorkersCanRunAnOldClientsJob() {
        driver.join("0.3.0");
        String of4 = submit(OLD_JOB, 9, "rondo:/4");
        String of3 = submit(OLD_JOB, 9, "rondo:/3");
        assertEquals(List.of(), driver.join("0.3.0"));
        assertEquals(2, driver.join("0.4.0").size());
        jobFileShows(of4, 5);
        jobFileShows(of3, 4);
        assertEquals(
                List.of(of3, of3),
                driver.poll("0.3.0").stream().map(AttemptId::job).toList());
    }

    @Test
    void anOldWorkerGetsNoEarlyReduceAndNoSpeculativeAttempt() {
        submit(NEW_JOB, 40, "rondo:/out");
        AttemptId slow =
                driver.work("new", 1, true, List.of(), List.of()).start().get(0).attempt();
        for (var map : driver.work("large", 39, true, List.of(), List.of()).start()) {
            driver.report("large", CoreDriver.done(map.attempt()));
        }
        for (int second = 0; second < 9; second++) {
            driver.pass(1_000);
            assertEquals(List.of(), driver.join("0.4.0"));
        }
        List<AttemptId> given = new ArrayList<>(driver.join("other"));
        given.addAll(driver.poll("other", given.toArray(AttemptId[]::new)));
        assertEquals(
                List.of(StageKind.REDUCE, slow.kind()),
                given.stream().map(AttemptId::kind).toList());
    }

    @Test
    void aFailedTaskIsNotLeftToAWorkerThatCannotRunIt() {
        submit(NEW_JOB, 1, "rondo:/out");
        driver.join("0.4.0");
        driver.report("new", CoreDriver.failed(driver.join("new").get(0), ErrorKind.RETRYABLE, "once"));
        assertEquals(1, driver.poll("new").size());
    }

    @Test
    void mapOutputsMoveOnlyToAWorkerThatCanReadThem() {
        submit(NEW_JOB, 1, "rondo:/out");
        driver.report("new", CoreDriver.done(driver.join("new").get(0)));
        driver.leaving("new");
        assertEquals(
                List.of(), driver.work("0.4.0", 2, true, List.of(), List.of()).take());
        assertEquals(
                1, driver.work("other", 2, true, List.of(), List.of()).take().size());
    }

    /** Returns the status of a job with this level, after a worker of 0.3.0 has run its map under an earlier leader. */
    private JobStatus takenOver(int level) {
        driver.join("0.3.0");
        String job = submit(OLD_JOB, 1, "rondo:/out");
        jobFileShows(job, 4);
        List<AttemptId> maps = driver.join("0.3.0");
        driver.report("0.3.0", CoreDriver.done(maps.get(0)));
        driver.changeLeader();
        driver.register("0.3.0", List.of(), maps);
        jobFileShows(job, level);
        driver.register("0.3.0", List.of(), maps);
        return driver.status(job);
    }

    @Test
    void aNewLeaderGoesOnWithAnOldJobOnOldWorkers() {
        assertEquals(JobState.RUNNING, takenOver(4).state());
    }

    @Test
    void aNewLeaderAbortsAJobThatRanOnTooOldAWorker() {
        assertEquals("wrong-version", takenOver(5).failure().code());
    }
}

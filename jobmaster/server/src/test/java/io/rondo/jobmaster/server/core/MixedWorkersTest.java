package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobWait;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A job's work goes only to workers that have its feature level. */
class MixedWorkersTest {
    private static final String NEW_JOB = JobLevel.stamp("f");

    private final CoreDriver driver = new CoreDriver();

    MixedWorkersTest() {
        driver.levels.put("old", new FeatureLevels(1, JobLevel.CURRENT - 1));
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

    private void assertWaitsForNewer(String job, JobWait.Reason reason) {
        JobWait wait = driver.status(job).waiting();
        assertEquals(reason, wait.reason());
        assertTrue(wait.text().startsWith("a newer worker"), wait::text);
    }

    @Test
    void aJobWaitsForAWorkerWithItsLevel() {
        String job = submit(NEW_JOB, 3, "rondo:/out");

        assertEquals(List.of(), driver.join("old"));
        assertWaitsForNewer(job, JobWait.Reason.NO_WORKERS);
        assertEquals(2, driver.join("new").size());
        assertWaitsForNewer(job, JobWait.Reason.SLOTS);
    }

    @Test
    void commitWorkWaitsToo() {
        String job = submit(NEW_JOB, 1, "file:/out");
        assertEquals(List.of(), driver.join("old"));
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
    void anOldWorkerGetsNoEarlyReduceAndNoSpeculativeAttempt() {
        submit(NEW_JOB, 40, "rondo:/out");
        AttemptId slow =
                driver.work("new", 1, true, List.of(), List.of()).start().get(0).attempt();
        for (var map : driver.work("large", 39, true, List.of(), List.of()).start()) {
            driver.report("large", CoreDriver.done(map.attempt()));
        }
        for (int second = 0; second < 9; second++) {
            driver.pass(1_000);
            assertEquals(List.of(), driver.join("old"));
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
        driver.join("old");
        driver.report("new", CoreDriver.failed(driver.join("new").get(0), ErrorKind.RETRYABLE, "once"));
        assertEquals(1, driver.poll("new").size());
    }

    @Test
    void mapOutputsMoveOnlyToAWorkerThatCanReadThem() {
        submit(NEW_JOB, 1, "rondo:/out");
        driver.report("new", CoreDriver.done(driver.join("new").get(0)));
        driver.leaving("new");
        assertEquals(
                List.of(), driver.work("old", 2, true, List.of(), List.of()).take());
        assertEquals(
                1, driver.work("other", 2, true, List.of(), List.of()).take().size());
    }
}

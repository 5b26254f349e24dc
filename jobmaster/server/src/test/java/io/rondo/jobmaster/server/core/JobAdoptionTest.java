package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.Replanning;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The job of a client of 0.4.0 runs on old workers or on new ones, and changes sides only by starting again. */
class JobAdoptionTest {
    private final CoreDriver driver = new CoreDriver();

    JobAdoptionTest() {
        driver.levels.put("old", new FeatureLevels(1, JobLevel.LAST_UNSTATED));
        leadAt(JobLevel.LAST_UNSTATED);
    }

    private void leadAt(int level) {
        driver.clusterLevel = level;
        driver.changeLeader();
    }

    private String submit(String output) {
        return driver.submit(Graphs.ofEarlierClient(CoreDriver.submission(1, 1, output)));
    }

    private String submitToOld(String output) {
        driver.join("old");
        return submit(output);
    }

    /** Lets the old worker expire, and returns the first attempts that a new one gets. */
    private List<AttemptId> replaceOldWorker() {
        driver.pass(2 * CoreDriver.TIMEOUT);
        List<AttemptId> started = driver.join("new");
        driver.tick();
        return started.isEmpty() ? driver.poll("new") : started;
    }

    private void replan(AttemptId planning) {
        assertEquals(Replanning.STAGE, planning.stage());
        driver.report("new", new Report.Planned(planning, new Replanning(StageSpec.mapReduce(1, 2)).asChoice()));
    }

    @Test
    void anAdoptedJobDoesNotWaitForTheNewestWorkers() {
        leadAt(JobLevel.LAST_UNSTATED + 1);
        assertThrows(RondoException.class, () -> submit("rondo:/early"));
        driver.levels.put("between", new FeatureLevels(1, JobLevel.LAST_UNSTATED + 1));
        driver.join("between");
        submit("rondo:/out");
        assertEquals(1, driver.poll("between").size());
    }

    @Test
    void aSubmissionIsAdoptedOnceThereIsANewWorker() {
        assertEquals(
                ErrorKind.RETRYABLE,
                assertThrows(RondoException.class, () -> submit("rondo:/early")).kind());
        String before = submitToOld("rondo:/before");
        assertEquals(List.of(), driver.join("new"));
        String after = submit("rondo:/after");
        assertEquals(
                List.of(before), driver.poll("old").stream().map(AttemptId::job).toList());
        assertEquals(
                List.of(after), driver.poll("new").stream().map(AttemptId::job).toList());
    }

    @Test
    void aJobGoesOnIfItsOldWorkerRegistersLate() {
        String job = submitToOld("rondo:/out");
        leadAt(JobLevel.CURRENT);
        driver.join("new");
        driver.pass(CoreDriver.TIMEOUT / 2);
        driver.report("old", driver.end(driver.join("old").get(0)));
        assertEquals(List.of(), driver.poll("new"));
        driver.pass(CoreDriver.TIMEOUT);
        driver.work("old");
        assertEquals(JobState.PREPARING, driver.status(job).state());
    }

    @Test
    void aStrandedJobStartsAgainOnceFinalisedAndIgnoresItsEarlierAttempts() {
        String job = submitToOld("rondo:/out");
        AttemptId oldMap = driver.poll("old").get(0);
        driver.report("old", new Report.MapDone(oldMap, 404, Map.of("old", 1L)));
        AttemptId oldReduce = driver.poll("old").get(0);
        assertEquals(List.of(), replaceOldWorker());
        assertTrue(driver.status(job).waiting().text().contains("bin/ring upgrade finalise"));

        leadAt(JobLevel.CURRENT);
        driver.send(new JobCommand.SplitsKnown(job, List.of(), JobLevel.LAST_UNSTATED));
        replan(replaceOldWorker().get(0));
        AttemptId map = driver.poll("new").get(0);
        assertEquals(1, map.attempt());
        driver.report("new", driver.end(map));
        var toOld = driver.work("old", 2, true, List.of(oldReduce), List.of(oldMap));
        assertEquals(List.of(oldReduce), toOld.cancel());
        assertEquals(List.of(), toOld.start());
        List<AttemptId> reduces = driver.poll("new");
        int records = driver.journal.records.size();
        driver.report(
                "old", new Report.FetchFailed(oldReduce, map, "damaged", true, "new"), CoreDriver.prepared(oldReduce));
        assertEquals(records, driver.journal.records.size());

        reduces.forEach(reduce -> driver.report("new", driver.end(reduce)));
        assertEquals(JobState.PREPARING, driver.status(job).state());
        assertEquals(
                reduces.stream().map(CoreDriver::manifest).toList(),
                driver.core.job(job).manifests());
        assertFalse(driver.status(job).counters().containsKey("old"));
    }

    @Test
    void theLastOldWorkerHandsNothingOverAndLeavesAfterTheRestart() {
        leadAt(JobLevel.CURRENT);
        driver.pass(2 * CoreDriver.TIMEOUT);
        submitToOld("rondo:/out");
        driver.report("old", driver.end(driver.poll("old").get(0)));
        assertFalse(driver.leaving("old").left());
        assertEquals(
                List.of(), driver.work("new", 2, true, List.of(), List.of()).take());
        driver.tick();
        assertTrue(driver.leaving("old").left());
    }

    @Test
    void aJobThatHasReservedNothingStartsAgainToo() {
        String job = submitToOld("file:/out");
        leadAt(JobLevel.CURRENT);
        driver.report("new", driver.end(replaceOldWorker().get(0)));
        replan(driver.poll("new").get(0));
        driver.work("new");
        assertTrue(driver.core.job(job).committed());
    }

    @Test
    void aNewWorkerCommitsAJobWhoseTasksAreDone() {
        String job = submitToOld("file:/out");
        while (driver.status(job).state() != JobState.PREPARING) {
            driver.report("old", driver.end(driver.poll("old").get(0)));
        }
        driver.report("new", driver.end(replaceOldWorker().get(0)));
        driver.work("new");
        assertTrue(driver.core.job(job).committed());
        assertFalse(driver.core.job(job).submission().statesLevel());
    }
}

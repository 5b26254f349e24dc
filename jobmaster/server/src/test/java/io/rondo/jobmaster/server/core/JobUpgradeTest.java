package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobFeature;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.Replanning;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of {@link JobUpgrade}. No test finalises the upgrade. */
class JobUpgradeTest {
    private static final int PREVIOUS = FeatureLevels.PEERS.oldest();

    private final CoreDriver driver = new CoreDriver();

    JobUpgradeTest() {
        driver.levels.put("old", new FeatureLevels(1, PREVIOUS));
        driver.clusterLevel = PREVIOUS;
        driver.changeLeader();
    }

    private static JobSubmission previous(String output) {
        return Graphs.atLevel(PREVIOUS, CoreDriver.submission(1, 1, output));
    }

    private String submitToOld(JobSubmission submission) {
        driver.join("old");
        return driver.submit(submission);
    }

    /** Lets the old worker expire, and returns the first attempts that a new one gets. */
    private List<AttemptId> replaceOldWorker() {
        driver.pass(2 * CoreDriver.TIMEOUT);
        List<AttemptId> started = driver.join("new");
        driver.tick();
        return started.isEmpty() ? driver.poll("new") : started;
    }

    private void runOnOldUntil(String job, JobState state) {
        while (driver.status(job).state() != state) {
            driver.report("old", driver.end(driver.poll("old").get(0)));
        }
    }

    /** A new leader finds the journal as if an older release had written it. */
    private void restartWithFingerprint(String fingerprint) {
        driver.journal.records.replaceAll(record -> record instanceof JobRecord.JobSubmitted job
                ? new JobRecord.JobSubmitted(
                        job.job(),
                        job.submission().planned(fingerprint, job.submission().stages()),
                        job.time())
                : record);
        driver.changeLeader();
    }

    private void assertMustBeSubmittedAgain(String job) {
        assertTrue(driver.core.job(job).aborted());
        assertEquals("wrong-version", driver.status(job).failure().code());
        assertTrue(driver.status(job).failure().message().contains("Submit it again"));
    }

    @Test
    void newJobsOfEarlierClientsGoToTheUpgradedWorkersOnceThereIsOne() {
        String before = submitToOld(previous("rondo:/before"));
        assertEquals(List.of(), driver.join("new"));
        String after = driver.submit(previous("rondo:/after"));
        assertEquals(
                List.of(before), driver.poll("old").stream().map(AttemptId::job).toList());
        assertEquals(
                List.of(after), driver.poll("new").stream().map(AttemptId::job).toList());
    }

    @Test
    void aJobGoesOnIfItsOldWorkerRegistersLate() {
        String job = submitToOld(previous("rondo:/out"));
        driver.changeLeader();
        driver.join("new");
        driver.pass(CoreDriver.TIMEOUT / 2);
        driver.report("old", driver.end(driver.join("old").get(0)));
        assertEquals(List.of(), driver.poll("new"));
        driver.pass(CoreDriver.TIMEOUT);
        driver.work("old");
        assertEquals(JobState.PREPARING, driver.status(job).state());
    }

    @Test
    void aStrandedJobStartsAgainAndIgnoresItsEarlierAttempts() {
        String job = submitToOld(previous("rondo:/out"));
        AttemptId oldMap = driver.poll("old").get(0);
        driver.report("old", new Report.MapDone(oldMap, 404, Map.of("old", 1L)));
        AttemptId oldReduce = driver.poll("old").get(0);

        AttemptId map = replaceOldWorker().get(0);
        assertEquals(1, map.attempt());
        driver.report("new", driver.end(map));
        driver.changeLeader();
        var toOld = driver.work("old", 2, true, List.of(oldReduce), List.of(oldMap));
        assertEquals(List.of(oldReduce), toOld.cancel());
        assertEquals(List.of(), toOld.start());
        AttemptId reduce = driver.work("new", 2, true, List.of(), List.of(map))
                .start()
                .get(0)
                .attempt();
        int records = driver.journal.records.size();
        driver.report(
                "old", new Report.FetchFailed(oldReduce, map, "damaged", true, "new"), CoreDriver.prepared(oldReduce));
        assertEquals(records, driver.journal.records.size());

        driver.report("new", driver.end(reduce));
        assertEquals(JobState.PREPARING, driver.status(job).state());
        assertEquals(List.of(CoreDriver.manifest(reduce)), driver.core.job(job).manifests());
        assertFalse(driver.status(job).counters().containsKey("old"));
    }

    @Test
    void noEarlierMasterHasToReplayARestart() {
        String job = submitToOld(previous("rondo:/out"));
        driver.pass(2 * CoreDriver.TIMEOUT);
        driver.join("new");
        driver.send(new JobCommand.Tick(false));
        assertEquals(List.of(), driver.poll("new"));
        assertTrue(driver.status(job).waiting().text().contains("once all masters and workers are upgraded"));
        assertFalse(driver.core.wantsSnapshot());
        driver.tick();
        assertEquals(1, driver.poll("new").size());
        assertTrue(driver.core.wantsSnapshot());
        driver.core.capture();
        assertFalse(driver.core.wantsSnapshot());
    }

    @Test
    void theLastOldWorkerHandsNothingOverAndLeavesAfterTheRestart() {
        driver.pass(2 * CoreDriver.TIMEOUT);
        submitToOld(previous("rondo:/out"));
        driver.report("old", driver.end(driver.poll("old").get(0)));
        assertFalse(driver.leaving("old").left());
        assertEquals(
                List.of(), driver.work("new", 2, true, List.of(), List.of()).take());
        driver.tick();
        assertTrue(driver.leaving("old").left());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobWithOneAttemptRunsNoTaskTwice(boolean begun) {
        String job = submitToOld(Graphs.of("u", Map.of("mapreduce.map.maxattempts", "1"), previous("rondo:/out")));
        if (begun) {
            driver.report("old", driver.end(driver.poll("old").get(0)));
            assertEquals(List.of(), replaceOldWorker());
            assertMustBeSubmittedAgain(job);
        } else {
            assertEquals(0, replaceOldWorker().get(0).attempt());
            assertEquals("", driver.status(job).note());
        }
    }

    @Test
    void aJobEndsIfTheClustersLevelHasNoRestarts() {
        driver.clusterLevel = JobLevel.LAST_UNSTATED;
        driver.changeLeader();
        String job = submitToOld(previous("rondo:/out"));
        assertEquals(List.of(), replaceOldWorker());
        assertMustBeSubmittedAgain(job);
    }

    @Test
    void anOldWorkerThatIsTooSmallKeepsNoJob() {
        driver.memory.put("old", new TaskMemory(1 << 30, 1 << 30, 1 << 30, 1 << 20));
        driver.pass(2 * CoreDriver.TIMEOUT);
        submitToOld(Graphs.of("u", Map.of("rondo.task-memory", "2g"), previous("rondo:/out")));
        driver.join("new");
        driver.tick();
        assertEquals(1, driver.poll("new").size());
    }

    @Test
    void aTickRightAfterTheLastTaskRestartsNothing() {
        driver.pass(2 * CoreDriver.TIMEOUT);
        String job = submitToOld(previous("rondo:/out"));
        driver.report("old", driver.end(driver.poll("old").get(0)));
        AttemptId reduce = driver.poll("old").get(0);
        driver.leaving("old", reduce);
        driver.join("new");
        driver.core.apply(new JobRecord.AttemptPrepared(reduce, CoreDriver.manifest(reduce), Map.of(), driver.now));
        driver.tick();
        assertEquals(JobState.PREPARING, driver.status(job).state());
    }

    @Test
    void theJobOfAnEarlierClientNeedsNoFinalisedLevel() {
        String job = driver.submit(previous("rondo:/out").using(List.of(JobFeature.STATED_LEVEL)));
        assertEquals(1, Wire.of(JobSubmission.class).level(driver.core.job(job).submission()));
    }

    @Test
    void aJobThatHasReservedNothingStartsAgainToo() {
        String job = submitToOld(previous("file:/out"));
        driver.report("new", driver.end(replaceOldWorker().get(0)));
        driver.work("new");
        assertTrue(driver.core.job(job).committed());
    }

    @Test
    void aNewWorkerCommitsAJobWhoseTasksAreDone() {
        String job = submitToOld(previous("file:/out"));
        runOnOldUntil(job, JobState.PREPARING);
        driver.report("new", driver.end(replaceOldWorker().get(0)));
        driver.work("new");
        assertTrue(driver.core.job(job).committed());
        assertEquals(PREVIOUS, driver.core.job(job).submission().level());
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "6:f", "7:f"})
    void anOlderJobIsFinishedIfItIsDecided(String fingerprint) {
        String job = submitToOld(previous("file:/out"));
        runOnOldUntil(job, JobState.COMMITTING);
        restartWithFingerprint(fingerprint);
        driver.report("new", driver.end(driver.join("new").get(0)));
        driver.work("new");
        driver.send(new JobCommand.StoreDone(job, JobRecord.OutputStep.CLEANED));
        assertEquals(JobState.SUCCEEDED, driver.status(job).state());
        assertNull(driver.status(job).failure());
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "6:f", "7:f"})
    void anOlderJobEndsIfItIsUndecided(String fingerprint) {
        for (JobState state : List.of(JobState.RESERVING, JobState.RUNNING, JobState.PREPARING)) {
            driver.journal.records.clear();
            driver.changeLeader();
            String job = submitToOld(previous("file:/out"));
            runOnOldUntil(job, state);
            restartWithFingerprint(fingerprint);
            driver.report("new", driver.end(driver.join("new").get(0)));
            driver.send(new JobCommand.StoreDone(job, JobRecord.OutputStep.CLEANED));
            assertEquals(JobState.FAILED, driver.status(job).state());
            assertMustBeSubmittedAgain(job);
        }
    }

    /** As the masters of 0.5.0 to 0.7.0 have journaled the job of a client up to 0.4.0. */
    @Test
    void aJobThatWasPlannedAgainIsReplayedAndEnds() {
        String job = submitToOld(previous("rondo:/out"));
        List<StageSpec> stages = StageSpec.mapReduce(1, 2);
        AttemptId planning = new AttemptId(job, Replanning.STAGE, 0, 0);
        Choice choice = new Choice(Wire.of(Replanning.class).encode(new Replanning(stages)), List.of());
        driver.journal.records.addAll(List.of(
                new JobRecord.Restarted(job, PREVIOUS + ":f"),
                new JobRecord.Assigned(planning, "old", 1, driver.now),
                new JobRecord.Planned(planning, choice, driver.now)));
        restartWithFingerprint("f");
        assertEquals(stages, driver.core.job(job).submission().stages().subList(1, 3));
        assertMustBeSubmittedAgain(job);
    }
}

package io.rondo.jobmaster.client.profile;

import static io.rondo.jobmaster.client.profile.PlayedJob.MAP;
import static io.rondo.jobmaster.client.profile.PlayedJob.REDUCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.recorded.IdleStep;
import io.rondo.jobmaster.client.profile.Finding.Cause;
import io.rondo.jobmaster.client.profile.PlayedJob.Cost;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import io.rondo.jobmaster.client.protocol.LostWorkers;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.testing.Rounds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** Each planted reason is found alone, and what only resembles it is not. */
class DiagnosisTest {
    private static final long SPLIT = 64 << 20;
    private static final Cost USUAL = new Cost(5_000, SPLIT);

    private static List<Cause> causes(PlayedJob job, JobState state) {
        return Diagnosis.of(job.profile(state)).findings().stream()
                .map(Finding::cause)
                .toList();
    }

    private static void assertHealthy(PlayedJob job) {
        assertEquals(List.of(), causes(job, JobState.SUCCEEDED));
    }

    private static void assertOnly(Cause cause, String evidence, PlayedJob job) {
        assertEquals(List.of(cause), causes(job, JobState.SUCCEEDED));
        String said =
                Diagnosis.of(job.profile(JobState.SUCCEEDED)).findings().get(0).evidence();
        assertTrue(said.contains(evidence), said);
    }

    private static PlayedJob maps(int tasks, Cost cost) {
        return new PlayedJob(tasks, 0).run(MAP, 4, (task, worker) -> cost);
    }

    private static PlayedJob afterMaps(int reduces) {
        return new PlayedJob(4, reduces).run(MAP, 4, (task, worker) -> USUAL);
    }

    @Test
    void healthyJobsOfAnyShapeHaveNoFinding() {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        for (int i = 0; i < Integer.getInteger("rondo.jobs", Rounds.of(150, 500)); i++) {
            int workers = random.nextInt(1, 20);
            long typical = 100L << random.nextInt(12);
            BiFunction<Integer, Integer, Cost> noisy = (task, worker) -> new Cost(
                    Math.round(typical * random.nextDouble(0.75, 1.25)) + (task < workers ? 700 : 0),
                    Math.round(SPLIT * random.nextDouble(0.8, 1.2)));
            assertHealthy(new PlayedJob(random.nextInt(1, 200), random.nextInt(2, 30))
                    .pause(100)
                    .run(MAP, workers, noisy)
                    .pause(50)
                    .run(REDUCE, workers, noisy)
                    .pause(200));
        }
    }

    @Test
    void aStepThatLeavesCoresIdleIsNamed() {
        String counter = new IdleStep("map at Job.java:7, since Parse has a setup", true, 0).counter();
        assertOnly(
                Cause.IDLE_CORES,
                "idle for 20 s while one thread ran map at Job.java:7, since Parse has a setup.",
                maps(1, new Cost(21_000, SPLIT, Map.of(counter, 20_000L))));
    }

    @Test
    void aSlowWorkerIsNamed() {
        assertOnly(
                Cause.SLOW_WORKER,
                "worker-2 took 5 times as long",
                new PlayedJob(40, 0).run(MAP, 4, (task, worker) -> worker == 2 ? new Cost(25_000, SPLIT) : USUAL));
    }

    @Test
    void aWorkerWhoseOnlyAttemptWasOvertakenIsSlow() {
        assertOnly(
                Cause.SLOW_WORKER,
                "worker-1",
                new PlayedJob(2, 0)
                        .attempt(MAP, 0, 0, Outcome.SUCCEEDED, 0, USUAL)
                        .attempt(MAP, 1, 1, Outcome.CANCELLED, 0, new Cost(15_000, 0))
                        .attempt(MAP, 1, 0, Outcome.SUCCEEDED, 10_000, USUAL));
    }

    @Test
    void aWorkerWithMostlyFirstAttemptsIsNotSlow() {
        for (int laterOnSecond : List.of(0, 1)) {
            PlayedJob job = new PlayedJob(7 + laterOnSecond, 0);
            for (int task = 0; task < 4; task++) {
                job.attempt(MAP, task, task % 2, Outcome.SUCCEEDED, 0, new Cost(15_000, SPLIT));
            }
            for (int task = 4; task < 7 + laterOnSecond; task++) {
                job.attempt(MAP, task, task / 7, Outcome.SUCCEEDED, 15_000, new Cost(1_400, SPLIT));
            }
            assertHealthy(job);
        }
    }

    @Test
    void aWorkerWithLargerTasksIsNotSlow() {
        assertHealthy(new PlayedJob(200, 0)
                .run(MAP, 4, (task, worker) -> worker == 2 ? new Cost(25_000, 5 * SPLIT) : USUAL));
    }

    @Test
    void aLargePartitionIsNotBlamedOnItsWorker() {
        assertOnly(
                Cause.LARGE_PARTITION,
                "Task 5 of stage reduce",
                afterMaps(8).run(REDUCE, 4, (task, worker) -> task == 5 ? new Cost(50_000, 10 * SPLIT) : USUAL));
    }

    /** A played task has a record for each 100 bytes. */
    private static PlayedJob reduces(int tasks, int workers, Cost first, Cost others) {
        return new PlayedJob(4, tasks)
                .run(MAP, workers, (task, worker) -> new Cost(500, SPLIT))
                .run(REDUCE, workers, (task, worker) -> task == 0 ? first : others);
    }

    private static Cost with(Cost cost, Map<String, Long> more) {
        Map<String, Long> counters = new HashMap<>(cost.counters());
        counters.putAll(more);
        return new Cost(cost.millis(), cost.bytes(), counters);
    }

    @Test
    void skewIsNamedWithItsKeyEvenWhereFewSlotsHideItsCost() {
        Cost large = with(
                new Cost(800, 160_000_000), new FrequentKey("\"ünknown\"", 1_500_000, FrequentKey.Use.JOIN).counters());
        PlayedJob job = reduces(15, 1, large, new Cost(50, 10_000_000));
        assertOnly(
                Cause.LARGE_PARTITION,
                "Task 0 of stage reduce read 53% of the records: 1,600,000 in 800 ms. The others read 100,000 on"
                        + " average. About 50% of all have the key \"ünknown\".",
                job);
        assertTrue(advice(job).contains("join its records separately"), advice(job));
    }

    @Test
    void ordinaryKeysThatMeetInOneTaskAreNoSkew() {
        Cost three = with(new Cost(800, 150_000_000), new FrequentKey("7", 500_000, FrequentKey.Use.GROUPS).counters());
        assertHealthy(reduces(16, 1, three, new Cost(300, 55_000_000)));
    }

    @Test
    void aWorkerThatIsLostLateCostsOnlyItsSilenceAndTheRepeat() {
        Cost quick = new Cost(500, SPLIT);
        PlayedJob job = new PlayedJob(2, 1)
                .attempt(MAP, 0, 0, Outcome.SUCCEEDED, 0, new Cost(3_000_000, SPLIT))
                .attempt(MAP, 1, 1, Outcome.OUTPUT_LOST, 0, quick, LostWorkers.message("worker-1"))
                .attempt(MAP, 1, 0, Outcome.SUCCEEDED, 3_000_000, quick);
        assertEquals(
                30_500, job.profile(JobState.SUCCEEDED).lost().orElseThrow().millis());
    }

    @Test
    void theOtherSideOfAJoinCounts() {
        Cost usual = new Cost(300, 10_000_000);
        assertOnly(
                Cause.LARGE_PARTITION,
                "read 88% of the records",
                reduces(4, 4, with(usual, Map.of(ShuffleCounters.JOINED_RECORDS, 2_000_000L)), usual));
    }

    @Test
    void aTaskThatIsSmallAndQuickIsNoSkew() {
        assertHealthy(reduces(16, 4, new Cost(500, 5_000_000), new Cost(20, 1_000)));
        Cost waiting = new Cost(4_000, 900, Map.of("rondo.reduce-fetching-ms", 3_900L));
        assertHealthy(reduces(4, 4, waiting, new Cost(20, 100)));
    }

    @Test
    void manyRecordsAreNamedHoweverQuickTheirTaskWas() {
        assertOnly(
                Cause.LARGE_PARTITION,
                "1,200,000 in 5 ms",
                reduces(8, 1, new Cost(5, 120_000_000), new Cost(50, 17_000_000)));
    }

    @Test
    void aQuickTaskWithManyRecordsDoesNotHideASlowOne() {
        List<Cost> first = List.of(new Cost(5, 120_000_000), new Cost(50_000, 17_000_000));
        PlayedJob job = new PlayedJob(4, 8)
                .run(MAP, 4, (task, worker) -> new Cost(500, SPLIT))
                .run(REDUCE, 4, (task, worker) -> task < 2 ? first.get(task) : new Cost(50, 17_000_000));
        assertEquals(List.of(Cause.SLOW_TASK, Cause.LARGE_PARTITION), causes(job, JobState.SUCCEEDED));
    }

    @Test
    void skewInAMinorStageIsNotNamed() {
        assertHealthy(new PlayedJob(4, 4)
                .run(MAP, 4, (task, worker) -> new Cost(600_000, SPLIT))
                .run(REDUCE, 4, (task, worker) -> task == 0 ? new Cost(3_000, 5 * SPLIT) : new Cost(20, 1_000)));
    }

    @Test
    void aLargePartitionIsFoundWhileItRuns() {
        PlayedJob job = afterMaps(2)
                .attempt(REDUCE, 0, 0, Outcome.SUCCEEDED, 5_000, USUAL)
                .attempt(REDUCE, 1, 1, Outcome.RUNNING, 5_000, new Cost(30_000, 6 * SPLIT));
        assertEquals(List.of(Cause.LARGE_PARTITION), causes(job, JobState.RUNNING));
    }

    @Test
    void aSinglePartitionMattersOnlyIfItTakesLong() {
        assertOnly(
                Cause.LARGE_PARTITION,
                "has one partition",
                afterMaps(1).run(REDUCE, 4, (task, worker) -> new Cost(20_000, 4 * SPLIT)));
        assertHealthy(afterMaps(1).run(REDUCE, 4, (task, worker) -> new Cost(300, 4_000)));
    }

    @Test
    void aLargeSplitCostsNothingWithOneSlot() {
        BiFunction<Integer, Integer, Cost> skewed = (task, worker) -> task == 5 ? new Cost(50_000, 10 * SPLIT) : USUAL;
        assertOnly(Cause.LARGE_SPLIT, "640 MiB", new PlayedJob(8, 0).run(MAP, 4, skewed));
        assertHealthy(new PlayedJob(8, 0).run(MAP, 1, skewed));
    }

    @Test
    void oneSlowTaskWithTheUsualInputIsNeitherSkewNorASlowWorker() {
        assertOnly(
                Cause.SLOW_TASK,
                "Task 1 ",
                new PlayedJob(8, 0).run(MAP, 4, (task, worker) -> task == 1 ? new Cost(50_000, SPLIT) : USUAL));
    }

    @Test
    void aReduceThatStartedEarlyIsNotSlow() {
        assertHealthy(new PlayedJob(80, 2)
                .run(MAP, 4, (task, worker) -> USUAL)
                .attempt(
                        REDUCE,
                        0,
                        0,
                        Outcome.SUCCEEDED,
                        25_000,
                        new Cost(80_200, SPLIT, Map.of("rondo.reduce-fetching-ms", 76_000L)))
                .attempt(REDUCE, 1, 1, Outcome.SUCCEEDED, 100_200, USUAL));
    }

    @Test
    void smallFilesMatterOnlyIfReadingThemTakesLong() {
        assertOnly(
                Cause.SMALL_FILES,
                "16,000 files of 1 KiB",
                maps(
                        8,
                        new Cost(
                                5_000,
                                2_048_000,
                                Map.of(AttemptRun.INPUT_FILES, 2_000L, "rondo.map-reading-ms", 4_500L))));
        assertHealthy(maps(
                8, new Cost(5_000, 2_048_000, Map.of(AttemptRun.INPUT_FILES, 2_000L, "rondo.map-reading-ms", 100L))));
        assertHealthy(
                maps(200, new Cost(5_000, SPLIT, Map.of(AttemptRun.INPUT_FILES, 1L, "rondo.map-reading-ms", 4_500L))));
    }

    @Test
    void tinyTasksAreBlamedOnSmallFilesIfEachHasOne() {
        assertOnly(Cause.TINY_TASKS, "2,000 tasks", maps(2_000, new Cost(5, 100)));
        assertOnly(Cause.SMALL_FILES, "2,000 tasks", maps(2_000, new Cost(5, 100, Map.of(AttemptRun.INPUT_FILES, 1L))));
    }

    @Test
    void smallFilesAreFoundOnBusyMachinesToo() {
        Map<String, Long> counters = Map.of(AttemptRun.INPUT_FILES, 1L, "rondo.map-user-code-ms", 96L);
        assertOnly(Cause.SMALL_FILES, "300 files of 700 B", maps(300, new Cost(630, 700, counters)));
        assertHealthy(maps(300, new Cost(120, 700, counters)));
    }

    @Test
    void anAdviceBeginsWithThoseOfItsSettingsThatTheJobHasChanged() {
        PlayedJob job = maps(2_000, new Cost(5, 100)).setting("rondo.speculation", "false");
        assertTrue(advice(job.setting("rondo.split-size", "1k")).startsWith("First check rondo.split-size=1k, with"));
        assertTrue(advice(job.setting("rondo.split-size", "64m")).startsWith("Use fewer tasks"));
    }

    private static String evidence(PlayedJob job) {
        return Diagnosis.of(job.profile(JobState.SUCCEEDED)).findings().get(0).evidence();
    }

    private static String advice(PlayedJob job) {
        return Diagnosis.of(job.profile(JobState.SUCCEEDED)).findings().get(0).advice();
    }

    @Test
    void mergingCountsAsSpillingOnlyIfSpillsWentToDisk() {
        assertHealthy(maps(
                8, new Cost(5_000, 9_000, Map.of(AttemptRun.SPILLED_BYTES, 9_000L, "rondo.map-merging-ms", 3_000L))));
        assertOnly(
                Cause.SPILLING,
                "512 MiB to disk in 80 spills",
                maps(
                        8,
                        new Cost(
                                5_000,
                                SPLIT,
                                Map.of(
                                        AttemptRun.SPILLS,
                                        10L,
                                        AttemptRun.SPILLED_BYTES,
                                        SPLIT,
                                        "rondo.map-merging-ms",
                                        3_000L))));
        assertHealthy(maps(8, new Cost(5_000, SPLIT, Map.of("rondo.map-merging-ms", 3_000L))));
    }

    @Test
    void aWaitBeforeOrBetweenStagesIsFound() {
        assertOnly(
                Cause.WAITING_FOR_SLOTS,
                "For 20 s",
                new PlayedJob(4, 0).pause(20_000).run(MAP, 4, (task, worker) -> USUAL));
        assertOnly(
                Cause.WAITING_FOR_SLOTS,
                "For 20 s",
                afterMaps(4).pause(20_000).run(REDUCE, 4, (task, worker) -> USUAL));
        assertEquals(List.of(Cause.WAITING_FOR_SLOTS), causes(new PlayedJob(4, 2).pause(9_000), JobState.RUNNING));
    }

    @Test
    void losingMostSlotsCountsAsWaiting() {
        assertOnly(
                Cause.WAITING_FOR_SLOTS, "half of the 4 slots", afterMaps(8).run(REDUCE, 1, (task, worker) -> USUAL));
    }

    @Test
    void aJobThatAbortsOrReservesDoesNotWaitForSlots() {
        assertEquals(
                List.of(),
                causes(
                        new PlayedJob(9, 2)
                                .attempt(MAP, 0, 0, Outcome.FAILED, 0, new Cost(100, 0))
                                .pause(10_000),
                        JobState.FAILED));
        assertEquals(List.of(), causes(new PlayedJob(9, 2).pause(10_000), JobState.RESERVING));
    }

    @Test
    void aLostOutputCostsTimeOnlyIfItWasMadeAgain() {
        PlayedJob job = new PlayedJob(1, 0).attempt(MAP, 0, 0, Outcome.OUTPUT_LOST, 0, USUAL);
        assertHealthy(job);
        assertOnly(Cause.WASTED_ATTEMPTS, "1 attempt ", job.attempt(MAP, 0, 1, Outcome.SUCCEEDED, 5_000, USUAL));
    }

    @Test
    void aLostWorkerComesFirstAndTheTasksThatWaitedForItAreNotBlamed() {
        for (String message : List.of(LostWorkers.message("worker-1"), "its worker is gone")) {
            Cost quick = new Cost(500, SPLIT);
            PlayedJob job = new PlayedJob(2, 3)
                    .attempt(MAP, 0, 0, Outcome.SUCCEEDED, 0, quick)
                    .attempt(MAP, 1, 1, Outcome.OUTPUT_LOST, 0, quick, message)
                    .attempt(MAP, 1, 0, Outcome.SUCCEEDED, 11_000, quick)
                    .attempt(REDUCE, 0, 0, Outcome.SUCCEEDED, 500, new Cost(11_500, SPLIT))
                    .attempt(REDUCE, 1, 0, Outcome.SUCCEEDED, 12_000, quick)
                    .attempt(REDUCE, 2, 0, Outcome.SUCCEEDED, 12_500, quick);
            assertEquals(List.of(Cause.LOST_WORKER, Cause.WAITING_FOR_SLOTS), causes(job, JobState.SUCCEEDED));
            assertTrue(evidence(job).contains("from worker-1, and gave up the work of 1 attempt."));
        }
    }

    @Test
    void theTimeAfterTheLastTaskIsTheCommit() {
        assertOnly(Cause.SLOW_COMMIT, "9 s", maps(4, USUAL).pause(9_000));
    }

    @Test
    void theSummaryOfAHealthyJobSaysWhereItsTimeWent() {
        assertEquals(
                "The longest stage is map, with 20 s of the job's 20 s. Its finished tasks spent 100% of their time on user code. The job had up to 4 slots, and could have used more for 75% of its time.",
                Diagnosis.of(maps(16, USUAL).profile(JobState.SUCCEEDED)).summary());
    }

    @Test
    void aStuckStageIsNamedThoughAnEarlierOneTookLonger() {
        PlayedJob job = new PlayedJob(4, 1)
                .run(MAP, 4, (task, worker) -> new Cost(600_000, SPLIT))
                .attempt(REDUCE, 0, 1, Outcome.RUNNING, 600_000, new Cost(30_000, 0));
        assertEquals(List.of(Cause.STUCK_STAGE), causes(job, JobState.RUNNING));
        Diagnosis diagnosis = Diagnosis.of(job.profile(JobState.RUNNING));
        assertEquals("reduce", diagnosis.findings().get(0).stage());
        assertTrue(
                diagnosis.summary().startsWith("The job is in stage reduce, which has finished 0 of 1 task in 30 s."),
                diagnosis::summary);
    }
}

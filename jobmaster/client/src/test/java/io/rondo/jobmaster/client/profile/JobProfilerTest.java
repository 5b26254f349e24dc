package io.rondo.jobmaster.client.profile;

import static io.rondo.jobmaster.client.profile.PlayedJob.MAP;
import static io.rondo.jobmaster.client.profile.PlayedJob.REDUCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.profile.PlayedJob.Cost;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.Timeline;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JobProfilerTest {
    @Test
    @Tag("full")
    void theProfileOfALargeJobIsSmallAndStillShowsOneOutlier() {
        JobProfile job = new PlayedJob(64_000, 0)
                .run(MAP, 60, (task, worker) -> new Cost(task == 7_500 ? 9_000 : 100, task))
                .profile(JobState.SUCCEEDED);
        assertTrue(Wire.of(JobProfile.class).encode(job).length < 200_000);
        StageProfile stage = job.stages().get(0);
        assertEquals(7, stage.millis().peaks().indexOf(9_000L));
        assertEquals(
                List.of(0L, 31_999L, 60_799L, 63_999L),
                List.of(
                        stage.bytes().min(),
                        stage.bytes().median(),
                        stage.bytes().high(),
                        stage.bytes().max()));
        assertEquals(60, job.timeline().workers());
        double busy = job.timeline().running().stream()
                .mapToDouble(mean -> mean * job.millis() / Timeline.INTERVALS)
                .sum();
        assertEquals(stage.millis().sum(), Math.round(busy));
    }

    @Test
    void aClockThatWasSetBackGivesNoNegativeTime() {
        JobProfile job = new PlayedJob(1, 0)
                .attempt(MAP, 0, 0, Outcome.SUCCEEDED, 500, new Cost(-9_000, 1))
                .profile(JobState.SUCCEEDED);
        assertEquals(0, job.stages().get(0).millis().min());
        assertEquals(List.of(), Diagnosis.of(job).findings());
    }

    @Test
    void theFirstFailureIsTheEarliestOne() {
        JobProfile job = new PlayedJob(2, 0)
                .attempt(MAP, 0, 0, Outcome.FAILED, 0, new Cost(900, 0))
                .attempt(MAP, 1, 1, Outcome.FAILED, 0, new Cost(200, 0))
                .profile(JobState.RUNNING);
        assertEquals("map-00001-0", job.firstFailure().orElseThrow().id().name());
    }

    @Test
    void attemptsAreFilteredSortedAndPaged() {
        PlayedJob job = new PlayedJob(120, 3)
                .run(MAP, 2, (task, worker) -> new Cost(task, 1))
                .run(REDUCE, 2, (task, worker) -> new Cost(500, 1));
        AttemptQuery.Page second =
                job.search(new AttemptQuery("j1-1", "map", -1, "", false, AttemptQuery.Order.LONGEST, 1));
        assertEquals(120, second.matches());
        assertEquals(
                IntStream.range(0, 50).mapToObj(i -> 69 - i).toList(),
                second.attempts().stream().map(attempt -> attempt.id().task()).toList());
        assertEquals(
                2,
                job.search(new AttemptQuery("j1-1", "", 0, "worker-0", false, null, 0))
                        .matches());
        assertEquals(
                0,
                job.search(new AttemptQuery("j1-1", "", -1, "", true, null, 0)).matches());
    }

    @Test
    void thePauseBeforeALostTaskRunsAgainIsNotTimeOfItsStage() {
        JobProfile job = new PlayedJob(1, 0)
                .attempt(MAP, 0, 0, Outcome.OUTPUT_LOST, 0, new Cost(500, 1))
                .attempt(MAP, 0, 1, Outcome.SUCCEEDED, 8_000, new Cost(400, 1))
                .profile(JobState.SUCCEEDED);
        assertEquals(900, job.stages().get(0).span());
    }
}

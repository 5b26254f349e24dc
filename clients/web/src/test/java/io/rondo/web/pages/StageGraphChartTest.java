package io.rondo.web.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.profile.JobProfiler;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.jobmaster.client.protocol.StageDescription;
import io.rondo.jobmaster.client.protocol.StageDescription.Feed;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.StepDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StageGraphChartTest {
    private static final int MAP = StageKind.MAP.stage();

    /** A task of the stage reduce2 has failed. */
    private static JobProfiler profiler(List<StageSpec> stages) {
        StageProgress none = new StageProgress(1, 0, 0, 0);
        Failure failure = new Failure("USER", "", "", "", "j1-1/reduce2-00000-3", "", "");
        return new JobProfiler(
                new JobStatus("j1-1", 1, "", "", JobState.FAILED, 1, 9, none, none, failure, "", Map.of()),
                new JobSubmission("", "", "", null, "", "", 1, 1, List.of(), Map.of(), stages),
                9);
    }

    private static AttemptRun succeeded(int stage, Map<String, Long> counters) {
        return new AttemptRun(
                new AttemptId("j1-1", stage, 0, 0), "w", AttemptRun.Outcome.SUCCEEDED, false, 2, 3, "", counters);
    }

    /** Its map has sent two shuffles. */
    private static JobProfile failedJob(List<StageSpec> stages) {
        JobProfiler profiler = profiler(stages);
        Map<String, Long> counters = Map.of(
                ShuffleCounters.records(0),
                7L,
                ShuffleCounters.bytes(0),
                70L,
                ShuffleCounters.records(1),
                2_500_000L,
                ShuffleCounters.bytes(1),
                3L << 20);
        profiler.add(List.of(succeeded(MAP, counters)));
        return profiler.profile();
    }

    private static StageSpec stage(int number, String name, List<Feed> feeds) {
        StepDescription step = new StepDescription("read", List.of(name), 0, "", name + ".java", 12, "");
        List<Integer> reads = feeds.stream().map(Feed::stage).toList();
        return new StageSpec(
                number, "", 1, reads, List.of(), true, Optional.of(new StageDescription(List.of(step), 0, feeds)));
    }

    private static JobProfile fork(String name) {
        return failedJob(List.of(
                stage(MAP, name, List.of()),
                stage(StageKind.REDUCE.stage(0), name, List.of(new Feed(MAP, 0, Feed.ALWAYS))),
                stage(StageKind.REDUCE.stage(1), name, List.of(new Feed(MAP, 1, Feed.ALWAYS)))));
    }

    @Test
    void eachEdgeCountsItsOwnShuffle() {
        String chart = new StageGraphChart(fork("in")).html().toString();
        assertTrue(chart.contains("reduce gets a shuffle from map: 7 records, 70 B"), chart);
        assertTrue(chart.contains("reduce2 gets a shuffle from map: 2.5M records, 3 MiB"), chart);
    }

    @Test
    void theSmallSideOfAShuffledJoinIsUsedOnlyIfItsKeysFilter() {
        assertEquals("broadcast from map: not used", smallSide(Map.of()));
        assertEquals("broadcast from map", smallSide(Map.of(CounterNames.KEY_FILTERS, 1L)));
    }

    /** The edge to the large side's stage, which has these counters, after the stage that joins both has run. */
    private static String smallSide(Map<String, Long> counters) {
        int large = StageKind.MAP.stage(1);
        int join = StageKind.REDUCE.stage(0);
        StageDescription fed = new StageDescription(List.of(), 0, List.of(new Feed(MAP, 0, join)));
        JobProfiler profiler = profiler(List.of(
                stage(MAP, "small", List.of()),
                new StageSpec(large, "", 1, List.of(), List.of(MAP), true, Optional.of(fed)),
                stage(join, "join", List.of(new Feed(MAP, 0, Feed.ALWAYS), new Feed(large, 0, Feed.ALWAYS)))));
        profiler.add(List.of(succeeded(MAP, Map.of())));
        profiler.add(List.of(succeeded(large, counters)));
        profiler.add(List.of(succeeded(join, Map.of())));
        Map<Integer, ShownStage> stages = ShownStage.all(profiler.profile()).stream()
                .collect(Collectors.toMap(stage -> stage.spec().number(), stage -> stage));
        return StageInput.of(stages.get(large), stages).get(0).text();
    }

    @Test
    void onlyTheStageOfTheFailureIsMarked() {
        assertEquals(
                List.of(false, false, true),
                ShownStage.all(fork("in")).stream().map(ShownStage::failed).toList());
    }

    @Test
    void pathsAndFileNamesStayText() {
        String chart = new StageGraphChart(fork("<img>")).html().toString();
        assertTrue(chart.contains("read &lt;img&gt;") && chart.contains("&lt;img&gt;.java:12"), chart);
        assertFalse(chart.contains("<img"), chart);
    }

    @Test
    void aJobWithoutDescriptionsIsShownByItsStagesNames() {
        String chart = new StageGraphChart(failedJob(List.of())).html().toString();
        assertTrue(chart.contains("<b>map</b>") && chart.contains("<b>reduce</b>"), chart);
        assertTrue(chart.contains("reduce gets a shuffle from map<"), chart);
    }
}

package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The text next to the progress bars. */
class ThroughputTest {
    private static final long SECOND = 1_000_000_000;
    private final Throughput throughput = new Throughput();

    private String show(long seconds, JobState state, int mapsDone, Map<String, Long> counters) {
        StageProgress maps = new StageProgress(2, 0, mapsDone, mapsDone / 2.0);
        StageProgress reduces = new StageProgress(1, 0, 0, 0);
        return throughput.since(
                new JobStatus("j1-1", 1, "job", "me", state, 0, 0, maps, reduces, null, "", counters),
                SECOND * seconds);
    }

    @Test
    void ratesAndTheBottleneckFollowFromTheGrowthOfTheCounters() {
        Map<String, Long> first = Map.of(
                "rondo.map-input-bytes", 1_000_000L,
                "rondo.map-input-records", 500L,
                "rondo.map-user-code-ms", 900L,
                "rondo.map-sorting-ms", 100L);
        Map<String, Long> second = Map.of(
                "rondo.map-input-bytes", 301_000_000L,
                "rondo.map-input-records", 3_000_500L,
                "rondo.map-user-code-ms", 1_400L,
                "rondo.map-sorting-ms", 1_600L);
        assertEquals("", show(1, JobState.RUNNING, 0, first));
        assertEquals("  150 MB/s, 1.5 M records/s, sorting 75%", show(3, JobState.RUNNING, 1, second));
    }

    @Test
    void aJobThatDoesNotRunHasNoThroughput() {
        assertEquals("", show(1, JobState.RUNNING, 0, Map.of()));
        assertEquals("", show(2, JobState.RUNNING, 0, Map.of()));
        assertEquals("", show(3, JobState.COMMITTING, 2, Map.of("rondo.reduce-merging-ms", 5L)));
    }

    @Test
    void aReduceThatHasOnlyFetchedHasNoRecordsYet() {
        show(1, JobState.RUNNING, 2, Map.of());
        Map<String, Long> fetched = Map.of("rondo.reduce-fetching-ms", 1_900L);
        assertEquals("  fetching 100%", show(2, JobState.RUNNING, 2, fetched));
    }
}

package io.rondo.web.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JobsAheadTest {
    private static JobStatus job(JobState state, long finished) {
        return new JobStatus("j1-1", 1, "job", "ann", state, 1, finished, null, null, null, "", Map.of());
    }

    @Test
    void aJobIsAheadIfItEndedLaterOrStillRuns() {
        JobStatus later = job(JobState.KILLED, 101);
        JobStatus running = job(JobState.RUNNING, 0);
        assertEquals(
                List.of(later, running),
                JobsAhead.unfinishedAt(100, List.of(job(JobState.SUCCEEDED, 99), later, running)));
    }
}

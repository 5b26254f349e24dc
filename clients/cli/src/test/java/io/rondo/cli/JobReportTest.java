package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JobReportTest {
    @Test
    void aNameTakesOneShortRowOfTheList() {
        StageProgress none = new StageProgress(0, 0, 0, 0);
        JobStatus job = new JobStatus(
                "j1-2",
                1,
                "a\nj1-1 failed" + "x".repeat(40_000),
                "ann",
                JobState.RUNNING,
                0,
                0,
                none,
                none,
                null,
                "",
                Map.of());
        String list = JobReport.list(new JobList(List.of(job), List.of(), false, ""), 0);
        assertEquals(2, list.lines().count());
        assertTrue(list.length() < 1_000);
    }
}

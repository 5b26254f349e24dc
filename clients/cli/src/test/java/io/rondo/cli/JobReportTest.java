package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.command.ExitCode;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobReportTest {
    @ParameterizedTest
    @CsvSource({
        "access-denied, j1-1/output-00000-0, 0, BAD_USE",
        "connector-refused, j1-1/output-00000-0, 0, BAD_USE",
        "connector-refused, '', 0, BAD_USE",
        "connector-refused, j1-1/output-00001-0, 2, FAILED",
        "connector-refused, j1-1/map-00000-0, 0, FAILED",
        "access-denied, j1-1/map-00000-0, 0, FAILED",
        "connector-failed, j1-1/output-00000-0, 0, FAILED",
        "input-missing, j1-1/map-00001-0, 1, BAD_USE"
    })
    void anOutputThatIsRefusedBeforeAnyTaskIsABadArgument(String code, String attempt, int done, ExitCode exit) {
        StageProgress maps = new StageProgress(2, 0, done, 0);
        Failure failure = new Failure("USER", code, "No.", "", attempt, "", "");
        JobStatus end = new JobStatus("j1-1", 1, "a", "ann", JobState.FAILED, 0, 0, maps, maps, failure, "", Map.of());
        assertEquals(exit, JobReport.exitCode(end));
    }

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

package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShownStagesTest {
    private static final StageProgress DONE = new StageProgress(4, 0, 4, 1);
    private static final StageProgress HALF = new StageProgress(2, 1, 1, 0.5);
    private static final StageStatus MAP = new StageStatus("map", "read", DONE, false);
    private static final JobStatus PLAIN = status(MAP, new StageStatus("reduce", "fold", HALF, false));
    private static final JobStatus SEVERAL = status(
            MAP,
            new StageStatus("reduce", "join", new StageProgress(0, 0, 0, 1), true),
            new StageStatus("reduce2", "fold", HALF, false),
            new StageStatus("reduce3", "write", new StageProgress(2, 0, 0, 0), false));

    private static JobStatus status(StageStatus... stages) {
        return new JobStatus(
                "j1-1", 1, "n", "u", JobState.RUNNING, 0, 0, DONE, HALF, null, "", Map.of(), List.of(stages));
    }

    private static String shown(boolean terminal, JobStatus... statuses) {
        return shown(terminal ? 120 : 0, statuses);
    }

    private static String shown(int columns, JobStatus... statuses) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ProgressDisplay display =
                new ProgressDisplay(new PrintStream(bytes, true, StandardCharsets.UTF_8), columns, false);
        List.of(statuses).forEach(display::show);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aJobOfOneShuffleShowsItsMapsAndReduces() {
        assertEquals("j1-1 running: map 100%, reduce 50%\n", shown(false, PLAIN));
        assertEquals(JobJson.job(PLAIN.withoutStages(), List.of()), JobJson.job(PLAIN, List.of()));
    }

    @Test
    void theProgressOfSeveralStagesNamesThoseThatRun() {
        assertEquals("j1-1 running: 1/3 stages, reduce2 50%\n", shown(false, SEVERAL, SEVERAL));
        assertEquals(
                "\r\u001b[K\u001b[?7lj1-1 running  1/3 stages  reduce2 [############............] 1/2\u001b[?7h",
                shown(true, SEVERAL));
    }

    private static String visible(int columns, JobStatus status) {
        return shown(columns, status).replaceAll("\r|\u001b\\[(K|\\?7[lh])", "");
    }

    @Test
    void theProgressFitsAnyWidth() {
        for (int columns = 10; columns < 200; columns++) {
            assertTrue(visible(columns, PLAIN).length() < columns);
            assertTrue(visible(columns, SEVERAL).length() < columns);
        }
        assertEquals("j1-1 running  1/3 stages  reduce2 [#####.....] 1/2", visible(80, SEVERAL));
        assertEquals("j1-1 running: map 100%, reduce 50%", visible(40, PLAIN));
    }

    @Test
    void theDetailsListAllStages() {
        JobSubmission submission = new JobSubmission(
                "s", "n", "u", new ProgramCode("P", List.of(), List.of()), "f", "/f", 4, 4, List.of(), Map.of());
        JobDetails details = new JobDetails(SEVERAL, submission, List.of(), 0);
        String text = JobReport.details(details, List.of());
        assertTrue(text.contains("\n  reduce     skipped      join\n  reduce2    1/2          fold\n"), text);
        String json = JobJson.details(details, List.of()).replace(" ", "").replace('"', '\'');
        assertTrue(
                json.contains("{'name':'reduce','steps':'join','tasks':0,'running':0,'done':0,'skipped':true}"), json);
    }
}

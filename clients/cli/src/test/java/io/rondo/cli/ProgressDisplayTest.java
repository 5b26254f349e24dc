package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.JobWait;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressDisplayTest {
    private static final String WAITING = "j1-1 running: map 0%; waits for slots: user.ann uses 6 of 6";

    /** What is printed for the same status once a second. */
    private static String shown(JobWait.Reason reason, boolean terminal, int times) {
        return shown("map", "", reason, terminal, times);
    }

    private static String shown(String stage, String note, JobWait.Reason reason, boolean terminal, int times) {
        return shown(stage, note, reason, terminal, times, false);
    }

    private static String shown(
            String stage, String note, JobWait.Reason reason, boolean terminal, int times, boolean quiet) {
        StageProgress maps = new StageProgress(1, 0, 0, 0);
        JobStatus status = new JobStatus(
                "j1-1",
                1,
                "job",
                "bob",
                JobState.RUNNING,
                0,
                0,
                maps,
                new StageProgress(0, 0, 0, 1),
                null,
                note,
                Map.of(),
                List.of(new StageStatus(stage, "", maps, false)),
                "",
                new JobWait(reason, 1, "slots: user.ann uses 6 of 6"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ProgressDisplay display =
                new ProgressDisplay(new PrintStream(out, true, StandardCharsets.UTF_8), terminal ? 200 : 0, quiet);
        for (int second = 0; second < times; second++) {
            display.show(status, TimeUnit.SECONDS.toNanos(second));
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aLastingWaitIsSaidOnce() {
        assertEquals(
                List.of("j1-1 running: map 0%", WAITING),
                shown(JobWait.Reason.SLOTS, false, 5).lines().toList());
        assertTrue(shown(JobWait.Reason.SLOTS, true, 2).contains(WAITING));
    }

    @Test
    void aMomentAndTheJobsOwnTasksAreNotWorthAWord() {
        assertFalse(shown(JobWait.Reason.NO_WORKERS, true, 1).contains("waits"));
        assertFalse(shown(JobWait.Reason.OWN_TASKS, true, 5).contains("waits"));
    }

    @Test
    void namesAndNotesDoNotSteerTheTerminal() {
        for (boolean terminal : new boolean[] {false, true}) {
            String text = shown("a\033[2J", "b\033[2J", JobWait.Reason.values()[0], terminal, 10);
            assertFalse(text.contains("\033[2J"), text);
            assertTrue(text.contains("a\\u001b[2J") && text.contains("b\\u001b[2J"), text);
        }
    }

    @Test
    void aQuietCommandTellsOnceOfABlockedCommit() {
        JobWait.Reason any = JobWait.Reason.values()[0];
        for (String note :
                List.of("Committed, but publication is blocked: no room", "Cleaning up is blocked: no room")) {
            assertEquals(note + "\n", shown("map", note, any, true, 3, true));
        }
        assertEquals("", shown("map", "Another note", any, true, 3, true));
    }
}

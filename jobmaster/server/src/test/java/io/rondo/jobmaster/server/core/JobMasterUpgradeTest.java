package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.leader.PagedSnapshot;
import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Reads the journal of three jobs, a snapshot of them and one job of the history. All were written by the version
 * before stages had numbers, when an enum had constants for maps, reduces and commit work.
 */
class JobMasterUpgradeTest {
    private static final String SUCCEEDED = "j1-1";
    private static final String KILLED = "j1-2";
    private static final String RUNNING = "j1-3";

    private final JobCore replayed = core();
    private final JobCore restored = core();

    private static JobCore core() {
        return new JobCore(1, 4, CoreDriver.TIMEOUT, 100);
    }

    private static InputStream written(String name) {
        return JobMasterUpgradeTest.class.getResourceAsStream("before-stages/" + name);
    }

    /** Reads a file of messages, each with its length before it. */
    private static List<byte[]> parts(String name) throws IOException {
        List<byte[]> parts = new ArrayList<>();
        try (InputStream file = written(name)) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(file.readAllBytes()));
            while (in.available() > 0) {
                parts.add(in.readNBytes(in.readInt()));
            }
        }
        return parts;
    }

    private static JobDetails shown(JobCore core, String job) {
        return (JobDetails) core.decide(new JobCommand.Show(job), 1_000_000).reply();
    }

    @BeforeEach
    void read() throws IOException {
        parts("journal")
                .forEach(record -> replayed.apply(Wire.of(JobRecord.class).decode(record)));
        replayed.commit();
        try (InputStream snapshot = written("snapshot")) {
            PagedSnapshot.restore(restored, snapshot);
        }
        restored.commit();
    }

    @Test
    void theJournalAndTheSnapshotGiveTheSameJobs() {
        for (String job : List.of(SUCCEEDED, KILLED, RUNNING)) {
            assertEquals(shown(replayed, job), shown(restored, job));
        }
        assertEquals(JobState.KILLED, shown(restored, KILLED).status().state());
    }

    @Test
    void attemptsHaveTheStageOfTheirFormerPhase() {
        List<AttemptInfo> attempts = shown(restored, RUNNING).attempts();
        assertEquals(
                List.of(
                        "reduce-00000-0",
                        "reduce-00000-1",
                        "reduce-00001-0",
                        "map-00000-0",
                        "map-00001-0",
                        "output-00000-0"),
                attempts.stream().map(info -> info.attempt().name()).toList());
        assertEquals("bad disk", attempts.get(0).message());
        assertEquals(
                new AttemptId(RUNNING, StageKind.REDUCE.stage(), 0, 0),
                attempts.get(0).attempt());
    }

    @Test
    void theHistoryMatchesTheJournal() throws IOException {
        JobDetails expected = FinishedJob.details(parts("history").iterator());
        JobDetails job = shown(replayed, SUCCEEDED);
        assertEquals(
                new JobDetails(job.status().withoutStages(), job.submission(), job.attempts(), job.unnamed()),
                expected);
        assertEquals(JobState.SUCCEEDED, expected.status().state());
        assertTrue(expected.attempts().size() >= 3, expected::toString);
    }
}

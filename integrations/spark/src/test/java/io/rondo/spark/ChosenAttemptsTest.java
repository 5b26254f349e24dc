package io.rondo.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.spark.task.SegmentCounts;
import io.rondo.spark.task.TaskResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ChosenAttemptsTest {
    private static TaskResult result(int attempt, int digest) {
        return new TaskResult(
                new Report.MapDone(
                        new AttemptId("job", StageKind.MAP.stage(), 0, attempt), digest, Map.of("my.records", 5L)),
                null,
                "",
                new SegmentCounts(List.of(), List.of()),
                false);
    }

    @Test
    void aTaskThatRunsAgainMustGiveTheSameRecords() {
        ChosenAttempts attempts = new ChosenAttempts();
        assertTrue(attempts.add(result(0, 42)));
        assertFalse(attempts.add(result(1, 42)));

        assertEquals(Map.of("my.records", 5L), attempts.counters());
        assertEquals(
                "non-deterministic",
                assertThrows(RondoException.class, () -> attempts.add(result(2, 43)))
                        .code());
    }
}

package io.rondo.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.jobmaster.client.profile.Diagnosis;
import io.rondo.jobmaster.client.profile.Finding;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.spark.task.TaskResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FinishedTasksTest {
    private static TaskResult result(StageKind kind, int task, Map<String, Long> counters) {
        AttemptId id = new AttemptId("spark-1", kind.stage(), task, 0);
        return new TaskResult(new Report.Prepared(id, null, counters), null, "", null, false);
    }

    @Test
    void aFrequentKeyIsInTheProfileAndNotInTheTotals() throws InterruptedException {
        JobSubmission submission = new JobSubmission("id", "job", "ann", null, "", "", 1, 2, List.of(), Map.of());
        Map<String, Long> plain = Map.of("rondo.reduce-input-records", 900L, "rondo.reduce-user-code-ms", 5_000L);
        Map<String, Long> withKey = new HashMap<>(plain);
        withKey.putAll(new FrequentKey("7", 800, FrequentKey.Use.GROUPS).counters());
        TaskResult large = result(StageKind.REDUCE, 1, withKey);
        var status = new JobWatch("spark-1", submission).await(0, 0);

        FinishedTasks tasks = new FinishedTasks(submission);
        tasks.add(result(StageKind.MAP, 0, Map.of()), status.submitted());
        tasks.add(result(StageKind.REDUCE, 0, Map.of("rondo.reduce-input-records", 100L)), status.submitted() + 100);
        tasks.add(large, status.submitted() + 5_000);

        List<Finding> findings =
                Diagnosis.of(tasks.profile(status, status.submitted() + 5_000)).findings();
        assertTrue(
                findings.stream().anyMatch(one -> one.evidence().endsWith("About 80% of all have the key 7.")),
                findings::toString);
        assertEquals(plain, FinishedTasks.withoutKey(large).counters());
    }
}

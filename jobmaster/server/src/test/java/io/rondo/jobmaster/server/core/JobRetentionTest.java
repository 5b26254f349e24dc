package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JobRetentionTest {
    private static Job job(String id, int tasks) {
        Job job = Job.submitted(id, 1, CoreDriver.submission(tasks, 0, "rondo:/out"), 1);
        StageTasks maps = job.tasks(StageKind.MAP.stage());
        for (int i = 0; i < tasks; i++) {
            Attempt attempt = Attempt.assigned(new AttemptId(id, StageKind.MAP.stage(), i, 0), "w", 1, 1);
            maps = maps.with(i, Task.NEW.with(attempt));
        }
        return job.with(StageKind.MAP.stage(), maps);
    }

    private static List<String> forgotten(int most, Job... over) {
        return new JobRetention(most)
                .toForget(List.of(over)).stream().map(Job::id).toList();
    }

    @Test
    void theFirstToEndAreForgottenFirst() {
        assertEquals(List.of("a", "b"), forgotten(2, job("a", 1), job("b", 1), job("c", 1)));
        assertEquals(List.of(), forgotten(4, job("a", 1), job("b", 1), job("c", 1)));
        assertEquals(List.of("a"), forgotten(0, job("a", 1)));
    }

    @Test
    @Tag("full")
    void theNumberOfTasksIsLimitedToo() {
        assertEquals(List.of("a"), forgotten(200, job("a", 400_000), job("b", 400_000), job("c", 400_000)));
    }
}

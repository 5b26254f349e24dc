package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import io.rondo.jobmaster.server.core.StageTasks.Condition;

/**
 * A job's own limit on its running maps or reduces. Every attempt counts, also a prefetched or a speculative one. The
 * limit is passed only for a lost output, by one attempt, if all that run wait for it: they would otherwise wait for
 * ever.
 */
final class RunningLimit {
    private RunningLimit() {}

    static boolean applies(Job job, StageKind kind) {
        return job.submission().requests().running(kind) != TaskRequests.NO_LIMIT;
    }

    /** How many more attempts of this kind may start. */
    static int room(Job job, StageKind kind) {
        int limit = job.submission().requests().running(kind);
        if (limit == TaskRequests.NO_LIMIT) {
            return limit;
        }
        int running = 0;
        boolean allWait = true;
        for (Stage stage : job.stages().running()) {
            if (stage.kind() == kind) {
                StageTasks tasks = job.tasks(stage);
                running += tasks.count(Condition.RUNNING) + tasks.count(Condition.RUNNING_TWICE);
                allWait &= job.schedule().of(stage) != Readiness.READY;
            }
        }
        return Math.max(limit - running, allWait ? 1 : 0);
    }
}

package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.List;
import java.util.Map;

/**
 * The progress of a job's stages, as users are shown it.
 *
 * @param running the sums of the progress of running tasks, by stage
 */
record JobProgress(Job job, Map<Integer, Double> running) {
    StageProgress maps() {
        return sum(job.graph().all().stream()
                .filter(stage -> stage.kind() == StageKind.MAP)
                .toList());
    }

    StageProgress reduces() {
        return sum(job.graph().all().stream()
                .filter(stage -> stage.kind() != StageKind.MAP)
                .toList());
    }

    List<StageStatus> stages() {
        return job.graph().all().stream()
                .map(stage -> new StageStatus(
                        StageKind.nameOf(stage.number()),
                        stage.spec().steps(),
                        sum(List.of(stage)),
                        job.stages().skipped(stage)))
                .toList();
    }

    /** A task whose output is lost counts as done unless it must run again. */
    private StageProgress sum(List<Stage> stages) {
        int all = 0;
        int runs = 0;
        int done = 0;
        double begun = 0;
        for (Stage stage : stages) {
            StageTasks tasks = job.tasks(stage);
            all += tasks.size();
            runs += tasks.size() - tasks.count(Condition.DONE) - tasks.count(Condition.IDLE);
            done += tasks.count(job.schedule().needs(stage.number()) ? Condition.DONE : Condition.FINISHED);
            begun += running.getOrDefault(stage.number(), 0.0);
        }
        return new StageProgress(all, runs, done, all == 0 ? 1 : Math.min(1, (done + begun) / all));
    }
}

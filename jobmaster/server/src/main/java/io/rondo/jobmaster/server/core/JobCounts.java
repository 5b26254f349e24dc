package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How many jobs and tasks there are. Counting takes a step for each stage, not for each task.
 *
 * @param jobs by state; for a final state, those that have reached it in this term
 * @param pendingTasks of running jobs: those that are not done and do not run, also in later stages
 */
public record JobCounts(Map<JobState, Long> jobs, int setAside, long runningTasks, long pendingTasks) {
    static JobCounts of(JobMasterState state, Map<JobState, Long> ended) {
        Map<JobState, Long> jobs = new HashMap<>(ended);
        long running = 0;
        long pending = 0;
        for (Job job : state.active()) {
            jobs.merge(job.state(), 1L, Long::sum);
            if (job.state() == JobState.RUNNING) {
                JobProgress progress = new JobProgress(job, Map.of());
                for (StageProgress tasks : List.of(progress.maps(), progress.reduces())) {
                    running += tasks.running();
                    pending += Math.max(0, tasks.tasks() - tasks.done() - tasks.running());
                }
            }
        }
        return new JobCounts(Map.copyOf(jobs), state.setAside().size(), running, pending);
    }
}

package io.rondo.spark;

import io.rondo.jobmaster.client.profile.JobProfiler;
import io.rondo.jobmaster.client.profile.WorkKind;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.spark.task.TaskResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the chosen attempts for a job's profile, as a master does. Spark tells only of their ends, so each is taken to have
 * run for the time that it has measured. For one thread.
 */
final class FinishedTasks {
    private final JobSubmission submission;
    private final Map<Integer, List<AttemptRun>> byStage = new HashMap<>();

    FinishedTasks(JobSubmission submission) {
        this.submission = submission;
    }

    /** The result without its frequent key and the other counters of skew, which must not get into the job's totals. */
    static TaskResult withoutKey(TaskResult result) {
        Map<String, Long> counters = new TreeMap<>(result.counters());
        if (!counters.keySet().removeIf(ShuffleCounters::isOfSkew)) {
            return result;
        }
        Report report = result.report() instanceof Report.MapDone done
                ? new Report.MapDone(done.attempt(), done.digest(), counters, done.manifest())
                : new Report.Prepared(
                        result.report().attempt(), ((Report.Prepared) result.report()).manifest(), counters);
        return new TaskResult(report, result.manifest(), result.shown(), result.segments(), result.sharesObjects());
    }

    /** @param now in ms since 1970 */
    void add(TaskResult result, long now) {
        AttemptId id = result.report().attempt();
        long started = now - WorkKind.withoutFetching(result.counters());
        byStage.computeIfAbsent(id.stage(), stage -> new ArrayList<>())
                .add(new AttemptRun(id, "", AttemptRun.Outcome.SUCCEEDED, false, started, now, "", result.counters()));
    }

    JobProfile profile(JobStatus status, long now) {
        JobProfiler profiler = new JobProfiler(status, submission, now);
        for (StageSpec stage : submission.stages()) {
            byStage.getOrDefault(stage.number(), List.of()).forEach(task -> profiler.add(List.of(task)));
        }
        return profiler.profile();
    }
}

package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The last reported progress of running attempts, neither journaled nor recovered. Users are shown it, and slow tasks
 * get a speculative attempt because of it. An error in it does no harm.
 */
final class LiveProgress {
    private final Map<String, Map<AttemptId, Report.Progress>> byJob = new HashMap<>();

    /** Takes the progress from the reports. A report of an attempt's end removes its progress. */
    void update(List<Report> reports, JobMasterState state) {
        for (Report report : reports) {
            String job = report.attempt().job();
            if (report instanceof Report.Progress progress) {
                if (state.job(job) != null && !state.job(job).isOver()) {
                    byJob.computeIfAbsent(job, id -> new HashMap<>()).put(progress.attempt(), progress);
                }
            } else if (report.isEnd() && byJob.containsKey(job)) {
                byJob.get(job).remove(report.attempt());
            }
        }
    }

    /** Between 0 and 1; 0 for an attempt that has not reported any. */
    double fraction(AttemptId attempt) {
        Report.Progress reported = byJob.getOrDefault(attempt.job(), Map.of()).get(attempt);
        return reported == null ? 0 : reported.fraction();
    }

    boolean hasReported(AttemptId attempt) {
        return byJob.getOrDefault(attempt.job(), Map.of()).containsKey(attempt);
    }

    void forget(String job) {
        byJob.remove(job);
    }

    /** The sums of the progress of running tasks, by stage. A task with two attempts counts once. */
    Map<Integer, Double> fractions(Job job) {
        Map<AttemptId, Double> tasks = new HashMap<>();
        running(job)
                .forEach((id, progress) ->
                        tasks.merge(new AttemptId(id.job(), id.stage(), id.task(), 0), progress.fraction(), Math::max));
        Map<Integer, Double> stages = new HashMap<>();
        tasks.forEach((task, fraction) -> stages.merge(task.stage(), fraction, Double::sum));
        return stages;
    }

    /** The counters of finished tasks, and of running attempts so far. */
    Map<String, Long> counters(Job job) {
        Map<String, Long> sums = new TreeMap<>(job.counters());
        running(job).values().stream()
                .filter(progress -> !job.task(progress.attempt()).finished())
                .forEach(progress -> progress.counters().forEach((name, value) -> sums.merge(name, value, Long::sum)));
        return sums;
    }

    /** Leaves out attempts that ended without a report, since their worker was lost or another attempt was chosen. */
    Map<AttemptId, Report.Progress> running(Job job) {
        Map<AttemptId, Report.Progress> reported = new HashMap<>(byJob.getOrDefault(job.id(), Map.of()));
        reported.keySet().removeIf(id -> !runs(job, id));
        return reported;
    }

    private static boolean runs(Job job, AttemptId id) {
        Task task = job.task(id);
        Attempt attempt = task == null ? null : task.attempt(id);
        return attempt != null && attempt.running() && !task.done();
    }
}

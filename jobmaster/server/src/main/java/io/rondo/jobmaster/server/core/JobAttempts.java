package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.profile.AttemptSearch;
import io.rondo.jobmaster.client.profile.JobProfiler;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The attempts of a job at one moment, from the master's memory or from the history. Jobs are immutable, so the core
 * hands this out at once, and another thread goes through the tasks. Only one question can be asked of it.
 */
public final class JobAttempts {
    private final JobStatus status;
    private final JobSubmission submission;
    private final Consumer<Consumer<Task>> tasks;
    private final Map<AttemptId, Report.Progress> progress;
    private final long end;

    private JobAttempts(
            JobStatus status,
            JobSubmission submission,
            Consumer<Consumer<Task>> tasks,
            Map<AttemptId, Report.Progress> progress,
            long now) {
        this.status = status;
        this.submission = submission;
        this.tasks = tasks;
        this.progress = progress;
        this.end = status.submitted() + status.millis(now);
    }

    static JobAttempts of(JobStatus status, Job job, Map<AttemptId, Report.Progress> progress, long now) {
        Consumer<Consumer<Task>> tasks = visitor -> {
            for (int stage : job.stageNumbers()) {
                job.tasks(stage).tasks(Condition.TRIED).forEach(visitor);
            }
        };
        return new JobAttempts(status, job.submission(), tasks, progress, now);
    }

    /** @param pages of a {@link FinishedJob}; they are read while the question is answered */
    public static JobAttempts read(Iterator<byte[]> pages) {
        JobStatus status = FinishedJob.status(pages.next());
        Iterator<StatePages.Part> first = StatePages.parts(pages.next()).iterator();
        StatePages.JobHead head = (StatePages.JobHead) first.next();
        Consumer<Consumer<Task>> tasks = visitor -> {
            first.forEachRemaining(part -> visit(part, visitor));
            pages.forEachRemaining(page -> StatePages.parts(page).forEach(part -> visit(part, visitor)));
        };
        return new JobAttempts(status, head.submission(), tasks, Map.of(), status.finished());
    }

    private static void visit(StatePages.Part part, Consumer<Task> visitor) {
        if (part instanceof StatePages.Group group) {
            group.tasks().all().forEach(visitor);
        }
    }

    public JobStatus status() {
        return status;
    }

    public JobProfile profile() {
        JobProfiler profiler = new JobProfiler(status, submission, end);
        tasks.accept(task -> profiler.add(runs(task)));
        return profiler.profile();
    }

    public AttemptQuery.Page search(AttemptQuery query) {
        AttemptSearch search = new AttemptSearch(query);
        tasks.accept(task -> search.add(runs(task)));
        return search.page();
    }

    private List<AttemptRun> runs(Task task) {
        int counted = Task.NONE;
        for (Attempt attempt : task.attempts()) {
            if (outcome(attempt).finished()) {
                counted = attempt.id().attempt();
            }
        }
        List<AttemptRun> runs = new ArrayList<>(task.attempts().size());
        long earlierEnd = Long.MIN_VALUE;
        for (Attempt attempt : task.attempts()) {
            Report.Progress live = progress.get(attempt.id());
            Map<String, Long> counters =
                    attempt.id().attempt() == counted ? task.counters() : live == null ? Map.of() : live.counters();
            runs.add(new AttemptRun(
                    attempt.id(),
                    attempt.ranOn(),
                    outcome(attempt),
                    attempt.started() < earlierEnd,
                    attempt.started(),
                    attempt.running() ? end : attempt.ended(),
                    attempt.message(),
                    counters));
            earlierEnd = Math.max(earlierEnd, attempt.running() ? Long.MAX_VALUE : attempt.ended());
        }
        return runs;
    }

    private Outcome outcome(Attempt attempt) {
        return switch (attempt.state()) {
            case RUNNING -> status.state().isFinal() ? Outcome.CANCELLED : Outcome.RUNNING;
            case SUCCEEDED -> Outcome.SUCCEEDED;
            case FAILED -> Outcome.FAILED;
            case LOST -> Outcome.LOST;
            case CANCELLED -> Outcome.CANCELLED;
            case OUTPUT_LOST -> Outcome.OUTPUT_LOST;
        };
    }
}

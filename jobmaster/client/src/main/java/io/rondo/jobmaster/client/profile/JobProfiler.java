package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.FailedFetch;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.LostWorkers;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a {@link JobProfile} in one pass over a job's tasks. It holds some fifty bytes for each task of one stage, so a
 * job in the history need not be loaded as a whole.
 */
public final class JobProfiler {
    /** No record tells when a map's output was lost. This bounds the time that others waited for it before it was made again. */
    private static final long SILENCE_MILLIS = 30_000;

    private final JobStatus status;
    private final JobSubmission submission;
    private final long end;
    private final TimelineBuilder timeline;
    private final List<StageProfile> stages = new ArrayList<>();

    /** When each stage was first complete, by its number. */
    private final Map<Integer, Long> completed = new HashMap<>();

    /** The numbers of tasks without an attempt, by the time at which their inputs were complete. */
    private final Map<Long, Integer> untried = new HashMap<>();

    /** Null after the last stage. */
    private StageProfiler current;

    private AttemptRun firstFailure;
    private JobProfile.Unfetched unfetched;
    private LostWorkers lost;

    /** @param now in ms since 1970; ignored for a finished job */
    public JobProfiler(JobStatus status, JobSubmission submission, long now) {
        this.status = status;
        this.submission = submission;
        this.end = status.submitted() + status.millis(now);
        this.timeline = new TimelineBuilder(status.submitted(), end);
        this.current = open(0);
    }

    /** Adds the attempts of one task. Tasks must come in the order of the submission's stages, and commit work last. */
    public void add(List<AttemptRun> task) {
        AttemptRun first = task.get(0);
        while (current != null && current.number() != first.id().stage()) {
            nextStage();
        }
        long ready = current == null ? first.started() : current.ready();
        if (current != null) {
            current.add(task);
        }
        if (first.id().attempt() == 0) {
            timeline.addWaiting(1, ready, first.started());
        }
        for (AttemptRun attempt : task) {
            timeline.add(attempt, ready);
            if (attempt.outcome() == Outcome.FAILED
                    && (firstFailure == null || attempt.ended() < firstFailure.ended())) {
                firstFailure = attempt;
            }
            if (attempt.outcome() == Outcome.OUTPUT_LOST
                    && FailedFetch.sidesIn(attempt.message()).isPresent()) {
                addUnfetched(attempt, task.get(task.size() - 1));
            }
            LostWorkers.of(attempt).ifPresent(worker -> addLost(worker, attempt, task.get(task.size() - 1), ready));
        }
    }

    private void addUnfetched(AttemptRun map, AttemptRun last) {
        JobProfile.Unfetched one = new JobProfile.Unfetched(1, map.message(), untilRepeated(map, last));
        unfetched = unfetched == null ? one : unfetched.plus(one);
    }

    /** The time of a running attempt includes its worker's silence. */
    private void addLost(String worker, AttemptRun attempt, AttemptRun last, long ready) {
        long millis = attempt.outcome() == Outcome.LOST
                ? Math.max(0, attempt.ended() - Math.max(ready, attempt.started()))
                : Math.min(untilRepeated(attempt, last), SILENCE_MILLIS + last.millis());
        LostWorkers one = new LostWorkers(List.of(worker), 1, millis);
        lost = lost == null ? one : lost.plus(one);
    }

    private long untilRepeated(AttemptRun map, AttemptRun last) {
        return Math.max(0, (last.outcome() == Outcome.SUCCEEDED ? last.ended() : end) - map.ended());
    }

    private StageProfiler open(int position) {
        StageSpec spec = submission.stages().get(position);
        long ready = Stream.concat(spec.reads().stream(), spec.awaits().stream())
                .mapToLong(completed::get)
                .max()
                .orElse(status.submitted());
        boolean skipped = position < status.stages().size()
                && status.stages().get(position).skipped();
        return new StageProfiler(spec.number(), skipped ? 0 : spec.tasks(), ready, end);
    }

    private void nextStage() {
        stages.add(current.profile());
        completed.put(current.number(), current.completed());
        untried.merge(current.ready(), current.untried(), Integer::sum);
        current = stages.size() < submission.stages().size() ? open(stages.size()) : null;
    }

    /** To be called once, after the last task. */
    public JobProfile profile() {
        while (current != null) {
            nextStage();
        }
        long waitingEnd = waitingEnd();
        untried.forEach((ready, tasks) -> timeline.addWaiting(tasks, ready, waitingEnd));
        Set<String> slowest = stages.stream()
                .flatMap(stage -> stage.slowest().stream())
                .map(StageProfile.WorkerPace::worker)
                .collect(Collectors.toSet());
        return new JobProfile(
                status,
                submission,
                end - status.submitted(),
                List.copyOf(stages),
                timeline.build(slowest),
                Optional.ofNullable(firstFailure),
                Optional.ofNullable(unfetched),
                Optional.ofNullable(lost));
    }

    /** Tasks do not wait for slots while their job reserves its outputs or aborts. */
    private long waitingEnd() {
        long lastWork = stages.stream().mapToLong(StageProfile::ended).max().orElse(0);
        boolean killedWaiting = status.state() == JobState.KILLED && lastWork == 0;
        return status.state() == JobState.RUNNING || killedWaiting ? end : lastWork;
    }
}

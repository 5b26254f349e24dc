package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds slow tasks of jobs by {@link Speculation}. */
final class Stragglers {
    private final LiveProgress live;
    /**
     * Jobs that had a slow task at the last tick. Only these are searched, since a search looks at all running tasks.
     */
    private final Set<String> known = new HashSet<>();

    Stragglers(LiveProgress live) {
        this.live = live;
    }

    /** The speculative attempt of a job that this worker should run, if there is one. */
    Optional<AttemptId> find(Job job, String worker, long now) {
        if (!known.contains(job.id())) {
            return Optional.empty();
        }
        return find(job, one -> fits(job, one, worker), now);
    }

    /** Called at each tick. Whether the job has a slow task. */
    boolean any(Job job, long now) {
        boolean any = find(job, one -> true, now).isPresent();
        if (any) {
            known.add(job.id());
        } else {
            known.remove(job.id());
        }
        return any;
    }

    void forget(String job) {
        known.remove(job);
    }

    private static boolean fits(Job job, Speculation.Running one, String worker) {
        return !one.worker().equals(worker) && !job.task(one.id()).failedOn(worker);
    }

    /** Tasks that wait for their inputs are not slow. */
    private Optional<AttemptId> find(Job job, Predicate<Speculation.Running> eligible, long now) {
        if (job.state() != JobState.RUNNING) {
            return Optional.empty();
        }
        return job.schedule().all(Readiness.READY).stream()
                .filter(stage -> job.submission().speculates(stage.number()))
                .filter(stage -> RunningLimit.room(job, stage.kind()) > 0)
                .flatMap(stage -> find(job, stage.number(), eligible, now).stream())
                .findFirst();
    }

    /** Searches only if all tasks of the stage are assigned. */
    private Optional<AttemptId> find(Job job, int stage, Predicate<Speculation.Running> eligible, long now) {
        StageTasks tasks = job.tasks(stage);
        if (tasks.count(Condition.IDLE) > 0) {
            return Optional.empty();
        }
        return new Speculation(tasks.size(), tasks.durations())
                .choose(running(job, stage), eligible, now)
                .map(one -> job.nextAttempt(stage, one.id().task()));
    }

    private List<Speculation.Running> running(Job job, int stage) {
        List<Speculation.Running> running = new ArrayList<>();
        for (Task task : job.tasks(stage).tasks(Condition.RUNNING)) {
            List<Attempt> attempts = task.running();
            Attempt first = attempts.get(0);
            running.add(new Speculation.Running(
                    first.id(), first.worker(), first.started(), live.fraction(first.id()), attempts.size() > 1));
        }
        return running;
    }
}

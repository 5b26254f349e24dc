package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Counts the slots that are taken at a worker. A task that fetches from an incomplete stage shares its slot with a task
 * of that stage, so the two do not count for each other. All other tasks do.
 *
 * <p>This cannot deadlock. Of two tasks that share a slot only one waits, since {@link Preemption} cancels the other if
 * both do. So at most as many tasks wait as there are slots, and each of them leaves room for what it waits for.
 */
final class WorkerLoad {
    private final Map<StageId, Integer> attempts = new HashMap<>();

    WorkerLoad(Collection<Attempt> running) {
        running.forEach(attempt -> add(StageId.of(attempt.id()), 1));
    }

    /** Counts further attempts of a stage. Commit work is left out, since it takes no slot. */
    void add(StageId stage, int more) {
        if (more > 0 && StageKind.of(stage.number()) != StageKind.OUTPUT) {
            attempts.merge(stage, more, Integer::sum);
        }
    }

    void remove(AttemptId attempt) {
        attempts.merge(StageId.of(attempt), -1, Integer::sum);
    }

    /** The attempts that neither share their slots nor give them up: those of stages that are ready. */
    int ready(JobMasterState state) {
        return count(stage -> {
            Job job = state.job(stage.job());
            return job.schedule().of(job.graph().find(stage.number())) == Readiness.READY;
        });
    }

    int all() {
        return count(any -> true);
    }

    /** The attempts of one stage. */
    int of(Job job, Stage stage) {
        return attempts.getOrDefault(new StageId(job.id(), stage.number()), 0);
    }

    /** The slots that a task of this stage cannot have. */
    int takenFor(Job job, Stage stage) {
        return count(other -> !shares(job, stage, other));
    }

    /** Like {@link #takenFor}, without the slots of map tasks. */
    int takenByReducesFor(Job job, Stage stage) {
        return count(other -> StageKind.of(other.number()) != StageKind.MAP && !shares(job, stage, other));
    }

    /** Whether a task of the job is here whose stage is not ready. Only such a one shares its slot with a ready one. */
    boolean waits(Job job) {
        return count(other -> other.job().equals(job.id())
                        && job.schedule().of(job.graph().find(other.number())) != Readiness.READY)
                > 0;
    }

    private static boolean shares(Job job, Stage stage, StageId other) {
        return other.job().equals(job.id())
                && (stage.reads().contains(other.number())
                        || job.graph().find(other.number()).reads().contains(stage.number()));
    }

    private int count(Predicate<StageId> counted) {
        int sum = 0;
        for (Map.Entry<StageId, Integer> stage : attempts.entrySet()) {
            sum += counted.test(stage.getKey()) ? stage.getValue() : 0;
        }
        return sum;
    }
}

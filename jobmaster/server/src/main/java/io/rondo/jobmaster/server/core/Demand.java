package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.EnumMap;
import java.util.Map;

/**
 * The slots that a job has and wants, or the sums for several jobs.
 *
 * @param working attempts other than early ones; commit work takes no slot
 * @param early attempts of stages whose inputs are not complete
 * @param slots for each job the larger of the two, since an early attempt shares its slot with a task that it reads
 * @param speculative the second attempts among them
 * @param waiting tasks that have their inputs and no attempt, as far as the job's {@link RunningLimit} lets them start
 * @param retrying those of them that have failed, and may have to pause or to avoid workers
 * @param waitingJobs jobs with waiting tasks
 * @param slotBoundJobs those of them whose next task is not prefetched, and so needs a free slot
 */
record Demand(
        int working,
        int early,
        int slots,
        int speculative,
        int waiting,
        int retrying,
        int waitingJobs,
        int slotBoundJobs) {
    static final Demand NONE = new Demand(0, 0, 0, 0, 0, 0, 0, 0);

    static Demand of(Job job) {
        if (job.state() != JobState.RUNNING) {
            return NONE;
        }
        int working = 0;
        int early = 0;
        int speculative = 0;
        for (Stage stage : job.stages().running()) {
            StageTasks tasks = job.tasks(stage);
            int attempts = tasks.count(Condition.RUNNING) + tasks.count(Condition.RUNNING_TWICE);
            speculative += tasks.count(Condition.RUNNING_TWICE);
            if (job.schedule().of(stage) == Readiness.EARLY) {
                early += attempts;
            } else {
                working += attempts;
            }
        }
        int waiting = 0;
        int retrying = 0;
        boolean slotBound = false;
        Map<StageKind, Integer> room = new EnumMap<>(StageKind.class);
        for (Stage stage : job.schedule().all(Readiness.READY)) {
            StageTasks tasks = job.tasks(stage);
            int unneeded =
                    job.needs(stage.number()) ? 0 : tasks.count(Condition.FINISHED) - tasks.count(Condition.DONE);
            int allowed = room.computeIfAbsent(stage.kind(), kind -> RunningLimit.room(job, kind));
            int idle = Math.min(allowed, tasks.count(Condition.IDLE) - unneeded);
            if (idle > 0) {
                room.put(stage.kind(), allowed - idle);
                slotBound |= waiting == 0 && !MapPrefetch.suits(stage.kind(), tasks.durations());
                waiting += idle;
                retrying += Math.min(idle, tasks.count(Condition.IDLE_AFTER_FAILURE));
            }
        }
        return new Demand(
                working,
                early,
                Math.max(working, early),
                speculative,
                waiting,
                retrying,
                waiting > 0 ? 1 : 0,
                slotBound ? 1 : 0);
    }

    /** The demand of one job after some of its waiting tasks were assigned. */
    Demand started(int tasks) {
        int left = Math.max(0, waiting - tasks);
        return new Demand(
                working + tasks,
                early,
                Math.max(working + tasks, early),
                speculative,
                left,
                Math.min(left, retrying),
                Math.min(left, waitingJobs),
                Math.min(left, slotBoundJobs));
    }

    /** These sums after one of their parts has changed. */
    Demand replace(Demand before, Demand after) {
        return new Demand(
                working - before.working + after.working,
                early - before.early + after.early,
                slots - before.slots + after.slots,
                speculative - before.speculative + after.speculative,
                waiting - before.waiting + after.waiting,
                retrying - before.retrying + after.retrying,
                waitingJobs - before.waitingJobs + after.waitingJobs,
                slotBoundJobs - before.slotBoundJobs + after.slotBoundJobs);
    }

    /**
     * How many tasks may start under a limit. Slots of early attempts are open to their own job up to the limit, since
     * these attempts would otherwise wait for ever.
     *
     * @param queue the sums of the queue that has the limit
     */
    int room(Demand queue, int limit) {
        return Math.min(Math.max(0, limit - queue.working), Math.max(0, limit - queue.slots) + slots - working);
    }
}

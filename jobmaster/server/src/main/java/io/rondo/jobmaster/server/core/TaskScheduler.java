package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.OutputAction;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;

/**
 * Chooses the next attempts for a worker. Jobs are considered in the order of their submission. Within a job, commit
 * work comes first, then the stages whose inputs are complete (see {@link StageSchedule}), and of maps those with local
 * data.
 *
 * <p>If maps are very short, workers get more maps than they have slots: see {@link MapPrefetch}.
 *
 * <p>Reduces may start earlier, in addition to the tasks that they read: see {@link ReduceSlowStart} and
 * {@link WorkerLoad}. Only one job at a time starts reduces early, since they keep other jobs out.
 *
 * <p>Slots that are free when all tasks are assigned run speculative attempts: see {@link Speculation}.
 *
 * <p>A worker that is being drained or suspected gets nothing: see {@link WorkerSuspicions}. A task that has failed is
 * left for a while to workers on which it has not.
 */
final class TaskScheduler {
    /** For this long, a task that has failed on a worker is left to other workers. */
    private static final long EXCLUSION_MILLIS = 10_000;

    private final JobMasterState state;
    private final Workers workers;
    private final Map<String, Map<Integer, MapLocality>> localMaps;
    private final Stragglers stragglers;
    private final long now;
    /** The workers that may get work; null until it is needed, since few decisions need it. */
    private Set<String> eligible;

    TaskScheduler(
            JobMasterState state,
            Workers workers,
            Map<String, Map<Integer, MapLocality>> localMaps,
            Stragglers stragglers,
            long now) {
        this.state = state;
        this.workers = workers;
        this.localMaps = localMaps;
        this.stragglers = stragglers;
        this.now = now;
    }

    private Set<String> eligible() {
        if (eligible == null) {
            Set<String> all = new HashSet<>(workers.ids());
            all.removeAll(state.draining());
            all.removeAll(state.suspicions().avoided(all, now));
            eligible = all;
        }
        return eligible;
    }

    private boolean isEligible(String worker) {
        return state.suspicions().any(now)
                ? eligible().contains(worker)
                : !state.draining().contains(worker);
    }

    /** New attempts for a worker. */
    List<AttemptId> choose(Workers.Worker worker) {
        if (!isEligible(worker.id())) {
            return List.of();
        }
        WorkerLoad load = new WorkerLoad(state.atWorkers().running(worker.id()));
        List<AttemptId> chosen = new ArrayList<>();
        for (Job job : state.active()) {
            chooseOutputTasks(job, chosen);
            if (job.state() == JobState.RUNNING && jobMayRun(job, worker.id())) {
                chooseOf(job, Readiness.READY, worker, load, chosen);
                chooseOf(job, Readiness.EARLY, worker, load, chosen);
            }
        }
        if (chosen.isEmpty()) {
            chooseStragglers(worker, worker.slots() - load.all(), chosen);
        }
        return chosen;
    }

    /** Chooses tasks of a job's stages with this readiness, and adds them to the load. */
    private void chooseOf(
            Job job, Readiness readiness, Workers.Worker worker, WorkerLoad load, List<AttemptId> chosen) {
        for (Stage stage : job.schedule().all(readiness)) {
            if (job.tasks(stage).count(Condition.IDLE) == 0) {
                continue;
            }
            int room =
                    readiness == Readiness.READY ? room(job, stage, worker, load) : earlyRoom(job, stage, worker, load);
            if (room > 0) {
                load.add(new StageId(job.id(), stage.number()), chooseTasks(job, stage.number(), worker, room, chosen));
            }
            if (readiness == Readiness.READY && load.all() >= worker.slots() && !load.waits(job)) {
                return; // hundreds of further stages may be ready
            }
        }
    }

    /**
     * No map is prefetched behind reduces that take all slots: they may wait for a task that the map would keep out.
     */
    private int room(Job job, Stage stage, Workers.Worker worker, WorkerLoad load) {
        boolean prefetch = stage.kind() == StageKind.MAP && load.takenByReducesFor(job, stage) < worker.slots();
        int advance = prefetch ? workers.prefetch(worker, job.tasks(stage).count(Condition.IDLE), now) : 0;
        return worker.slots() + advance - load.takenFor(job, stage);
    }

    /** A worker on which a job keeps failing gets no more of its tasks, unless the job fails on all workers. */
    private boolean jobMayRun(Job job, String worker) {
        return !job.failsOn(worker) || eligible().stream().allMatch(job::failsOn);
    }

    /**
     * Whether the task may run on this worker now: it is needed, its pause is over, and it has not failed there while
     * others could try.
     */
    private boolean taskMayRun(Job job, int stage, int index, String worker) {
        Task task = job.tasks(stage).at(index);
        long readyFor = task.readyFor(now);
        if (readyFor < 0 || task.finished() && !job.needs(stage)) {
            return false;
        }
        return readyFor > EXCLUSION_MILLIS
                || !task.failedOn(worker)
                || eligible().stream().allMatch(other -> task.failedOn(other) || !jobMayRun(job, other));
    }

    private void chooseStragglers(Workers.Worker worker, int room, List<AttemptId> chosen) {
        if (room > 0) {
            for (Job job : state.active()) {
                if (jobMayRun(job, worker.id())) {
                    stragglers.find(job, worker.id(), now).ifPresent(chosen::add);
                }
                if (!chosen.isEmpty()) {
                    return; // one at a time, since a choice counts only when its record is applied
                }
            }
        }
    }

    /** The input that is least advanced decides. */
    private int earlyRoom(Job job, Stage stage, Workers.Worker worker, WorkerLoad load) {
        StageTasks input = stage.spec().reads().stream()
                .map(job::tasks)
                .filter(tasks -> !tasks.allDone())
                .min(Comparator.comparingDouble(tasks -> (double) tasks.count(Condition.DONE) / tasks.size()))
                .orElseThrow();
        ReduceSlowStart early = new ReduceSlowStart(
                input.size(),
                input.count(Condition.DONE),
                job.tasks(stage).size(),
                worker.slots(),
                load.takenFor(job, stage),
                load.of(job, stage),
                workers.count(),
                workers.hosts());
        return early.room() > 0 && !job.failsOn(worker.id()) && !othersWait(job) ? early.room() : 0;
    }

    private boolean othersWait(Job job) {
        for (Job other : state.active()) {
            if (!other.id().equals(job.id()) && other.runsEarly()) {
                return true;
            }
        }
        return false;
    }

    private void chooseOutputTasks(Job job, List<AttemptId> chosen) {
        for (int output = 0; output < job.commitment().outputs().size(); output++) {
            Optional<OutputAction> action = OutputActionPlanner.next(job, output);
            boolean clean = action.isPresent() && action.get() == OutputAction.CLEAN;
            if (action.isPresent() && (!clean || workers.userCodeStopped(job, now))) {
                int number = Job.outputTask(output, action.get());
                Task task = job.outputTasks().at(number);
                if (task.idle() && task.readyFor(now) >= 0) {
                    chosen.add(new AttemptId(job.id(), StageKind.OUTPUT.stage(), number, task.tried()));
                }
            }
        }
    }

    /** Maps with local data come first. */
    private int chooseTasks(Job job, int stage, Workers.Worker worker, int room, List<AttemptId> chosen) {
        MapLocality near = localMaps.getOrDefault(job.id(), Map.of()).getOrDefault(stage, MapLocality.NONE);
        int[] local = near.idle(worker.host(), job.tasks(stage), map -> taskMayRun(job, stage, map, worker.id()), room);
        Set<Integer> taken = new HashSet<>();
        for (int map : local) {
            taken.add(map);
            chosen.add(next(job, stage, map));
        }
        return local.length + chooseIdle(job, stage, worker, room - local.length, taken, chosen);
    }

    /** Chooses the first idle tasks of a stage that may run here, except {@code taken}. */
    private int chooseIdle(
            Job job, int stage, Workers.Worker worker, int room, Set<Integer> taken, List<AttemptId> chosen) {
        StageTasks tasks = job.tasks(stage);
        int before = chosen.size();
        PrimitiveIterator.OfInt idle = tasks.all(Condition.IDLE);
        while (chosen.size() - before < room && idle.hasNext()) {
            int task = idle.nextInt();
            if (!taken.contains(task) && taskMayRun(job, stage, task, worker.id())) {
                chosen.add(next(job, stage, task));
            }
        }
        return chosen.size() - before;
    }

    private static AttemptId next(Job job, int stage, int task) {
        return new AttemptId(job.id(), stage, task, job.tasks(stage).at(task).tried());
    }
}

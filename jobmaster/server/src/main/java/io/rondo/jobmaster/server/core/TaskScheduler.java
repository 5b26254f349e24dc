package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.OutputAction;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Chooses the next attempts for a worker, in one poll. Commit work comes first, since it takes no slot. The
 * {@link ShareTree} says which job gets each slot. Within a job the stages whose inputs are complete come first (see
 * {@link StageSchedule}), and of maps those with local data. No job waits for a worker with local data.
 *
 * <p>If maps are very short, workers get more maps than they have slots: see {@link MapPrefetch}. That stops while a job
 * waits that needs a free slot, since none would become free.
 *
 * <p>Reduces may start earlier, in addition to the tasks that they read: see {@link ReduceSlowStart} and
 * {@link WorkerLoad}. They do so for one job at a time, while no other job waits, and give their slots up when it is
 * another job's turn.
 *
 * <p>A task also needs memory: see {@link HeapLoad}. If others leave too little to the job whose turn it is, the worker is reserved
 * for it, or smaller tasks would keep it out for ever. Other tasks start there only as {@link Backfill}
 * allows. Early reduces give way, since the tasks that they wait for might never start.
 *
 * <p>Slots that are free when all tasks are assigned run speculative attempts: see {@link Speculation}.
 *
 * <p>A worker that is being drained or suspected gets nothing: see {@link WorkerSuspicions}. A task that has failed is
 * left for a while to workers on which it has not. A worker gets nothing of a job that its version cannot run.
 */
final class TaskScheduler {
    /** Steps of one job's outputs at a time. They take no slot, but each holds the plan, and perhaps a connection. */
    private static final int MAX_STEPS = 6;

    /** For this long, a task that has failed on a worker is left to other workers. */
    private static final long EXCLUSION_MILLIS = 10_000;

    /** A job takes this part of an even share of a worker's room at once, so that hundreds of maps need few offers. */
    private static final int BATCH_DIVISOR = 4;

    private final JobMasterState state;
    private final Workers workers;
    private final Map<String, Map<Integer, MapLocality>> localMaps;
    private final Stragglers stragglers;
    private final ShareTree shares;
    private final LiveProgress live;
    private final Workers.Worker worker;
    private final long now;
    private final WorkerLoad load;
    private final HeapLoad heaps;
    private final Set<AttemptId> chosen = new LinkedHashSet<>();
    private final List<Attempt> yielding = new ArrayList<>();

    /** Idle tasks. A stage that gets several batches in one poll goes on where it stopped. */
    private final Map<StageId, PrimitiveIterator.OfInt> unvisited = new HashMap<>();

    /** Null unless a job waits for this worker's memory. */
    private Backfill backfill;

    /** The attempts to start, the early reduces to cancel for them, and the job for which the worker is reserved. */
    record Choices(Collection<AttemptId> start, List<Attempt> cancel, Optional<String> reservedFor) {}

    /** The workers that may get work; null until it is needed, since few decisions need it. */
    private Set<String> eligible;

    TaskScheduler(
            JobMasterState state,
            Workers workers,
            Map<String, Map<Integer, MapLocality>> localMaps,
            Stragglers stragglers,
            ShareTree shares,
            LiveProgress live,
            Workers.Worker worker,
            HeapLoad heaps,
            long now) {
        this.state = state;
        this.workers = workers;
        this.localMaps = localMaps;
        this.stragglers = stragglers;
        this.shares = shares;
        this.live = live;
        this.worker = worker;
        this.now = now;
        this.load = new WorkerLoad(state.atWorkers().running(worker.id()));
        this.heaps = heaps;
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

    private boolean isEligible() {
        return state.suspicions().any(now)
                ? eligible().contains(worker.id())
                : !state.draining().contains(worker.id());
    }

    Choices choose() {
        if (isEligible()) {
            shares.refresh(now);
            shares.committing().forEach(this::chooseOutputTasks);
            chooseReady();
            if (backfill != null) {
                yielding.addAll(waitingReduces().toList());
            } else {
                chooseEarly();
                if (chosen.isEmpty() && load.all() < worker.slots()) {
                    chooseStraggler();
                }
            }
        }
        return new Choices(
                chosen,
                yielding,
                Optional.ofNullable(backfill).map(Backfill::waiting).map(Job::id));
    }

    private void chooseReady() {
        int prefetch = shares.wantingExceed(Demand::slotBoundJobs, 0)
                ? 0
                : workers.prefetch(worker, shares.total().waiting(), now);
        int room = worker.slots() + prefetch - load.ready(state);
        while (room > 0 && shares.total().waiting() > 0) {
            int rivals = shares.total().waitingJobs();
            int batch = rivals == 1 ? room : Math.max(1, room / BATCH_DIVISOR / rivals);
            int before = chosen.size();
            if (!shares.offer(job -> take(job, Math.min(batch, job.room()), prefetch > 0))) {
                return;
            }
            room -= chosen.size() - before;
        }
    }

    /** Chooses tasks of a job's ready stages, and returns whether there were any. */
    private boolean take(QueuedJob queued, int offered, boolean prefetch) {
        Job job = queued.job();
        int most = backfill == null ? offered : Math.min(1, offered);
        if (most == 0 || !jobMayRun(job, worker.id()) || (backfill != null && !backfill.admits(job))) {
            return false;
        }
        int taken = 0;
        for (Stage stage : job.schedule().all(Readiness.READY)) {
            int allowed = job.tasks(stage).count(Condition.IDLE) == 0 ? 0 : allowed(job, stage.kind());
            int fitting = allowed == 0 ? 0 : Math.min(allowed, heaps.room(job));
            if (allowed > 0 && fitting == 0 && taken == 0 && anyMayRun(job, stage)) {
                awaitMemory(queued);
                break;
            }
            if (fitting > 0) {
                int room = Math.min(Math.min(most - taken, fitting), room(job, stage, prefetch));
                taken += room > 0 ? chooseTasks(job, stage, room) : displace(job, stage);
                if (taken == most || room <= 0 && !load.waits(job) && yielding.isEmpty()) {
                    break; // hundreds of further stages may be ready
                }
            }
        }
        if (taken > 0) {
            shares.started(queued, taken);
            workers.gotMemory(job.id(), worker.id());
            if (backfill != null) {
                backfill.add(job, taken);
            }
        }
        return taken > 0;
    }

    private void awaitMemory(QueuedJob queued) {
        Job job = queued.job();
        if (heaps.isKeptOutByOthers(job)) {
            reserve(job, Math.min(queued.demand().waiting(), queued.room()), heaps.costOf(job, false));
        } else {
            yielding.addAll(waitingReduces()
                    .filter(one -> one.id().job().equals(job.id()))
                    .toList());
        }
    }

    /** Reserves this worker, unless it is reserved or the job has another for each waiting task. */
    private void reserve(Job job, int waitingTasks, long bytes) {
        if (backfill != null) {
            return;
        }
        long elsewhere = workers.reservations().entrySet().stream()
                .filter(held ->
                        held.getValue().equals(job.id()) && !held.getKey().equals(worker.id()))
                .count();
        if (elsewhere < waitingTasks) {
            backfill = new Backfill(job, bytes, heaps, workers.awaitsMemory(job.id(), worker.id()));
            chosen.stream()
                    .filter(id -> id.kind() != StageKind.OUTPUT)
                    .forEach(id -> backfill.add(state.job(id.job()), 1));
        }
    }

    private boolean anyMayRun(Job job, Stage stage) {
        for (PrimitiveIterator.OfInt idle = job.tasks(stage).all(Condition.IDLE); idle.hasNext(); ) {
            if (isOpen(job, stage.number(), idle.nextInt())) {
                return true;
            }
        }
        return false;
    }

    private boolean isOpen(Job job, int stage, int task) {
        return !chosen.contains(job.nextAttempt(stage, task)) && taskMayRun(job, stage, task);
    }

    /** What the job's {@link RunningLimit} leaves after the choices of this poll. */
    private int allowed(Job job, StageKind kind) {
        int room = RunningLimit.room(job, kind);
        return room == TaskRequests.NO_LIMIT
                ? room
                : room
                        - (int) chosen.stream()
                                .filter(id -> id.job().equals(job.id()) && id.kind() == kind)
                                .count();
    }

    /**
     * No map is prefetched behind reduces that take all slots: they may wait for a task that the map would keep out.
     */
    private int room(Job job, Stage stage, boolean prefetch) {
        StageTasks tasks = job.tasks(stage);
        boolean ahead = prefetch
                && MapPrefetch.suits(stage.kind(), tasks.durations())
                && load.takenByReducesFor(job, stage) < worker.slots();
        int advance = ahead ? workers.prefetch(worker, tasks.count(Condition.IDLE), now) : 0;
        return worker.slots() + advance - load.takenFor(job, stage);
    }

    /** Chooses one task in place of other jobs' early reduces, unless there are slots elsewhere. Returns 1 or 0. */
    private int displace(Job job, Stage stage) {
        if (shares.total().early() == 0) {
            return 0;
        }
        int needed = load.takenFor(job, stage) - worker.slots() + 1;
        List<Attempt> early = waitingReduces()
                .filter(one -> !one.id().job().equals(job.id()))
                .limit(needed)
                .toList();
        if (early.size() < needed || shares.shortage(now) == 0 || chooseTasks(job, stage, 1) == 0) {
            return 0;
        }
        yielding.addAll(early);
        early.forEach(one -> load.remove(one.id()));
        return 1;
    }

    private Stream<Attempt> waitingReduces() {
        return state.atWorkers().running(worker.id()).stream()
                .filter(one -> !yielding.contains(one))
                .filter(one -> Preemption.waitsForInput(state.job(one.id().job()), one.id(), live));
    }

    /** Under a limit no reduce starts early, since it would count against the limit and do next to nothing. */
    private void chooseEarly() {
        if (workers.hosts() == 1 || !yielding.isEmpty() || shares.wantingExceed(Demand::waitingJobs, 1)) {
            return;
        }
        boolean oneWaits = shares.wantingExceed(Demand::waitingJobs, 0);
        for (Job job : state.active()) {
            QueuedJob queued = shares.find(job);
            if (queued != null
                    && !queued.queue().isLimited()
                    && (!oneWaits || queued.demand().waiting() > 0)
                    && queued.demand().early() == shares.total().early()
                    && suits(job, worker.id())) {
                int started = 0;
                for (Stage stage : job.schedule().all(Readiness.EARLY)) {
                    boolean none =
                            job.tasks(stage).count(Condition.IDLE) == 0 || RunningLimit.applies(job, stage.kind());
                    int room = none ? 0 : Math.min(earlyRoom(job, stage), heaps.room(job));
                    started += room > 0 ? chooseTasks(job, stage, room) : 0;
                }
                if (started > 0) {
                    return; // the sums do not have these attempts yet, and would let a second job start early
                }
            }
        }
    }

    /** A worker on which a job keeps failing gets no more of its tasks, unless no worker suits the job. */
    private boolean jobMayRun(Job job, String on) {
        return workers.canRunTasks(workers.find(on), job)
                && (!job.failsOn(on) || eligible().stream().noneMatch(other -> suits(job, other)));
    }

    private boolean suits(Job job, String on) {
        return workers.canRunTasks(workers.find(on), job) && !job.failsOn(on);
    }

    /**
     * Whether the task may run on this worker now: it is needed, its pause is over, and it has not failed there while
     * others could try.
     */
    private boolean taskMayRun(Job job, int stage, int index) {
        Task task = job.tasks(stage).at(index);
        long readyFor = task.readyFor(now);
        if (readyFor < 0 || task.finished() && !job.needs(stage)) {
            return false;
        }
        return readyFor > EXCLUSION_MILLIS
                || !task.failedOn(worker.id())
                || eligible().stream().allMatch(other -> task.failedOn(other) || !jobMayRun(job, other));
    }

    /** Chooses one at a time, since a choice counts only when its record is applied. */
    private void chooseStraggler() {
        if (shares.shortage(now) > 0) {
            return; // the slot would be taken back at once
        }
        for (Job job : state.active()) {
            QueuedJob queued = shares.find(job);
            if (queued != null
                    && queued.room() > queued.queue().demand().waiting()
                    && jobMayRun(job, worker.id())
                    && heaps.room(job) > 0) {
                stragglers.find(job, worker.id(), now).ifPresent(chosen::add);
            }
            if (!chosen.isEmpty()) {
                return;
            }
        }
    }

    /** The input that is least advanced decides. */
    private int earlyRoom(Job job, Stage stage) {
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
        return early.room();
    }

    private void chooseOutputTasks(Job job) {
        if (!workers.canRun(worker, job)) {
            return;
        }
        int room = MAX_STEPS - job.outputTasks().count(Condition.RUNNING);
        for (int output = 0; room > 0 && output < job.commitment().outputs().size(); output++) {
            Optional<OutputAction> action = OutputActionPlanner.next(job, output);
            boolean clean = action.isPresent() && action.get() == OutputAction.CLEAN;
            if (action.isPresent() && (!clean || workers.userCodeStopped(job, now))) {
                int number = Job.outputTask(output, action.get());
                Task task = job.outputTasks().at(number);
                if (task.idle() && task.readyFor(now) >= 0) {
                    if (heaps.admitStep(job, output)) {
                        chosen.add(job.nextAttempt(StageKind.OUTPUT.stage(), number));
                        room--;
                    } else {
                        reserve(job, 1, heaps.costOf(job, true));
                    }
                }
            }
        }
    }

    /** Chooses idle tasks of a stage, first those with local data, adds them to the load, and returns their number. */
    private int chooseTasks(Job job, Stage stage, int room) {
        int number = stage.number();
        IntPredicate open = task -> isOpen(job, number, task);
        int before = chosen.size();
        MapLocality near = localMaps.getOrDefault(job.id(), Map.of()).getOrDefault(number, MapLocality.NONE);
        for (int map : near.idle(worker.host(), job.tasks(stage), open, room)) {
            chosen.add(job.nextAttempt(number, map));
        }
        StageId id = new StageId(job.id(), number);
        PrimitiveIterator.OfInt idle =
                unvisited.computeIfAbsent(id, first -> job.tasks(stage).all(Condition.IDLE));
        while (chosen.size() - before < room && idle.hasNext()) {
            int task = idle.nextInt();
            if (open.test(task)) {
                chosen.add(job.nextAttempt(number, task));
            }
        }
        load.add(id, chosen.size() - before);
        heaps.add(job, chosen.size() - before);
        return chosen.size() - before;
    }
}

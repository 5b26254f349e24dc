package io.rondo.jobmaster.server.core;

import io.rondo.base.leader.CommandResult;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.HeldOutputs;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobRecord.Assigned;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnded;
import io.rondo.jobmaster.server.core.JobRecord.Draining;
import io.rondo.jobmaster.server.core.JobRecord.MapLost;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the poll of a worker: compares what it runs and holds with what it should, and assigns work. */
final class PollHandler {
    private final long epoch;
    private final JobMasterState state;
    private final Workers workers;
    private final Stragglers stragglers;
    private final OutputMigrations migrations;
    private final ShareTree shares;
    private final LiveProgress live;
    private final RetryPolicy retries;
    /** By job and stage. Read from the job files; neither journaled nor recovered. */
    private final Map<String, Map<Integer, MapLocality>> localMaps = new HashMap<>();

    PollHandler(
            long epoch,
            JobMasterState state,
            Workers workers,
            Stragglers stragglers,
            OutputMigrations migrations,
            ShareTree shares,
            LiveProgress live,
            RetryPolicy retries) {
        this.epoch = epoch;
        this.state = state;
        this.workers = workers;
        this.stragglers = stragglers;
        this.migrations = migrations;
        this.shares = shares;
        this.live = live;
        this.retries = retries;
    }

    void splitsKnown(Job job, List<List<String>> hosts) {
        localMaps.put(job.id(), MapLocality.byStage(job.submission().stages(), hosts));
    }

    void forget(String job) {
        localMaps.remove(job);
    }

    CommandResult<JobRecord, JobEffect> decide(WorkerProtocol.Poll poll, FeatureLevels levels, long now) {
        if (!workers.polled(poll.worker(), poll.sequence(), now)) {
            return CommandResult.reply(Work.none(epoch, false));
        }
        if (workers.find(poll.worker()) == null && !poll.registering()) {
            return CommandResult.reply(Work.none(epoch, true));
        }
        Workers.Worker worker = new Workers.Worker(
                poll.worker(),
                poll.host(),
                poll.bulk(),
                poll.slots(),
                Set.copyOf(poll.running()),
                poll.isolating(),
                poll.health(),
                poll.version(),
                levels,
                poll.memory());
        JobEffect[] advances = abortsThatMayEnd(workers.find(worker.id()), worker);
        workers.registered(worker);
        List<JobRecord> records =
                missing(poll, now).limit(Results.MAX_LOST).collect(Collectors.toCollection(ArrayList::new));
        boolean more = records.size() == Results.MAX_LOST; // the worker must list its outputs again
        if (poll.leaving() && !state.draining().contains(worker.id())) {
            records.add(new Draining(worker.id(), true, now));
        }
        List<WorkerProtocol.Assignment> start = new ArrayList<>();
        List<WorkerProtocol.MapLocation> take = List.of();
        List<AttemptId> cancel = toCancel(poll);
        if (records.isEmpty()) { // otherwise these records are applied first, and the next poll follows at once
            HeapLoad heaps = new HeapLoad(state, worker, retries);
            TaskScheduler.Choices choices =
                    new TaskScheduler(state, workers, localMaps, stragglers, shares, live, worker, heaps, now).choose();
            workers.reserve(worker.id(), choices.reservedFor());
            for (Attempt early : choices.cancel()) {
                records.add(Preemption.yielded(early, now));
                cancel.add(early.id());
            }
            for (AttemptId id : choices.start()) {
                records.add(new Assigned(id, worker.id(), poll.sequence(), now));
                start.add(assignment(id, heaps.width(state.job(id.job()))));
            }
            records.addAll(abortIfLostTooOften(choices.start(), now));
            take = migrations.orders(worker, now);
        }
        boolean left = poll.leaving() && records.isEmpty() && migrations.drained(worker.id());
        return Results.changed(records, new Work(epoch, more, start, cancel, over(poll), take, left), advances);
    }

    /** Every retry passes here, however its earlier attempt was lost. The steps of a decided commit go on, since it cannot be aborted. */
    private List<JobRecord> abortIfLostTooOften(Collection<AttemptId> started, long now) {
        for (AttemptId id : started) {
            Job job = state.job(id.job());
            Optional<Failure> failure = RetryPolicy.ofLostAttempts(job.task(id));
            if (failure.isPresent() && job.undecided()) {
                return JobLifecycle.abort(job, failure.get(), now);
            }
        }
        return List.of();
    }

    /** An abort waits until the job's attempts have stopped, which only a poll tells. */
    private JobEffect[] abortsThatMayEnd(Workers.Worker before, Workers.Worker now) {
        return Stream.ofNullable(before)
                .flatMap(worker -> worker.running().stream())
                .filter(id -> !now.running().contains(id))
                .map(AttemptId::job)
                .filter(job -> state.job(job) != null && state.job(job).state() == JobState.ABORTING)
                .sorted()
                .distinct()
                .map(JobEffect.Advance::new)
                .toArray(JobEffect[]::new);
    }

    private boolean mayBorrow(AttemptId id) {
        Job job = state.job(id.job());
        QueuedJob queued = shares.find(job);
        return job.submission().requests().running(id.kind()) == TaskRequests.NO_LIMIT
                && queued != null
                && !queued.queue().isLimited();
    }

    private WorkerProtocol.Assignment assignment(AttemptId id, int width) {
        return switch (id.kind()) {
            case MAP -> new WorkerProtocol.Assignment.RunMap(id, mayBorrow(id), width);
            case REDUCE, PLAN -> new WorkerProtocol.Assignment.RunReduce(id, mayBorrow(id), width);
            case OUTPUT ->
                new WorkerProtocol.Assignment.RunOutput(
                        id,
                        Job.outputOf(id.task()),
                        Job.actionOf(id.task()),
                        state.job(id.job()).commitment().committed(Job.outputOf(id.task())),
                        width);
        };
    }

    /**
     * What should be at the worker and is not. Attempts that were assigned in this poll or a later one are skipped,
     * since the worker could not know them when it sent the poll. The attempts of a job that is ending are cancelled at
     * their workers at once, perhaps before its decision lets the job record that.
     */
    private Stream<JobRecord> missing(WorkerProtocol.Poll poll, long now) {
        Set<AttemptId> running = Set.copyOf(poll.running());
        Stream<JobRecord> attempts = state.atWorkers().running(poll.worker()).stream()
                .filter(attempt -> known(attempt, poll) && !running.contains(attempt.id()))
                .map(attempt -> mayRun(attempt.id())
                        ? new AttemptEnded(
                                attempt.id(), AttemptEnd.LOST, "the assignment did not reach the worker", now)
                        : JobLifecycle.cancelled(attempt, now));
        return poll.registering()
                ? Stream.concat(
                        attempts,
                        state.neededStages()
                                .flatMap(stage -> lost(stage, poll, now).limit(Results.MAX_LOST)))
                : attempts;
    }

    /** Lost outputs. Nearly always there are none, and then only the maps that the worker lists are looked at. */
    private Stream<JobRecord> lost(StageId stage, WorkerProtocol.Poll poll, long now) {
        BitSet here = outputsHere(stage, poll);
        return here.cardinality() == state.atWorkers().outputs(poll.worker(), stage)
                ? Stream.of()
                : state.outputsAt(Set.of(poll.worker()), stage)
                        .filter(map -> known(map, poll) && !here.get(map.id().task()))
                        .map(map -> new MapLost(
                                stage.job(),
                                map.id().task(),
                                "its worker does not hold it any more",
                                false,
                                now,
                                stage.number()));
    }

    /** The tasks of a stage whose outputs should be at the worker and are. */
    private BitSet outputsHere(StageId stage, WorkerProtocol.Poll poll) {
        StageTasks tasks = state.tasks(stage);
        BitSet here = new BitSet();
        for (HeldOutputs held : poll.held()) {
            if (held.stage() == stage.number() && held.job().equals(stage.job())) {
                BitSet.valueOf(held.maps()).stream()
                        .takeWhile(map -> map < tasks.size())
                        .filter(map -> isOutputAt(poll.worker(), tasks.at(map), held.attempt()))
                        .forEach(here::set);
            }
        }
        for (AttemptId id : poll.running()) {
            if (StageId.of(id).equals(stage) && isOutputAt(poll.worker(), tasks.find(id.task()), id.attempt())) {
                here.set(id.task());
            }
        }
        return here;
    }

    private static boolean isOutputAt(String worker, Task map, int attempt) {
        return map != null
                && map.done()
                && map.result().id().attempt() == attempt
                && map.result().worker().equals(worker);
    }

    private static boolean known(Attempt attempt, WorkerProtocol.Poll poll) {
        return attempt.worker().equals(poll.worker()) && attempt.sequence() < poll.sequence();
    }

    private List<AttemptId> toCancel(WorkerProtocol.Poll poll) {
        List<AttemptId> cancel = new ArrayList<>(poll.running());
        cancel.removeIf(this::mayRun);
        return cancel;
    }

    private boolean mayRun(AttemptId id) {
        Job job = state.job(id.job());
        Attempt attempt = job == null ? null : job.attempt(id);
        if (attempt != null && attempt.succeeded()) {
            return true; // it was chosen, though the worker does not know yet, so its output must stay
        }
        return attempt != null
                && attempt.running()
                && (id.kind() == StageKind.OUTPUT || job.state() == JobState.RUNNING);
    }

    /** The jobs in the poll that are over, so that the worker can delete their data. */
    private List<String> over(WorkerProtocol.Poll poll) {
        return poll.jobs().stream()
                .filter(id -> state.job(id) == null || state.job(id).isOver())
                .sorted()
                .toList();
    }
}

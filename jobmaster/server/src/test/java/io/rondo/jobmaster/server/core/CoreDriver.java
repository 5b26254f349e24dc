package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Release;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.HeldOutputs;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Drives a core step by step: records are durable at once, and jobs advance by themselves. Other effects are collected.
 */
final class CoreDriver {
    static final long TIMEOUT = 10_000;

    final SimJournal journal = new SimJournal();
    final List<JobEffect> effects = new ArrayList<>();
    private final Map<String, Long> sequences = new HashMap<>();

    /** The levels of workers that are not of this version. */
    final Map<String, FeatureLevels> levels = new HashMap<>();

    /** The memory of the workers that have a limit. */
    final Map<String, TaskMemory> memory = new HashMap<>();

    long now = 1_000_000;
    int clusterLevel = JobLevel.CURRENT;
    long heapBytes = 1L << 30;
    JobCore core;

    CoreDriver() {
        changeLeader();
    }

    /** Starts a new leader from the journal. */
    void changeLeader() {
        core = new JobCore(++journal.epoch, clusterLevel, 4, TIMEOUT, 100, heapBytes);
        journal.records.forEach(core::apply);
        core.commit();
        effects.clear();
        core.resume(now).forEach(this::run);
        tick();
    }

    Object send(JobCommand command) {
        CommandResult<JobRecord, JobEffect> decision = core.decide(command, now);
        if (decision.guard().isPresent() && !journal.win(decision.guard().get())) {
            return decision.replyIfRefused();
        }
        decision.records().forEach(core::apply);
        core.commit();
        journal.records.addAll(decision.records());
        decision.effects().forEach(this::run);
        return decision.reply();
    }

    private void run(JobEffect effect) {
        if (effect instanceof JobEffect.Advance advance) {
            send(new JobCommand.Advance(advance.job()));
        } else if (!(effect instanceof JobEffect.Wake)) {
            effects.add(effect);
        }
    }

    void tick() {
        send(new JobCommand.Tick());
    }

    /** Lets time pass, with regular ticks. */
    void pass(long millis) {
        for (long end = now + millis; now < end; ) {
            now += 500;
            tick();
        }
    }

    static JobSubmission submission(int maps, int reduces, String... outputs) {
        List<OutputTarget> targets = Arrays.stream(outputs)
                .map(uri -> new OutputTarget("o", uri, false))
                .toList();
        ProgramCode code = new ProgramCode("P", List.of(), List.of());
        String id = "s-" + maps + "-" + reduces + "-" + Integer.toHexString(targets.hashCode());
        return new JobSubmission(
                id, "n", "u", code, JobLevel.stamp("f"), JobSubmission.fileOf(id), maps, reduces, targets, Map.of());
    }

    /** Submits a job and completes the store's reservation. */
    String submit(int maps, int reduces, String... outputs) {
        String job = ((Submitted) send(new JobCommand.Submit(submission(maps, reduces, outputs)))).job();
        send(new JobCommand.StoreDone(job, JobRecord.OutputStep.RESERVED));
        return job;
    }

    String submit(StageSpec... stages) {
        String id = "s" + journal.records.size();
        JobSubmission submission =
                Graphs.submission(id, "n", List.of(new OutputTarget("o", "rondo:/" + id, false)), List.of(stages));
        return submit(submission);
    }

    String submit(JobSubmission submission) {
        String job = ((Submitted) send(new JobCommand.Submit(submission))).job();
        send(new JobCommand.StoreDone(job, JobRecord.OutputStep.RESERVED));
        return job;
    }

    JobStatus status(String job) {
        return (JobStatus) send(new JobCommand.Watch(job));
    }

    void register(String worker, List<AttemptId> running, List<AttemptId> held) {
        poll(worker, 2, true, running, held);
    }

    /** Registers a worker with two slots that runs and holds nothing. Returns the attempts that it is to start. */
    List<AttemptId> join(String worker) {
        return poll(worker, 2, true, List.of(), List.of());
    }

    List<AttemptId> poll(String worker, AttemptId... running) {
        return poll(worker, 2, false, List.of(running), List.of());
    }

    private List<AttemptId> poll(
            String worker, int slots, boolean registering, List<AttemptId> running, List<AttemptId> held) {
        return work(worker, slots, registering, running, held).start().stream()
                .map(Assignment::attempt)
                .toList();
    }

    Work work(String worker, int slots, boolean registering, List<AttemptId> running, List<AttemptId> held) {
        return work(worker, slots, registering, running, held, false);
    }

    /** Polls for a worker with two slots that wants to stop. */
    Work leaving(String worker, AttemptId... running) {
        // the first poll may only have journaled the order to drain
        work(worker, 2, false, List.of(running), List.of(), true);
        return work(worker, 2, false, List.of(running), List.of(), true);
    }

    private Work work(
            String worker,
            int slots,
            boolean registering,
            List<AttemptId> running,
            List<AttemptId> held,
            boolean leaving) {
        long sequence = sequences.merge(worker, 1L, Long::sum);
        List<String> jobs = Stream.concat(running.stream(), held.stream())
                .map(AttemptId::job)
                .distinct()
                .toList();
        return (Work) send(new JobCommand.Poll(
                new WorkerProtocol.Poll(
                        worker,
                        worker,
                        "b",
                        sequence,
                        registering,
                        slots,
                        running,
                        jobs,
                        HeldOutputs.of(held),
                        leaving,
                        false,
                        null,
                        Release.VERSION,
                        memory.getOrDefault(worker, new TaskMemory(0, 1, 1, 1))),
                levels.getOrDefault(worker, FeatureLevels.SUPPORTED.from(JobLevel.CURRENT))));
    }

    void report(String worker, Report... reports) {
        send(new JobCommand.Report(new WorkerProtocol.Reports(worker, List.of(reports))));
    }

    static Report done(AttemptId map) {
        return new Report.MapDone(map, map.task(), Map.of("records", 1L));
    }

    static Report prepared(AttemptId attempt) {
        return new Report.Prepared(attempt, manifest(attempt), Map.of());
    }

    static ChunkRef manifest(AttemptId attempt) {
        return new ChunkRef(new ChunkId("t", attempt.task(), attempt.attempt(), attempt.stage()), 1, 1);
    }

    static Report failed(AttemptId attempt, ErrorKind kind, String message) {
        return new Report.Failed(attempt, kind, "code", message, "record 7", "");
    }

    /**
     * Runs all tasks that the worker is given, until two polls in a row bring none: the first may only have found a
     * loss.
     */
    void work(String worker) {
        for (int idle = 0; idle < 2; ) {
            List<AttemptId> start = poll(worker);
            start.forEach(attempt -> report(worker, end(attempt)));
            idle = start.isEmpty() ? idle + 1 : 0;
        }
    }

    /** The report of success that fits the attempt's stage. A planning task skips nothing. */
    Report end(AttemptId attempt) {
        JobGraph.Stage stage = core.job(attempt.job()).graph().find(attempt.stage());
        return switch (attempt.kind()) {
            case MAP, REDUCE ->
                stage.leavesOutputs()
                        ? new Report.MapDone(
                                attempt,
                                attempt.task(),
                                Map.of("records", 1L),
                                stage.spec().writes() ? manifest(attempt) : null)
                        : prepared(attempt);
            case PLAN -> new Report.Planned(attempt, new Choice(new byte[0], List.of()));
            case OUTPUT -> new Report.OutputDone(attempt, "");
        };
    }

    boolean refused(Object reply, String code) {
        return reply instanceof RondoException failure && failure.code().equals(code);
    }
}

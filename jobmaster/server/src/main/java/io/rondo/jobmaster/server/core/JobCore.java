package io.rondo.jobmaster.server.core;

import static io.rondo.jobmaster.server.core.Results.changed;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Core;
import io.rondo.base.leader.Handlers;
import io.rondo.base.leader.KeptReply;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.wire.Wire;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Acknowledged;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Reports;
import io.rondo.jobmaster.server.core.JobRecord.Decided;
import io.rondo.jobmaster.server.core.JobRecord.Forgotten;
import io.rondo.jobmaster.server.core.JobRecord.JobSubmitted;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The jobmaster's core. A job goes through RESERVING, RUNNING, PREPARING, COMMITTING and SUCCEEDED. While the decision
 * is open, it can go from any of the first four to ABORTING, and then to FAILED or KILLED.
 */
public final class JobCore implements Core<JobCommand, JobRecord, JobEffect> {
    private static final Wire<ReplyToChange> REPLY = Wire.of(ReplyToChange.class);

    private final long epoch;
    private final RetryPolicy retries;
    private final JobRetention retention;
    private final JobMemory memory;
    private final JobMasterState state = new JobMasterState();
    private final Workers workers = new Workers();
    private final WorkerExpiry expiry;
    private final JobUpgrade upgrade;
    private final PollHandler polls;
    private final LiveProgress live = new LiveProgress();
    private final JobLifecycle lifecycle;
    private final Stragglers stragglers = new Stragglers(live);
    private final ShareTree shares = new ShareTree(state, workers);
    private final SlotReclaim reclaim = new SlotReclaim(state, workers, shares, live);
    private final OutputMigrations migrations = new OutputMigrations(state, workers, live);
    private final JobQueries queries;
    private final LocationQueries locations;
    private final Handlers<JobCommand, CommandResult<JobRecord, JobEffect>> handlers;
    private final PollWakeups wakeups = new PollWakeups(state, workers);
    /** Jobs that have ended since the last commit. */
    private final List<String> ended = new ArrayList<>();

    private final Map<JobState, Long> endedInTerm = new EnumMap<>(JobState.class);

    /** Whether a job has started again since the last snapshot: see {@link JobUpgrade}. */
    private boolean restarted;

    /** As a session keeps it; both are null for {@link Acknowledged}. Components are appended, never reordered. */
    record ReplyToChange(Submitted submitted, JobStatus killed) {}

    /** The core of a cluster that has finalised this version's feature level. */
    public JobCore(long epoch, int maxAttempts, long workerTimeoutMillis, int keepJobs) {
        this(epoch, JobLevel.CURRENT, maxAttempts, workerTimeoutMillis, keepJobs);
    }

    public JobCore(long epoch, int clusterLevel, int maxAttempts, long workerTimeoutMillis, int keepJobs) {
        this(
                epoch,
                clusterLevel,
                maxAttempts,
                workerTimeoutMillis,
                keepJobs,
                Runtime.getRuntime().maxMemory());
    }

    JobCore(long epoch, int clusterLevel, int maxAttempts, long workerTimeoutMillis, int keepJobs, long heapBytes) {
        this(epoch, clusterLevel, maxAttempts, workerTimeoutMillis, keepJobs, heapBytes, false);
    }

    /** @param proposes whether the decisions are {@linkplain io.rondo.jobmaster.client.protocol.ExternalDecisions external} */
    public JobCore(
            long epoch,
            int clusterLevel,
            int maxAttempts,
            long workerTimeoutMillis,
            int keepJobs,
            long heapBytes,
            boolean proposes) {
        this.lifecycle = new JobLifecycle(workers, live, proposes);
        this.memory = new JobMemory(heapBytes);
        this.epoch = epoch;
        this.retries = new RetryPolicy(maxAttempts);
        this.retention = new JobRetention(keepJobs);
        this.expiry = new WorkerExpiry(state, workers, workerTimeoutMillis);

        this.upgrade = new JobUpgrade(state, workers, retries, clusterLevel);
        this.polls = new PollHandler(epoch, state, workers, stragglers, migrations, shares, live, retries);
        this.queries = new JobQueries(epoch, state, workers, live, migrations, shares);
        this.locations = new LocationQueries(epoch, workers);
        this.handlers = handlers();
    }

    @Override
    public CommandResult<JobRecord, JobEffect> decide(JobCommand command, long now) {
        CommandRules.check(command);
        return wakeups.with(handlers.handle(command, now));
    }

    /** A map that feeds no stage ends with prepared files. */
    private static boolean endsMap(Report report) {
        return (report instanceof Report.MapDone || report instanceof Report.Prepared)
                && report.attempt().kind() == StageKind.MAP;
    }

    private Handlers<JobCommand, CommandResult<JobRecord, JobEffect>> handlers() {
        return Handlers.<JobCommand, CommandResult<JobRecord, JobEffect>>of(JobCommand.class)
                // from workers
                .on(JobCommand.Poll.class, (poll, now) -> polls.decide(poll.poll(), poll.levels(), now))
                .on(JobCommand.Report.class, (report, now) -> report(report.reports(), now))
                .on(JobCommand.LocateMaps.class, (locate, now) -> CommandResult.reply(locations(locate)))
                .on(
                        JobCommand.ListManifests.class,
                        (list, now) -> CommandResult.reply(queries.manifests(queries.job(list.job()), list.from())))
                // from the master itself
                .on(JobCommand.Tick.class, this::tick)
                .on(JobCommand.Advance.class, (advance, now) -> advance(state.job(advance.job()), now))
                .on(JobCommand.SplitsKnown.class, (known, now) -> splitsKnown(known))
                .on(JobCommand.StoreDone.class, this::storeDone)
                .on(JobCommand.StoreFailed.class, this::storeFailed)
                .on(JobCommand.DecisionKnown.class, (known, now) -> decisionKnown(known))
                .on(JobCommand.HistoryWritten.class, this::historyWritten)
                .on(JobCommand.Removed.class, (removed, now) -> removed(removed))
                .on(
                        JobCommand.AskFinished.class,
                        (ask, now) -> CommandResult.reply(queries.finished(queries.job(ask.job()))))
                .on(JobCommand.Count.class, (ask, now) -> CommandResult.reply(JobCounts.of(state, endedInTerm)))
                .on(JobCommand.AskNeeded.class, (ask, now) -> CommandResult.reply(queries.needed()))
                .on(JobCommand.AskStoreJob.class, (ask, now) -> CommandResult.reply(queries.storeJob(ask)))
                // from clients
                .on(JobCommand.Submit.class, this::submit)
                .on(JobCommand.Kill.class, this::kill)
                .on(JobCommand.Drain.class, this::drain)
                .on(
                        JobCommand.ChangeQueues.class,
                        (ask, now) -> changed(state.queues().decide(ask.change(), state.active())))
                .on(
                        JobCommand.ListQueues.class,
                        (ask, now) -> CommandResult.reply(queries.queues(now).list()))
                .on(JobCommand.Remove.class, (remove, now) -> remove(remove.job(), now))
                .on(JobCommand.ListWorkers.class, (list, now) -> CommandResult.reply(queries.workers(now)))
                .on(
                        JobCommand.Watch.class,
                        (ask, now) -> CommandResult.reply(queries.status(queries.job(ask.job()), now)))
                .on(
                        JobCommand.ListJobs.class,
                        (ask, now) -> CommandResult.reply(queries.list(ask.most(), ask.before(), ask.filter(), now)))
                .on(
                        JobCommand.AskAttempts.class,
                        (ask, now) -> CommandResult.reply(queries.attempts(queries.job(ask.job()), now)))
                .on(
                        JobCommand.Show.class,
                        (ask, now) -> CommandResult.reply(queries.details(queries.job(ask.job()), now)))
                .on(
                        JobCommand.Describe.class,
                        (ask, now) -> CommandResult.reply(queries.job(ask.job()).submission()))
                .build();
    }

    private CommandResult<JobRecord, JobEffect> advance(Job job, long now) {
        List<JobRecord> end = job == null ? List.of() : JobUpgrade.endIfTooOld(job, now);
        return end.isEmpty() ? lifecycle.advance(job, now) : changed(end);
    }

    private CommandResult<JobRecord, JobEffect> report(Reports batch, long now) {
        List<Report> reports = batch.reports();
        live.update(reports, state);
        workers.mapsFinished(
                batch.worker(), (int) reports.stream().filter(JobCore::endsMap).count(), now);
        return changed(new ReportHandler(state, workers, retries, batch.worker(), now).decide(reports));
    }

    private CommandResult<JobRecord, JobEffect> kill(JobCommand.Kill kill, long now) {
        Job job = queries.job(kill.job());
        Failure failure = new Failure("USER", ErrorCode.KILLED.text(), kill.reason(), "", "", "", "", kill.user());
        return changed(JobLifecycle.abort(job, failure, now), queries.status(job, now));
    }

    private Object locations(JobCommand.LocateMaps locate) {
        return locations.answer(queries.job(locate.job()), locate);
    }

    private CommandResult<JobRecord, JobEffect> splitsKnown(JobCommand.SplitsKnown known) {
        Job job = state.job(known.job());
        if (job != null && !job.isOver()) {
            polls.splitsKnown(job, known.hosts());
        }
        return Results.unchanged();
    }

    private CommandResult<JobRecord, JobEffect> submit(JobCommand.Submit submit, long now) {
        JobSubmission submission = submit.submission();
        String known = state.bySubmission(submission.submission());
        if (known != null) {
            return CommandResult.reply(new Submitted(known));
        }
        state.queues().admit(submission, submit.groups());
        memory.requireRoom(state.active(), submission);
        String id = "j" + epoch + "-" + (Math.max(state.submissions(), submit.above()) + 1);
        List<JobRecord> records = new ArrayList<>();
        records.add(new JobSubmitted(id, upgrade.admit(submission), now));
        List<JobEffect> effects = new ArrayList<>();
        effects.add(new JobEffect.ReserveInStore(id));
        effects.add(new JobEffect.ReadSplits(id));
        forgetOldest(records, effects, now);
        return changed(records, new Submitted(id), effects.toArray(JobEffect[]::new));
    }

    /** It can be repeated: an order that is already in force is not journaled again. */
    private CommandResult<JobRecord, JobEffect> drain(JobCommand.Drain drain, long now) {
        if (workers.find(drain.worker()) == null) {
            throw expiry.gracePeriodOver(now)
                    ? RondoException.user(
                            "no-such-worker",
                            "There is no worker " + drain.worker() + ". bin/jobs workers shows those that are there.")
                    : RondoException.retryable(
                            "workers-registering",
                            "The worker " + drain.worker() + " has not yet registered with this master, which has led"
                                    + " for a few seconds only.");
        }
        boolean same = state.draining().contains(drain.worker()) == drain.on();
        List<JobRecord> records = same ? List.of() : List.of(new JobRecord.Draining(drain.worker(), drain.on(), now));
        return changed(records);
    }

    /** Needed only if the history cannot be written, or not fast enough. */
    private void forgetOldest(List<JobRecord> records, List<JobEffect> effects, long now) {
        for (Job job : retention.toForget(state.over())) {
            forget(job, records, effects, now);
        }
    }

    private static void forget(Job job, List<JobRecord> records, List<JobEffect> effects, long now) {
        records.add(new Forgotten(job.id(), now));
        effects.add(new JobEffect.ForgetDecision(job.id()));
    }

    /**
     * Notices what depends on time: silent workers, pauses that are over, slow tasks, and user code that had enough
     * time to stop. It also keeps the jobs within the memory.
     */
    private CommandResult<JobRecord, JobEffect> tick(JobCommand.Tick tick, long now) {
        List<JobRecord> records = new ArrayList<>(expiry.tick(now));
        records.addAll(memory.failLargest(state.active(), now));
        if (records.isEmpty() && expiry.gracePeriodOver(now)) {
            state.active().forEach(job -> records.addAll(lifecycle.refuseIfTooLarge(job, now)));
        }
        if (records.isEmpty() && expiry.gracePeriodOver(now) && tick.mastersUpgraded()) {
            state.active().forEach(job -> records.addAll(upgrade.restartIfStranded(job, now)));
        }
        shares.tick(now);
        if (records.isEmpty()) { // otherwise an attempt might be ended twice
            records.addAll(reclaim.decide(now));
        }
        if (records.isEmpty()) {
            records.addAll(migrations.cancelWaiting(now));
        }
        List<JobEffect> effects = new ArrayList<>();
        for (JobRecord record : records) {
            if (record instanceof JobRecord.Restarted) { // maps that had run are near their data again
                effects.add(new JobEffect.ReadSplits(record.job()));
            }
        }
        boolean ready = false;
        for (Job job : state.active()) {
            // Every job is looked at regularly, since an effect may be lost with a process or a connection.
            effects.add(new JobEffect.Advance(job.id()));
            ready |= job.state() == JobState.ABORTING || job.mayTryAgain(now) || stragglers.any(job, now);
        }
        if (ready) {
            effects.add(wakeups.all());
        } else if (shares.wantedUnderLimits() > 0) {
            // A task that ends makes room under a limit, but wakes only its own worker, which may not be given work.
            effects.add(wakeups.forTasks(shares.wantedUnderLimits()));
        }
        if (!workers.reservations().isEmpty()) { // the job may have found room elsewhere
            effects.add(new JobEffect.Wake(
                    Set.of(), new TreeSet<>(workers.reservations().keySet())));
        }
        memory.toForget(state).ifPresent(job -> forget(job, records, effects, now));
        retention
                .due(state.over(), memory.isScarce(state), now)
                .forEach(job -> effects.add(new JobEffect.WriteHistory(job.id())));
        return CommandResult.of(records, effects, new Acknowledged());
    }

    private CommandResult<JobRecord, JobEffect> storeDone(JobCommand.StoreDone done, long now) {
        Job job = state.job(done.job());
        return changed(job == null ? List.of() : JobLifecycle.stepDone(job, done.step(), now));
    }

    private CommandResult<JobRecord, JobEffect> storeFailed(JobCommand.StoreFailed failed, long now) {
        Job job = state.job(failed.job());
        Failure failure = new Failure(failed.kind().name(), failed.code(), failed.message(), "", "", "", "");
        return changed(job == null ? List.of() : JobLifecycle.abort(job, failure, now));
    }

    private CommandResult<JobRecord, JobEffect> decisionKnown(JobCommand.DecisionKnown known) {
        Job job = state.job(known.job());
        boolean undecided = job != null && job.undecided();
        return changed(undecided ? List.of(new Decided(job.id(), known.commit())) : List.of());
    }

    private CommandResult<JobRecord, JobEffect> historyWritten(JobCommand.HistoryWritten written, long now) {
        Job job = state.job(written.job());
        boolean there = job != null && job.isOver();
        return CommandResult.of(
                there ? List.of(new Forgotten(job.id(), now)) : List.of(), List.of(), new Acknowledged());
    }

    private CommandResult<JobRecord, JobEffect> removed(JobCommand.Removed removed) {
        boolean there = state.isSetAside(removed.job());
        return changed(there ? List.of(new Forgotten(removed.job(), 0)) : List.of());
    }

    /**
     * Has the job's data in the store removed. The job is forgotten when that is done; until then, this can be
     * repeated. A job that was not set aside can only lose the sinks that keep it from ending.
     */
    private CommandResult<JobRecord, JobEffect> remove(String job, long now) {
        Job known = state.job(job);
        if (known != null && SinkRemoval.isPossible(known, now)) {
            return changed(SinkRemoval.records(known, now));
        }
        if (!state.isSetAside(job)) {
            throw RondoException.user(
                    ErrorCode.NOT_SET_ASIDE,
                    "There is no job " + job
                            + " that was set aside, or whose sinks have kept it from ending for a minute."
                            + " See bin/jobs list.");
        }
        return Results.only(new JobEffect.RemoveSetAside(job));
    }

    /** The name of a job's write-once cell. */
    public static String cell(String job) {
        return "decisions/" + job;
    }

    /** The content of the cell, the same for every writer. */
    public static byte[] cellValue(boolean commit) {
        return (commit ? "COMMIT" : "ABORT").getBytes(StandardCharsets.US_ASCII);
    }

    /** For tests. */
    JobMasterState state() {
        return state;
    }

    /** For tests. Null if there is no such job. */
    Job job(String id) {
        return state.job(id);
    }

    @Override
    public KeptReply keep(Object reply) {
        return KeptReply.of(REPLY.encode(new ReplyToChange(
                reply instanceof Submitted submitted ? submitted : null,
                reply instanceof JobStatus status ? status.withoutStages() : null)));
    }

    @Override
    public Object recall(byte[] reply) {
        ReplyToChange kept = REPLY.decode(reply);
        if (kept.submitted() != null) {
            return kept.submitted();
        }
        return kept.killed() != null ? kept.killed() : new Acknowledged();
    }

    @Override
    public void apply(JobRecord record) {
        state.apply(record);
        shares.applied(record);
        if (record instanceof JobRecord.StateChanged changed && changed.state().isFinal()) {
            ended.add(record.job());
        } else if (record instanceof Forgotten) {
            memory.forget(record.job());
            locations.forget(record.job());
        } else if (record instanceof JobRecord.Restarted) {
            locations.forget(record.job());
            restarted = true;
        }
    }

    @Override
    public void commit() {
        state.commit();
        for (String job : ended) {
            Optional.ofNullable(state.job(job)).ifPresent(over -> endedInTerm.merge(over.state(), 1L, Long::sum));
            polls.forget(job);
            locations.forget(job);
            live.forget(job);
            stragglers.forget(job);
            workers.forgetJob(job);
        }
        ended.clear();
    }

    @Override
    public void rollback() {
        state.rollback();
        shares.invalidate();
        ended.clear();
    }

    @Override
    public void setAside(JobRecord record, String cause) {
        state.setAside(record, TextLimits.shortened(cause));
        shares.invalidate();
    }

    /** Advances a job in the same entry of the journal as the records that allow it. */
    @Override
    public Optional<JobCommand> followUp(JobEffect effect) {
        return effect instanceof JobEffect.Advance advance
                ? Optional.of(new JobCommand.Advance(advance.job()))
                : Optional.empty();
    }

    @Override
    public List<JobEffect> resume(long now) {
        endedInTerm.clear(); // an earlier leader has counted what was recovered

        List<JobEffect> effects = new ArrayList<>();
        for (Job job : state.active()) {
            effects.addAll(JobLifecycle.storeWork(job, job.state()));
            effects.add(new JobEffect.ReadSplits(job.id()));
            effects.add(new JobEffect.Advance(job.id()));
        }
        return effects;
    }

    @Override
    public boolean wantsSnapshot() {
        return restarted;
    }

    @Override
    public SnapshotPages capture() {
        restarted = false;
        return state.capture();
    }

    @Override
    public void restore(Iterator<byte[]> pages) {
        StatePages.restore(state, pages);
        shares.invalidate();
    }

    @Override
    public void restoreUnpaged(byte[] snapshot) {
        LegacyJobSnapshot.restore(state, snapshot);
        shares.invalidate();
    }
}

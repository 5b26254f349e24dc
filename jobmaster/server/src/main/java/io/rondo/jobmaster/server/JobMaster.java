package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.Groups;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.ClusterDescription;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Membership;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.coordination.leader.LeaderHost;
import io.rondo.coordination.leader.LeaderSpec;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.ClusterProtocol.ClusterView;
import io.rondo.dfs.client.FileStore;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ExternalDecisions;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobAttempts;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobCore;
import io.rondo.jobmaster.server.core.JobEffect;
import io.rondo.jobmaster.server.core.JobIds;
import io.rondo.jobmaster.server.core.JobRecord;
import io.rondo.jobmaster.server.logs.TaskLogs;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A candidate for jobmaster. It runs the core while it is elected, and serves its RPC methods. */
public final class JobMaster implements AutoCloseable {
    private static final long TICK_MILLIS = 500;
    private static final int MAX_DESCRIPTIONS = 8;
    private static final long RETRY_MILLIS = 500;
    private final Closer parts = new Closer();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("jobmaster-timer"));
    private final LongPolls jobPolls = new LongPolls(timer);
    private final LongPolls workerPolls = new LongPolls(timer);
    private final StackRequests stacks = new StackRequests(workerPolls::wake);

    /** As last seen in ZooKeeper. */
    private volatile List<Membership.Member> members = List.of();

    private final EffectRunner effects;
    private final JobLookup lookup;
    private final TaskLogs logs;
    private final JobProfiles profiles;
    private final Groups groups;
    private final WorkerAddresses workerAddresses;
    private final Address address;
    /**
     * The longest time for which a worker's poll waits. The worker sends nothing meanwhile, so this must be less than
     * its timeout.
     */
    private final long longestPoll;

    private volatile LeaderHost<JobCommand, JobRecord, JobEffect> host;

    private JobMaster(
            JobMasterSettings settings,
            RpcNetwork network,
            Coordination coordination,
            FileStore store,
            SnapshotStore snapshots,
            AccessControl control,
            Optional<ExternalDecisions> decisions) {
        longestPoll = settings.workerTimeout().toMillis() / 3;
        groups = control.groups();
        workerAddresses = new WorkerAddresses(settings.workerTimeout(), System::nanoTime);
        parts.add(timer::shutdownNow);
        JobHistory history = new JobHistory(store, coordination::level, settings.historyJobs());
        StoreEffects onStore =
                new StoreEffects(store, coordination, Runtime.getRuntime().maxMemory());
        effects =
                parts.add(new EffectRunner(onStore, decisions, history, timer, this::await, this::submitWithoutReply));
        HistorySearch search = new HistorySearch(history, new HistoryIndex(store));
        lookup = parts.add(new JobLookup(history, search));
        profiles =
                parts.add(new JobProfiles(history, job -> await(new JobCommand.AskAttempts(job), JobAttempts.class)));
        logs = parts.add(new TaskLogs(store, TaskLogs.JOB_BYTES));
        RpcServices unchecked = services(coordination);
        RpcServices services = control.certificates().isEmpty()
                ? unchecked
                : parts.add(new JobAccess(control, store, unchecked)).services();
        ClientProtocol.CHANGES.forEach(method -> serveInSessions(services, method));
        RpcServer server = parts.add(network.serve(settings.bind(), services));
        address = server.address();
        parts.add(coordination
                .membership()
                .announce(new Membership.Member(
                        settings.id(),
                        Membership.Member.MASTER,
                        address.toString(),
                        "",
                        settings.host(),
                        "",
                        1,
                        FeatureLevels.SUPPORTED.announced())));
        host = parts.add(LeaderHost.start(
                coordination,
                new LeaderSpec<>(
                        Role.JOBMASTER,
                        address.toString(),
                        snapshots,
                        term -> new JobCore(
                                term.epoch(),
                                term.journal().level(),
                                settings.maxAttempts(),
                                settings.workerTimeout().toMillis(),
                                settings.keepJobs(),
                                Runtime.getRuntime().maxMemory(),
                                decisions.isPresent()),
                        Wire.of(JobRecord.class),
                        Clock.SYSTEM,
                        this::run,
                        JobLog::journaled)));
        parts.add(new Housekeeping(
                history,
                search,
                time -> logs.removeThoseBefore(time, this::knows),
                settings.history(),
                new ArtifactCleanup(
                        store,
                        () -> await(new JobCommand.AskNeeded(), JobCommand.Needed.class)
                                .files()),
                () -> host.term().isPresent()));
        timer.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::tick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        parts.add(coordination.membership().watch(all -> members = all));
        parts.add(new ReachabilityWatch(
                network, this::otherMasters, host::term, workerAddresses, settings.workerTimeout()));
        if (ProcessLog.isOfDaemon()) {
            logMembers(coordination.membership());
        }
    }

    private List<Address> otherMasters() {
        return members.stream()
                .filter(member -> member.kind().equals(Membership.Member.MASTER)
                        && !member.rpc().equals(address.toString()))
                .map(member -> Address.parse(member.rpc()))
                .toList();
    }

    /** Stands before the checks of a caller's rights, so that a late copy cannot pass what an earlier one failed. */
    private <Q, A> void serveInSessions(RpcServices services, RpcMethod<Q, A> method) {
        services.around(method, handler -> (request, caller) -> {
            LeaderHost<JobCommand, JobRecord, JobEffect> now = host;
            return now == null
                    ? CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.NOT_LEADER, ""))
                    : now.inSession(handler, request, caller, method.reply());
        });
    }

    private void logMembers(Membership membership) {
        MemberLog log = new MemberLog();
        parts.add(membership.watch(log::members));
        Runnable look = () -> host.term()
                .ifPresent(term -> ask(new JobCommand.ListWorkers(), ClientProtocol.WorkerList.class, () -> false)
                        .thenAcceptAsync(list -> log.workers(term.epoch(), list.workers()), timer));
        timer.scheduleWithFixedDelay(RepeatedTask.loggingFailures(look), 1, 1, TimeUnit.SECONDS);
    }

    public static JobMaster start(
            JobMasterSettings settings,
            RpcNetwork network,
            Coordination coordination,
            FileStore store,
            SnapshotStore snapshots) {
        return start(settings, network, coordination, store, snapshots, AccessControl.NONE);
    }

    public static JobMaster start(
            JobMasterSettings settings,
            RpcNetwork network,
            Coordination coordination,
            FileStore store,
            SnapshotStore snapshots,
            AccessControl control) {
        return new JobMaster(settings, network, coordination, store, snapshots, control, Optional.empty());
    }

    /** @param decisions present if the master's journal ends with this process */
    public static JobMaster start(
            JobMasterSettings settings,
            RpcNetwork network,
            Coordination coordination,
            FileStore store,
            SnapshotStore snapshots,
            Optional<ExternalDecisions> decisions) {
        return new JobMaster(settings, network, coordination, store, snapshots, AccessControl.NONE, decisions);
    }

    /** Completes when this master first leads, which may be never. */
    public CompletableFuture<Void> firstTerm() {
        return host.firstTerm();
    }

    public Address address() {
        return address;
    }

    private RpcServices services(Coordination coordination) {
        Executor descriptions = new DaemonThreads("jobmaster-describe").atMost(MAX_DESCRIPTIONS);
        return new DaemonServices(
                        () -> members,
                        workerAddresses,
                        () -> host != null && host.term().isPresent())
                .addTo(new RpcServices())
                .on(
                        ClusterProtocol.DESCRIBE,
                        (request, caller) -> CompletableFuture.supplyAsync(
                                () -> ClusterDescription.of(coordination, ClusterView::new), descriptions))
                .on(ClientProtocol.SUBMIT, (request, caller) -> submit(request, caller))
                .on(
                        ClientProtocol.WATCH,
                        (request, caller) -> jobPolls.ask(
                                request.job(),
                                () -> lookup.status(
                                        request.job(),
                                        ask(
                                                caller,
                                                new JobCommand.Watch(request.job()),
                                                ClientProtocol.JobStatus.class)),
                                status -> status.version() > request.known(),
                                request.millis()))
                .on(ClientProtocol.LIST, (request, caller) -> list(request, caller))
                .on(ClientProtocol.PROFILE, (request, caller) -> profiles.profile(request.job(), caller))
                .on(ClientProtocol.ATTEMPTS, profiles::search)
                .on(ClientProtocol.SHOW, (request, caller) -> details(request.job(), caller))
                .on(
                        ClientProtocol.KILL,
                        (request, caller) -> lookup.status(
                                request.job(),
                                change(
                                        caller,
                                        new JobCommand.Kill(request.job(), request.reason(), request.user()),
                                        ClientProtocol.JobStatus.class)))
                .on(
                        ClientProtocol.REMOVE,
                        (request, caller) ->
                                change(caller, new JobCommand.Remove(request.job()), WorkerProtocol.Acknowledged.class))
                .on(
                        ClientProtocol.WORKERS,
                        (request, caller) -> ask(caller, new JobCommand.ListWorkers(), ClientProtocol.WorkerList.class))
                .on(
                        ClientProtocol.DRAIN,
                        (request, caller) -> change(
                                caller,
                                new JobCommand.Drain(request.worker(), request.on()),
                                WorkerProtocol.Acknowledged.class))
                .on(
                        LogProtocol.APPEND,
                        (batch, caller) -> status(batch.job()).thenCompose(job -> logs.append(job, batch)))
                .on(
                        LogProtocol.READ,
                        (request, caller) ->
                                status(request.job()).thenCompose(job -> logs.read(job, request, caller.gone())))
                .on(
                        LogProtocol.READ_STACKS,
                        (request, caller) ->
                                details(request.job(), caller).thenCompose(job -> stacks.read(job, request.attempt())))
                .on(
                        LogProtocol.SEND_STACK,
                        (stack, caller) -> CompletableFuture.completedFuture(stacks.answered(stack)))
                .on(
                        QueueProtocol.LIST,
                        (request, caller) -> ask(caller, new JobCommand.ListQueues(), QueueProtocol.QueueList.class))
                .on(
                        QueueProtocol.CHANGE,
                        (request, caller) ->
                                change(caller, new JobCommand.ChangeQueues(request), WorkerProtocol.Acknowledged.class))
                .on(WorkerProtocol.POLL, this::poll)
                .on(
                        WorkerProtocol.REPORT,
                        (request, caller) ->
                                ask(caller, new JobCommand.Report(request), WorkerProtocol.Acknowledged.class))
                .on(
                        WorkerProtocol.LOCATE_MAPS,
                        (request, caller) -> jobPolls.ask(
                                request.job(),
                                () -> ask(
                                        caller,
                                        new JobCommand.LocateMaps(request.job(), request.stage(), request.cursor()),
                                        WorkerProtocol.MapLocations.class),
                                maps -> maps.isNewsSince(request.known())))
                .on(
                        WorkerProtocol.LIST_MANIFESTS,
                        (request, caller) -> ask(
                                caller,
                                new JobCommand.ListManifests(request.job(), request.from()),
                                WorkerProtocol.Manifests.class))
                .on(WorkerProtocol.HAS_ENDED, this::hasEnded)
                .on(
                        WorkerProtocol.DESCRIBE_JOB,
                        (request, caller) -> ask(caller, new JobCommand.Describe(request.job()), JobSubmission.class));
    }

    private CompletableFuture<Work> poll(WorkerProtocol.Poll request, Caller caller) {
        workerAddresses.admit(request, caller);
        return workerPolls.ask(
                request.worker(),
                () -> ask(caller, new JobCommand.Poll(request, caller.levels()), Work.class)
                        .thenApply(work -> work.withStacks(stacks.takeFor(request.worker()))),
                Work::worthwhile,
                longestPoll);
    }

    private CompletableFuture<ClientProtocol.Submitted> submit(JobSubmission submission, Caller caller) {

        LeaderHost<JobCommand, JobRecord, JobEffect> now = host;
        Optional<Term> term = now == null ? Optional.empty() : now.term();
        return term.map(leading -> lookup.lastNumber(leading.epoch()))
                // another master leads and this one will refuse the submission
                .orElse(CompletableFuture.completedFuture(0L))
                .thenCombine(groupsFor(submission), (last, names) -> new JobCommand.Submit(submission, last, names))
                .thenCompose(submit -> change(caller, submit, ClientProtocol.Submitted.class));
    }

    private CompletableFuture<WorkerProtocol.Ended> hasEnded(WorkerProtocol.SubmittedJob asked, Caller caller) {
        return details(asked.job(), caller)
                .thenApply(job -> new WorkerProtocol.Ended(job.status().state().isFinal()
                        && job.submission().submission().equals(asked.submission())));
    }

    private CompletableFuture<ClientProtocol.JobDetails> details(String job, Caller caller) {
        return lookup.details(job, ask(caller, new JobCommand.Show(job), ClientProtocol.JobDetails.class));
    }

    /** Finding groups may start a process, so it is done only where they can matter. */
    private CompletableFuture<List<String>> groupsFor(JobSubmission submission) {
        return submission.user() == null || QueueRule.isPersonal(submission.queue())
                ? CompletableFuture.completedFuture(List.of())
                : groups.of(submission.user());
    }

    private CompletableFuture<ClientProtocol.JobList> list(ClientProtocol.ListJobs request, Caller caller) {
        int most = Math.max(1, Math.min(request.most(), JobLookup.MAX_JOBS));
        boolean newest = request.before() == null || request.before().isEmpty();
        long before = newest
                ? Long.MAX_VALUE
                : JobIds.number(request.before())
                        .orElseThrow(() -> RondoException.user(
                                ErrorCode.NO_SUCH_JOB, request.before() + " is not the id of a job, such as j1-17."));
        JobCommand remembered = new JobCommand.ListJobs(most + 1, before, request.filter());
        return lookup.list(most, before, request.filter(), ask(caller, remembered, ClientProtocol.JobList.class));
    }

    private CompletableFuture<ClientProtocol.JobStatus> status(String job) {
        return lookup.status(job, ask(new JobCommand.Watch(job), ClientProtocol.JobStatus.class, () -> false));
    }

    /** Whether a job is in memory or in the history. True in case of doubt. */
    private boolean knows(String job) {
        return status(job)
                .handle((status, failure) -> failure == null
                        || !RpcFailures.toRondoException(failure).is(ErrorCode.NO_SUCH_JOB))
                .join();
    }

    /** Skips the command if its caller is gone: a worker that has hung up would never learn of its assignments. */
    private <T> CompletableFuture<T> ask(Caller caller, JobCommand command, Class<T> type) {
        return ask(command, type, caller.gone());
    }

    /** The same for a method of {@link ClientProtocol#CHANGES}. */
    private <T> CompletableFuture<T> change(Caller caller, JobCommand command, Class<T> type) {
        return ask(command, type, caller.stamp(), caller.gone());
    }

    private <T> CompletableFuture<T> ask(JobCommand command, Class<T> type, BooleanSupplier gone) {
        return ask(command, type, null, gone);
    }

    private <T> CompletableFuture<T> ask(JobCommand command, Class<T> type, RequestStamp stamp, BooleanSupplier gone) {
        LeaderHost<JobCommand, JobRecord, JobEffect> now = host;
        return now == null
                ? CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.NOT_LEADER, ""))
                : now.submit(command, stamp, gone).thenApply(type::cast);
    }

    private void tick() {
        submitWithoutReply(new JobCommand.Tick(members.stream()
                .filter(member -> member.kind().equals(Membership.Member.MASTER))
                .allMatch(master -> FeatureLevels.parse(master.version()).has(JobLevel.CURRENT))));
    }

    /** Submits a command without waiting for the reply. */
    private void submitWithoutReply(JobCommand command) {
        LeaderHost<JobCommand, JobRecord, JobEffect> now = host;
        if (now == null) { // elected before the constructor has ended
            timer.schedule(() -> submitWithoutReply(command), RETRY_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        now.submit(command).whenComplete((reply, failure) -> {
            if (failure instanceof RondoException refused && refused.is(ErrorCode.DECIDED_OTHERWISE)) {
                String job = ((JobCommand.Advance) command).job();
                now.term().ifPresent(term -> effects.run(term, new JobEffect.ReadDecision(job)));
            } else if (failure instanceof RondoException passing && passing.is(ErrorCode.SUSPENDED)) {
                timer.schedule(() -> submitWithoutReply(command), RETRY_MILLIS, TimeUnit.MILLISECONDS);
            }
        });
    }

    private void run(Term term, JobEffect effect) {
        if (effect instanceof JobEffect.Wake wake) {
            wake.jobs().forEach(jobPolls::wake);
            wake.workers().forEach(workerPolls::wake);
        } else if (effect instanceof JobEffect.Advance advance) {
            submitWithoutReply(new JobCommand.Advance(advance.job()));
        } else {
            effects.run(term, (JobEffect.OnStore) effect);
        }
    }

    /**
     * Asks the core and waits for the reply. Throws if the effect that asks is no longer needed, or another master
     * leads.
     */
    private <T> T await(JobCommand command, Class<T> type) {
        try {
            return ask(command, type, () -> false).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RondoException known ? known : e;
        }
    }

    /** The parts that tell its metrics and health. */
    public List<Monitored> monitored() {
        return host.monitored(new JobMetrics(host::submit));
    }

    @Override
    public void close() {
        parts.close();
    }
}

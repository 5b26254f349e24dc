package io.rondo.jobmaster.server;

import io.rondo.authority.CertificateIssuer;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.CertifiedKey;
import io.rondo.dfs.client.CheckProtocol;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stands before the methods of a jobmaster with a certificate. Jobs belong to the person who submitted them: only that
 * person and administrators may look into them or kill them. A method that is not listed here is not served.
 */
final class JobAccess implements AutoCloseable {
    private static final int THREADS = 4;
    private static final int MAX_AUDITED_QUEUES = 20;

    /** Workers renew these certificates every few minutes, so a job survives a day without a master. */
    private static final Duration TASK_LIFETIME = Duration.ofDays(1);

    private final AccessControl control;
    private final FileStore store;
    private final RpcServices unchecked;
    /** For asking the store and for making keys, since handlers must not block. */
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, new DaemonThreads("job-access"));

    JobAccess(AccessControl control, FileStore store, RpcServices unchecked) {
        this.control = control;
        this.store = store;
        this.unchecked = unchecked;
    }

    RpcServices services() {
        RpcServices services = control.services();
        Stream.of(
                        ClusterProtocol.DESCRIBE,
                        ClusterProtocol.PAGES,
                        ClientProtocol.WORKERS,
                        WorkerProtocol.POLL,
                        WorkerProtocol.REPORT,
                        WorkerProtocol.HAS_ENDED,
                        WorkerProtocol.CALLERS,
                        LogProtocol.APPEND,
                        LogProtocol.SEND_STACK,
                        QueueProtocol.LIST)
                .forEach(method -> byRoleAlone(services, method));
        byRoleAlone(services, ClusterProtocol.ANNOUNCE_SETTINGS);
        byRoleAlone(services, CheckProtocol.REPORT);
        services.on(
                CheckProtocol.CHECK,
                (order, caller) -> control.asAdministrator(
                        caller, "CheckCluster", List.of(), () -> call(CheckProtocol.CHECK, order, caller)));
        services.on(
                ClusterProtocol.SETTINGS,
                (ask, caller) -> control.asAdministrator(
                        caller, "ListSettings", List.of(), () -> call(ClusterProtocol.SETTINGS, ask, caller)));
        return services.on(ClientProtocol.SUBMIT, this::submit)
                .on(ClientProtocol.LIST, this::list)
                .on(ClientProtocol.WATCH, this::watch)
                .on(LogProtocol.READ, this::readLogs)
                .on(
                        LogProtocol.READ_STACKS,
                        (ask, caller) -> asOwner(
                                caller, "ReadStacks", ask.job(), () -> call(LogProtocol.READ_STACKS, ask, caller)))
                .on(QueueProtocol.CHANGE, this::changeQueues)
                .on(
                        ClientProtocol.PROFILE,
                        (show, caller) -> asOwner(
                                caller, "ProfileJob", show.job(), () -> call(ClientProtocol.PROFILE, show, caller)))
                .on(
                        ClientProtocol.ATTEMPTS,
                        (query, caller) -> asOwner(
                                caller,
                                "ListAttempts",
                                query.job(),
                                () -> call(ClientProtocol.ATTEMPTS, query, caller)))
                .on(ClientProtocol.FOR_VISITOR, new VisitorCalls(services)::serve)
                .on(
                        ClientProtocol.SHOW,
                        (show, caller) ->
                                asOwner(caller, "ShowJob", show.job(), () -> call(ClientProtocol.SHOW, show, caller)))
                .on(
                        ClientProtocol.KILL,
                        (kill, caller) -> asOwner(
                                caller,
                                "KillJob",
                                kill.job(),
                                () -> call(
                                        ClientProtocol.KILL,
                                        new ClientProtocol.KillJob(kill.job(), kill.reason(), caller.name()),
                                        caller)))
                .on(
                        ClientProtocol.REMOVE,
                        (remove, caller) -> control.asAdministrator(
                                caller,
                                "RemoveJob",
                                target(remove.job()),
                                () -> call(ClientProtocol.REMOVE, remove, caller)))
                .on(
                        ClientProtocol.DRAIN,
                        (drain, caller) -> control.asAdministrator(
                                caller,
                                drain.on() ? "DrainWorker" : "UndrainWorker",
                                target(drain.worker()),
                                () -> call(ClientProtocol.DRAIN, drain, caller)))
                .on(
                        WorkerProtocol.LOCATE_MAPS,
                        (ask, caller) -> ofOwnJob(WorkerProtocol.LOCATE_MAPS, ask, ask.job(), caller))
                .on(
                        WorkerProtocol.DESCRIBE_JOB,
                        (ask, caller) -> ofOwnJob(WorkerProtocol.DESCRIBE_JOB, ask, ask.job(), caller))
                .on(
                        WorkerProtocol.LIST_MANIFESTS,
                        (ask, caller) -> ofOwnJob(WorkerProtocol.LIST_MANIFESTS, ask, ask.job(), caller))
                .on(WorkerProtocol.CERTIFY_TASKS, this::certify);
    }

    private <Q, A> void byRoleAlone(RpcServices services, RpcMethod<Q, A> method) {
        services.on(method, unchecked.handler(method));
    }

    private <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Caller caller) {
        return unchecked.handler(method).handle(request, caller).toCompletableFuture();
    }

    private CompletableFuture<WorkerProtocol.Acknowledged> changeQueues(
            QueueProtocol.ChangeQueues change, Caller caller) {
        List<String> names = Stream.concat(change.set().stream().map(QueueRule::name), change.remove().stream())
                .map(String::valueOf)
                .limit(MAX_AUDITED_QUEUES)
                .toList();
        return control.asAdministrator(
                caller,
                change.replace() ? "ReplaceQueues" : "ChangeQueues",
                names,
                () -> call(QueueProtocol.CHANGE, change, caller));
    }

    private static List<String> target(String name) {
        return List.of(String.valueOf(name));
    }

    private CompletableFuture<ClientProtocol.Submitted> submit(JobSubmission submission, Caller caller) {
        return CompletableFuture.runAsync(() -> requireOwnFile(submission, caller), threads)
                .thenCompose(own -> call(ClientProtocol.SUBMIT, submission.by(caller.name(), caller.serial()), caller))
                .whenComplete((job, failure) -> control.audit()
                        .record(caller, "SubmitJob", target(job == null ? submission.name() : job.job()), failure));
    }

    /**
     * The master reads and removes the job file with its own rights. It is gone if a finished job is submitted again.
     */
    private void requireOwnFile(JobSubmission submission, Caller caller) {
        if (caller.gone().getAsBoolean()) {
            throw RondoException.retryable(ErrorCode.DEADLINE_EXCEEDED, "The caller has given up.");
        }
        Optional<PathStatus> file = store.status(JobSubmission.fileOf(submission.submission()));
        if (file.isPresent() && !file.get().owner().equals(caller.name())) {
            throw denied(caller, "the file " + file.get().path());
        }
    }

    private CompletableFuture<ClientProtocol.JobList> list(ClientProtocol.ListJobs request, Caller caller) {
        return control.audit()
                .around(
                        caller,
                        "ListJobs",
                        List.of(),
                        () -> call(ClientProtocol.LIST, request, caller)
                                .thenCombine(
                                        control.isAdministrator(caller),
                                        (list, all) -> all
                                                ? list
                                                : new ClientProtocol.JobList(
                                                        list.jobs().stream()
                                                                .map(job -> job.user()
                                                                                .equals(caller.name())
                                                                        ? job
                                                                        : withoutDetails(job))
                                                                .toList(),
                                                        list.setAside().stream()
                                                                .filter(job -> job.user()
                                                                        .equals(caller.name()))
                                                                .toList(),
                                                        list.incomplete(),
                                                        list.next())));
    }

    /** Failures, notes and counters may contain a job's data. */
    private static JobStatus withoutDetails(JobStatus job) {
        return new JobStatus(
                job.job(),
                job.version(),
                job.name(),
                job.user(),
                job.state(),
                job.submitted(),
                job.finished(),
                job.maps(),
                job.reduces(),
                null,
                "",
                Map.of(),
                List.of(),
                job.queue(),
                job.waiting());
    }

    /** A submitter asks every second, so only refusals are recorded. */
    private CompletableFuture<JobStatus> watch(ClientProtocol.WatchJob request, Caller caller) {
        return ownStatus(request, caller).whenComplete((status, failure) -> {
            if (failure != null) {
                control.audit().record(caller, "WatchJob", target(request.job()), failure);
            }
        });
    }

    /** A follower asks twice a second, so pages without text are not recorded. */
    private CompletableFuture<LogProtocol.LogPage> readLogs(LogProtocol.ReadLogs request, Caller caller) {
        return ownStatus(new ClientProtocol.WatchJob(request.job(), -1, 0), caller)
                .thenCompose(own -> call(LogProtocol.READ, request, caller))
                .whenComplete((page, failure) -> {
                    if (failure != null || !page.pieces().isEmpty()) {
                        control.audit().record(caller, "ReadLogs", target(request.job()), failure);
                    }
                });
    }

    private CompletableFuture<JobStatus> ownStatus(ClientProtocol.WatchJob request, Caller caller) {
        return call(ClientProtocol.WATCH, request, caller)
                .thenCombine(control.isAdministrator(caller), (status, administrator) -> {
                    if (!administrator && !status.user().equals(caller.name())) {
                        throw denied(caller, "the job " + status.job() + " of " + status.user());
                    }
                    return status;
                });
    }

    private <A> CompletableFuture<A> asOwner(
            Caller caller, String action, String job, Supplier<CompletableFuture<A>> request) {
        return control.audit()
                .around(
                        caller,
                        action,
                        target(job),
                        () -> ownStatus(new ClientProtocol.WatchJob(job, -1, 0), caller)
                                .thenCompose(own -> request.get()));
    }

    private <Q, A> CompletableFuture<A> ofOwnJob(RpcMethod<Q, A> method, Q request, String job, Caller caller) {
        if (caller.role() == PeerRole.TASK && !caller.job().equals(job)) {
            RondoException refusal = denied(caller, "the job " + job);
            control.audit().record(caller, method.name(), target(job), refusal);
            throw refusal;
        }
        return call(method, request, caller);
    }

    private static RondoException denied(Caller caller, String what) {
        return RondoException.user(
                ErrorCode.ACCESS_DENIED, "Permission denied: user=" + caller.name() + " does not own " + what + ".");
    }

    /** The store serves the certificate only until the job's outputs are cleaned. */
    private CompletableFuture<WorkerProtocol.TaskCertificate> certify(WorkerProtocol.DescribeJob ask, Caller caller) {
        Certificates.Version own = control.certificates().orElseThrow().current();
        Supplier<CompletableFuture<WorkerProtocol.TaskCertificate>> request =
                () -> call(WorkerProtocol.DESCRIBE_JOB, ask, caller)
                        .thenCompose(job -> own.trust().isRevoked(job.submitterSerial())
                                ? killRevoked(ask.job(), caller)
                                : CompletableFuture.supplyAsync(() -> issue(own.own(), ask.job(), job), threads));
        return control.audit().around(caller, "CertifyTasks", target(ask.job()), request);
    }

    /** Workers ask for a certificate before a job's first task, and again when they learn of a revocation. */
    private <A> CompletableFuture<A> killRevoked(String job, Caller caller) {
        String reason = "The certificate with which the job was submitted was revoked.";
        return call(ClientProtocol.KILL, new ClientProtocol.KillJob(job, reason, Principal.ENGINE), caller)
                .thenCompose(
                        killed -> CompletableFuture.failedFuture(RondoException.user(ErrorCode.ACCESS_DENIED, reason)));
    }

    private static WorkerProtocol.TaskCertificate issue(CertifiedKey master, String job, JobSubmission submission) {
        Principal task = new Principal(PeerRole.TASK, submission.user(), job, submission.submitterSerial());
        try {
            return new WorkerProtocol.TaskCertificate(new CertificateIssuer(master)
                    .issue(task, List.of(), Instant.now().plus(TASK_LIFETIME))
                    .pem());
        } catch (GeneralSecurityException | IOException e) {
            throw new CompletionException(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

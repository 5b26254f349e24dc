package io.rondo.worker.host;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Bundle;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.child.ToChild;
import io.rondo.worker.log.LogSink;
import io.rondo.worker.shuffle.MapOutputRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the attempts of each job in a process of its own, which is kept for later attempts of the job. Code that exits,
 * exhausts its heap or cannot be stopped ends only its own job's attempts on this worker.
 *
 * <p>A job of a series gets the process of an earlier one if it can; see {@link SpareProcesses}. That is so only where
 * jobs have no certificate or system user of their own.
 */
public final class ChildJvmTaskRunner implements TaskRunner {
    private static final long RENEWAL_CHECK_SECONDS = 2;
    private static final Logger LOG = LoggerFactory.getLogger(ChildJvmTaskRunner.class);

    private final TaskProcesses processes;
    private final String worker;
    private final Path scratch;
    private final long memoryBytes;
    private final int slots;
    private final MapOutputRegistry outputs;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("task-kill"));
    private final Map<String, ChildProcess> byJob = new ConcurrentHashMap<>();
    /** The processes of jobs that ask for one for each task. */
    private final Map<AttemptId, ChildProcess> byAttempt = new ConcurrentHashMap<>();

    private final ScheduledExecutorService renewals =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("task-certificates"));
    private final Optional<JobCertificates> certificates;
    private final IdleJobs idle;
    private final SpareProcesses spares;

    /** The jobs of series that have got a process here. Each inherits only once, so two cannot take turns with one process. */
    private final Map<String, SpareProcesses.Kind> kinds = new HashMap<>();

    private boolean closed;

    /**
     * @param memoryBytes for all slots together; reduced if the processes' heap is too small for it
     * @param certifier asks the master for the key and certificate of a job
     */
    public ChildJvmTaskRunner(
            TaskProcesses processes,
            String worker,
            Path scratch,
            long memoryBytes,
            int slots,
            MapOutputRegistry outputs,
            UnaryOperator<String> certifier) {
        this.certificates =
                processes.secrets().certificates(PeerRole.WORKER).map(own -> new JobCertificates(own, certifier));
        this.processes = processes;
        this.worker = worker;
        this.scratch = scratch;
        this.memoryBytes = memoryBytes;
        this.slots = slots;
        this.idle = new IdleJobs(slots);
        this.spares = new SpareProcesses(slots, timer);
        this.outputs = outputs;
        if (certificates.isPresent()) {
            renewals.scheduleWithFixedDelay(
                    RepeatedTask.loggingFailures(this::renewAll),
                    RENEWAL_CHECK_SECONDS,
                    RENEWAL_CHECK_SECONDS,
                    TimeUnit.SECONDS);
        }
    }

    @Override
    public Report run(Assignment assignment, JobSubmission submission, RunningAttempt attempt, LogSink log) {
        String job = attempt.id().job();
        try {
            begin(job);
            return runInProcess(assignment, submission, attempt, log);
        } finally {
            Optional.ofNullable(byAttempt.remove(attempt.id())).ifPresent(ChildProcess::close);
            synchronized (this) {
                idle.end(job);
            }
        }
    }

    /**
     * A job whose process is ended keeps its files and its system user, and gets a new process for its next attempt.
     */
    private synchronized void begin(String job) {
        for (String other : idle.begin(job)) {
            Optional.ofNullable(byJob.get(other)).ifPresent(ChildProcess::close);
        }
    }

    private Report runInProcess(Assignment assignment, JobSubmission submission, RunningAttempt attempt, LogSink log) {
        ChildProcess process;
        try {
            process = process(attempt, submission, bundle(attempt.id().job()), log);
        } catch (IOException e) {
            return new Report.Failed(
                    attempt.id(),
                    ErrorKind.RESOURCE,
                    "process-not-started",
                    "The worker could not start a process for the job: " + e.getMessage(),
                    "",
                    "");
        }
        return process.run(assignment, attempt, log);
    }

    private Optional<Bundle.Text> bundle(String job) {
        return certificates.map(all -> all.of(job));
    }

    private void renewAll() {
        byJob.forEach(this::renew);
        byAttempt.forEach((attempt, process) -> renew(attempt.job(), process));
    }

    private List<ChildProcess> ofSingleAttempts(String job) {
        return byAttempt.entrySet().stream()
                .filter(one -> one.getKey().job().equals(job))
                .map(Map.Entry::getValue)
                .toList();
    }

    private void renew(String job, ChildProcess process) {
        try {
            bundle(job).ifPresent(process::renew);
        } catch (RondoException e) {
            LOG.debug("{} keeps its certificate until the next try: {}", job, e.getMessage());
        }
        if (!byJob.containsKey(job) && ofSingleAttempts(job).isEmpty()) { // it has ended meanwhile
            certificates.ifPresent(all -> all.forget(job));
        }
    }

    private synchronized ChildProcess process(
            RunningAttempt attempt, JobSubmission submission, Optional<Bundle.Text> bundle, LogSink log)
            throws IOException {
        if (closed) {
            throw new IOException("the worker is stopping");
        }
        String job = attempt.id().job();
        if (attempt.cancelled()) { // its job may be forgotten, and then nothing would end a new process
            certificates.ifPresent(all -> all.forget(job));
            throw new IOException("the attempt was cancelled");
        }
        if (needsOwnProcess(attempt.id(), submission)) {
            ChildProcess own = start(job, submission, Optional.of(attempt.id()), bundle, log);
            byAttempt.put(attempt.id(), own);
            return own;
        }
        ChildProcess known = byJob.get(job);
        if (known == null || known.gone()) {
            if (known != null && processes.users().isPresent()) {
                known.close(); // later this would kill the new process too
            }
            known = start(job, submission, Optional.empty(), bundle, log);
            byJob.put(job, known);
        }
        return known;
    }

    /** The steps of a job's outputs are no tasks, and share a process. */
    static boolean needsOwnProcess(AttemptId attempt, JobSubmission submission) {
        return submission.jvmPerTask() && attempt.kind() != StageKind.OUTPUT;
    }

    private ChildProcess start(
            String job, JobSubmission submission, Optional<AttemptId> alone, Optional<Bundle.Text> bundle, LogSink log)
            throws IOException {
        TaskJvm jvm = TaskJvm.of(submission.requests(), processes, memoryBytes, slots, alone);
        Optional<TaskUser> user = Optional.empty();
        if (processes.users().isPresent()) {
            user = Optional.of(processes.users().get().take(scratch.resolve(job)));
        }
        ToChild.Begin begin = new ToChild.Begin(
                job,
                submission,
                worker,
                processes.cluster().stream().map(Object::toString).toList(),
                bundle.isPresent() ? "" : processes.secrets().jobToken(job),
                (user.isPresent() ? scratch.resolve(job) : scratch)
                        .toAbsolutePath()
                        .toString(),
                jvm.engineBytes(),
                alone.isPresent() ? 1 : slots,
                new ToChild.Store(
                        processes.store().replication(),
                        processes.store().writeQuorum(),
                        processes.store().chunkSize(),
                        processes.store().timeout().toMillis()),
                bundle,
                processes.buckets().isPresent());
        Optional<SpareProcesses.Kind> kind = SpareProcesses.Kind.of(submission, jvm)
                .filter(any ->
                        alone.isEmpty() && bundle.isEmpty() && processes.users().isEmpty());
        if (kind.isPresent() && kinds.put(job, kind.get()) == null) {
            Optional<ChildProcess> inherited = inherit(kind.get(), begin, log);
            if (inherited.isPresent()) {
                return inherited.get();
            }
        }
        return ChildProcess.start(processes, jvm, user, begin, alone, kind.isPresent(), outputs, timer, log);
    }

    /**
     * A worker learns of a job's end only some seconds later if it holds nothing of the job. So a job without attempts
     * gives its process up too, and gets a new one if it needs one.
     */
    private Optional<ChildProcess> inherit(SpareProcesses.Kind kind, ToChild.Begin begin, LogSink log) {
        Optional<ChildProcess> spare = spares.take(kind);
        if (spare.isEmpty()) {
            byJob.keySet().stream()
                    .filter(other -> kind.equals(kinds.get(other))
                            && !idle.runs(other)
                            && !byJob.get(other).preparesCommit())
                    .findAny()
                    .ifPresent(other -> spares.offer(kind, byJob.remove(other)));
            spare = spares.take(kind);
        }
        try {
            if (spare.isPresent()) {
                spare.get().inherit(begin, log);
            }
            return spare;
        } catch (IOException e) {
            LOG.debug("{} gets a new process: {}", begin.job(), e.toString());
            spare.get().close();
            return Optional.empty();
        }
    }

    @Override
    public void forget(String job) throws IOException {
        ChildProcess process;
        synchronized (this) {
            process = byJob.remove(job);
            idle.forget(job);
            SpareProcesses.Kind kind = kinds.remove(job);
            if (process != null && kind != null && !closed && !idle.runs(job)) {
                spares.offer(kind, process);
                process = null;
            }
        }
        certificates.ifPresent(all -> all.forget(job));
        if (process != null) {
            process.close();
        }
        ofSingleAttempts(job).forEach(ChildProcess::close);
        if (processes.users().isPresent()) {
            processes.users().get().release(scratch.resolve(job));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        spares.close();
        try (Closer closer = new Closer()) {
            Stream.concat(byJob.keySet().stream(), byAttempt.keySet().stream().map(AttemptId::job))
                    .distinct()
                    .forEach(job -> closer.add(() -> forget(job)));
        }
        timer.shutdownNow();
        renewals.shutdownNow();
    }
}

package io.rondo.worker.host;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Bundle;
import io.rondo.base.time.Clock;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.attempt.Attempts;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.child.TaskProcessMain;
import io.rondo.worker.child.ToChild;
import io.rondo.worker.log.LogSink;
import io.rondo.worker.shuffle.MapOutputRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs attempts in the processes of a {@link ProcessPool}, each of which serves one job at a time. Code that exits,
 * exhausts its heap or cannot be stopped ends only its own job's attempts on this worker.
 */
public final class ChildJvmTaskRunner implements TaskRunner {
    private static final long CHECK_SECONDS = 2;
    private static final Logger LOG = LoggerFactory.getLogger(ChildJvmTaskRunner.class);

    private final TaskProcesses processes;
    private final String worker;
    private final Map<String, String> shortcuts;
    private final TaskMemory memory;
    private final int slots;
    private final MapOutputRegistry outputs;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("task-kill"));
    private final ScheduledExecutorService upkeep =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("task-upkeep"));
    private final Optional<JobCertificates> certificates;
    private final ProcessPool pool;

    /** For the jobs of which a process has died of a full heap: how many threads their next process may run at once. */
    private final Map<String, Integer> mostThreads = new ConcurrentHashMap<>();

    /** @param certifier asks the master for the key and certificate of a job */
    public ChildJvmTaskRunner(
            TaskProcesses processes,
            String worker,
            Map<String, String> shortcuts,
            Path scratch,
            int slots,
            MapOutputRegistry outputs,
            UnaryOperator<String> certifier) {
        this.certificates =
                processes.secrets().certificates(PeerRole.WORKER).map(own -> new JobCertificates(own, certifier));
        this.processes = processes;
        this.worker = worker;
        this.shortcuts = shortcuts;
        this.memory = processes.memory(slots);
        this.slots = slots;
        this.outputs = outputs;
        this.pool =
                new ProcessPool(scratch, processes.users(), processes.machine(), memory.total(), slots, Clock.SYSTEM);
        upkeep.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::keepUp), CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public Report run(Assignment assignment, JobSubmission submission, RunningAttempt attempt, LogSink log) {
        int allowed = mostThreads.getOrDefault(attempt.id().job(), Integer.MAX_VALUE);
        ProcessPool.Member member;
        try {
            member = pool.acquire(request(assignment, submission, attempt, log));
        } catch (IOException e) {
            dropUnusedCertificate(attempt.id().job());
            return new Report.Failed(
                    attempt.id(),
                    ErrorKind.RESOURCE,
                    "process-not-started",
                    "The worker could not start a process for the job: " + e.getMessage(),
                    "",
                    "");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitReport.cancelled(attempt.id());
        }
        try {
            Report report = member.process().run(assignment, attempt, log);
            if (needsOwnProcess(attempt.id(), submission)) {
                member.process().closeSharedObjects();
            }
            int threads = Math.min(allowed, member.process().threadsAtFullHeap());
            if (threads > 1 && report instanceof Report.Failed failed && ExitReport.isOfMemory(failed)) {
                mostThreads.merge(attempt.id().job(), threads / 2, Math::min);
                return Attempts.crowdedOut(attempt.id(), TaskProcessMain.MEMORY_ADVICE);
            }
            return RelativePaths.explained(report, submission.jvmPerTask() ? Optional.empty() : processes.machine());
        } finally {
            pool.release(member);
        }
    }

    /** The steps of a job's outputs are no tasks, and share a process. */
    static boolean needsOwnProcess(AttemptId attempt, JobSubmission submission) {
        return submission.jvmPerTask() && attempt.kind() != StageKind.OUTPUT;
    }

    private ProcessPool.Request request(
            Assignment assignment, JobSubmission submission, RunningAttempt attempt, LogSink log) {
        AttemptId id = attempt.id();
        boolean single = needsOwnProcess(id, submission);
        TaskJvm jvm = TaskJvm.of(submission.requests(), processes, memory, slots, assignment, single);
        Optional<AttemptId> alone = single ? Optional.of(id) : Optional.empty();
        Optional<Bundle.Text> bundle = certificates.map(all -> all.of(id.job()));
        return new ProcessPool.Request(
                attempt,
                Workspace.Kind.of(submission, jvm),
                jvm.heapBytes(),
                single,
                workspace -> ChildProcess.start(processes, jvm, workspace, submission, alone, timer, log),
                (process, workspace) -> process.begin(
                        begin(id.job(), submission, workspace, jvm, bundle),
                        new JobMapOutputs(id.job(), workspace.jobDirectory(), outputs)));
    }

    private ToChild.Begin begin(
            String job, JobSubmission submission, Workspace workspace, TaskJvm jvm, Optional<Bundle.Text> bundle) {
        return new ToChild.Begin(
                job,
                submission,
                worker,
                processes.cluster().stream().map(Object::toString).toList(),
                bundle.isPresent() ? "" : processes.secrets().jobToken(job),
                workspace.jobDirectory().getParent().toString(),
                jvm.size().engine(),
                jvm.size().tasks(),
                new ToChild.Store(
                        processes.store().replication(),
                        processes.store().writeQuorum(),
                        processes.store().chunkSize(),
                        processes.store().timeout().toMillis()),
                bundle,
                processes.buckets().isPresent(),
                shortcuts,
                mostThreads.getOrDefault(job, Integer.MAX_VALUE));
    }

    private void keepUp() {
        pool.endWarm(kind -> certificates.isPresent() && certificates.get().isRevoked(kind.serial()));

        certificates.ifPresent(all -> pool.jobs().forEach(job -> renew(all, job)));
    }

    private void renew(JobCertificates all, String job) {
        try {
            Bundle.Text current = all.of(job);
            pool.processesOf(job).forEach(process -> process.renew(job, current));
        } catch (RondoException e) {
            LOG.debug("{} keeps its certificate until the next try: {}", job, e.getMessage());
        }
        dropUnusedCertificate(job); // it may have ended meanwhile
    }

    private void dropUnusedCertificate(String job) {
        if (!pool.jobs().contains(job)) {
            certificates.ifPresent(all -> all.forget(job));
        }
    }

    @Override
    public void ended(String job) {
        pool.ended(job);
    }

    @Override
    public void forget(String job) throws IOException {
        try {
            pool.forget(job);
        } finally {
            mostThreads.remove(job);
            dropUnusedCertificate(job);
        }
    }

    @Override
    public void close() {
        pool.close();
        timer.shutdownNow();
        upkeep.shutdownNow();
    }
}

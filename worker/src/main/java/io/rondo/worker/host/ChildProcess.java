package io.rondo.worker.host;

import io.rondo.base.disk.NativeLibraries;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.PrivateFiles;
import io.rondo.base.security.TaskUserMark;
import io.rondo.base.wire.Wire;
import io.rondo.command.InheritedDescriptor;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.task.WorkerContext;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.child.FromChild;
import io.rondo.worker.child.MessagePipe;
import io.rondo.worker.child.TaskProcessMain;
import io.rondo.worker.child.ToChild;
import io.rondo.worker.log.LogSink;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A task process, from its start to its end. It serves one job at a time. */
final class ChildProcess {

    private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);
    private static final long LOAN_MILLIS = 25;
    private static final long GRACE_SECONDS = 2;
    private static final int MAX_INTERIM_BYTES = 64 << 10;
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(2);

    /** Includes a full collection of the heap. */
    private static final long VACATING_SECONDS = 10;

    private static final int MAX_TRACE_CHARS = 200;

    private final TaskJvm jvm;
    private final ProcessGroup group;
    private final Process process;
    private final MessagePipe<FromChild, ToChild> pipe;

    private final Optional<BucketGrant.Source> grants;
    private final ScheduledExecutorService timer;
    private final LogTail log;
    private final Map<AttemptId, Pending> pending = new ConcurrentHashMap<>();
    private final Map<AttemptId, CompletableFuture<TaskStack>> askedStacks = new ConcurrentHashMap<>();
    private final Executor messages = new DaemonThreads("task-message").atMost(1);
    private final Executor granting = new DaemonThreads("task-grant").atMost(1);
    /** The job's code could otherwise queue requests without end. */
    private final Semaphore roomForAsks = new Semaphore(64);
    /** Attempts that timed out and whose threads have not stopped yet. */
    private final Set<AttemptId> hung = ConcurrentHashMap.newKeySet();

    private volatile JobMapOutputs outputs;
    private volatile boolean inherited;

    /** Whether the job may have other processes on this worker. */
    private volatile boolean hasSiblings;

    /** Completes when the process has been sent its job. */
    private volatile CompletableFuture<Void> begun;

    /** The answer to {@link #endJob}. */
    private volatile CompletableFuture<Optional<String>> vacated = new CompletableFuture<>();

    /** Whether the job goes on in a fresh process, since an earlier job or a small heap may have caused a failure. */
    private volatile boolean retired;

    /** Whether an attempt has failed or was cancelled, and so may have left the process in any state. */
    private volatile boolean troubled;

    /** Whether the job has shared objects in the process that are yet to be closed. */
    private volatile boolean sharesObjects;

    /** The attempts and lent cores that the process had when it ran out of memory; 0 if it has not. */
    private volatile int threadsAtFullHeap;

    private volatile boolean stopping;
    private volatile Report.Failed cause;
    private volatile ExitReport exit;

    /** The last one that was sent; null without certificates, and between jobs. */
    private volatile Bundle.Text certificate;

    /** The log of the attempt that was begun last. */
    private volatile LogSink lastLog;

    /** Passes on the reports of attempts that have ended. Null before the first attempt. */
    private volatile RunningAttempt lastAttempt;

    private record Pending(RunningAttempt attempt, LogSink log, CompletableFuture<Report> end) {}

    private ChildProcess(
            boolean hasSiblings,
            TaskJvm jvm,
            ProcessGroup group,
            Optional<BucketGrant.Source> grants,
            ScheduledExecutorService timer) {
        this.grants = grants;
        this.hasSiblings = hasSiblings;
        this.jvm = jvm;
        this.group = group;
        this.process = group.leader();
        this.pipe = MessagePipe.ofParent(process.getInputStream(), process.getOutputStream());
        this.timer = timer;
        this.log = new LogTail(process.getErrorStream(), this::printedByProcess);
    }

    /**
     * @param alone the only attempt that the process will run, if so
     * @param first the log of the attempt for which the process is started
     */
    static ChildProcess start(
            TaskProcesses how,
            TaskJvm jvm,
            Workspace workspace,
            JobSubmission job,
            Optional<AttemptId> alone,
            ScheduledExecutorService timer,
            LogSink first)
            throws IOException {
        Optional<TaskUser> user = workspace.user();
        Path directory = workspace.workingDirectory();
        PrivateFiles.makeDirectories(directory);
        List<String> command = new ArrayList<>();
        // Only the job's user may make a directory there.
        alone.ifPresent(id -> command.addAll(List.of(
                "/bin/sh",
                "-c",
                "mkdir -p \"$0\" && cd \"$0\" && exec \"$@\"",
                "./" + WorkerContext.PROCESS_DIRECTORY + id.name())));
        command.addAll(TaskProcessMain.LAUNCHER);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        List<String> flags = new ArrayList<>();
        // A file with the report of a crash would be deleted with the job's other files.
        flags.add("-XX:+ErrorFileToStderr");
        flags.add("-Dslf4j.internal.verbosity=ERROR"); // remarks on the class path are nothing that a task has said
        how.machine().ifPresent(machine -> flags.addAll(machine.options()));
        // Libraries unpack native code into the temporary directory. A task user's directory is set below.
        if (!job.jvmPerTask() && user.isEmpty() && NativeLibraries.allowsExecution(directory)) {
            flags.add("-Djava.io.tmpdir=" + workspace.temporaryDirectory());
        }
        command.addAll(jvm.options(flags));
        if (user.isPresent()) { // it has no account, and HDFS must see the same name as from the worker
            command.addAll(List.of(
                    "-Duser.name=" + System.getProperty("user.name"),
                    "-Duser.home=" + directory,
                    "-Djava.io.tmpdir=" + directory,
                    TaskUserMark.FLAG,
                    "-XX:-UsePerfData"));
        }
        command.add(InheritedDescriptor.FLAG); // Rondo does not need it here, but a released job's libraries may
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(TaskProcessMain.class.getName());
        if (workspace.kind().isPresent()) {
            command.add(TaskProcessMain.REUSABLE);
        }
        ProcessGroup group =
                ProcessGroup.start(command, directory, user, how.buckets().isPresent());
        ChildProcess child = new ChildProcess(
                job.jvmPerTask(), jvm, group, how.buckets().map(file -> file.grantsOf(job.user())), timer);
        child.lastLog = first;
        new DaemonThreads("task-process").newThread(child.log).start();
        return child;
    }

    /** Gives the process its first job, or another after {@link #endJob}. */
    synchronized void begin(ToChild.Begin begin, JobMapOutputs ofJob) {
        inherited = outputs != null;
        outputs = ofJob;
        certificate = begin.certificate().orElse(null);
        begun = post(begin);
        if (inherited) {
            log.clear();
        } else {
            new DaemonThreads("task-process").newThread(this::listen).start();
        }
    }

    private String job() {
        return outputs.job();
    }

    /** Whether it takes no further attempt. */
    boolean gone() {
        return stopping || exit != null || !process.isAlive() || retired;
    }

    /** Takes no further attempt. */
    void retire() {
        retired = true;
    }

    /** Takes no further attempt if it has served an earlier job. */
    void retireIfInherited() {
        if (inherited) {
            retired = true;
        }
    }

    /** Whether all its attempts are reduces of other stages, which may never end unless this attempt runs. */
    boolean mayWaitFor(AttemptId attempt) {
        return !pending.isEmpty()
                && pending.keySet().stream()
                        .allMatch(own -> own.kind() == StageKind.REDUCE
                                && !(own.job().equals(attempt.job()) && own.stage() == attempt.stage()));
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Whether it has been killed, or is about to exit. */
    boolean stopping() {
        return stopping;
    }

    void onExit(Runnable action) {
        process.onExit().thenRunAsync(action, new DaemonThreads("task-exit").atMost(1));
    }

    /** From now on, killing it leaves the other processes of its system user alone. */
    void spareSiblings() {
        hasSiblings = true;
    }

    /** Has the process drop its job, of which no attempt runs. Returns whether it is then fit for another. */
    boolean endJob() {
        if (gone() || troubled) {
            return false;
        }
        Optional<String> trace = askToEnd();
        trace.ifPresent(left -> LOG.info(
                "The process of {} is not kept warm, since the job has left {}",
                job(),
                left.substring(0, Math.min(left.length(), MAX_TRACE_CHARS))));
        return trace.isEmpty();
    }

    /** Lets the job close its shared objects, if it has any, before the process is killed. */
    void closeSharedObjects() {
        if (sharesObjects && !stopping && process.isAlive() && pending.isEmpty()) {
            retired = true;
            askToEnd();
        }
    }

    /** Returns what the job has left in the process. */
    private Optional<String> askToEnd() {
        synchronized (this) {
            certificate = null;
            sharesObjects = false;
            lastLog = (bytes, offset, length) -> {};
            vacated = new CompletableFuture<>();
            post(new ToChild.End());
        }
        return vacated.completeOnTimeout(
                        Optional.of("a process that does not answer"), VACATING_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private int threads() {
        return pending.values().stream()
                .mapToInt(one -> 1 + one.attempt().offeredCores())
                .sum();
    }

    int threadsAtFullHeap() {
        return threadsAtFullHeap;
    }

    /** Nothing tells whose the output of native code, of a child process or of the JVM is, so all attempts get it. */
    private void printedByProcess(byte[] bytes, int offset, int length) {
        List<LogSink> logs = pending.values().stream().map(Pending::log).toList();
        (logs.isEmpty() ? List.of(lastLog) : logs).forEach(one -> one.add(bytes, offset, length));
    }

    Report run(Assignment assignment, RunningAttempt attempt, LogSink printed) {
        lastLog = printed;
        lastAttempt = attempt;
        AttemptId id = attempt.id();
        CompletableFuture<Report> end = new CompletableFuture<>();
        pending.put(id, new Pending(attempt, printed, end));
        try {
            attempt.begin(() -> cancel(id));
            begun.join();
            pipe.write(new ToChild.Run(assignment));
            attempt.stacksFrom(() -> askStack(id));
        } catch (CancellationException e) {
            pending.remove(id);
            end.complete(ExitReport.cancelled(id));
        } catch (IOException e) {
            LOG.debug("the process of {} accepts no messages: {}", job(), e.toString());
            kill(); // it is useless without its input; settle() completes the attempt
        }
        ExitReport known = exit;
        if (known != null) {
            end.complete(known.of(id)); // settle() may have run before the attempt was pending
        }
        passOnLoans(attempt, end);
        Report report = end.join();
        pending.remove(id);
        attempt.end();
        Optional.ofNullable(askedStacks.remove(id)).ifPresent(asked -> asked.complete(TaskStack.notRunning(id)));
        if (report instanceof Report.Failed || attempt.cancelled()) {
            troubled = true;
        }
        return report;
    }

    /** The attempt's own thread does this until the attempt ends, so a process that reads nothing holds up no other. */
    private void passOnLoans(RunningAttempt attempt, CompletableFuture<Report> end) {
        CountDownLatch ended = new CountDownLatch(1);
        end.whenComplete((report, failure) -> ended.countDown());
        try {
            for (int told = 0; !ended.await(LOAN_MILLIS, TimeUnit.MILLISECONDS); ) {
                if (attempt.offeredCores() != told) {
                    told = attempt.offeredCores();
                    pipe.write(new ToChild.Lend(attempt.id(), told));
                }
            }
        } catch (IOException e) {
            LOG.debug("the process of {} accepts no messages: {}", job(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Asks only once until the process answers. */
    private CompletableFuture<TaskStack> askStack(AttemptId id) {
        CompletableFuture<TaskStack> answer = new CompletableFuture<>();
        CompletableFuture<TaskStack> earlier = askedStacks.putIfAbsent(id, answer);
        if (earlier != null) {
            return earlier;
        }
        post(new ToChild.AskStack(id));
        return answer;
    }

    private void cancel(AttemptId id) {
        post(new ToChild.Cancel(id));
        timer.schedule(() -> killFor(id), GRACE_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends the process its job's certificate, unless it has this one. */
    synchronized void renew(String job, Bundle.Text current) {
        if (certificate != null && job.equals(job()) && !current.equals(certificate)) {
            certificate = current;
            post(new ToChild.Renew(current));
        }
    }

    /** Does not block, since threads that serve all jobs call this, and the process may have stopped reading. */
    private CompletableFuture<Void> post(ToChild message) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        pipe.write(message);
                    } catch (IOException e) {
                        LOG.debug("the process of {} accepts no messages: {}", job(), e.toString());
                    }
                },
                messages);
    }

    /** Kills the process if the attempt still runs: its code ignored the interrupt. */
    private void killFor(AttemptId id) {
        if ((pending.containsKey(id) || hung.contains(id)) && process.isAlive()) {
            LOG.info("{} does not stop; its process is killed", id);
            stopping = true;
            kill();
        }
    }

    private void listen() {
        try {
            while (true) {
                receive(pipe.read());
            }
        } catch (EOFException e) {
            LOG.debug("the process of {} has ended", job());
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (!stopping) {
                LOG.warn("the process of {} is killed, since its messages cannot be read: {}", job(), e.toString());
            }
            kill();
        }
        settle();
    }

    /** The attempt that passes an interim report on; null if none does. */
    private RunningAttempt reporterOf(Report report) {
        Pending known = pending.get(report.attempt());
        if (known != null) {
            return known.attempt();
        }
        return report instanceof Report.LateRecord && report.attempt().job().equals(job()) ? lastAttempt : null;
    }

    private void receive(FromChild message) throws IOException {
        if (message instanceof FromChild.InterimReport sent) {
            RunningAttempt reporter = reporterOf(sent.report());
            if (reporter != null && !sent.report().isEnd() && isPlausible(sent.report())) {
                reporter.report(sent.report());
            }
        } else if (message instanceof FromChild.Ended ended) {
            if (!ended.report().isEnd() || !isPlausible(ended.report())) {
                throw new IOException("it has sent a forged report");
            }
            AttemptId id = ended.report().attempt();
            if (ended.report() instanceof Report.Failed failed
                    && ExitReport.isOfMemory(failed)
                    && failed.kind() == ErrorKind.RETRYABLE) {
                threadsAtFullHeap = Math.max(2, threads());
            }
            Pending known = pending.remove(id);
            hung.remove(id);
            if (ended.report() instanceof Report.Failed failed && ExitReport.endsProcess(failed)) {
                stopping = true; // no further attempt may start in this process
                cause = failed;
            }
            if (known != null && ended.report() instanceof Report.Failed failed && ExitReport.hangs(failed)) {
                hung.add(id);
                timer.schedule(() -> killFor(id), GRACE_SECONDS, TimeUnit.SECONDS);
            }
            if (known != null) {
                known.end().complete(ended.report());
            }
        } else if (message instanceof FromChild.Printed printed) {
            log.add(printed.bytes());
            Pending known = pending.get(printed.attempt());
            if (known != null) {
                known.log().add(printed.bytes(), 0, printed.bytes().length);
            }
        } else if (message instanceof FromChild.Retain hold) {
            if (pending.containsKey(hold.map())) {
                outputs.add(hold.map(), MapOutput.decode(Path.of(hold.file()), hold.index()));
            }
        } else if (message instanceof FromChild.Waiting sent) {
            Pending known = pending.get(sent.attempt());
            if (known != null) {
                known.attempt().setWaiting(sent.waits());
            }
        } else if (message instanceof FromChild.SharesObjects) {
            sharesObjects = true;
        } else if (message instanceof FromChild.Vacated answer) {
            vacated.complete(answer.trace());
        } else if (message instanceof FromChild.Stack sent) {
            CompletableFuture<TaskStack> asked = askedStacks.remove(sent.stack().attempt());
            if (asked != null && Wire.of(TaskStack.class).encode(sent.stack()).length <= MAX_INTERIM_BYTES) {
                asked.complete(sent.stack());
            }
        } else if (message instanceof FromChild.Release drop) {
            outputs.drop(drop.map());

        } else if (message instanceof FromChild.AskGrant ask) {
            answerLater(ask, grants.orElseThrow(() -> new IOException("it has sent a forged request")));
        }
    }

    /** Getting a key may take long, and the job's other messages must not wait for it. */
    private void answerLater(FromChild.AskGrant ask, BucketGrant.Source source) {
        roomForAsks.acquireUninterruptibly();
        granting.execute(() -> {
            try {
                pipe.write(answer(ask, source));
            } catch (IOException e) {
                LOG.debug("the process of {} accepts no messages: {}", job(), e.toString());
            } finally {
                roomForAsks.release();
            }
        });
    }

    private static ToChild.Granted answer(FromChild.AskGrant ask, BucketGrant.Source source) {
        try {
            return new ToChild.Granted(ask.request(), Optional.of(source.of(ask.bucket())), Optional.empty());
        } catch (RondoException e) {
            return new ToChild.Granted(
                    ask.request(),
                    Optional.empty(),
                    Optional.of(new ToChild.Refusal(e.kind(), e.code(), e.getMessage())));
        }
    }

    /** The job's code can write any message. */
    private boolean isPlausible(Report report) {
        if (report instanceof Report.Prepared prepared) {
            return isOwn(prepared.manifest());
        }
        if (report instanceof Report.MapDone done) {
            return done.manifest() == null || isOwn(done.manifest());
        }
        if (report instanceof Report.FetchFailed failed && !failed.map().job().equals(job())) {
            return false;
        }
        return report.isEnd()
                || !(report instanceof Report.MapOutputAccepted)
                        && Wire.of(Report.class).encode(report).length <= MAX_INTERIM_BYTES;
    }

    private boolean isOwn(ChunkRef manifest) {
        return manifest.id().writerId().equals("t" + job());
    }

    /** Completes the attempts that were in the process when it ended. */
    private void settle() {
        int code;
        try {
            code = process.waitFor();
        } catch (InterruptedException e) {
            kill();
            code = -1;
        }
        if (code == TaskProcessMain.OUT_OF_MEMORY && cause == null) {
            threadsAtFullHeap = threads();
        }
        exit = new ExitReport(code, stopping, cause, jvm, log.tail(LOG_TIMEOUT));
        vacated.complete(Optional.of("a process that has exited"));
        ExitReport known = exit;
        pending.values()
                .forEach(one -> one.end().complete(known.of(one.attempt().id())));
    }

    private void kill() {
        if (hasSiblings) {
            group.killAlone();
        } else {
            group.kill();
        }
    }

    /** Kills the process. */
    void close() {
        stopping = true;
        kill();
    }
}

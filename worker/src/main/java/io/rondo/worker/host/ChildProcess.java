package io.rondo.worker.host;

import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.PrivateFiles;
import io.rondo.base.security.TaskUserMark;
import io.rondo.base.wire.Wire;
import io.rondo.command.InheritedDescriptor;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.executed.task.WorkerContext;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.child.FromChild;
import io.rondo.worker.child.MessagePipe;
import io.rondo.worker.child.TaskProcessMain;
import io.rondo.worker.child.ToChild;
import io.rondo.worker.log.LogSink;
import io.rondo.worker.shuffle.MapOutputRegistry;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A job's process, from its start to its end. Between two attempts it may go to another job of the same series. */
final class ChildProcess {

    private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);
    private static final long GRACE_SECONDS = 2;
    private static final int MAX_INTERIM_BYTES = 64 << 10;
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(2);

    /** Removed at the end, unless it is the directory of a job. */
    private final Optional<Path> ownDirectory;
    /** Whether the job may have other processes on this worker. */
    private final boolean hasSiblings;

    private final TaskJvm jvm;
    private final ProcessGroup group;
    private final Process process;
    private final MessagePipe<FromChild, ToChild> pipe;

    private final Optional<BucketGrant.Source> grants;
    private final ScheduledExecutorService timer;
    private final LogTail log;
    private final Map<AttemptId, Pending> pending = new ConcurrentHashMap<>();
    private final Executor messages = new DaemonThreads("task-message").atMost(1);
    private final Executor granting = new DaemonThreads("task-grant").atMost(1);
    /** The job's code could otherwise queue requests without end. */
    private final Semaphore roomForAsks = new Semaphore(64);
    /** Attempts that timed out and whose threads have not stopped yet. */
    private final Set<AttemptId> hung = ConcurrentHashMap.newKeySet();

    private volatile JobMapOutputs outputs;
    private volatile boolean inherited;
    private volatile boolean preparesCommit;

    /** Tells whether the process has got rid of its job after {@link #endJob}. */
    private volatile CompletableFuture<Boolean> vacated = new CompletableFuture<>();

    /** Whether an attempt has failed or was cancelled, and so may have left the process in any state. */
    private volatile boolean troubled;

    private volatile boolean stopping;
    private volatile Report.Failed cause;
    private volatile ExitReport exit;

    /** The last one that was sent; null without certificates. */
    private volatile Bundle.Text certificate;

    /** The log of the attempt that was begun last. */
    private volatile LogSink lastLog;

    private record Pending(RunningAttempt attempt, LogSink log, CompletableFuture<Report> end) {}

    private ChildProcess(
            Optional<Path> ownDirectory,
            boolean hasSiblings,
            TaskJvm jvm,
            ProcessGroup group,
            JobMapOutputs outputs,
            Optional<BucketGrant.Source> grants,
            ScheduledExecutorService timer) {
        this.grants = grants;
        this.ownDirectory = ownDirectory;
        this.hasSiblings = hasSiblings;
        this.jvm = jvm;
        this.group = group;
        this.process = group.leader();
        this.pipe = MessagePipe.ofParent(process.getInputStream(), process.getOutputStream());
        this.outputs = outputs;
        this.timer = timer;
        this.log = new LogTail(process.getErrorStream(), this::printedByProcess);
    }

    /**
     * @param alone the only attempt that the process will run, if so
     * @param inSeries whether it may go to other jobs
     * @param first the log of the attempt for which the process is started
     */
    static ChildProcess start(
            TaskProcesses how,
            TaskJvm jvm,
            Optional<TaskUser> user,
            ToChild.Begin begin,
            Optional<AttemptId> alone,
            boolean inSeries,
            MapOutputRegistry outputs,
            ScheduledExecutorService timer,
            LogSink first)
            throws IOException {
        JobMapOutputs ofJob = admit(begin, outputs);
        Path directory = inSeries
                ? ofJob.directory().resolveSibling(WorkerContext.PROCESS_DIRECTORY + UUID.randomUUID())
                : ofJob.directory();
        PrivateFiles.makeDirectories(directory);
        List<String> command = new ArrayList<>();
        // Only the job's user may make a directory there.
        alone.ifPresent(id -> command.addAll(
                List.of("/bin/sh", "-c", "mkdir -p \"$0\" && cd \"$0\" && exec \"$@\"", "./.work-" + id.name())));
        command.addAll(TaskProcessMain.LAUNCHER);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        List<String> flags = new ArrayList<>();
        // A file with the report of a crash would be deleted with the job's other files.
        flags.add("-XX:+ErrorFileToStderr");
        flags.add("-Dslf4j.internal.verbosity=ERROR"); // remarks on the class path are nothing that a task has said

        command.addAll(jvm.options(flags));
        if (user.isPresent()) { // it has no account, and HDFS must see the same name as from the worker
            command.addAll(List.of(
                    "-Duser.name=" + System.getProperty("user.name"),
                    "-Duser.home=" + directory,
                    "-Djava.io.tmpdir=" + directory,
                    TaskUserMark.FLAG,
                    "-XX:-UsePerfData"));
        }
        command.add(InheritedDescriptor.FLAG);
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(TaskProcessMain.class.getName());
        ProcessGroup group;
        try {
            group = ProcessGroup.start(command, directory, user, how.buckets().isPresent());
        } catch (IOException e) {
            if (inSeries) {
                Files.delete(directory);
            }
            throw e;
        }
        ChildProcess child = new ChildProcess(
                inSeries ? Optional.of(directory) : Optional.empty(),
                begin.submission().jvmPerTask(),
                jvm,
                group,
                ofJob,
                how.buckets().map(file -> file.grantsOf(begin.submission().user())),
                timer);
        DaemonThreads threads = new DaemonThreads("task-process");
        child.lastLog = first;
        threads.newThread(child.log).start();
        threads.newThread(child::listen).start();
        child.certificate = begin.certificate().orElse(null);
        try {
            child.pipe.write(begin);
        } catch (IOException e) { // it may have ended already; run() reports why, from its exit code and its log
            LOG.debug("the process of {} accepts no messages: {}", begin.job(), e.toString());
            child.kill();
        }
        return child;
    }

    private static JobMapOutputs admit(ToChild.Begin begin, MapOutputRegistry all) throws IOException {
        Path directory = Path.of(begin.scratch(), begin.job());
        PrivateFiles.makeDirectories(directory);
        return new JobMapOutputs(begin.job(), directory, all);
    }

    private String job() {
        return outputs.job();
    }

    /** Whether it takes no further attempt. What an earlier job has left may be the cause of a failure, so a retry starts afresh. */
    boolean gone() {
        return stopping || exit != null || !process.isAlive() || (inherited && troubled);
    }

    /** Whether it has taken a step of its job's output but not the last, and so may hold a committer's state. */
    boolean preparesCommit() {
        return preparesCommit;
    }

    /** Tells the process that its job, of which no attempt runs, needs it no more. False if it is unfit for another. */
    boolean endJob() {
        if (gone() || troubled) {
            return false;
        }
        vacated = new CompletableFuture<Boolean>().completeOnTimeout(false, GRACE_SECONDS, TimeUnit.SECONDS);
        try {
            pipe.write(new ToChild.End());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Gives the process to another job after {@link #endJob}, with an empty working directory. */
    void inherit(ToChild.Begin begin, LogSink first) throws IOException {
        if (!vacated.join()) {
            throw new IOException("the process of " + job() + " has ended, or still works for it");
        }
        try (Stream<Path> files = Files.list(ownDirectory.orElseThrow())) {
            for (Path left : files.toList()) {
                Disk.deleteTree(left);
            }
        }
        outputs = admit(begin, outputs.all());
        inherited = true;
        preparesCommit = false;
        lastLog = first;
        pipe.write(begin);
    }

    /** Nothing tells whose the output of native code, of a child process or of the JVM is, so all attempts get it. */
    private void printedByProcess(byte[] bytes, int offset, int length) {
        List<LogSink> logs = pending.values().stream().map(Pending::log).toList();
        (logs.isEmpty() ? List.of(lastLog) : logs).forEach(one -> one.add(bytes, offset, length));
    }

    Report run(Assignment assignment, RunningAttempt attempt, LogSink printed) {
        lastLog = printed;
        if (assignment instanceof Assignment.RunOutput step) {
            preparesCommit = step.action() != WorkerProtocol.OutputAction.CLEAN;
        }
        AttemptId id = attempt.id();
        CompletableFuture<Report> end = new CompletableFuture<>();
        pending.put(id, new Pending(attempt, printed, end));
        try {
            attempt.begin(() -> cancel(id));
            pipe.write(new ToChild.Run(assignment));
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
        Report report = end.join();
        pending.remove(id);
        attempt.end();
        if (report instanceof Report.Failed || attempt.cancelled()) {
            troubled = true;
        }
        if (inherited && troubled && pending.isEmpty()) {
            close();
        }
        return report;
    }

    private void cancel(AttemptId id) {
        post(new ToChild.Cancel(id));
        timer.schedule(() -> killFor(id), GRACE_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends the process its job's certificate, unless it has this one. */
    synchronized void renew(Bundle.Text current) {
        if (!current.equals(certificate)) {
            certificate = current;
            post(new ToChild.Renew(current));
        }
    }

    /** Does not block, since threads that serve all jobs call this, and the process may have stopped reading. */
    private void post(ToChild message) {
        messages.execute(() -> {
            try {
                pipe.write(message);
            } catch (IOException e) {
                LOG.debug("the process of {} has ended before it got {}: {}", job(), message, e.toString());
            }
        });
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

    private void receive(FromChild message) throws IOException {
        if (message instanceof FromChild.InterimReport sent) {
            Pending known = pending.get(sent.report().attempt());
            if (known != null && !sent.report().isEnd() && isPlausible(sent.report())) {
                known.attempt().report(sent.report());
            }
        } else if (message instanceof FromChild.Ended ended) {
            if (!ended.report().isEnd() || !isPlausible(ended.report())) {
                throw new IOException("it has sent a forged report");
            }
            AttemptId id = ended.report().attempt();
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
                outputs.add(hold.map(), hold.output().output());
            }
        } else if (message instanceof FromChild.Vacated) {
            vacated.complete(true);
        } else if (message instanceof FromChild.Release drop) {
            outputs.drop(drop.map());
        } else if (message instanceof FromChild.Find find) {
            pipe.write(
                    new ToChild.Found(find.request(), outputs.find(find.map()).map(ToChild.MapOutputFile::of)));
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
        exit = new ExitReport(code, stopping, cause, jvm, log.tail(LOG_TIMEOUT));
        vacated.complete(false);
        ExitReport known = exit;
        pending.values()
                .forEach(one -> one.end().complete(known.of(one.attempt().id())));
        try {
            if (ownDirectory.isPresent()) {
                Disk.deleteTree(ownDirectory.get());
            }
        } catch (IOException e) {
            LOG.debug("{} stays until the worker ends: {}", ownDirectory.get(), e.toString());
        }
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

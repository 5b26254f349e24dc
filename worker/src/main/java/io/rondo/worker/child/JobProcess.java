package io.rondo.worker.child;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.lifecycle.BetweenJobs;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.submit.HadoopJobs;
import io.rondo.worker.attempt.AttemptEnvironment;
import io.rondo.worker.attempt.Attempts;
import io.rondo.worker.attempt.JobCode;
import io.rondo.worker.attempt.JobLoaders;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.heap.HeapGate;
import io.rondo.worker.log.AttemptOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs the attempts of one job in this process, each on its own thread. */
final class JobProcess {
    private static final int PRINTED_BYTES = 64 << 10;

    private final MessagePipe<ToChild, FromChild> pipe;
    private final ToChild.Begin begin;

    private final ParentGrants grants = new ParentGrants(this::send);
    private final Secrets secrets;
    private final FileStore store;
    private final Attempts attempts;
    private final Path directory;

    /** One for each attempt, so the worker's slots bound them. */
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("attempt"));

    private final Map<AttemptId, Running> running = new ConcurrentHashMap<>();
    private final Thread exitHook = new Thread(this::exiting, "rondo-exit");
    private final Closer connections = new Closer();

    /** Changed only under this object's monitor. */
    private volatile JobCode code;

    private static final class Running {
        private final RunningAttempt attempt;
        private final AttemptOutput log;
        private volatile Thread thread;

        Running(RunningAttempt attempt, AttemptOutput log) {
            this.log = log;
            this.attempt = attempt;
        }
    }

    JobProcess(MessagePipe<ToChild, FromChild> pipe, ToChild.Begin begin) {
        this.pipe = pipe;
        this.begin = begin;

        Path scratch = Path.of(begin.scratch());
        this.directory = scratch.resolve(begin.job());
        List<Address> cluster = begin.cluster().stream().map(Address::parse).toList();
        this.secrets =
                begin.certificate().map(Secrets::of).orElseGet(() -> Secrets.forTask(begin.job(), begin.token()));
        RpcNetwork rpc = new GrpcNetwork(PeerRole.TASK, secrets);
        connections.add(rpc);
        TcpBulkNetwork bulk = new TcpBulkNetwork(PeerRole.TASK, secrets);
        begin.shortcuts().forEach((announced, host) -> bulk.addShortcut(Address.parse(announced), host));
        connections.add(bulk);
        ToChild.Store how = begin.store();
        this.store = RondoFileStore.connect(
                cluster,
                rpc,
                bulk,
                new StoreSettings(
                        how.replication(), how.writeQuorum(), how.chunkSize(), Duration.ofMillis(how.timeoutMillis())));
        connections.add(store);
        this.attempts = new Attempts(new AttemptEnvironment(
                begin.worker(),
                store,
                begin.asksForGrants() ? new Storages(store).limitedTo(grants) : new Storages(store),
                new JobMasterClient(cluster, rpc),
                bulk,
                new ParentMapOutputs(pipe),
                scratch,
                new WorkerMemory(begin.memoryBytes(), HeapGate.usualTasks(begin.slots())),
                TaskProcessMain.MEMORY_ADVICE));
        Runtime.getRuntime().addShutdownHook(exitHook);
    }

    /** Closes the job's classes and connections. Returns what cannot be undone, if anything. */
    synchronized Optional<String> end() {
        try {
            if (code != null) {
                code.shared().close();
            }
            Optional<String> doubt = code == null ? Optional.empty() : JobTraces.unreadableState(code.loader());
            if (doubt.isPresent()) {
                return doubt;
            }
            if (code != null
                    && begin.submission().settings().containsKey(JobSubmission.HADOOP_JOB)
                    && !HadoopJobs.installed().forgetJob(code.loader())) {
                return Optional.of("credentials, settings, file systems or codecs in Hadoop's classes");
            }
            Runtime.getRuntime().removeShutdownHook(exitHook);
            DaemonThreads.stop(threads);
            attempts.close();
            if (code != null) {
                code.close();
                closeCachedJars(code.loader().getURLs());
                code = null;
            }
            connections.close();
            BetweenJobs.run();
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.of(
                    "something that cannot be closed: " + e.getClass().getName());
        }
    }

    /**
     * The JDK keeps a jar open for the whole process once a resource has been read by its URL, as many libraries do. It
     * keeps a second copy for the URLs of a multi-release jar. Closing a copy removes it from that cache.
     */
    private static void closeCachedJars(URL[] classPath) {
        for (URL jar : classPath) {
            for (String root : List.of("!/", "!/#runtime")) {
                try {
                    URL url = URI.create("jar:" + jar + root).toURL();
                    if (url.openConnection() instanceof JarURLConnection connection) {
                        connection.getJarFile().close();
                    }
                } catch (IOException | IllegalArgumentException notAJar) {
                    // Whatever stays open is found as a trace.
                }
            }
        }
    }

    void follow(ToChild message) {
        if (message instanceof ToChild.Run run) {
            Assignment assignment = run.assignment();
            RunningAttempt attempt = new RunningAttempt(assignment.attempt(), this::passOn);
            attempt.whenWaitingChanges(() -> send(new FromChild.Waiting(attempt.id(), attempt.isWaiting())));
            Running one = new Running(
                    attempt,
                    new AttemptOutput(
                            begin.job(),
                            begin.submission().user(),
                            (bytes, offset, length) -> sendPrinted(attempt.id(), bytes, offset, length)));
            running.put(attempt.id(), one);
            threads.execute(() -> run(assignment, one));
        } else if (message instanceof ToChild.Cancel cancel) {
            Running known = running.get(cancel.attempt());
            if (known != null) {
                known.attempt.cancel();
            }
        } else if (message instanceof ToChild.Lend lend) {
            Running known = running.get(lend.attempt());
            if (known != null) {
                known.attempt.lend(lend.cores());
            }
        } else if (message instanceof ToChild.AskStack ask) {
            Running known = running.get(ask.attempt());
            if (known != null) {
                send(new FromChild.Stack(known.attempt.stack().join()));
            }

        } else if (message instanceof ToChild.Granted granted) {
            grants.answered(granted);
        } else if (message instanceof ToChild.Renew renew) {
            secrets.certificates(PeerRole.TASK).orElseThrow().replace(renew.certificate());
        }
    }

    private void passOn(Report report) {
        send(
                report.isEnd()
                        ? new FromChild.Ended(report)
                        : new FromChild.InterimReport(report)); // the second Ended follows when the thread has stopped
    }

    private void run(Assignment assignment, Running one) {
        one.thread = Thread.currentThread();
        one.attempt.measure();
        Report end = one.log.during(() -> attempts.run(
                assignment, this::code, one.attempt, begin.submission().taskTimeoutHere(), one.log::tail));
        running.remove(one.attempt.id());
        if (sharesObjects()) {
            send(new FromChild.SharesObjects());
        }
        send(new FromChild.Ended(end));
        if (end instanceof Report.Failed failed && failed.code().equals(ErrorCode.OUT_OF_MEMORY.text())) {
            // other threads may have failed too, so the process cannot be trusted
            TaskProcessMain.end(TaskProcessMain.OUT_OF_MEMORY);
        }
    }

    private boolean sharesObjects() {
        JobCode loaded = code;
        return loaded != null && loaded.shared().holdsObjectsOfProgram();
    }

    private synchronized JobCode code() throws IOException {
        if (code == null) {
            code = JobCode.load(begin.submission(), store, directory.resolve(".code"), new JobLoaders());
            code.limitThreads(begin.mostThreads());
        }
        return code;
    }

    private void sendPrinted(AttemptId attempt, byte[] bytes, int offset, int length) {
        try {
            for (int at = offset; at < offset + length; at += PRINTED_BYTES) {
                pipe.write(new FromChild.Printed(
                        attempt, Arrays.copyOfRange(bytes, at, Math.min(offset + length, at + PRINTED_BYTES))));
            }
        } catch (IOException workerIsGone) {
            TaskProcessMain.end(0);
        }
    }

    private void send(FromChild message) {
        try {
            pipe.write(message);
        } catch (IOException e) {
            throw new UncheckedIOException("the worker cannot be reached: " + e.getMessage(), e);
        }
    }

    /**
     * Shutdown hook: finds the attempt that called System.exit. Its thread still waits in that call while hooks run.
     */
    private void exiting() {
        for (Running one : running.values()) {
            Thread thread = one.thread;
            StackTraceElement[] trace = thread == null ? new StackTraceElement[0] : thread.getStackTrace();
            int exit = exitFrame(trace);
            if (exit >= 0) {
                String caller = exit + 1 < trace.length ? "\n    at " + trace[exit + 1] : "";
                send(new FromChild.Ended(new Report.Failed(
                        one.attempt.id(),
                        ErrorKind.USER,
                        ErrorCode.TASK_PROCESS_EXITED.text(),
                        "The job's code called System.exit, which ends the process of its tasks. Throw an exception"
                                + " instead." + caller,
                        one.attempt.position().toString(),
                        one.log.tail())));
            }
        }
    }

    private static int exitFrame(StackTraceElement[] trace) {
        for (int i = trace.length - 1; i >= 0; i--) {
            boolean exit = trace[i].getMethodName().equals("exit");
            if (exit
                    && (trace[i].getClassName().equals("java.lang.System")
                            || trace[i].getClassName().equals("java.lang.Runtime"))) {
                return i;
            }
        }
        return -1;
    }
}

package io.rondo.worker;

import io.rondo.base.disk.Disk;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.Crashes;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.FullHeap;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.metrics.DiskSpace;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.wire.Release;
import io.rondo.commit.output.OutputActionRunner;
import io.rondo.commit.output.StepSupervisor;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.HeldOutputs;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.worker.attempt.AttemptEnvironment;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.heap.HeapGate;
import io.rondo.worker.host.BucketFile;
import io.rondo.worker.host.ChildJvmTaskRunner;
import io.rondo.worker.host.InProcessTaskRunner;
import io.rondo.worker.host.MixedTaskRunner;
import io.rondo.worker.host.TaskProcesses;
import io.rondo.worker.host.TaskRunner;
import io.rondo.worker.log.AttemptLog;
import io.rondo.worker.log.LogShipper;
import io.rondo.worker.shuffle.MapOutputService;
import io.rondo.worker.shuffle.OutputMigrator;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker daemon: one thread polls the master, one sends reports, and each attempt has its own thread. It goes on when
 * the jobmaster's leader changes.
 */
public final class Worker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);
    /** Pause after a master has refused the worker, for example because of its version. */
    private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(10);

    /** For logs that the master does not have yet. */
    private static final long LOG_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private static final String MEMORY_ADVICE = "give more with RONDO_HEAP_MB";

    private final WorkerSettings settings;
    private final ScratchDirectory scratch;
    private final JobMasterClient master;
    private final TaskRunner runner;
    private final OutputActionRunner outputActions;
    private final MapOutputService mapOutputs = new MapOutputService();
    private final Closer closer = new Closer();
    private final String bulkAddress;
    private final ReportQueue reports;
    private final LogShipper logs;
    private final AttemptThreads threads = new AttemptThreads();

    /** Attempts that run, wait for a slot, or have ended without the master's acknowledgement. */
    private final Map<AttemptId, RunningAttempt> running = new ConcurrentHashMap<>();

    private final TaskSlots slots;
    private final CoreLoans loans;
    private final WorkerMetrics metrics;
    private final KnownJobs jobs = new KnownJobs();
    private final OutputMigrator migrator;
    /** Map outputs that are being copied from workers being drained. */
    private final Set<AttemptId> copying = ConcurrentHashMap.newKeySet();

    private final Map<String, CompletableFuture<Void>> cleaning = new ConcurrentHashMap<>();
    private final InterruptibleCall pollCall = new InterruptibleCall();
    private final CountDownLatch mayStop = new CountDownLatch(1);
    /** Number of the last poll. */
    private volatile long sequence;

    /** Of the newest master that has answered; for the polling thread. */
    private long epoch;

    private volatile boolean leaving;
    private volatile boolean closed;

    private Worker(
            WorkerSettings settings,
            RpcNetwork rpc,
            BulkNetwork bulk,
            List<Address> masters,
            FileStore store,
            Storages storages,
            StepSupervisor supervisor,
            ScratchDirectory scratch) {
        this.settings = settings;
        this.scratch = scratch;
        this.metrics = new WorkerMetrics(settings.slots(), running::size);
        this.slots = new TaskSlots(settings.slots(), threads);
        this.loans =
                new CoreLoans(Math.min(settings.slots(), Runtime.getRuntime().availableProcessors()));
        this.master = new JobMasterClient(masters, rpc);
        this.outputActions = new OutputActionRunner(
                master,
                store,
                storagesByUser(settings, storages),
                settings.taskUsers().isPresent(),
                supervisor);
        this.migrator = new OutputMigrator(bulk, mapOutputs, settings.scratch());
        closer.add(mapOutputs);
        BulkServer server = closer.add(bulk.serve(settings.bulkBind(), mapOutputs));
        this.bulkAddress = server.address().toString();
        Optional<TaskRunner> inChildren = settings.processes()
                .map(processes -> new ChildJvmTaskRunner(
                        processes,
                        settings.id(),
                        Map.of(bulkAddress, settings.bulkBind().host()),
                        settings.scratch(),
                        settings.slots(),
                        mapOutputs,
                        job -> master.call(WorkerProtocol.CERTIFY_TASKS, new WorkerProtocol.DescribeJob(job), TIMEOUT)
                                .pem()));
        this.runner = settings.processesOnRequest()
                ? new MixedTaskRunner(
                        new InProcessTaskRunner(
                                new AttemptEnvironment(
                                        settings.id(),
                                        store,
                                        storages,
                                        master,
                                        bulk,
                                        mapOutputs,
                                        settings.scratch(),
                                        new WorkerMemory(settings.memoryBytes(), HeapGate.usualTasks(settings.slots())),
                                        MEMORY_ADVICE),
                                settings.keepsLogs()),
                        inChildren,
                        settings.keepsLogs())
                : inChildren.orElseThrow();
        closer.add(runner);
        this.logs = closer.add(
                new LogShipper(batch -> master.call(LogProtocol.APPEND, batch, LOG_TIMEOUT), LOG_BYTES, TIMEOUT));
        this.reports = new ReportQueue(settings.id(), new JobMasterClient(masters, rpc), running.keySet());
        JobMasterClient polled = new JobMasterClient(masters, rpc);
        start("worker-poll", () -> poll(polled));
        start("worker-report", reports::send);
    }

    /** Says, before the first job, that this worker is the only one, so that its map outputs need no files. */
    public void workAlone() {
        mapOutputs.keepInProcess();
    }

    /** The storages with which the worker itself acts for the owner of a job. */
    private static Function<String, Storages> storagesByUser(WorkerSettings settings, Storages own) {
        Optional<BucketFile> buckets = settings.processes().flatMap(TaskProcesses::buckets);
        if (buckets.isEmpty()) {
            return user -> own;
        }
        Map<String, Storages> known = new ConcurrentHashMap<>();
        return user ->
                known.computeIfAbsent(user, name -> own.limitedTo(buckets.get().grantsOf(name)));
    }

    /** The loop begins again if it meets a heap that tasks have filled, as it would after a lost reply. */
    private void start(String name, Runnable loop) {
        FullHeap fullHeap = new FullHeap();
        Thread thread = new DaemonThreads(name).newVitalThread(() -> {
            for (boolean ended = false; !ended && !closed; ) {
                long before = sequence;
                try {
                    loop.run();
                    ended = true;
                } catch (OutOfMemoryError e) {
                    if (sequence > before + 1) {
                        fullHeap.passed();
                    }
                    fullHeap.pauseOrThrow(e);
                } catch (RuntimeException e) {
                    if (!closed) {
                        throw e;
                    }
                }
            }
        });
        closer.add(thread::interrupt);
        thread.start();
    }

    /**
     * Starts polling. Deletes the job files that an earlier process left in the scratch directory, and nothing else
     * there; see {@link ScratchDirectory}.
     */
    public static Worker start(
            WorkerSettings settings,
            RpcNetwork rpc,
            BulkNetwork bulk,
            List<Address> masters,
            FileStore store,
            Storages storages) {
        return start(settings, rpc, bulk, masters, store, storages, StepSupervisor.NONE);
    }

    /** Starts a worker whose steps of outputs are supervised. */
    public static Worker start(
            WorkerSettings settings,
            RpcNetwork rpc,
            BulkNetwork bulk,
            List<Address> masters,
            FileStore store,
            Storages storages,
            StepSupervisor supervisor) {
        ScratchDirectory scratch = ScratchDirectory.take(settings.scratch(), settings.taskUsers());
        try {
            return new Worker(settings.in(scratch.jobs()), rpc, bulk, masters, store, storages, supervisor, scratch);
        } catch (RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    private void poll(JobMasterClient polled) {

        boolean register = true;
        TaskMemory memory = settings.taskMemory();
        MachineSampler machine = new MachineSampler(settings.scratch());
        while (!closed) {
            WorkerProtocol.Poll poll = new WorkerProtocol.Poll(
                    settings.id(),
                    settings.host(),
                    bulkAddress,
                    nextSequence(),
                    register,
                    settings.slots(),
                    List.copyOf(running.keySet()),
                    Stream.concat(jobsHere().stream(), jobs.all().stream())
                            .distinct()
                            .toList(),
                    register ? HeldOutputs.of(mapOutputs.held()) : List.of(),
                    leaving,
                    settings.taskUsers().isPresent(),
                    machine.health(),
                    Release.VERSION,
                    memory);
            try {
                Work work = pollCall.run(
                        () -> polled.call(WorkerProtocol.POLL, poll, poll.leaving() ? LEAVE_TIMEOUT : TIMEOUT));
                if (!closed && work.epoch() >= epoch) { // orders of a deposed master are ignored
                    metrics.masterAnswered();
                    epoch = work.epoch();
                    register = work.register();
                    execute(work);
                    dropIdle();
                }
            } catch (RondoException e) {
                if (e.kind() == ErrorKind.RETRYABLE) {
                    LOG.debug("no master answers: {}", e.getMessage());
                } else {
                    LOG.warn("the master refuses {}: {}", settings.id(), e.getMessage());
                    pause();
                }
                if (poll.leaving()) {
                    mayStop.countDown(); // without a master no worker takes the outputs over
                }
            }
        }
    }

    /** A refusal comes at once and does not change until the worker or the master is replaced, so polling pauses. */
    private void pause() {
        pollCall.run(() -> {
            LockSupport.parkNanos(REFUSAL_PAUSE.toNanos());
            return closed;
        });
    }

    /**
     * Number of the next poll; for the polling thread. An output that is added after this call is listed in this poll
     * or a later one.
     */
    @SuppressWarnings("NonAtomicOperationOnVolatileField")
    private long nextSequence() {
        return ++sequence;
    }

    private void execute(Work work) {
        work.cancel().forEach(this::cancel);
        work.forget().forEach(this::forget);
        work.start().forEach(this::start);
        work.take().forEach(this::copyOutput);
        work.stacks().forEach(this::sendStack);
        if (work.left()) {
            mayStop.countDown();
        }
    }

    /** If this fails, the master tells whoever has asked. */
    private void sendStack(AttemptId id) {
        Optional.ofNullable(running.get(id))
                .map(RunningAttempt::stack)
                .orElseGet(() -> CompletableFuture.completedFuture(TaskStack.notRunning(id)))
                .thenAcceptAsync(stack -> master.call(LogProtocol.SEND_STACK, stack, LOG_TIMEOUT), threads);
    }

    /** Copies an output from a worker that is being drained. If that fails, the master asks some worker again. */
    private void copyOutput(MapLocation from) {
        if (copying.add(from.attempt())) {
            threads.execute(() -> {
                try {
                    awaitCleaning(from.attempt().job());
                    migrator.take(from);
                    reports.add(new Report.MapOutputAccepted(from.attempt(), from.worker(), sequence));
                } catch (IOException | RondoException e) {
                    LOG.info("the output of {} could not be copied: {}", from.attempt(), e.toString());
                } finally {
                    copying.remove(from.attempt());
                }
            });
        }
    }

    private void start(Assignment assignment) {
        AttemptLog log = logs.open(assignment.attempt());
        RunningAttempt attempt = new RunningAttempt(assignment.attempt(), report -> passOn(report, log));
        if (!closed && running.putIfAbsent(assignment.attempt(), attempt) == null) {
            try {
                slots.run(attempt.id(), () -> runAndReport(assignment, attempt, log));
            } catch (OutOfMemoryError e) {
                cancel(attempt.id()); // the next poll does not list it, so the master assigns it again
                throw e;
            }
        }
    }

    private void runAndReport(Assignment assignment, RunningAttempt attempt, AttemptLog log) {
        if (attempt.cancelled()) {
            return;
        }
        try {
            long begun = System.nanoTime();
            Report end = run(assignment, attempt, log);
            if (!attempt.cancelled()) {
                metrics.ended(end, System.nanoTime() - begun);
            }
            reportEnd(end, log);
        } catch (OutOfMemoryError e) { // without the report the job would wait for ever
            Crashes.threadDied(Thread.currentThread(), e);
            throw e;
        }
    }

    /**
     * Passes on a report of a running attempt. Only an attempt that has timed out sends its end here; its slot is
     * freed.
     */
    private void passOn(Report report, AttemptLog log) {
        if (report.isEnd()) {
            reportEnd(report, log);
            slots.free(report.attempt());
            metrics.failed();
        } else {
            reports.add(report);
            if (report instanceof Report.FetchFailed) {
                metrics.fetchFailed();
            }
        }
    }

    /** The log goes first, so that whoever learns of the end can read all of it. */
    private void reportEnd(Report end, AttemptLog log) {
        if (end instanceof Report.Failed failed && running.containsKey(end.attempt()) && ProcessLog.isOfDaemon()) {
            LOG.warn(
                    "Attempt {} has failed: {}",
                    end.attempt(),
                    failed.code()); // the message may contain the job's data
        }
        log.end(end instanceof Report.Failed, () -> reports.add(end));
    }

    private Report run(Assignment assignment, RunningAttempt attempt, AttemptLog log) {
        FaultPoint.ATTEMPT_BEGINS.reached();
        try {
            awaitCleaning(attempt.id().job());
            JobSubmission submission = jobs.get(attempt.id().job(), this::describe);
            JobLevel.requireSupported(submission.level());
            return assignment instanceof Assignment.RunOutput work
                    ? outputActions.run(work, submission, step -> runner.run(step, submission, attempt, log))
                    : runTask(assignment, submission, attempt, log);
        } catch (RondoException e) {
            return new Report.Failed(attempt.id(), e.kind(), e.code(), e.getMessage(), "", "");
        } catch (RuntimeException | Error e) { // without a report the job would wait forever
            return new Report.Failed(attempt.id(), ErrorKind.INTERNAL, "internal", e.toString(), "", "");
        }
    }

    private Report runTask(Assignment assignment, JobSubmission submission, RunningAttempt attempt, AttemptLog log) {
        loans.begin(attempt, assignment.mayBorrow());
        try {
            return runner.run(assignment, submission, attempt, log);
        } finally {
            loans.end(attempt);
        }
    }

    private JobSubmission describe(String job) {
        return master.call(WorkerProtocol.DESCRIBE_JOB, new WorkerProtocol.DescribeJob(job), TIMEOUT);
    }

    private void cancel(AttemptId id) {
        RunningAttempt attempt = running.remove(id);
        if (attempt != null) {
            metrics.cancelled();
            attempt.cancel();
            slots.free(id);
            discard(id);
        }
    }

    /** Deletes the map output of an attempt that is not needed any more. */
    private void discard(AttemptId id) {
        mapOutputs.find(id).ifPresent(output -> {
            mapOutputs.drop(id);
            try {
                Files.deleteIfExists(output.file());
            } catch (IOException e) {
                LOG.debug("{} stays until its job is over: {}", output.file(), e.toString());
            }
        });
    }

    private void forget(String job) {
        running.keySet().stream().filter(id -> id.job().equals(job)).toList().forEach(this::cancel);
        mapOutputs.forget(job);
        drop(job);
    }

    /** Cleans on another thread, since a job may have left millions of files. */
    private void drop(String job) {
        jobs.remove(job);
        CompletableFuture<Void> cleaned = new CompletableFuture<>();
        if (cleaning.putIfAbsent(job, cleaned) == null) {
            runner.ended(job);
            threads.execute(() -> {
                try {
                    clean(job);
                } finally {
                    cleaning.remove(job);
                    cleaned.complete(null);
                }
            });
        }
    }

    /** Nothing may start in a directory that is being removed. */
    private void awaitCleaning(String job) {
        Optional.ofNullable(cleaning.get(job)).ifPresent(CompletableFuture::join);
    }

    private void clean(String job) {
        try {
            runner.forget(job);
            threads.renew();
            Disk.deleteTree(settings.scratch().resolve(job));
        } catch (IOException e) {
            LOG.warn("the files of {} could not be removed: {}", job, e.toString());
        }
    }

    /** For the polling thread: it also starts attempts, so none starts between the check and the drop. */
    private void dropIdle() {
        Set<String> inUse = jobsHere();
        copying.forEach(map -> inUse.add(map.job()));
        jobs.idle(inUse::contains).forEach(this::drop);
    }

    /** Jobs with attempts or map outputs on this worker. */
    private Set<String> jobsHere() {
        Set<String> here = running.keySet().stream().map(AttemptId::job).collect(Collectors.toSet());
        here.addAll(mapOutputs.jobs());
        return here;
    }

    /**
     * Drains the worker, then stops it: running attempts finish, map outputs go to other workers, and no attempt
     * starts. Blocks until the master agrees or the timeout ends. If no master answers, the worker stops at once.
     */
    public void leave(Duration timeout) {
        leaving = true;
        boolean idle = running.isEmpty() && mapOutputs.jobs().isEmpty();
        if (!idle && !timeout.isZero()) {
            pollCall.interrupt(); // the current poll may take long and does not say that the worker leaves
            try {
                if (!mayStop.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    LOG.warn("{} stops, since draining it took longer than {}", settings.id(), timeout);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        close();
    }

    /** The parts that tell its metrics and health. */
    public List<Monitored> monitored() {
        return List.of(metrics, new DiskSpace(settings.scratch(), 0));
    }

    /** Stops at once: cancels the attempts and deletes map outputs and job files. Idempotent. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        running.values().forEach(RunningAttempt::cancel);
        threads.close();
        closer.close();
        scratch.close();
    }
}

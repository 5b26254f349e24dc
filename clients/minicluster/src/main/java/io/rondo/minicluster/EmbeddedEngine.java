package io.rondo.minicluster;

import io.rondo.api.Internal;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.NativeLibraries;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.FullHeap;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.log.Warnings;
import io.rondo.base.security.Secrets;
import io.rondo.base.time.Clock;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.EngineProvider;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.TemporaryDirectory;
import io.rondo.commit.run.EmbeddedRuns;
import io.rondo.commit.run.RunSites;
import io.rondo.commit.run.RunStart;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.targets.SubmissionListener;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.JobPreparation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A minicluster for one client. It starts on a thread of its own while the client plans its first job; the first call
 * that needs it waits, and throws if it cannot start. Closing it kills its jobs first, so that they leave nothing
 * beside their outputs.
 */
@Internal
public final class EmbeddedEngine implements Engine {
    /** How often the jobs that nobody waits for are looked up, which must happen before they leave the history. */
    private static final long LOOK_SECONDS = 10;

    private static final Duration SUBMIT_TIMEOUT = Duration.ofMinutes(1);

    private final Settings settings;
    private final Closer parts = new Closer();
    private final EmbeddedRuns runs = new EmbeddedRuns();
    private final CompletableFuture<MiniCluster> starting;
    private final PathResolution paths = new PathResolution(true);
    private final Storage localFiles = new LocalStorage();
    private final FullHeap fullHeap = new FullHeap();
    private final Outcomes outcomes = new Outcomes();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("outcomes"));
    private volatile Executor lastStep = Runnable::run;

    private EmbeddedEngine(Settings settings) {
        NativeLibraries.prepare();
        this.settings = settings;
        this.starting = CompletableFuture.supplyAsync(
                this::startCluster,
                work -> new DaemonThreads("start").newThread(work).start());
        timer.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::noteEndedJobs), LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns at once. The caller closes the engine. */
    public static Engine start(Settings settings) {
        return new EmbeddedEngine(settings);
    }

    /** As {@link #start}, for a caller that listens to the planning of its jobs. */
    @Internal
    public static EmbeddedEngine open(Settings settings) {
        return new EmbeddedEngine(settings);
    }

    /** Offers the engine to {@code Rondo.embedded()}. */
    public static final class Provider implements EngineProvider {
        @Override
        public String name() {
            return EMBEDDED;
        }

        @Override
        public Engine start(Settings settings) {
            return EmbeddedEngine.start(settings);
        }
    }

    private MiniCluster startCluster() {
        Path data = parts.add(LocalDirectory.make()).path().resolve("minicluster");
        MiniClusterSettings shape = new MiniClusterSettings(data, true, 1, 1, 1, settings);
        return parts.add(new MiniCluster(shape, shape.takeDirectory(), networks(data), true, runs, Clock.SYSTEM));
    }

    /** Ports are opened only for tasks in other processes: on loopback, and with secrets. */
    private Networks networks(Path data) {
        if (!settings.flag(SettingKey.JVM_PER_TASK) && !settings.has(SettingKey.TASK_JAVA_OPTIONS)) {
            return Networks.inProcess();
        }
        Path directory = data.resolve("secrets/all");
        Secrets.generate(directory, List.of("client", "worker", "task", "storage", "master"));
        return Networks.tcp("127.0.0.1", Secrets.load(directory));
    }

    private MiniCluster cluster() {
        try {
            return starting.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("The minicluster cannot start: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RondoException(ErrorKind.RETRYABLE, "interrupted", "The calling thread was interrupted.", e);
        }
    }

    @Override
    public Optional<JobClient> master() {
        return Optional.of(cluster().protocols().jobs());
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public boolean embedded() {
        return true;
    }

    @Override
    public PathResolution paths() {
        return paths;
    }

    @Override
    public Storage storage(String uri) {
        return uri.startsWith(localFiles.scheme() + ":")
                ? localFiles
                : cluster().storages().of(uri);
    }

    @Override
    public TemporaryDirectory temporaryDirectory() {
        return LocalDirectory.make();
    }

    @Override
    public void removeRecordsBy(Executor lastStep) {
        this.lastStep = lastStep;
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        return prepare(request, SubmissionListener.NONE);
    }

    /** Prepares a job, and tells the listener before any dead run is recovered. */
    @Internal
    public PreparedJob prepare(JobRequest request, SubmissionListener listener) {
        RunStart start = new RunStart(new RunSites(this::storage, settings, Clock.SYSTEM), lastStep);
        noteIgnoredSettings(request.settings());
        JobSubmission submission = new JobPreparation(() -> cluster().store(), this::storage, paths)
                .prepare(request.without(SettingKey.QUEUE), listener.andThen(start)); // it has no named queues
        return new PreparedJob(
                submission.outputs(),
                () -> outcomes.begin(runs.start(
                        start, submission, () -> cluster().protocols().jobs().submit(submission, SUBMIT_TIMEOUT))));
    }

    private static void noteIgnoredSettings(Map<String, String> job) {
        if (job.containsKey(JobSubmission.HADOOP_JOB)) {
            return; // these settings follow from Hadoop's own
        }
        if (job.containsKey(SettingKey.QUEUE.key())) {
            Warnings.notice("rondo.queue has no effect without a cluster. Name the cluster with --cluster.");
        }
        if (job.containsKey(SettingKey.TASK_MEMORY.key())
                && !job.containsKey(SettingKey.TASK_JAVA_OPTIONS.key())
                && !Settings.ofJob(SettingKey.JVM_PER_TASK, job).flag(SettingKey.JVM_PER_TASK)) {
            Warnings.notice("rondo.task-memory has no effect on tasks that run in this process. Set its heap with"
                    + " RONDO_HEAP_MB, or with -Xmx in an application.");
        }
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        while (true) { // tasks share this heap, and one that fills it is repeated with fewer beside it
            try {
                JobStatus status = watchOnce(job, known, millis);
                fullHeap.passed();
                return status;
            } catch (OutOfMemoryError e) {
                fullHeap.pauseOrThrow(e);
            } catch (RondoException e) {
                if (!(e.getCause() instanceof OutOfMemoryError ofMaster)) {
                    throw e;
                }
                fullHeap.pauseOrThrow(ofMaster);
            }
        }
    }

    private JobStatus watchOnce(String job, long known, long millis) {
        JobStatus status = outcomes.of(job)
                .orElseGet(() ->
                        runs.status(job, () -> cluster().protocols().jobs().watch(job, known, millis)));
        if (status.state().isFinal()) {
            outcomes.end(job, status);
        }
        return status;
    }

    @Override
    public void kill(String job, String reason) {
        if (outcomes.of(job).isEmpty() && !runs.hasEnded(job)) {
            cluster().protocols().jobs().kill(job, reason);
        }
    }

    private void noteEndedJobs() {
        for (String job : outcomes.unfinished()) {
            try {
                watch(job, -1, 0);
            } catch (RondoException e) {
                if (e.kind() == ErrorKind.USER) { // it has left the history
                    outcomes.forget(job);
                }
            }
        }
    }

    @Override
    public void close() {
        starting.exceptionally(failure -> null).join();
        timer.shutdownNow();
        try (parts) {
            noteEndedJobs();
            outcomes.unfinished().forEach(job -> kill(job, "Its embedded engine was closed."));
            outcomes.unfinished().forEach(this::await);
        } finally {
            outcomes.unfinished().forEach(outcomes::forget);
        }
    }
}

package io.rondo.spark;

import io.rondo.base.config.JvmDefaults;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.EngineProvider;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.TemporaryDirectory;
import io.rondo.commit.run.RunSites;
import io.rondo.commit.run.RunStart;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.Artifacts;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.jobmaster.client.submit.TaskSurroundings;
import io.rondo.spark.task.JobDescription;
import io.rondo.spark.task.SparkStorages;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Runs jobs in one application of Spark, whose driver is this process. Closing it kills its jobs. */
public final class SparkEngine implements Engine {
    private static final int MAX_HISTORY = 1_000;

    private final Settings settings;
    private final SparkDriver driver;
    private final Map<String, JobWatch> jobs = new LinkedHashMap<>();
    private long started;
    private volatile Executor lastStep = Runnable::run;

    private SparkEngine(Settings settings) {
        this.settings = settings;
        this.driver = SparkDriver.start(settings);
    }

    /** Offers the engine to {@code bin/submit}. */
    public static final class Provider implements EngineProvider {
        @Override
        public String name() {
            return "spark";
        }

        @Override
        public Engine start(Settings settings) {
            return new SparkEngine(settings);
        }
    }

    @Override
    public Settings settings() {
        return settings;
    }

    /** Executors have the driver's class path, even in other processes. */
    @Override
    public boolean embedded() {
        return true;
    }

    @Override
    public PathResolution paths() {
        return new PathResolution(driver.onOneMachine());
    }

    @Override
    public Storage storage(String uri) {
        return driver.storages().of(uri);
    }

    @Override
    public void removeRecordsBy(Executor lastStep) {
        this.lastStep = lastStep;
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        RunStart start = new RunStart(new RunSites(this::storage, settings, Clock.SYSTEM), lastStep);
        driver.options().noteIgnored(request.settings());
        PlannedJob planned = plan(withSlots(request), start);
        Optional<JvmDefaults> defaults = driver.options().ofDriver();
        JobFile file = JobFile.of(planned, defaults.map(any -> TaskSurroundings.of(request, planned, this::storage)));
        JobSubmission submission = JobPreparation.submission(request, planned, new Artifacts(null, true), defaults);
        if (!submission.speculation() && driver.spark().getConf().getBoolean("spark.speculation", false)) {
            throw RondoException.user(
                    "engine-unfit",
                    "The job forbids speculative attempts, which Spark cannot stop for one job."
                            + " Set spark.speculation=false.");
        }
        submission.code().jars().forEach(driver::ship);
        return new PreparedJob(submission.outputs(), () -> start(planned, new JobDescription(submission, file), start));
    }

    /** The memory of executors in other processes is not known. */
    private JobRequest withSlots(JobRequest request) {
        ReducerCount here = request.reducers();
        int slots = Math.max(driver.slots(), Math.max(driver.spark().defaultParallelism(), here.slots()));
        long taskMemory = driver.onOneMachine() ? here.taskMemory() * here.slots() / slots : 0;
        return request.on(slots, taskMemory, 0);
    }

    private PlannedJob plan(JobRequest request, RunStart start) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(request.program().loader());
        try {
            return new JobSubmitter(this::storage, paths(), KeySampler::withRanges)
                    .prepare(request, this::requireWritable, start);
        } catch (RondoException e) {
            throw withAdviceForSpark(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Hadoop's file systems for other object stores only imitate the rename that commits an output. */
    static void requireRenaming(String place) {
        if (place.matches("(?is)(gs|abfss?|wasbs?|oss):.*")) {
            throw RondoException.user(
                    "output-unusable",
                    "The output " + place
                            + " cannot be made to appear whole. Write to hdfs: or s3:, and copy the result.");
        }
    }

    private void requireWritable(PlannedOutput output) {
        if (!output.isSink()) {
            requireRenaming(output.place());
        }
        if (!output.isSink() && !(driver.storages().of(output.place()) instanceof BucketStorage)) {
            driver.storages().output(output.place());
        }
    }

    /** The usual advice for these refusals is to use the store. */
    private static RondoException withAdviceForSpark(RondoException e) {
        return switch (e.code()) {
            case "path-local" ->
                RondoException.user(
                        e.code(),
                        "A path without a scheme is a file of this machine, which Spark's executors do not see."
                                + " Write hdfs:/…, or file:/… for a directory that every executor sees.");
            case "other-cluster" -> RondoException.user(e.code(), SparkStorages.NO_STORE);
            default -> e;
        };
    }

    private synchronized String start(PlannedJob planned, JobDescription job, RunStart start) {
        JobSubmission submission = job.submission();
        Optional<JobStatus> done = start.done(submission);
        JobWatch watch;
        if (done.isPresent()) {
            watch = new JobWatch(submission, done.get());
        } else {
            started++;
            watch = new JobWatch("spark-" + started, submission);
            driver.execute(new SparkJob(driver, planned, job, watch, start.commit(submission)));
        }
        if (jobs.size() >= MAX_HISTORY) {
            jobs.values().stream().filter(JobWatch::ended).findFirst().ifPresent(oldest -> jobs.remove(oldest.job()));
        }
        jobs.put(watch.job(), watch);
        return watch.job();
    }

    private synchronized JobWatch find(String job) {
        if (!jobs.containsKey(job)) {
            throw RondoException.user(ErrorCode.NO_SUCH_JOB, "This application of Spark knows no job " + job + ".");
        }
        return jobs.get(job);
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        try {
            return find(job).await(known, millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RondoException(
                    ErrorKind.RETRYABLE, "interrupted", "The wait for " + job + " was interrupted.", e);
        }
    }

    @Override
    public void kill(String job, String reason) {
        find(job).kill(reason);
    }

    @Override
    public TemporaryDirectory temporaryDirectory() {
        return driver.onOneMachine() && !driver.spark().getConf().contains(SharedDirectory.PARENT)
                ? LocalDirectory.make()
                : SharedDirectory.make(driver.spark());
    }

    @Override
    public synchronized void close() {
        try (driver) {
            jobs.values().forEach(job -> job.kill("Its engine was closed."));
            jobs.keySet().forEach(this::await);
        }
    }
}

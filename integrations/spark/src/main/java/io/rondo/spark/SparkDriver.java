package io.rondo.spark;

import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.BoundedExecutor;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.time.Clock;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.dfs.hadoop.JobFileSystems;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.spark.shared.SparkMain;
import io.rondo.spark.shared.StageRdd;
import io.rondo.spark.task.JobDescription;
import io.rondo.spark.task.SparkStorages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import scala.Tuple2;

/** The application in Spark that all jobs of an engine share. Thread-safe. */
final class SparkDriver implements AutoCloseable {
    /**
     * Spark finds classes by its threads' context class loader, and must not find Rondo's versions of its libraries.
     */
    static final ClassLoader SPARK_LOADER = StageRdd.class.getClassLoader();

    /** Further jobs wait for their turn. */
    private static final int MAX_RUNNING_JOBS = 64;

    private final Closer parts = new Closer();
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("spark-job"));
    private final Executor jobs = new BoundedExecutor(threads, MAX_RUNNING_JOBS);
    private final JavaSparkContext spark;
    private final Broadcast<SerializableConfiguration> hadoop;
    private final Storages storages;
    private final Path shipped;
    private final ExecutorOptions options;
    private final ExecutorSlots slots;

    private SparkDriver(JavaSparkContext spark, Map<String, String> given, ExecutorOptions options) {
        this.options = options;
        this.slots = new ExecutorSlots(given, this::registeredCores, Clock.SYSTEM, Thread::sleep);
        parts.add(new ShutdownOrder());
        this.shipped = parts.add(LocalDirectory.make()).path();
        this.spark = parts.add(spark);
        this.hadoop = spark.broadcast(new SerializableConfiguration(spark.hadoopConfiguration()));
        this.storages = SparkStorages.of(spark::hadoopConfiguration);
        JobFileSystems.hostedBy(spark.hadoopConfiguration());
    }

    /** Starts Spark with the settings of {@code spark-submit}. */
    static SparkDriver start(Settings settings) {
        SparkConf conf = new SparkConf();
        String master = conf.get("spark.master");
        if (conf.get("spark.app.name").startsWith(SparkMain.class.getPackageName())) {
            conf.setAppName("Rondo");
        }
        if (onOneMachine(master)) { // as all of Rondo, it then listens to no other machine
            conf.setIfMissing("spark.driver.host", "127.0.0.1").setIfMissing("spark.ui.enabled", "false");
            conf.setIfMissing("spark.shuffle.compress", "false"); // no network would be spared
        }
        Map<String, String> given = Stream.of(conf.getAll()).collect(Collectors.toMap(Tuple2::_1, Tuple2::_2));
        ExecutorOptions options = new ExecutorOptions(given, settings);
        conf.set(ExecutorOptions.DEFAULTS, options.defaults());
        if (options.runsTasksInDriver()) {
            // Spark's ports deserialise what any user of this machine sends. For these masters it makes up the secret
            // itself.
            conf.setIfMissing("spark.authenticate", "true");
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(SPARK_LOADER);
        try {
            return new SparkDriver(new JavaSparkContext(conf), given, options);
        } catch (IllegalAccessError e) { // Spark 3.5 starts a driver on a standalone cluster without its own flags
            throw new RondoException(
                    ErrorKind.USER,
                    "engine-unfit",
                    "Spark's driver lacks access to Java's internals. Give spark-submit"
                            + " --conf spark.driver.extraJavaOptions=--add-opens=java.base/sun.nio.ch=ALL-UNNAMED.",
                    e);
        } catch (Exception e) { // Scala declares no exceptions
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    ErrorCode.NO_CLUSTER,
                    "Spark does not start with the master " + master + ": "
                            + e.toString().lines().findFirst().orElse(""),
                    e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static boolean onOneMachine(String master) {
        return master.startsWith("local");
    }

    /** Whether executors see the driver's files. */
    boolean onOneMachine() {
        return onOneMachine(spark.master());
    }

    /** Without executors, Spark gives a parallelism of two. It lists the driver among the executors. */
    private int registeredCores() {
        return spark.sc().getExecutorMemoryStatus().size() > 1 ? spark.defaultParallelism() : 0;
    }

    /** The tasks that the application will run at once. The first call may wait for executors. */
    int slots() {
        try {
            return Math.max(slots.await(), spark.defaultParallelism());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RondoException(
                    ErrorKind.RETRYABLE, "interrupted", "The wait for Spark's executors was interrupted.", e);
        }
    }

    ExecutorOptions options() {
        return options;
    }

    JavaSparkContext spark() {
        return spark;
    }

    Broadcast<SerializableConfiguration> hadoop() {
        return hadoop;
    }

    Storages storages() {
        return storages;
    }

    /** Runs work that calls Spark on another thread, as soon as one is free. */
    void execute(Runnable work) {
        jobs.execute(() -> {
            Thread.currentThread().setContextClassLoader(SPARK_LOADER);
            work.run();
        });
    }

    /** Brings a file to all executors. It is copied, since even executors that start after its job ask for it. */
    synchronized void ship(Artifact artifact) {
        Path copy = shipped.resolve(JobDescription.shippedName(artifact));
        if (spark.isLocal() || Files.exists(copy)) {
            return;
        }
        try {
            // A copy that fails halfway must not pass for the file in the next job.
            Path partial = shipped.resolve("partial");
            Files.copy(LocalStorage.path(artifact.uri()), partial, StandardCopyOption.REPLACE_EXISTING);
            Files.move(partial, copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        spark.addFile(copy.toString());
    }

    @Override
    public void close() {
        threads.shutdown();
        parts.close();
    }
}
